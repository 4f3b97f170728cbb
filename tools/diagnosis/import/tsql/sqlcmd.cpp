#include "diagnosis/import/tsql/sqlcmd.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <utility>

#include "diagnosis/import/tsql/liquibase.hpp"
#include "diagnosis/import/tsql/prose.hpp"
#include "diagnosis/import/tsql/sqlcmd_line.hpp"
#include "diagnosis/import/tsql/statement.hpp"
#include "text/trim.hpp"
#include "text/utf_8.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats {
namespace {

using tsql::SqlcmdLine;

constexpr std::size_t deepest_including = 16;
constexpr std::size_t most_included_files = 1000;
// Together, so that values and files which contain one another do not fill the memory.
constexpr std::size_t most_replaced_bytes = std::size_t{64} << 20U;
constexpr std::size_t longest_value = 100'000;

// The variables that sqlcmd defines itself, from Microsoft's "Use sqlcmd with scripting variables".
constexpr std::string_view built_in_variables =
    " sqlcmdcolsep sqlcmdcolwidth sqlcmddbname sqlcmdeditor sqlcmderrorlevel sqlcmdheaders sqlcmdini"
    " sqlcmdlogintimeout sqlcmdmaxfixedtypewidth sqlcmdmaxvartypewidth sqlcmdpacketsize sqlcmdpassword"
    " sqlcmdserver sqlcmdstattimeout sqlcmduser sqlcmdworkstation ";

// Begins a value whose `:setvar` refers to another variable. The rest is the expanded text, which sqlcmd does
// not send.
constexpr std::string_view nested_value = "\uFDD1";

// What a script is within, at some place of it.
enum class Within : std::uint8_t { code, comment, string, bracketed_name, quoted_name };

constexpr std::string_view blanks_and_line_ends = " \t\r\n\v\f";

bool is_curly_quote(std::string_view text) {
    auto const first = text.substr(0, 3);
    return first == "\u2018" || first == "\u2019" || first == "\u201C" || first == "\u201D";
}

// With its end: a line feed with any carriage returns before it, or carriage returns alone.
std::string_view first_line(std::string_view text) {
    auto end = std::find_if(text.begin(), text.end(), [](char c) { return c == '\n' || c == '\r'; });
    end = std::find_if(end, text.end(), [](char c) { return c != '\r'; });
    if (end != text.end() && *end == '\n') ++end;
    return text.substr(0, static_cast<std::size_t>(end - text.begin()));
}

Connection connection(std::string server) {
    Connection result;
    std::string_view rest = server;
    // tcp:, np:, lpc:, admin:
    if (auto const colon = rest.find(':'); colon != std::string_view::npos && rest.substr(0, 1) != "[")
        rest.remove_prefix(colon + 1);
    if (auto const comma = rest.rfind(','); comma != std::string_view::npos) {
        result.port = parse_port(rest.substr(comma + 1));
        rest = rest.substr(0, comma);
    }
    if (auto const backslash = rest.find('\\'); backslash != std::string_view::npos) {
        result.instance = std::string(rest.substr(backslash + 1));
        rest = rest.substr(0, backslash);
    }
    result.host = std::string(rest);
    result.server = std::move(server);
    return result;
}

class ScriptReader {
public:
    ScriptReader(ScriptVariables& variables, ReadIncluded const& read_included)
        : variables_(variables), read_included_(read_included) {}

    Script read(Source const& source) {
        read_file(source);
        if (within_ != Within::code)
            has_code_ = true;  // something has no end: that is for the parser to tell
        if (!has_left_) end_batch(1);
        return std::move(script_);
    }

private:
    struct OpenFile {
        std::string name;
        Batch::Position position;
        bool is_changelog = false;
        liquibase::Changelog changelog = {};
        // The index of the first step of the current changeset.
        std::size_t changeset_start = 0;
    };

    void read_file(Source const& source) {
        files_.push_back({source.name, {batch_.add_file(source.name)}, liquibase::is_changelog(source.text)});
        file().changeset_start = script_.steps.size();
        auto const whole_text = without_markers(source.text);
        std::string_view text = whole_text;
        while (!text.empty() && !has_left_ && script_.elements() <= most_elements) {
            if (within_ == Within::code) text = without_leading_marks(text);
            auto const line = first_line(text);
            text.remove_prefix(line.size());
            auto const breaks = line.ends_with('\r') ? std::count(line.begin(), line.end(), '\r') : 1;
            auto const next_line = file().position.line + static_cast<std::uint64_t>(breaks);
            if (file().is_changelog)
                read_changelog_line(line);
            else
                read_line(line);
            file().position.line = next_line;
            file().position.column = 1;
        }
        if (file().changelog.doubt() && !has_left_) end_changeset();
        files_.pop_back();
    }

