#include "import/import.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <utility>

#include "import/catalog/servers.hpp"
#include "import/exports/exports.hpp"
#include "import/recogniser.hpp"
#include "import/tsql/interpreter.hpp"
#include "import/tsql/text_encoding.hpp"
#include "json/scenario_json.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

class Importer {
public:
    explicit Importer(ImportOptions const& options) : options_(options), servers_(options.strictness) {}

    // The Error of a source that cannot be used.
    std::optional<Error> read(InstanceSources const& instance);
    Expected<Import> take();

private:
    std::optional<Error> read(Source const& source, std::string const& instance, ScriptVariables& variables);
    std::optional<Error> read_json(std::string const& file, Json const& json, std::string const& instance);
    std::optional<Error> read_export(std::string const& file, Tables const& tables,
                                     std::string const& instance);
    void read_script(Source const& source, std::string const& instance, ScriptVariables& variables);

    std::optional<Error> add(ImportedInstance instance);
    [[nodiscard]] bool has(std::string const& instance) const;
    // Scripts and exports change servers only.
    void load_given_instances();
    // Messages whose database did not stay are no questions.
    void leave_out_lost_messages();

    ImportOptions const& options_;
    Servers servers_;
    std::vector<ImportedInstance> given_;  // in JSON, and not touched since
    Import result_;
};

bool says_nothing(std::string const& instance) {
    return instance.empty() || ascii::equal_without_case(instance, local_server);
}

std::string name_or_local(std::string const& instance) {
    return instance.empty() ? std::string(local_server) : instance;
}

std::optional<Error> Importer::read(InstanceSources const& instance) {
    ScriptVariables variables;
    for (auto const& [name, value] : options_.variables) variables[name] = value;
    for (auto const& source : instance.sources)
        if (auto fault = read(source, instance.name, variables)) return in_source(source, std::move(*fault));
    return std::nullopt;
}

std::optional<Error> Importer::read(Source const& source, std::string const& instance,
                                    ScriptVariables& variables) {
    auto recognised = recognise(source);
    if (!recognised) return std::move(recognised.error());
    if (recognised->is_taken_for_windows_1252)
        result_.reported.push_back({{source.name}, Severity::warning, std::string(taken_for_windows_1252)});
    if (auto const* json = std::get_if<Json>(&recognised->content))
        return read_json(source.name, *json, instance);
    if (auto const* tables = std::get_if<Tables>(&recognised->content))
        return read_export(source.name, *tables, instance);
    read_script({source.name, std::move(std::get<ScriptText>(recognised->content).text)}, instance,
                variables);
    return std::nullopt;
}

std::optional<Error> Importer::read_json(std::string const& file, Json const& json,
                                         std::string const& instance) {
    result_.sources.push_back({file, "JSON of ssbroute"});
    if (json.contains("instances")) {
        auto import = read_import(json);
        if (!import) return std::move(import.error());
        bool const is_renamed = import->instances.size() == 1 && !says_nothing(instance);
        if (is_renamed) import->instances.front().name = instance;
        for (auto& one : import->instances)
            if (auto fault = add(std::move(one))) return fault;
        for (auto& message : import->messages) {
            if (is_renamed) message.instance = instance;
            message.place = {file};
            result_.messages.push_back(std::move(message));
        }
        std::move(import->reported.begin(), import->reported.end(), std::back_inserter(result_.reported));
        return std::nullopt;
    }
    auto const name = name_or_local(instance);
    if (!json.contains("instance")) {
        auto alone = read_instance(json);
        if (!alone) return std::move(alone.error());
        return add({name, std::move(*alone)});
    }
    auto const scenario = read_scenario(json);
    if (!scenario) return scenario.error();
    if (auto fault = add({name, scenario->instance()})) return fault;
    result_.messages.push_back({name, scenario->message(), std::nullopt, {file}});
    return std::nullopt;
}

std::optional<Error> Importer::add(ImportedInstance instance) {
    if (has(instance.name))
        return Error{"", fmt::format("expected an instance that nothing before this is of, found '{}'; "
                                     "--instance NAME=FILE gives it another name",
                                     instance.name)};
    given_.push_back(std::move(instance));
    return std::nullopt;
}

bool Importer::has(std::string const& instance) const {
    return servers_.has(instance) || std::any_of(given_.begin(), given_.end(), [&](auto const& one) {
               return ascii::equal_without_case(one.name, instance);
           });
}

void Importer::load_given_instances() {
    for (auto const& [name, instance, background] : given_)
        for (auto& complaint : servers_.named(name).load(instance, background))
            result_.reported.push_back({{name}, complaint.severity, std::move(complaint.message)});
    given_.clear();
}

