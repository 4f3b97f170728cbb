#include "diagnosis/import/sets/one_server.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <string>
#include <utility>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/relevance.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::formats {
namespace {

// A trial run distinguishes the Service Broker endpoint from other endpoints, and follows `:connect` and
// `:r`. A CREATE ENDPOINT that may run counts too.
bool creates_endpoint(InputFile const& input, FileSet const& files, ImportOptions const& options) {
    Servers trial;
    auto& server = trial.named(local_server);
    auto& exists = server.facts().endpoint.exists;
    exists = {false, {}};
    auto variables = initial_variables(options);
    ScriptStart start{std::string(local_server), options.database, options.now, files.as_sqlcmd()};
    start.precedes_export = true;  // records the attempts
    if (auto const* project = std::get_if<Project>(&input.content)) {
        start.read_included = files.as_project();
        publish(*project, start, trial);
    } else {
        run_script({input.source->name, std::get<ScriptText>(input.content).text}, start, trial, variables);
    }
    return !is_known_to_be(exists, false) && diagnosis::any_of(server.take_attempts(), [](Change const& one) {
        return one.aspect == Aspect::endpoint && one.action == Action::adds;
    });
}

bool needs_trial(InputFile const& input, FileSet const& files) {
    auto const has_words = [](std::string_view text) {
        return has_any_phrase(text, {"create endpoint", ":r"});
    };
    if (auto const* script = std::get_if<ScriptText>(&input.content)) return has_words(script->text);
    auto const* project = std::get_if<Project>(&input.content);
    return project != nullptr &&
           std::any_of(project->members.begin(), project->members.end(), [&](std::string const& path) {
               auto const member = files.read(path);
               return member && has_words(member->text);
           });
}

// The outermost folder of the file that does not also contain the other one. Failing that, the file itself.
std::string own_folder(std::string const& file, std::string const& other) {
    auto const common =
        std::mismatch(file.begin(), file.end(), other.begin(), other.end()).first - file.begin();
    return file.substr(0, file.find_first_of("/\\", static_cast<std::size_t>(common)));
}

std::optional<std::pair<Source const*, Source const*>> two_endpoints(InputGroup const& group,
                                                                     FileSet const& files,
                                                                     ImportOptions const& options) {
    Source const* first = nullptr;
    for (auto const& input : group.inputs) {
        if (!needs_trial(input, files) || !creates_endpoint(input, files, options)) continue;
        if (first != nullptr) return std::pair(first, input.source);
        first = input.source;
    }
    return std::nullopt;
}

}  // namespace

std::optional<ImportError> check_one_server(InputGroup const& group, FileSet const& files,
                                            ImportOptions const& options, std::vector<Reported>& reported) {
    if (!group.server.empty() || group.inputs.size() < 2) return std::nullopt;
    auto const scripts = two_endpoints(group, files, options);
    if (!scripts) return std::nullopt;
    auto const& [first, second] = *scripts;
    auto const own = own_folder(first->name, second->name);
    auto const parent = own.substr(0, own.find_last_of("/\\") + 1);
    std::set<std::string> parts;
    ServerQuestion question{
        .reason =
            fmt::format("{} and {} each create a Service Broker endpoint, so they may be for two servers",
                        first->name, second->name)};
    for (auto const& input : group.inputs) {
        if (input.is_unrelated || (!std::holds_alternative<ScriptText>(input.content) &&
                                   !std::holds_alternative<Project>(input.content)))
            continue;
        parts.insert(own_folder(input.source->name, parent));
        question.files.push_back(input.source->name);
    }
    auto message = fmt::format(
        "{}; name the servers with {}, as their routes do (if they are for one server, give all files the "
        "same "
        "name), for {}",
        question.reason, options.option_names.instance, short_list({parts.begin(), parts.end()}));
    if (options.strictness != Strictness::lenient)
        return ImportError{{second->folder, std::move(message)}, std::move(question)};
    reported.push_back({.place = {second->name},
                        .severity = Severity::warning,
                        .message = std::move(message),
                        .is_advisory = true});
    return std::nullopt;
}

}  // namespace ssbroute::formats
