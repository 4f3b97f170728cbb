#include "diagnosis/import/files/skipped.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <string_view>

#include "diagnosis/import/exports/surroundings.hpp"
#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/foreign_files.hpp"
#include "diagnosis/import/migration.hpp"
#include "diagnosis/import/quotation.hpp"
#include "diagnosis/import/relevance.hpp"
#include "io/text_encoding.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// An export can be recognized from its first rows.
bool may_begin_input(std::string_view beginning) {
    return mentions_broker_catalog(beginning) || has_broker_statement(beginning) ||
           has_phrase(beginning, "service_id") || has_phrase(beginning, "msdb");
}

bool is_broker_script_file(Source const& source) {
    return has_script_extension(source.name) && !is_generated_script(source.text) &&
           has_broker_statement(source.text);
}

// A failed run of the collection query leaves only the server's message.
bool is_failed_export(Source const& source, Neighbors& neighbors) {
    return is_server_error(trimmed(without_console_codes(source.text)).substr(0, 80)) &&
           (paths::extension(source.name) == ".json" || neighbors.has_export());
}

std::optional<Skipped> skip_unrecognized(Source const& source, Unrecognized const& fault,
                                         Neighbors& neighbors) {
    bool const is_script = has_script_extension(source.name);
    if (fault.kind == Unrecognized::Kind::empty && is_script) return Skipped{"empty"};
    bool const is_damaged =
        fault.kind == Unrecognized::Kind::damaged || fault.kind == Unrecognized::Kind::not_text;
    bool const is_script_text =
        is_script && (fault.kind == Unrecognized::Kind::not_text || begins_as_script(source.text));
    if (is_damaged && (is_script_text || mentions_broker_catalog(source.text) ||
                       is_broker_script_file(source) || is_failed_export(source, neighbors)))
        return Skipped{fault.message, "", Skipped::Kind::unreadable};
    return Skipped::unrelated(fault.message);
}

// A large script is usually data, which is slow to parse.
bool may_affect_routing(std::string_view script) {
    return mentions_broker(script) ||
           has_any_phrase(script,
                          {":r", ":setvar", "alter database", "create database", "drop database",
                           "restore database", "master key", "sp_detach_db", "sp_renamedb", "sp_rename"});
}

std::optional<Skipped> skip_script(Source const& source, std::string_view text, Neighbors& neighbors) {
    if (has_script_extension(source.name)) {
        if (text.size() <= large_file || may_affect_routing(text)) return std::nullopt;
        return Skipped{"a large script without Service Broker statements"};
    }
    if (!has_broker_statement(text)) return Skipped::unrelated("text without Service Broker statements");
    if (!begins_as_script(text) && neighbors.has_broker_script())
        return Skipped::unrelated("text that quotes T-SQL, beside the scripts themselves");
    return std::nullopt;
}

// An import records the file that each fact came from.
void collect_origins(Json const& json, std::set<std::string>& files) {
    if (json.contains("file") && json["file"].is_string()) files.insert(json["file"].get<std::string>());
    if (json.is_structured())
        for (auto const& part : json) collect_origins(part, files);
}

std::optional<Skipped> skip_json(Source const& source, Json const& json, Neighbors const& neighbors) {
    if (has_later_format(json)) return std::nullopt;  // reading it reports the error
    if (!is_configuration_json(json)) return Skipped::unrelated("JSON that is not a configuration");
    std::set<std::string> origins;
    collect_origins(json, origins);
    for (auto const& origin : origins)
        if (paths::file_name(origin) != paths::file_name(source.name) && neighbors.has_file(origin))
            return Skipped{"a saved import of " + origin, "", Skipped::Kind::generated};
    return std::nullopt;
}

std::optional<Skipped> skip_content(Source const& source,
                                    tl::expected<Recognized, Unrecognized> const& recognized,
                                    Neighbors& neighbors) {
    if (!recognized) return skip_unrecognized(source, recognized.error(), neighbors);
    if (auto const* script = std::get_if<ScriptText>(&recognized->content))
        return skip_script(source, script->text, neighbors);
    if (auto const* json = std::get_if<Json>(&recognized->content))
        return skip_json(source, *json, neighbors);
    if (has_broker_table(std::get<Tables>(recognized->content)) || mentions_broker_catalog(source.text))
        return std::nullopt;
    return Skipped::unrelated("a table without Service Broker columns");
}

std::string_view why_skipped(Skipped::Kind kind) {
    if (kind == Skipped::Kind::generated) return "generated by ssbroute";
    return "not recognized as Service Broker input";
}

}  // namespace