    [[nodiscard]] OpenFile& file() { return files_.back(); }
    [[nodiscard]] Place here() { return {file().name, file().position.line, file().position.column}; }
    void report(Severity severity, std::string message) {
        script_.reported.push_back({here(), severity, std::move(message)});
        if (file().changelog.doubt()) script_.reported.back().certainty = Certainty::assumed;
    }

    void record_loss(bool has_lost_character) {
        if (has_lost_character && !script_.lost_character) script_.lost_character = here();
    }

    void read_line(std::string_view line) {
        if (within_ == Within::code) {
            auto const without_end = line.substr(0, line.find('\n'));
            if (auto const command = tsql::sqlcmd_line(without_end)) {
                file().position.column +=
                    std::min(without_end.find_first_not_of(blanks_and_line_ends), without_end.size());
                return execute(*command);
            }
            if (auto const prose = tsql::leading_prose(without_end); !prose.empty()) {
                record_loss(has_lost_characters(prose));
                report(Severity::note, "skipped as prose");
                file().position = behind(file().position, prose);
                line.remove_prefix(prose.size());
            }
        }
        scan(line);
    }

    // Liquibase changelogs.

    void read_changelog_line(std::string_view line) {
        bool const is_ignored = file().changelog.ignores_next_line();
        if (within_ == Within::code) {
            if (liquibase::starts_changeset(line)) end_changeset();
            file().changelog.read(line, here());
        }
        auto const& delimiter = file().changelog.custom_delimiter();
        auto const text = trim_end(line, blanks_and_line_ends);
        bool const is_delimited = !delimiter.empty() && within_ == Within::code &&
                                  text.ends_with(delimiter) && !text.ends_with("*/") &&
                                  text.find("--") == std::string_view::npos;
        batch_.split = !delimiter.empty() && !is_delimited ? Batch::Split::anywhere : Batch::Split::nowhere;
        if (file().changelog.splits_at_semicolons()) {
            batch_.split = Batch::Split::at_semicolons;
            if (within_ == Within::code && liquibase::is_slash_line(line))
                return read_line(std::string(line).replace(line.find('/'), 1, ";"));
        }
        read_line(is_delimited ? text.substr(0, text.size() - delimiter.size()) : line);
        // A stray quote in an ignored line must not hide the lines after it.
        if (within_ == Within::code ? is_delimited : is_ignored) {
            within_ = Within::code;
            end_batch(1);
        }
    }

    void end_changeset() {
        end_batch(1);
        auto const first = std::exchange(file().changeset_start, script_.steps.size());
        for (auto i = first; i < script_.steps.size(); ++i)
            if (auto* batch = std::get_if<Batch>(&script_.steps[i]); batch != nullptr && !batch->doubt)
                batch->doubt = file().changelog.doubt();
    }

    void read_property(std::string_view reference) {
        take();
        if (undefined_.emplace(reference).second)
            report(Severity::note, fmt::format("the Liquibase property {} is treated as an unknown value",
                                               shortened(reference)));
        batch_.refuse_end();
        batch_.unknown_value = "a Liquibase property";
        batch_.append(unknown_text, file().position, Batch::Piece::in_its_place);
        leave_out(reference);
        position_ += reference.size();
    }

    // Batches.

    void end_batch(std::size_t times) {
        batch_.times = times;
        forget_changed_values();
        if (has_code_) script_.steps.emplace_back(std::move(batch_));
        start_batch();
    }

    // sqlcmd substitutes variables when a batch ends, but other clients may do so line by line.
    void forget_changed_values() {
        std::set<std::size_t> pieces;
        for (auto const& [name, uses] : used_in_batch_) {
            auto const last = variables_.find(name);
            for (auto const& [piece, value] : uses)
                if (last == variables_.end() ? value != unknown_text : last->second != value)
                    pieces.insert(piece);
        }
        if (pieces.empty()) return;
        batch_.replace_and_refuse(pieces, unknown_text);
        batch_.unknown_value = "a SQLCMD variable that changes within the batch";
    }

