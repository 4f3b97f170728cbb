#include "formats/json/decision_log.hpp"

#include <fmt/format.h>
#include <sstream>
#include <string>
#include <utility>

#include "formats/json/answer_json.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/json/outline.hpp"
#include "formats/json/scenario_json.hpp"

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

}  // namespace

DecisionRecord read_decision_record(InputLine const& line) {
    if (line.error) return {outline_of(line.text).id, tl::unexpected(*line.error)};
    auto const record = parse_json(line.text);
    if (!record) return {outline_of(line.text).id, tl::unexpected(without_line_number(record.error()))};
    return {id_of(*record), read_logged_decision(*record)};
}

bool is_decision_log(std::string_view bytes) {
    std::istringstream beginning(std::string(bytes.substr(0, log_sample_bytes)));
    LineReader lines(beginning);
    auto const* first = lines.next();
    if (first == nullptr) return false;
    auto const names = outline_of(first->text).names;
    return names.contains("scenario") && names.contains("outcome");
}

}  // namespace ssbroute::formats
