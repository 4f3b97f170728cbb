#include "import/sets/one_server.hpp"

#include <fmt/format.h>
#include <string>
#include <utility>

#include "import/catalog/servers.hpp"
#include "import/relevance.hpp"
#include "import/tsql/interpreter.hpp"

namespace ssbroute::formats {
namespace {

// A trial run distinguishes the Service Broker endpoint from other endpoints, and follows `:connect`.
bool creates_endpoint(Source const& script, FileSet const& files, ImportOptions const& options) {
    Servers trial;
    auto& endpoint = trial.named(local_server).facts().endpoint;
    endpoint.exists = {false, {}};
    auto variables = initial_variables(options);
    run_script(script, {std::string(local_server), options.database, options.now, files.as_sqlcmd()}, trial,
               variables);
    return is_known_to_be(endpoint.exists, true);
}

std::optional<std::pair<Source const*, Source const*>> two_endpoints(InputGroup const& group,
                                                                     FileSet const& files,
                                                                     ImportOptions const& options) {
    Source const* first = nullptr;
    // A setup script that can be run again begins by dropping its endpoint. That is not a migration.
    bool is_first_repeatable = false;
    for (auto const& input : group.inputs) {
        auto const* script = std::get_if<ScriptText>(&input.content);
        if (script == nullptr || input.is_unrelated) continue;
        bool const drops = has_phrase(script->text, "drop endpoint");
        bool const creates = has_phrase(script->text, "create endpoint") &&
                             creates_endpoint({input.source->name, script->text}, files, options);
        if (drops && !(creates && is_first_repeatable)) first = nullptr;
        if (!creates) continue;
        if (first != nullptr) return std::pair(first, input.source);
        first = input.source;
        is_first_repeatable = drops;
    }
    return std::nullopt;
}

}  // namespace

std::optional<Error> check_one_server(InputGroup const& group, FileSet const& files,
                                      ImportOptions const& options, std::vector<Reported>& reported) {
    if (!group.server.empty() || group.inputs.size() < 2) return std::nullopt;
    auto const scripts = two_endpoints(group, files, options);
    if (!scripts) return std::nullopt;
    auto const& [first, second] = *scripts;
    auto message = fmt::format(
        "{} and {} each create a Service Broker endpoint, so they appear to be for two servers; name the "
        "server of each file or subfolder with {} (if they are for one server, give them the same name)",
        first->name, second->name, options.option_names.instance);
    if (!second->folder.empty() && options.strictness != Strictness::lenient)
        return Error{second->folder, std::move(message)};
    reported.push_back({.place = {second->name},
                        .severity = Severity::warning,
                        .message = std::move(message),
                        .is_advisory = true});
    return std::nullopt;
}

}  // namespace ssbroute::formats