    void start_batch() {
        batch_ = Batch();
        has_code_ = false;
        used_in_batch_.clear();
        for (auto& open : files_) open.position.file = batch_.add_file(open.name);
    }

    // Commands.

    void execute(SqlcmdLine const& line) {
        using enum SqlcmdLine::Command;
        record_loss(line.has_lost_code);
        switch (line.command) {
            case go: return go_on(line.times);
            case malformed_go:
                report(Severity::error, "only a count or a comment can follow GO");
                return end_batch(1);
            case set_variable: return set(line);
            case connect: return connect_to(line.argument.value_or(""));
            case include: return read_included(expanded_argument(line.argument.value_or("")));
            case leave:
                if (has_code_)
                    report(Severity::warning, "the batch before this line is not executed: GO is missing");
                has_left_ = true;
                return;
            case leave_behind:
                end_batch(1);
                has_left_ = true;
                return;
            case reset: return start_batch();
            case on_error_exit: return void(script_.steps.emplace_back(OnError::exit));
            case on_error_ignore: return void(script_.steps.emplace_back(OnError::ignore));
            case without_effect:
                return report(Severity::note, fmt::format("{} has no effect here", line.word));
            case malformed:
                return report(Severity::error,
                              fmt::format("{}: expected {}", line.word, expected_behind(line.word)));
            case unknown:
                return report(Severity::error,
                              fmt::format("{} is not a sqlcmd command", shortened(line.word)));
        }
    }

    static std::string_view expected_behind(std::string_view word) {
        if (ascii::equal_without_case(word, ":setvar"))
            return "a name, and a value that is one word or in double quotes";
        return ascii::equal_without_case(word, ":r") ? "the name of a file" : "HOST[\\INSTANCE][,PORT]";
    }

    void go_on(std::size_t times) {
        if (times != 0) return end_batch(times);
        report(Severity::error, "expected a count of at least 1 after GO; the batch is not executed");
        start_batch();
    }

    void set(SqlcmdLine const& line) {
        auto value = line.argument ? std::optional(replaced(*line.argument)) : std::nullopt;
        if (value && value->size() > longest_value)
            return report(Severity::error, fmt::format("the value of {} is longer than {} bytes",
                                                       shortened(line.variable), longest_value));
        if (value != line.argument) {
            report(Severity::warning,
                   "sqlcmd does not expand variables in the value of :setvar; write the value out");
            value->insert(0, nested_value);
        }
        auto const earlier = variables_.find(line.variable);
        if (used_in_batch_.contains(line.variable) &&
            (earlier == variables_.end() || earlier->second != value))
            report(Severity::warning,
                   fmt::format("sqlcmd substitutes variables when a batch ends, so this also changes the "
                               "earlier uses of {}; add GO before :setvar",
                               shortened(line.variable)));
        if (!value) return void(variables_.erase(line.variable));
        variables_.insert_or_assign(line.variable, std::move(*value));
    }

    // The argument stays as it is written if its value is unknown.
    std::string expanded_argument(std::string const& written) {
        auto text = replaced(written);
        record_loss(has_lost_characters(text));
        if (!has_unknown_text(text)) return text;
        report(Severity::warning, "this command uses a variable that sqlcmd sets; give its value with -v");
        return written;
    }

    void connect_to(std::string const& argument) {
        if (has_code_)
            report(Severity::warning,
                   "earlier statements in this batch also run on the new server; add GO before :connect");
        // $(SQLCMDSERVER) is the server of the current connection.
        if (!ascii::equal_without_case(argument, "$(SQLCMDSERVER)") || variables_.contains("SQLCMDSERVER"))
            current_ = connection(expanded_argument(argument));
        if (!tsql::is_server_name(current_.server)) {
            report(Severity::error,
                   fmt::format(":connect: expected {}, found a connection string or an option",
                               expected_behind(":connect")));
            current_ = {.refusal = ++refused_servers_};
        }
        current_.place = here();
        script_.steps.emplace_back(current_);
    }

    void skip_include(std::string problem) {
        report(Severity::error, std::move(problem));
        script_.reported.back().is_missing_include = true;
        script_.steps.emplace_back(MissingInclude{here()});
    }

