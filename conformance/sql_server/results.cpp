#include "conformance/sql_server/results.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <sstream>
#include <utility>

#include "conformance/fingerprint.hpp"
#include "formats/json/json_text.hpp"
#include "io/text_encoding.hpp"
#include "text/escape.hpp"
#include "text/trim.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

using formats::Json;

struct Transcript {
    std::vector<Json> records;
    /// The text under the first `Msg 50000, Level 16, ...` line.
    std::string server_error;
};

tl::unexpected<Error> unusable(std::string message) { return tl::unexpected(Error{"", std::move(message)}); }

Expected<Transcript> read_transcript(std::string_view text) {
    constexpr std::string_view chunk_mark = "ssbroute|";
    constexpr std::string_view end_mark = "ssbroute=";
    Transcript transcript;
    std::istringstream lines{std::string(text)};
    std::string json;
    std::size_t chunks = 0;
    std::size_t number = 1;
    for (std::string line, previous; std::getline(lines, line); previous = line, ++number) {
        line = std::string(trim(formats::without_leading_marks(line)));
        if (previous.starts_with("Msg ") && transcript.server_error.empty()) transcript.server_error = line;
        if (line.starts_with(chunk_mark) && line.ends_with('|')) {
            json += line.substr(chunk_mark.size(), line.size() - chunk_mark.size() - 1);
            ++chunks;
        } else if (line.starts_with(end_mark)) {
            auto record = formats::parse_json(std::exchange(json, {}));
            bool const has_all_lines =
                line.substr(end_mark.size()) == std::to_string(std::exchange(chunks, 0));
            // The output of an interrupted run can end in the middle of this line.
            if (!has_all_lines && lines.eof()) break;
            if (!has_all_lines || !record)
                return unusable(
                    fmt::format("the record that ends on line {} is truncated or damaged; "
                                "use the unedited output of sqlcmd",
                                number));
            transcript.records.push_back(std::move(*record));
        }
    }
    return transcript;
}

// FOR JSON omits NULL columns and empty subqueries. Columns that the judge does not use are ignored.
class RecordReader {
public:
    /// The last column that had the wrong type; empty if there was none.
    [[nodiscard]] std::string const& bad_column() const { return bad_column_; }

    std::string text(Json const& row, char const* name) { return column(row, name, "").get<std::string>(); }
    bool flag(Json const& row, char const* name, bool otherwise) {
        return column(row, name, otherwise).get<bool>();
    }

    CaseRecord case_record(Json const& row) {
        return {text(row, "fingerprint"),
                text(row, "error"),
                text(row, "conversation_id"),
                rows(row, "databases", &RecordReader::database),
                rows(row, "events", &RecordReader::event),
                text(row, "events_error")};
    }

private:
    Json column(Json const& row, char const* name, Json const& otherwise) {
        auto const found = row.find(name);
        if (found != row.end() && found->type() == otherwise.type()) return *found;
        if (found != row.end() || !row.is_object()) bad_column_ = name;
        return otherwise;
    }

    template <typename Row>
    std::vector<Row> rows(Json const& parent, char const* name, Row (RecordReader::*read)(Json const&)) {
        std::vector<Row> result;
        for (auto const& row : column(parent, name, Json::array())) result.push_back((this->*read)(row));
        return result;
    }

    DatabaseRecord database(Json const& row) {
        return {text(row, "name"), text(row, "service_broker_guid"),
                rows(row, "conversation_endpoints", &RecordReader::endpoint),
                rows(row, "transmission_queue", &RecordReader::message),
                rows(row, "received", &RecordReader::message)};
    }

    EndpointRow endpoint(Json const& row) {
        return {text(row, "conversation_id"), text(row, "conversation_handle"),
                flag(row, "is_initiator", true), text(row, "far_service"), text(row, "far_broker_instance")};
    }

    MessageRow message(Json const& row) {
        return {text(row, "conversation_handle"), text(row, "message_type_name"),
                text(row, "transmission_status"), text(row, "body")};
    }

    EventRecord event(Json const& row) {
        EventRecord result{text(row, "name"), {}};
        for (auto const& field : column(row, "fields", Json::array()))
            result.fields[text(field, "name")] = text(field, text(field, "text").empty() ? "value" : "text");
        return result;
    }

    std::string bad_column_;
};

Expected<void> check_one_run(Transcript const& transcript) {
    auto const& records = transcript.records;
    auto const cause =
        transcript.server_error.empty() ? "" : ". The server reported: " + printable(transcript.server_error);
    if (records.empty() || !records.front().contains("ssbroute_results"))
        return unusable(
            cause.empty()
                ? "no start of a run found; pass the output of the script from `ssbroute cases --format tsql`"
                : "the run did not start" + cause);
    if (records.front()["ssbroute_results"] != 1)
        return unusable("the results have a newer format; upgrade ssbroute");
    if (records.size() < 2)
        return unusable(
            "the run ended before its first case; run the script from `ssbroute cases --format tsql "
            "--cleanup`, "
            "then run the cases again" +
            cause);
    bool const is_finished = records.back().contains("cases_run");
    auto const cases = std::count_if(records.begin(), records.end(),
                                     [](Json const& record) { return record.contains("id"); });
    if (static_cast<std::size_t>(cases) != records.size() - (is_finished ? 2 : 1) ||
        (is_finished && records.back()["cases_run"] != cases))
        return unusable("cases are missing, or the file contains more than one run" + cause);
    return {};
}

// The judge compares these names with those of the case. Other text may be in any code page.
bool has_damaged_name(CaseRecord const& record) {
    return std::any_of(record.databases.begin(), record.databases.end(), [](DatabaseRecord const& database) {
        auto const& endpoints = database.conversation_endpoints;
        return formats::has_lost_characters(database.name) ||
               std::any_of(endpoints.begin(), endpoints.end(), [](EndpointRow const& row) {
                   return formats::has_lost_characters(row.far_service);
               });
    });
}

Expected<Results> results_of(Transcript const& transcript) {
    if (auto const checked = check_one_run(transcript); !checked) return tl::unexpected(checked.error());
    auto const& records = transcript.records;
    RecordReader reader;
    Results results{reader.text(records.front(), "product_version"),
                    reader.flag(records.front(), "synthetic", false)};
    results.is_finished = records.back().contains("cases_run");
    results.server_error = transcript.server_error;
    for (std::size_t i = 1; i < records.size() - (results.is_finished ? 1 : 0); ++i) {
        auto const case_id = reader.text(records[i], "id");
        auto record = reader.case_record(records[i]);
        if (has_damaged_name(record))
            return unusable(fmt::format("case {}: {}", printable(case_id), formats::not_utf_8));
        if (!results.cases.emplace(case_id, std::move(record)).second)
            return unusable(fmt::format("case {} is recorded twice", printable(case_id)));
    }
    if (!reader.bad_column().empty())
        return unusable(
            fmt::format("the results are damaged: \"{}\" has the wrong type", reader.bad_column()));
    return results;
}

}  // namespace

Expected<Results> read_results(std::string_view text) {
    if (auto error = formats::zero_byte_error(text)) return tl::unexpected(std::move(*error));
    return read_transcript(text).and_then(results_of);
}

std::string scenario_fingerprint(formats::GoldenCase const& golden) {
    return fingerprint_of(formats::to_line(golden.scenario_json));
}

}  // namespace ssbroute::conformance::sql_server
