#include "formats/json/decision_log.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>
#include <string>
#include <utility>

#include "formats/json/answer_json.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/json/outline.hpp"
#include "formats/json/scenario_json.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

Expected<LoggedDecision> read_logged_decision(Json const& record) {
    if (!record.is_object()) return tl::unexpected(Error{"", expected_but_found("an object", record)});
    for (auto const* name : {"scenario", "outcome"})
        if (!record.contains(name))
            return tl::unexpected(Error{"", fmt::format("expected a member '{}'", name)});
    auto scenario = read_scenario(record["scenario"]);
    if (!scenario) return tl::unexpected(below("/scenario", std::move(scenario.error())));
    auto outcome = read_outcome(record["outcome"]);
    if (!outcome) return tl::unexpected(below("/outcome", std::move(outcome.error())));
    return LoggedDecision{std::move(*scenario), std::move(*outcome)};
}

// The parser sees one record at a time, so its line number would contradict the log's.
Error without_line_number(Error error) {
    constexpr std::string_view prefix = "line 1, ";
    if (error.message.starts_with(prefix)) error.message.erase(0, prefix.size());
    return error;
}

std::string_view zero_value_kind(std::string_view text) {
    constexpr std::string_view zero_guid = "00000000-0000-0000-0000-000000000000";
    if (text.empty()) return "an empty string";
    if (text.starts_with("0001-") && UtcTime::parse(text)) return "a time in the year 1";
    if (text.starts_with('{') && text.ends_with('}')) text = text.substr(1, text.size() - 2);
    return text == zero_guid ? "the zero GUID" : "";
}

// Pointers are built on the way back, so a record without such values allocates nothing.
template <typename Key>
void find_zero_values(Key const& key, Json const& value, std::vector<ZeroValue>& found) {
    auto const known = found.size();
    if (value.is_object()) {
        for (auto member = value.begin(); member != value.end(); ++member)
            find_zero_values(member.key(), *member, found);
    } else if (value.is_array()) {
        for (std::size_t i = 0; i < value.size(); ++i) find_zero_values(i, value[i], found);
    } else if (value.is_string()) {
        auto const kind = zero_value_kind(value.get_ref<std::string const&>());
        auto const is_same_kind = [&](ZeroValue const& one) { return one.kind == kind; };
        if (!kind.empty() && std::none_of(found.begin(), found.end(), is_same_kind))
            found.push_back({kind, ""});
    }
    for (auto i = known; i < found.size(); ++i) found[i].member.insert(0, pointer_token(fmt::to_string(key)));
}

}  // namespace

DecisionRecord read_decision_record(InputLine const& line) {
    if (line.error) return {outline_of(line.text).id, tl::unexpected(*line.error)};
    auto const record = parse_json(line.text);
    if (!record) return {outline_of(line.text).id, tl::unexpected(without_line_number(record.error()))};
    DecisionRecord result{id_of(*record), read_logged_decision(*record), record->contains("scenario")};
    for (auto const* name : {"scenario", "outcome"})
        if (auto const member = record->find(name); member != record->end())
            find_zero_values(member.key(), *member, result.zero_values);
    return result;
}

std::optional<Error> log_layout_error(InputLine const& line) {
    auto const text = without_leading_marks(line.text);
    if (line.number == 1 && text.starts_with("\x1F\x8B"))
        return Error{"",
                     "the file is compressed with gzip; use `gzip -dc FILE | ssbroute check-decisions -`"};
    bool const only_opens = text.find_first_not_of("[{ \t\r") == std::string_view::npos;
    auto const indent = std::min(text.find_first_not_of(" \t"), text.size());
    bool const is_indented_member = indent > 0 && text.substr(indent).starts_with('"');
    if (!only_opens && !is_indented_member) return std::nullopt;
    return Error{fmt::format("line {}", line.number),
                 "the JSON spans several lines, but a log has one record per line; turn indentation off, or "
                 "convert the file with `jq -c .` (an array with `jq -c '.[]'`)"};
}

bool is_decision_log(std::string_view text) {
    std::istringstream beginning(std::string(text.substr(0, log_sample_bytes)));
    LineReader lines(beginning);
    auto const* first = lines.next();
    if (first == nullptr) return false;
    auto const names = outline_of(first->text).names;
    return names.contains("scenario") && names.contains("outcome");
}

}  // namespace ssbroute::formats