    void read_included(std::string const& path) {
        if (files_.size() > deepest_including)
            return skip_include(fmt::format(":r is nested more than {} levels deep", deepest_including));
        if (++included_files_ > most_included_files)
            return skip_include(fmt::format("more than {} files are included", most_included_files));
        auto included = read_included_(path, file().name);
        if (!included)
            return skip_include(fmt::format("{}: {}", shortened(path, 200), included.error().message));
        for (auto const& remark : included->remarks) report(Severity::warning, remark);
        replaced_bytes_ += included->text.size();
        if (replaced_bytes_ > most_replaced_bytes) return skip_include(too_long());
        read_file(*included);
    }

    static std::string too_long() {
        return fmt::format("variable values and included files exceed {} MB", most_replaced_bytes >> 20U);
    }

    // Text for the server. A line is looked at once, from left to right: `taken_` of it is in the batch,
    // `position_` of it is read, and the place of the file is that of what is taken.

    void scan(std::string_view line) {
        line_ = line;
        taken_ = 0;
        position_ = 0;
        while (position_ < line_.size() && script_.elements() <= most_elements) {
            auto const next = std::min(line_.find_first_of(interesting(), position_), line_.size());
            has_code_ = has_code_ || is_code(line_.substr(position_, next - position_));
            position_ = next;
            if (position_ < line_.size()) read_interesting(line_.substr(position_));
        }
        take();
    }

    // What is read, into the batch.
    void take() {
        auto const text = line_.substr(taken_, position_ - taken_);
        batch_.append(text, file().position, Batch::Piece::as_in_the_file);
        leave_out(text);
    }
    void leave_out(std::string_view text) {
        file().position = behind(file().position, text);
        taken_ += text.size();
    }

    // What comes next stays, but it is told that it cannot be meant.
    void refuse(std::string message) {
        take();
        batch_.refuse_end();
        report(Severity::error, std::move(message));
    }

    // The characters that end a run of others, by what they are within.
    [[nodiscard]] std::string_view interesting() const {
        switch (within_) {
            case Within::code: return "'\"[-/$<\\\xE2";
            case Within::comment: return "*/";
            case Within::string: return "'$<";
            case Within::bracketed_name: return "]$<";
            case Within::quoted_name: return "\"$<";
        }
        return "";
    }

    // Whether it is for the server, which a comment is not.
    [[nodiscard]] bool is_code(std::string_view text) const {
        if (within_ == Within::code)
            return text.find_first_not_of(blanks_and_line_ends) != std::string_view::npos;
        return within_ != Within::comment;
    }

    void read_interesting(std::string_view rest) {
        if (within_ == Within::comment) return read_in_comment(rest.substr(0, 2));
        if (rest.front() == '$') return read_dollar(rest);
        if (rest.front() == '<') return read_less_than(rest);
        if (within_ == Within::code) return read_code(rest);
        // The delimiter that was looked for; doubled, it stands for itself.
        bool const is_doubled = rest.size() > 1 && rest[1] == rest[0];
        if (!is_doubled) within_ = Within::code;
        position_ += is_doubled ? std::size_t{2} : std::size_t{1};
    }

    void read_in_comment(std::string_view two) {
        bool const is_delimiter = two == "/*" || two == "*/";
        if (is_delimiter) comment_depth_ = two == "/*" ? comment_depth_ + 1 : comment_depth_ - 1;
        if (comment_depth_ == 0) within_ = Within::code;
        position_ += is_delimiter ? std::size_t{2} : std::size_t{1};
    }

    void read_dollar(std::string_view rest) {
        has_code_ = true;
        if (auto const property = liquibase::property_reference(rest);
            file().is_changelog && !property.empty())
            return read_property(property);
        auto const name = tsql::variable_reference(rest);
        if (!name) {
            ++position_;
            return;
        }
        auto const reference = rest.substr(0, name->size() + 3);
        take();
        if (auto const* const value = value_of(*name)) {
            used_in_batch_[std::string(*name)].emplace_back(batch_.count_pieces(), *value);
            bool const is_nested = value->starts_with(nested_value);
            if (is_nested) batch_.unknown_value = "a SQLCMD variable whose value refers to another";
            if (is_nested || has_unknown_text(*value)) batch_.refuse_end();
            batch_.append(is_nested ? unknown_text : *value, file().position, Batch::Piece::in_its_place);
            leave_out(reference);
        } else {
            batch_.refuse_end();
        }
        position_ += reference.size();
    }