std::optional<Skipped> skip_unread(Source const& source) {
    if (source.folder.empty()) return std::nullopt;
    if (!source.read_error.empty()) return Skipped{source.read_error, "", Skipped::Kind::unreadable};
    if (!has_input_extension(source.name)) return Skipped::unrelated("not a script or an export");
    auto const beginning = std::string_view(source.text).substr(0, screened_bytes);
    auto const size = source.file_size();
    if (is_generated_script(beginning))
        return Skipped{"generated by ssbroute; name the script to preview it", "", Skipped::Kind::generated};
    if (auto const format = binary_format(beginning)) return Skipped::unrelated(*format);
    // Any part of a script can matter, so it is read in full unless it exceeds the limit.
    if (has_script_extension(source.name) || is_project_file(source.name)) {
        if (size <= largest_source) return std::nullopt;
        return Skipped{too_large(), "", Skipped::Kind::unreadable};
    }
    if (beginning.find(format_member) != std::string_view::npos)
        return std::nullopt;  // a later format may have any members
    if (is_result_json(beginning)) return Skipped::unrelated("JSON that is not a configuration");
    if (size > large_file && !may_begin_input(beginning))
        return Skipped::unrelated("a large file that does not begin like an export");
    return std::nullopt;
}

bool Neighbors::has_broker_script_in(std::string_view folder) const {
    return std::any_of(sources_.begin(), sources_.end(), [&](Source const& source) {
        return paths::is_inside(paths::normalized(source.name), folder) && is_broker_script_file(source);
    });
}

bool Neighbors::has_broker_script() {
    if (!has_broker_script_)
        has_broker_script_ = std::any_of(sources_.begin(), sources_.end(), is_broker_script_file);
    return *has_broker_script_;
}

bool Neighbors::has_export() {
    if (!has_export_)
        has_export_ = std::any_of(sources_.begin(), sources_.end(), [](Source const& source) {
            return !has_script_extension(source.name) && !has_broker_statement(source.text) &&
                   mentions_broker_catalog(source.text);
        });
    return *has_export_;
}

bool Neighbors::has_file(std::string_view path) const {
    auto const wanted = "/" + paths::key(path);
    return std::any_of(sources_.begin(), sources_.end(), [&](Source const& source) {
        auto const given = "/" + paths::key(source.name);
        return given.ends_with(wanted) || wanted.ends_with(given);
    });
}

std::optional<Skipped> skip_recognized(Source const& source,
                                       tl::expected<Recognized, Unrecognized> const& recognized,
                                       Neighbors& neighbors) {
    if (source.folder.empty()) return std::nullopt;
    auto skipped = skip_content(source, recognized, neighbors);
    if (!skipped || skipped->kind != Skipped::Kind::unrelated || has_script_extension(source.name))
        return skipped;
    // A file that cannot be decoded is unrelated only if the rest of it is.
    Source const rest{source.name, with_lost_characters_as(' ', without_zero_bytes(source.text))};
    if (rest.text == source.text) return skipped;
    if (auto const content = recognize(rest); !content || skip_content(rest, content, neighbors))
        return skipped;
    auto const error = not_text_error(source).value_or(
        invalid_bytes_error(source).value_or(Error{"", std::string(lost_character_message(source))}));
    return Skipped{error.message, "", Skipped::Kind::unreadable};
}

std::string short_list(std::vector<std::string> const& names) {
    constexpr std::size_t most_names = 5;
    constexpr std::size_t longest = 300;
    std::string list;
    std::size_t count = 0;
    for (; count < std::min(names.size(), most_names) && list.size() < longest; ++count)
        list += (count == 0 ? "" : ", ") + names[count];
    return count < names.size() ? fmt::format("{} and {} more", list, names.size() - count) : list;
}

std::string some_file_names(std::vector<std::string> paths) {
    for (auto& path : paths) path = shortened(paths::file_name(path));
    return short_list(paths);
}

Reported skip_summary(std::string const& folder, Skipped::Kind kind, std::vector<std::string> const& paths) {
    auto message = fmt::format("skipped {} {}: {}", counted(paths.size(), "file"), why_skipped(kind),
                               some_file_names(paths));
    if (kind == Skipped::Kind::generated) message += "; to preview a script, name it after the folder";
    return {
        .place = {folder}, .severity = Severity::warning, .message = std::move(message), .is_advisory = true};
}

}  // namespace ssbroute::formats
