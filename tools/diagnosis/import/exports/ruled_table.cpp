#include "diagnosis/import/exports/ruled_table.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <string_view>
#include <utility>

#include "diagnosis/import/exports/surroundings.hpp"
#include "formats/json/json_text.hpp"
#include "text/trim.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// The character range of a column's dashes.
struct Dashes {
    std::size_t begin;
    std::size_t end;

    [[nodiscard]] std::size_t width() const { return end - begin; }
};

struct Rule {
    char separator = ' ';
    /// A bar precedes the first column.
    bool is_framed = false;
    /// A bar follows the last column.
    bool is_closed = false;
    /// In Markdown, a backslash escapes punctuation.
    bool is_markdown = false;
    std::vector<Dashes> columns = {};
};

using Pieces = std::vector<std::string_view>;

// The separator in a gap of a rule: spaces, or one character with optional spaces. Nothing for any other gap.
std::optional<char> separator_in(std::string_view gap) {
    auto const at = std::min(gap.find_first_not_of(' '), gap.size());
    if (at == gap.size()) return ' ';
    char const sign = gap[at] == '+' ? '|' : gap[at];
    bool const is_word = is_digit(sign) || (sign >= 'A' && sign <= 'Z') || (sign >= 'a' && sign <= 'z');
    bool const is_alone = gap.find_first_not_of(' ', at + 1) == std::string_view::npos;
    if (!is_alone || is_word || static_cast<unsigned char>(sign) >= 0x80U) return std::nullopt;
    return sign;
}

std::optional<Rule> rule_in(std::string_view line) {
    constexpr std::string_view dashes = "-=:";
    line = trim_end(line, " ");
    auto const first = line.find_first_not_of(' ');
    if (first == std::string_view::npos ||
        std::string_view("-=|+:").find(line[first]) == std::string_view::npos)
        return std::nullopt;
    Rule rule;
    for (std::size_t at = 0; at < line.size();) {
        auto const begin = std::min(line.find_first_of(dashes, at), line.size());
        auto const separator = separator_in(line.substr(at, begin - at));
        if (!separator) return std::nullopt;
        bool const is_outside = rule.columns.empty() || begin == line.size();
        if (rule.columns.empty())
            rule.is_framed = *separator == '|';
        else if (rule.columns.size() == 1 && !is_outside)
            rule.separator = *separator;
        if (*separator != (is_outside ? (*separator == '|' ? '|' : ' ') : rule.separator))
            return std::nullopt;
        if (begin == line.size()) {
            rule.is_closed = *separator == '|';
            break;
        }
        auto const end = std::min(line.find_first_not_of(dashes, begin), line.size());
        if (line.substr(begin, end - begin).find_first_of("-=") == std::string_view::npos)
            return std::nullopt;
        rule.columns.push_back({begin, end});
        if (rule.columns.size() > most_columns) return std::nullopt;
        at = end;
    }
    if (rule.columns.empty()) return std::nullopt;
    if (rule.is_framed) rule.separator = '|';
    rule.is_markdown = rule.is_framed && line.find('+') == std::string_view::npos;
    return rule;
}

// The byte offset of each display column. A double-width character has two entries.
std::vector<std::size_t> offsets_by_column(std::string_view line, Measure measure) {
    std::vector<std::size_t> bytes;
    bytes.reserve(line.size());
    for (std::size_t i = 0; i < line.size(); ++i) bytes.insert(bytes.end(), width_of(line[i], measure), i);
    return bytes;
}

// Splits the lines of one table into cells.
class Splitter {
public:
    explicit Splitter(Rule rule) : rule_(std::move(rule)) {}

    [[nodiscard]] Rule const& rule() const { return rule_; }
    [[nodiscard]] std::size_t columns() const { return rule_.columns.size(); }

    // Splits at the last separator between two columns' dashes, because a right-aligned value can start
    // before its dashes. A line may end early. Fails if a separator is missing.
    [[nodiscard]] std::optional<Pieces> by_position(std::string_view line, Measure measure) const {
        auto const bytes = offsets_by_column(line, measure);
        Pieces pieces;
        std::size_t begin = 0;
        for (std::size_t i = 1; i < columns(); ++i) {
            auto const first = rule_.columns[i - 1].end;
            auto const next_begin = rule_.columns[i].begin;
            if (bytes.size() < next_begin) break;
            auto at = next_begin;
            while (at > first && line[bytes[at - 1]] != rule_.separator) --at;
            if (at == first) return std::nullopt;
            pieces.push_back(line.substr(begin, bytes[at - 1] - begin));
            begin = bytes[at - 1] + 1;
        }
        pieces.push_back(without_trailing_bar(line.substr(begin)));
        pieces.front() = without_leading_bar(pieces.front());
        return pieces;
    }