    void read_less_than(std::string_view rest) {
        has_code_ = true;
        auto const parameter = tsql::template_parameter(rest);
        if (parameter)
            refuse(fmt::format(
                "{}, ...> is a template parameter: replace it with a value (in SSMS: Query > Specify "
                "Values for Template Parameters)",
                shortened(parameter->substr(0, parameter->find(',')))));
        position_ += parameter ? parameter->size() : 1;
    }

    void read_code(std::string_view rest) {
        auto const two = rest.substr(0, 2);
        if (two == "--") {
            position_ = line_.size();
            return;
        }
        if (two == "/*") {
            within_ = Within::comment;
            comment_depth_ = 1;
            position_ += 2;
            return;
        }
        has_code_ = true;
        if (two == "\\_") refuse("\\_ is a Markdown escape; remove the backslash");
        if (is_curly_quote(rest)) {
            refuse("a curly quote is not valid in T-SQL; replace it with a straight quote (')");
            position_ += curly_length(rest);
            return;
        }
        if (two.front() == '\'') within_ = Within::string;
        if (two.front() == '"') within_ = Within::quoted_name;
        if (two.front() == '[') within_ = Within::bracketed_name;
        ++position_;
    }

    // With what curly quotes enclose on the line, as the parser reads it.
    static std::size_t curly_length(std::string_view rest) {
        for (std::size_t length = 3; length < rest.size(); ++length) {
            if (is_curly_quote(rest.substr(length))) return length + 3;
            if (rest[length] == '\n' || rest[length] == '\r') return length;
        }
        return rest.size();
    }

    // Variables.

    // Null if the variable is not defined. A missing value is reported once.
    std::string const* value_of(std::string_view name) {
        auto const found = variables_.find(name);
        if (found == variables_.end()) {
            static std::string const unknown(unknown_text);
            bool const is_built_in =
                built_in_variables.find(" " + ascii::lower(name) + " ") != std::string_view::npos;
            if (undefined_.emplace(name).second)
                report(is_built_in ? Severity::note : Severity::error,
                       fmt::format(
                           "the variable {0} {1} (-v {0}=VALUE, or :setvar)", shortened(name),
                           is_built_in ? "is set by sqlcmd, so its value is unknown" : "is not defined"));
            return is_built_in ? &unknown : nullptr;
        }
        replaced_bytes_ += found->second.size();
        if (replaced_bytes_ <= most_replaced_bytes) return &found->second;
        if (!is_too_long_) report(Severity::error, too_long());
        is_too_long_ = true;
        return nullptr;
    }

    std::string replaced(std::string_view text) {
        std::string result;
        while (!text.empty()) {
            auto const next = std::min(text.find('$'), text.size());
            result += text.substr(0, next);
            text.remove_prefix(next);
            if (text.empty()) break;
            auto const name = tsql::variable_reference(text);
            auto const length = name ? name->size() + 3 : 1;
            auto const* const value = name ? value_of(*name) : nullptr;
            auto const piece = value != nullptr ? std::string_view(*value) : text.substr(0, length);
            result += piece.substr(piece.starts_with(nested_value) ? nested_value.size() : 0);
            text.remove_prefix(length);
        }
        return result;
    }

    ScriptVariables& variables_;
    ReadIncluded const& read_included_;
    Script script_;
    Batch batch_;
    std::vector<OpenFile> files_;
    std::string_view line_;
    std::size_t taken_ = 0;
    std::size_t position_ = 0;
    Within within_ = Within::code;
    std::size_t comment_depth_ = 0;
    /// The batch has more than blanks and comments.
    bool has_code_ = false;
    bool has_left_ = false;
    bool is_too_long_ = false;
    std::size_t included_files_ = 0;
    std::size_t replaced_bytes_ = 0;
    std::set<std::string, LessWithoutCase> undefined_;
    // The piece of the batch and the value at each use of a variable.
    std::map<std::string, std::vector<std::pair<std::size_t, std::string>>, LessWithoutCase> used_in_batch_;
    Connection current_ = connection(std::string(local_server));
    std::size_t refused_servers_ = 0;
};

}  // namespace

Script read_script(Source const& source, ScriptVariables& variables, ReadIncluded const& read_included) {
    return ScriptReader(variables, read_included).read(source);
}

}  // namespace ssbroute::formats
