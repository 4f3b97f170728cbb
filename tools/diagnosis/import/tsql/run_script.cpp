// Searches a script's files for Service Broker words, which decide how much its remarks and doubts count.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/import/tsql/broker_text.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"
#include "formats/sql/script.hpp"

namespace ssbroute::formats {
namespace {

// A file that cannot be included may have Service Broker statements, so it is always reported.
void excuse(std::vector<Reported>& reported, ScriptStart const& start) {
    for (auto& one : reported) {
        auto const least = one.is_missing_include ? Severity::warning : Severity::note;
        one.severity = std::min(one.severity, std::max(start.unrelated_severity, least));
        one.is_advisory = start.unrelated_severity != Severity::error;
    }
}

}  // namespace

ScriptResult run_script(Source const& source, ScriptStart const& start, Servers& servers,
                        ScriptVariables& variables) {
    std::vector<std::string> files;
    bool has_statement = false;
    bool has_mention = false;
    auto const classify = [&](Source const& file) {
        files.push_back(file.name);
        has_statement = has_statement || has_broker_statement(file.text);
        has_mention = has_mention || has_statement || mentions_broker(file.text);
    };
    classify(source);
    auto script = read_script(source, variables, [&](std::string const& path, std::string const& including) {
        auto included = start.read_included(path, including);
        if (included) classify(*included);
        // A file that cannot be read may have any statement.
        has_mention = has_mention || !included;
        return included;
    });
    if (has_mention) servers.broker_files().insert(files.begin(), files.end());
    auto result = interpret(source.name, std::move(script), start, servers);
    if (!has_statement) excuse(result.reported, start);
    // One of our own scripts may have every statement commented out.
    result.concerns_routing |= source.text.starts_with(sql::signature);
    return result;
}

}  // namespace ssbroute::formats