    // Splits at every separator. Fails unless that gives one piece per column.
    [[nodiscard]] std::optional<Pieces> by_separator(std::string_view line) const {
        Pieces pieces;
        line = inside_frame(line);
        std::size_t begin = 0;
        for (std::size_t at = 0; at <= line.size(); ++at) {
            if (at < line.size() && (line[at] != rule_.separator || is_escaped(line, at))) continue;
            pieces.push_back(line.substr(begin, at - begin));
            begin = at + 1;
            if (pieces.size() > columns()) return std::nullopt;
        }
        if (pieces.size() != columns()) return std::nullopt;
        return pieces;
    }

private:
    [[nodiscard]] std::string_view inside_frame(std::string_view line) const {
        return without_trailing_bar(without_leading_bar(line));
    }

    [[nodiscard]] std::string_view without_leading_bar(std::string_view text) const {
        auto const first = text.find_first_not_of(' ');
        bool const has_bar = rule_.is_framed && first != std::string_view::npos && text[first] == '|';
        return has_bar ? text.substr(first + 1) : text;
    }

    [[nodiscard]] std::string_view without_trailing_bar(std::string_view text) const {
        auto const last = text.find_last_not_of(' ');
        bool const has_bar = rule_.is_closed && last != std::string_view::npos && text[last] == '|';
        return has_bar ? text.substr(0, last) : text;
    }

    [[nodiscard]] bool is_escaped(std::string_view line, std::size_t at) const {
        return rule_.is_markdown && at > 0 && line[at - 1] == '\\';
    }

    Rule rule_;
};

// Removes Markdown's escapes, such as `\_`, and the backquotes around code.
std::string without_markdown(std::string_view text) {
    if (text.size() > 2 && text.front() == '`' && text.back() == '`')
        return std::string(text.substr(1, text.size() - 2));
    std::string result;
    for (std::size_t i = 0; i < text.size(); ++i) {
        bool const is_escape = text[i] == '\\' && i + 1 < text.size() &&
                               std::string_view("|_*`<>[]#~-").find(text[i + 1]) != std::string_view::npos;
        if (!is_escape) result += text[i];
    }
    return result;
}

std::string text_of(std::string_view piece, Rule const& rule) {
    piece = trimmed(piece);
    return rule.is_markdown ? without_markdown(piece) : std::string(piece);
}

std::vector<std::string> names_in(std::string_view header, Splitter const& splitter) {
    auto pieces = splitter.by_position(header, Measure::characters);
    if (!pieces || pieces->size() != splitter.columns()) pieces = splitter.by_separator(header);
    std::vector<std::string> names;
    if (!pieces) return names;
    for (auto const piece : *pieces) names.push_back(text_of(piece, splitter.rule()));
    return names;
}

// A header and the rule under it.
struct Head {
    Splitter splitter;
    std::vector<std::string> names;
};

std::optional<Head> head_at(TextLines const& lines) {
    auto const header = trimmed(lines.here().text);
    // A comment is not a header.
    if (header.empty() || header.substr(0, 2) == "--") return std::nullopt;
    auto rule = rule_in(lines.behind().here().text);
    if (!rule || is_rule(header)) return std::nullopt;
    Splitter splitter(std::move(*rule));
    auto names = names_in(lines.here().text, splitter);
    if (names.empty()) return std::nullopt;
    return Head{std::move(splitter), std::move(names)};
}

// Reads the rows of one table.
class RowReader {
public:
    explicit RowReader(Head const& head) : splitter_(head.splitter) {
        auto const& columns = splitter_.rule().columns;
        for (std::size_t i = 0; i < columns.size(); ++i) {
            bool const touches_next = i + 1 == columns.size() || columns[i + 1].begin == columns[i].end + 1;
            if (width_of(head.names[i]) != columns[i].width() || !touches_next) is_padded_ = true;
        }
    }

    // After a blank line or a row count, a line is a row only if it fits the columns.
    [[nodiscard]] bool fits_columns(std::string_view line) const {
        if (splitter_.columns() == 1) return false;
        if (splitter_.rule().separator != ' ' && splitter_.by_separator(line)) return true;
        if (!is_padded_) return false;
        auto const pieces = splitter_.by_position(line, Measure::characters);
        return pieces && pieces->size() == splitter_.columns();
    }

    // Unlike a comment, a row has a value for each column, or padding that ends where its columns do.
    [[nodiscard]] bool is_row_with_hash(std::string_view line) const {
        if (!is_hash_comment(line)) return false;
        auto const pieces = splitter_.by_position(trim_end(line), Measure::characters);
        return fits_columns(line) ||
               (pieces && pieces->size() > 1 && trimmed(line).find("  ") != std::string_view::npos);
    }

    [[nodiscard]] bool is_footer(std::string_view line) const {
        auto const& rule = splitter_.rule();
        if (rule.separator != ' ')
            return line.find(rule.separator) == std::string_view::npos && reads_like_footer(line);
        if (!is_padded_ || splitter_.columns() == 1 || !reads_like_footer(line)) return false;
        auto const pieces = splitter_.by_position(trim_end(line, " "), Measure::characters);
        return !pieces || pieces->size() == 1;
    }