// Rows that are missing would make every answer wrong, and nobody would see it.
std::optional<Error> Importer::read_export(std::string const& file, Tables const& tables,
                                           std::string const& instance) {
    load_given_instances();
    auto& server = servers_.named(name_or_local(instance));
    auto read = formats::read_export(file, tables, options_.database, server);
    std::vector<std::string_view> views;
    for (auto const view : read.views) views.push_back(name(view));
    result_.sources.push_back({file, fmt::format("rows of {}", fmt::join(views, ", "))});
    auto const unreadable = std::find_if(read.reported.begin(), read.reported.end(),
                                         [](Reported const& one) { return one.severity == Severity::error; });
    if (unreadable != read.reported.end() && options_.strictness == Strictness::as_the_server)
        return Error{"", fmt::format("line {}, column {}: {}; --lenient goes on without it",
                                     unreadable->place.line, unreadable->place.column, unreadable->message)};
    for (auto& one : read.messages) {
        // An instance compares the names of databases exactly.
        if (auto& origin = one.message.origin_database) origin = server.spelled(*origin);
        result_.messages.push_back({server.name(), std::move(one.message), std::move(one.transmission_status),
                                    std::move(one.place), std::move(one.from_service_name)});
    }
    std::move(read.reported.begin(), read.reported.end(), std::back_inserter(result_.reported));
    return std::nullopt;
}

void Importer::read_script(Source const& source, std::string const& instance, ScriptVariables& variables) {
    load_given_instances();
    ScriptStart const start{name_or_local(instance), options_.database, options_.now, options_.read_included};
    auto read = run_script(source, start, servers_, variables);
    result_.sources.push_back({source.name, "T-SQL"});
    for (auto& one : read.messages)
        result_.messages.push_back({std::move(one.server), std::move(one.message), std::nullopt,
                                    std::move(one.place), std::move(one.from_service_name),
                                    std::move(one.dialog)});
    if (!read.concerns_routing)
        result_.reported.push_back(
            {{source.name}, Severity::warning, "found no statement that has to do with routing"});
    std::move(read.reported.begin(), read.reported.end(), std::back_inserter(result_.reported));
}

void Importer::leave_out_lost_messages() {
    auto const instance_of = [&](ImportedMessage const& message) {
        return std::find_if(result_.instances.begin(), result_.instances.end(), [&](auto const& one) {
            return ascii::equal_without_case(one.name, message.instance);
        });
    };
    auto const is_lost = [&](ImportedMessage const& message) {
        auto const instance = instance_of(message);
        auto const& origin = message.message.origin_database;
        bool const is_here = instance != result_.instances.end() &&
                             (!origin || instance->instance.database(*origin) != nullptr);
        if (!is_here)
            result_.reported.push_back(
                {message.place, Severity::note,
                 fmt::format("the message to '{}' is left out: its database '{}' does not exist at the end "
                             "of the script",
                             message.message.to_service_name.text(), origin.value_or(""))});
        return !is_here;
    };
    auto& messages = result_.messages;
    messages.erase(std::remove_if(messages.begin(), messages.end(), is_lost), messages.end());
}

Expected<Import> Importer::take() {
    servers_.assume_ports();
    for (auto const& server : servers_.all()) {
        auto instance = server.instance();
        if (!instance) {
            auto const where = fmt::format("instance '{}': {}", server.name(), instance.error().where);
            return tl::unexpected(Error{where, std::move(instance.error().message)});
        }
        result_.instances.push_back({server.name(), std::move(*instance), server.background()});
    }
    std::move(given_.begin(), given_.end(), std::back_inserter(result_.instances));
    leave_out_lost_messages();
    return std::move(result_);
}

}  // namespace

Expected<Source> no_included_files(std::string const& path, std::string const& /*including*/) {
    return tl::unexpected(Error{path, "expected no other file: here none can be read"});
}

Expected<Import> import(std::vector<InstanceSources> const& sources, ImportOptions const& options) {
    Importer importer(options);
    for (auto const& instance : sources)
        if (auto fault = importer.read(instance)) return tl::unexpected(std::move(*fault));
    auto result = importer.take();
    // Nothing was said of any instance: it is as it is when it is new.
    if (result && result->instances.empty()) {
        Server const server(name_or_local(sources.empty() ? "" : sources.front().name), options.strictness);
        result->instances.push_back({server.name(), server.instance().value(), server.background()});
    }
    return result;
}

}  // namespace ssbroute::formats