    void read(std::vector<TextLine> const& lines, Table& table, std::vector<Fault>& faults) const {
        auto const split = best_splitter(lines);
        for (auto const& line : lines) {
            if (auto const pieces = split(line.text))
                table.rows.push_back(row_of(*pieces, line, faults));
            else
                faults.push_back(
                    {line.position(),
                     fmt::format("cannot tell the {} columns apart in '{}'; export them as CSV or JSON",
                                 splitter_.columns(), shortened(line.text))});
        }
    }

private:
    using Split = std::function<std::optional<Pieces>(std::string_view)>;

    // Without padding (sqlcmd -W), dashes are only as wide as the headers, so only separators can split a
    // row.
    [[nodiscard]] Split best_splitter(std::vector<TextLine> const& lines) const {
        std::vector<Split> candidates;
        auto const by_separator = [this](std::string_view line) { return splitter_.by_separator(line); };
        if (!is_padded_ || splitter_.rule().separator != ' ') candidates.emplace_back(by_separator);
        for (auto const measure : {Measure::characters, Measure::utf_16, Measure::screen})
            candidates.emplace_back(
                [this, measure](std::string_view line) { return splitter_.by_position(line, measure); });
        std::size_t most = 0;
        auto best = candidates.front();
        for (auto const& candidate : candidates)
            if (auto const pieces = count_pieces(lines, candidate); pieces > most) {
                most = pieces;
                best = candidate;
            }
        return best;
    }

    // Zero if any line cannot be split this way.
    static std::size_t count_pieces(std::vector<TextLine> const& lines, Split const& candidate) {
        std::size_t count = 0;
        for (auto const& line : lines) {
            auto const pieces = candidate(line.text);
            if (!pieces) return 0;
            count += pieces->size();
        }
        return count;
    }

    [[nodiscard]] Row row_of(Pieces const& pieces, TextLine const& line, std::vector<Fault>& faults) const {
        Row row{line.position()};
        for (std::size_t i = 0; i < pieces.size(); ++i) {
            auto text = text_of(pieces[i], splitter_.rule());
            if (text.empty()) continue;
            auto const before = static_cast<std::size_t>(pieces[i].data() - line.text.data());
            Position const position{line.number, line.before + width_of(line.text.substr(0, before)) + 1};
            if (is_cut_off(text, i))
                faults.push_back(
                    {position, fmt::format("'{}' fills its column and may be cut off after {} characters; "
                                           "sqlcmd -Y 0 prints columns whole",
                                           shortened(text), width_of(text))});
            row.cells.push_back({i, std::move(text), Quoted::no, position});
        }
        return row;
    }

    // `sqlcmd -Y 30` gives all columns of text the same width, and cuts off what is longer.
    [[nodiscard]] bool is_cut_off(std::string_view text, std::size_t column) const {
        constexpr std::size_t guid_width = 36;
        constexpr std::size_t sysname_width = 128;
        auto const width = splitter_.rule().columns[column].width();
        if (!is_padded_ || splitter_.rule().separator == '|' || width == guid_width ||
            width >= sysname_width || width_of(text) != width)
            return false;
        auto const& columns = splitter_.rule().columns;
        return std::count_if(columns.begin(), columns.end(),
                             [&](Dashes const& one) { return one.width() == width; }) >= 3;
    }

    Splitter const& splitter_;
    bool is_padded_ = false;
};

}  // namespace

bool is_rule(std::string_view line) { return rule_in(line).has_value(); }

std::optional<std::vector<std::string>> header_over_rule(TextLines const& lines) {
    auto head = head_at(lines);
    if (!head) return std::nullopt;
    return std::move(head->names);
}

Table read_ruled(TextLines& lines, std::vector<Fault>& faults) {
    auto const head = *head_at(lines);
    Table table{.position = lines.here().position(), .columns = head.names, .is_ruled = true};
    RowReader const reader(head);
    std::vector<TextLine> rows;
    bool after_gap = false;
    // Skips the header and the rule.
    for (lines = lines.behind(), lines.advance(); !lines.at_end(); lines.advance()) {
        auto const line = lines.here();
        if (is_server_error(line.text)) break;
        if (is_blank(line.text) || (is_remark(line.text) && !reader.is_row_with_hash(line.text)) ||
            (!after_gap && reader.is_footer(line.text))) {
            after_gap = true;
            continue;
        }
        bool const is_border = is_rule(line.text);
        // A frame has a rule under its last row, too.
        bool const begins_another =
            (after_gap || !head.splitter.rule().is_framed) && head_at(lines).has_value();
        if (begins_another || (after_gap && (is_border || !reader.fits_columns(line.text)))) break;
        if (rows.size() == most_rows) {
            faults.push_back({line.position(), too_many_rows, true});
            lines.go_to({line.number, lines.text().size()});
            break;
        }
        if (!is_border) rows.push_back(line);
    }
    reader.read(rows, table, faults);
    return table;
}

}  // namespace ssbroute::formats
