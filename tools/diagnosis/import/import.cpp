#include "diagnosis/import/import.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <set>
#include <span>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/exports/enqueue_times.hpp"
#include "diagnosis/import/exports/exports.hpp"
#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/migration.hpp"
#include "diagnosis/import/relevance.hpp"
#include "diagnosis/import/sets/assignment.hpp"
#include "diagnosis/import/sets/assumed_names.hpp"
#include "diagnosis/import/sets/assumed_servers.hpp"
#include "diagnosis/import/sets/baselines.hpp"
#include "diagnosis/import/sets/default_database.hpp"
#include "diagnosis/import/sets/export_sequence.hpp"
#include "diagnosis/import/sets/independent_scripts.hpp"
#include "diagnosis/import/sets/inputs.hpp"
#include "diagnosis/import/sets/moved_scripts.hpp"
#include "diagnosis/import/sets/one_server.hpp"
#include "diagnosis/import/sets/placeholders.hpp"
#include "diagnosis/import/sets/repeated_messages.hpp"
#include "diagnosis/import/sets/teardowns.hpp"
#include "diagnosis/import/sets/undone_scripts.hpp"
#include "diagnosis/import/sets/unreadable_files.hpp"
#include "diagnosis/import/tsql/dialogs.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"
#include "diagnosis/import/tsql/outline.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/message_age.hpp"
#include "formats/json/scenario_json.hpp"
#include "formats/status/known_status.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"

namespace ssbroute::formats {
namespace {

struct UnrelatedFile {
    Source const* source;
    std::string server;  // if the caller named one
    Changes attempts;
};

struct Renewal {
    std::size_t earlier_messages = 0;
    std::string script = {};
    std::vector<ImportedMessage> discarded = {};
};

// Applies the selected inputs to their servers, in order.
class Importer {
public:
    Importer(std::vector<InstanceSources> const& sources, ImportOptions const& options,
             std::optional<NameCensus> census)
        : sources_(sources),
          options_(options),
          files_(sources, options),
          servers_(options.strictness, ServerBinding(std::move(census), options.aliases)) {}

    // Files without Service Broker statements are skipped, unless they are in `related`.
    std::optional<ImportError> read(std::set<Source const*> const& related);
    [[nodiscard]] std::optional<ImportError> unreadable_files() const {
        return unreadable_.refusal(options_.option_names);
    }
    // The skipped files that affect the others, or are all that their server has.
    [[nodiscard]] std::set<Source const*> related_files() const;
    ServerBinding const& binding() { return servers_.binding(); }
    tl::expected<Import, ImportError> take();

private:
    void declare_servers(std::vector<InputGroup> const& groups);
    std::optional<Error> read(InputGroup& group, ScriptVariables& variables);
    std::optional<Error> read(InputFile& input, InputGroup const& group, ScriptVariables& variables);
    std::optional<Error> read_json(std::string const& file, Json const& json, std::string const& instance);
    std::optional<Error> read_export(InputFile& input, InputGroup const& group);
    std::optional<Error> apply_export(ServerExport const& exported, Server& server);
    void confirm_dropped_default_routes(ServerRows const& rows, Server& server);
    ScriptResult read_script_file(InputFile& input, ScriptVariables& variables);
    ScriptResult read_project(Project const& project, InputFile const& input);
    void add_script(ScriptResult script, std::string const& server, std::string const& instance);
    void add_waiting_messages(std::string const& folder);
    // Whether the current script follows waiting messages only because of the names in their folder.
    bool is_beside_queue();
    void resolve_final_identifiers();
    bool is_created_later(std::string const& name);
    void report(std::vector<Reported> reported);

    std::optional<Error> add(ImportedInstance instance);
    // Scripts and exports change servers only.
    void load_given_instances();
    // Null if the file was only included.
    [[nodiscard]] ImportedSource const* source_at(Place const& place) const;
    [[nodiscard]] std::string cleanup_advice(Place const& place) const;
    // The remark on a message that was discarded or replaced later, or whose senders were all removed.
    // If senders remain, the message takes the name and place of the first, preferring one without a doubt.
    std::optional<Reported> apply_removals(ImportedMessage& message, std::size_t index);
    // Leaves out the messages whose database or sender was removed.
    void leave_out_lost_messages();
    // Names the statement that dropped the database of a message's sender or target.
    [[nodiscard]] std::optional<Reported> cleanup_warning(ImportedMessage const& message,
                                                          bool has_origin) const;

    // The source that is being read.
    ImportedSource& current() { return result_.sources.back(); }

    std::vector<InstanceSources> const& sources_;
    ImportOptions options_;
    FileSet files_;
    ServerAssignment assignment_;
    Servers servers_;
    std::vector<ImportedInstance> given_;  // in JSON, and not touched since
    std::unordered_set<std::string> given_names_;
    // When the configuration of each server in a saved import was exported.
    std::map<std::string, std::optional<UtcTime>> saved_times_;
    // The same, even if the import has only a part of the configuration.
    std::map<std::string, std::optional<UtcTime>> partly_saved_times_;
    // The databases of each server that have reported that no route matches.
    std::map<std::string, std::set<std::string>> without_matching_route_;
    std::size_t projects_ = 0;
    std::size_t unread_exports_ = 0;
    ExportSequence sequence_;
    Baselines baselines_;
    std::set<std::string> queue_folders_;  // the folder arguments that had waiting messages so far
    std::set<std::string> named_files_;
    AssumedServers assumed_;
    ServerQuestion question_;  // about the file that stopped the import
    UnreadableFiles unreadable_;
    // Whether one of several files names no server, so that it matters which databases each script changes.
    bool may_assume_server_ = false;
    UndoneScripts undone_;
    std::span<InputFile const> unread_;  // the rest of the current group
    // For each queue and contract of the group, the last file that creates it. Built when it is first needed.
    std::optional<std::unordered_map<std::string, InputFile const*>> last_creators_;
    MessageSenders senders_;
    PlaceholderReveal placeholders_;
    // The last NEW_BROKER, by lowercase server name and database.
    std::map<std::string, ByName<Renewal>> renewals_;
    bool is_group_idle_ = true;  // no file of the current group affects routing
    std::map<std::pair<std::string, Skipped::Kind>, std::vector<std::string>> skipped_;  // by folder and kind
    std::vector<UnrelatedFile> unrelated_;
    std::vector<FolderScript> folder_scripts_;  // without those of named servers
    std::set<std::string> connected_;           // the servers that scripts ran on, in lowercase
    Import result_;
};

std::string name_or_local(std::string const& instance) {
    return instance.empty() ? std::string(local_server) : instance;
}

// The time of each server's newest export.
std::unordered_map<std::string, std::optional<UtcTime>> clocks_of(Import const& import) {
    std::unordered_map<std::string, std::optional<UtcTime>> clocks;
    for (auto const& one : import.instances) clocks[one.name] = one.background.facts.exported_at;
    return clocks;
}

// The `now` of the scenarios, if they agree. It says nothing about the routes of an export or a saved import.
std::optional<UtcTime> scenario_time(std::vector<InputGroup> const& groups, std::vector<Reported>& reported) {
    std::map<UtcTime, std::string> files;
    bool has_export = false;
    for (auto const& group : groups)
        for (auto const& input : group.inputs) {
            auto const* json = std::get_if<Json>(&input.content);
            has_export |=
                json != nullptr ? json->contains("instances") : std::holds_alternative<Export>(input.content);
            if (json == nullptr || !json->contains("now") || !json->at("now").is_string()) continue;
            if (auto const now = UtcTime::parse(json->at("now").get<std::string>()))
                files.emplace(*now, input.source->name);
        }
    if (files.size() == 1 && !has_export) return files.begin()->first;
    for (auto const& one : files)
        reported.push_back(omission({one.second}, Severity::note,
                                    fmt::format("using the system clock instead of this scenario's time, "
                                                "because the input also has {}; choose a time with --now",
                                                has_export ? "an export" : "a scenario with another time")));
    return std::nullopt;
}

// Splits the groups, one for each of `sources`, into runs that follow the positions. Each keeps its own
// order.
std::vector<InputGroup> interleave(std::vector<InputGroup> groups,
                                   std::vector<InstanceSources> const& sources) {
    std::multimap<std::size_t, std::pair<InputGroup const*, InputFile*>> ordered;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        std::size_t position = 0;
        for (auto& input : groups[i].inputs) {
            auto const index = static_cast<std::size_t>(input.source - sources[i].sources.data());
            position = std::max(position, sources[i].positions.at(index));
            ordered.emplace(position, std::pair(&groups[i], &input));
        }
    }
    std::vector<InputGroup> runs;
    for (auto const& [position, entry] : ordered) {
        auto const& [group, input] = entry;
        if (runs.empty() || runs.back().server != group->server)
            runs.push_back({group->server, group->is_live});
        runs.back().inputs.push_back(std::move(*input));
    }
    return runs;
}

std::optional<ImportError> Importer::read(std::set<Source const*> const& related) {
    auto groups = select_inputs(sources_, files_, options_, related, result_.reported);
    if (!groups) return ImportError{std::move(groups.error())};
    unreadable_.add(*groups);
    for (auto const& group : *groups)
        if (auto fault = check_one_server(group, files_, options_, result_.reported)) return fault;
    if (!sources_.empty() && !sources_.front().positions.empty())
        *groups = interleave(std::move(*groups), sources_);
    auto assignment = assign_servers(*groups, binding(), options_.option_names, result_.reported);
    if (!assignment) return std::move(assignment.error());
    assignment_ = std::move(*assignment);
    declare_servers(*groups);
    sequence_.schedule(*groups, binding());
    if (options_.prefers_scenario_time) result_.scenario_time = scenario_time(*groups, result_.reported);
    options_.now = result_.scenario_time.value_or(options_.now);
    reserve_placeholders(*groups, servers_);
    for (auto const& group : *groups)
        for (auto const& input : group.inputs) {
            may_assume_server_ |= group.server.empty() && (groups->size() > 1 || group.inputs.size() > 1);
            if (std::holds_alternative<Project>(input.content)) ++projects_;
            if (std::holds_alternative<Export>(input.content)) ++unread_exports_;
            if (input.is_fix && std::holds_alternative<ScriptText>(input.content))
                baselines_.expect_fix(input.source->name);
            if (input.source->folder.empty()) named_files_.insert(paths::normalized(input.source->name));
        }
    // The files of one server, or of none, can form several groups, which share their variables.
    std::map<std::string, ScriptVariables> variables;
    for (auto& group : *groups) {
        auto& shared = variables.try_emplace(group.server, initial_variables(options_)).first->second;
        if (auto fault = read(group, shared)) return ImportError{std::move(*fault), std::move(question_)};
    }
    if (auto fault = check_moved_scripts(*groups, result_.sources)) return ImportError{std::move(*fault)};
    for (auto const& server : servers_.all()) servers_.binding().count(server.route_domains());
    if (auto fault = unused_database_scope(options_, sources_, connected_))
        return ImportError{std::move(*fault)};
    return std::nullopt;
}

// Exports and saved imports name their servers first, and the names of scripts are bound to those.
void Importer::declare_servers(std::vector<InputGroup> const& groups) {
    auto& binding = servers_.binding();
    for (auto const& name : assignment_.distinct) binding.add({name, name});
    std::set<std::string> names;
    for (auto const& group : groups) {
        if (group.server.empty()) continue;
        names.insert(group.server);
        for (auto const& input : group.inputs)
            if (std::holds_alternative<Export>(input.content)) binding.declare(group.server);
    }
    for (auto const& [alias, name] : assignment_.aliases)
        binding.add({alias, binding.declare(name), BoundName::Kind::stated});
    for (auto const& [merged, file] : assignment_.merges) {
        binding.add({merged.name, binding.declare(merged.server), merged.kind});
        binding.use(merged.name, {file});
    }
    binding.declare_all(std::move(names));
}

std::optional<Error> Importer::read(InputGroup& group, ScriptVariables& variables) {
    unread_ = group.inputs;
    last_creators_.reset();
    is_group_idle_ = true;
    std::optional<Place> script;
    for (auto& input : group.inputs) {
        unread_ = unread_.subspan(1);
        result_.sources.push_back({.file = input.source->name,
                                   .read_as = "",
                                   .is_by_default = group.server.empty(),
                                   .folder = input.source->folder});
        if (!group.server.empty()) servers_.binding().use(group.server, {input.source->name});
        if (auto fault = read(input, group, variables)) return in_source(*input.source, std::move(*fault));
        current().is_by_default = current().is_by_default && !current().servers.empty();
        if (current().is_script) script = Place{current().folder.empty() ? current().file : current().folder};
        is_group_idle_ = is_group_idle_ && (current().is_script || current().is_skipped);
    }
    baselines_.end_group();
    if (is_group_idle_ && script)
        report({{*script, Severity::warning, "found no statement that affects routing"}});
    return std::nullopt;
}

std::optional<Error> Importer::read(InputFile& input, InputGroup const& group, ScriptVariables& variables) {
    auto const& instance = group.server;
    auto const& file = input.source->name;
    if (auto const* skipped = std::get_if<Skipped>(&input.content)) {
        if (skipped->kind != Skipped::Kind::routine)
            skipped_[{current().folder, skipped->kind}].push_back(file);
        current().read_as = skipped->reason;
        current().part_of = skipped->part_of;
        current().is_skipped = true;
        return std::nullopt;
    }
    if (auto const* json = std::get_if<Json>(&input.content)) return read_json(file, *json, instance);
    load_given_instances();
    if (std::holds_alternative<Export>(input.content)) return read_export(input, group);
    servers_.take_used();
    baselines_.save(is_beside_queue());
    if (input.is_fix) baselines_.save_before_fix(servers_, is_beside_queue());
    auto const* project = std::get_if<Project>(&input.content);
    auto script = project != nullptr ? read_project(*project, input) : read_script_file(input, variables);
    if (unreadable_.add(*input.source, script, files_)) return std::nullopt;
    // Independent scripts often begin by creating the same database. The statements after it still run.
    for (auto& one : script.reported)
        if ((project != nullptr || !current().folder.empty()) && one.kind == RemarkKind::database_exists) {
            one.severity = Severity::warning;
            one.is_advisory = true;
        }
    if (input.is_unrelated)
        std::erase_if(script.reported, [](auto const& one) { return !one.is_missing_include; });
    report(std::exchange(script.reported, {}));
    if (input.is_unrelated) {
        if (!script.messages.empty()) script.attempts.emplace_back();
        unrelated_.push_back({input.source, instance, std::move(script.attempts)});
        current().read_as = "unrelated to Service Broker";
        current().is_skipped = current().is_dispensable = true;
        return std::nullopt;
    }
    if (!script.definitions.empty()) folder_scripts_.push_back({file, std::move(script.definitions)});
    add_script(std::move(script), input.servers.front(), instance);
    return std::nullopt;
}

void Importer::add_waiting_messages(std::string const& folder) {
    baselines_.add_waiting_messages();
    if (!folder.empty()) queue_folders_.insert(folder);
}

bool Importer::is_beside_queue() {
    return queue_folders_.contains(current().folder) &&
           !named_files_.contains(paths::normalized(current().file));
}

bool Importer::is_created_later(std::string const& name) {
    if (!last_creators_) {
        last_creators_.emplace();
        for (auto const& input : unread_)
            if (auto const* script = std::get_if<ScriptText>(&input.content);
                script != nullptr && !input.is_unrelated)
                for (auto& created : created_objects(script->text))
                    (*last_creators_)[std::move(created)] = &input;
    }
    auto const found = last_creators_->find(ascii::lower(name));
    return found != last_creators_->end() && found->second >= unread_.data();
}

ScriptResult Importer::read_script_file(InputFile& input, ScriptVariables& variables) {
    Source const script{input.source->name, std::move(std::get<ScriptText>(input.content).text)};
    auto const& server = input.servers.front();
    current().read_as = "T-SQL";
    auto const scoped = scoped_database(options_, server, script.name);
    auto const database_on = [&](std::string const& connected) {
        connected_.insert(ascii::lower(connected));
        auto const database = scoped_database(options_, connected, script.name);
        return database ? database : options_.database;
    };
    ScriptStart start{server, database_on(server), options_.now, files_.as_sqlcmd(), database_on};
    start.lists_definitions = current().is_by_default && !current().folder.empty();
    start.is_created_later = [this](std::string const& name) { return is_created_later(name); };
    start.is_dry_run = input.is_unrelated;
    start.precedes_export = unread_exports_ > 0 || may_assume_server_;
    if (!current().folder.empty()) start.unrelated_severity = Severity::warning;
    if (!scoped) return run_script(script, start, servers_, variables);
    // $(DatabaseName) follows the script's database, and later scripts get the earlier value back.
    auto earlier = variables.extract("DatabaseName");
    variables["DatabaseName"] = *scoped;
    auto result = run_script(script, start, servers_, variables);
    variables.erase("DatabaseName");
    variables.insert(std::move(earlier));
    return result;
}

std::optional<Error> Importer::read_json(std::string const& file, Json const& json,
                                         std::string const& instance) {
    current().read_as = "ssbroute JSON";
    if (has_format_number(json) || json.contains("instances")) {
        auto import = read_import(json);
        if (!import) return std::move(import.error());
        current().is_by_default = false;
        auto clocks = clocks_of(*import);
        bool const is_renamed = import->instances.size() == 1 && !instance.empty();
        for (auto const& one : import->instances)
            if (auto const& reported = one.background.facts.server_name; reported || one.name != local_server)
                current().own_servers.push_back(reported ? reported->value : one.name);
        if (is_renamed) import->instances.front().name = instance;
        for (auto& one : import->instances)
            if (auto fault = add(std::move(one))) return fault;
        for (auto& message : import->messages) {
            if (auto& dialog = message.dialog;
                message.is_waiting() && !dialog.exported_at && !dialog.is_after_export)
                dialog.exported_at = clocks[message.instance];
            if (is_renamed) message.instance = instance;
            if (message.is_waiting()) add_waiting_messages(current().folder);
            message.place = {file};
            result_.messages.push_back(std::move(message));
        }
        report(std::move(import->reported));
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
    auto& binding = servers_.binding();
    binding.add({instance.name, instance.name});
    binding.add_listeners(instance.name, instance.background.facts);
    assignment_.complete.push_back(instance.name);
    for (auto const& name : other_names(instance)) binding.add_saved(name);
    for (auto const& database : instance.instance.databases())
        for (auto const* route : database.routes.as_given()) binding.count(*route);
    if (servers_.has(instance.name) || !given_names_.insert(ascii::lower(instance.name)).second) {
        question_ = {{current().file},
                     {},
                     fmt::format("an earlier file already describes the server '{}'", instance.name)};
        return Error{"", fmt::format("{}; list this file first, or rename its server with {}",
                                     question_.reason, options_.option_names.instance)};
    }
    assumed_.add_saved(current().file, instance);
    current().servers.push_back(instance.name);
    given_.push_back(std::move(instance));
    return std::nullopt;
}

void Importer::report(std::vector<Reported> reported) {
    std::move(reported.begin(), reported.end(), std::back_inserter(result_.reported));
}

bool has_databases_routes_and_services(ServerFacts const& facts) {
    return std::any_of(facts.databases.begin(), facts.databases.end(), [](auto const& one) {
        return one.second.broker && !one.second.routes.empty() && one.second.has_service_list;
    });
}

bool has_any_configuration(ServerFacts const& facts) {
    return facts.endpoint.exists ||
           std::any_of(facts.databases.begin(), facts.databases.end(), [](auto const& one) {
               return one.second.broker || !one.second.routes.empty() || one.second.has_service_list;
           });
}

void Importer::load_given_instances() {
    for (auto const& [name, instance, background, discarded] : given_) {
        auto& server = servers_.named(name);
        for (auto& complaint : server.load(instance, background))
            result_.reported.push_back({{name}, complaint.severity, std::move(complaint.message)});
        baselines_.add_export(server, has_any_configuration(background.facts));
        if (background.facts.exported_at) sequence_.add_databases(server, 0);
        if (has_any_configuration(background.facts))
            partly_saved_times_[server.name()] = background.facts.exported_at;
        if (has_databases_routes_and_services(background.facts) && !background.facts.has_older_parts)
            saved_times_[server.name()] = background.facts.exported_at;
    }
    given_.clear();
}

std::optional<Error> Importer::read_export(InputFile& input, InputGroup const& group) {
    auto& rows = std::get<Export>(input.content);
    --unread_exports_;
    std::vector<std::string_view> views;
    views.reserve(rows.views.size());
    for (auto const view : rows.views) views.push_back(name(view));
    current().read_as = rows.servers.front().is_whole ? "a result of the collection query"
                                                      : fmt::format("rows of {}", fmt::join(views, ", "));
    if (!rows.servers.front().name().empty()) current().is_by_default = false;
    for (auto const& one : rows.servers)
        if (!one.name().empty()) current().own_servers.push_back(one.name());
    for (std::size_t i = 0; i < input.servers.size(); ++i) {
        if (input.servers[i].empty()) continue;
        auto& server = servers_.named(input.servers[i]);
        for (auto const& due : sequence_.take_due({group, input, i}, server))
            if (auto fault = apply_export(due, server)) return fault;
        if (!input.servers[i].empty()) current().servers.push_back(server.name());
        rows.servers[i] = {.is_applied = true};  // frees the rows
    }
    if (auto fault = unreadable_row(rows.reported, options_.strictness, options_.option_names)) return fault;
    report(std::move(rows.reported));
    return std::nullopt;
}

bool is_configuration(CatalogueView view) {
    return view != CatalogueView::transmission_queue && view != CatalogueView::server_properties;
}

// AutoCreatedLocal matches every service, so a status that no route matches shows that it is gone.
void Importer::confirm_dropped_default_routes(ServerRows const& rows, Server& server) {
    constexpr int no_route_status = 9750;
    if (rows.is_whole) return;
    auto& databases = without_matching_route_[server.name()];
    std::set<std::string> changed;
    for (auto const& one : rows.messages)
        if (auto const* status = known_status(one.transmission_status.value_or(""));
            status != nullptr && status->number == no_route_status && one.message.origin_database)
            changed.insert(*databases.insert(ascii::lower(*one.message.origin_database)).first);
    rows.routes.for_each([&](auto const& table) { changed.insert(ascii::lower(table.database)); });
    for (auto const& database : changed)
        if (databases.contains(database) && server.has_database(database)) {
            auto& doubts = server.facts(database).doubts;
            if (auto const* doubt = doubts.find(Object::route, default_route_key);
                doubt != nullptr && doubt->reason == DoubtReason::default_route_filtered)
                doubts.erase(Object::route, default_route_key);
        }
}

// The remarks stay with the export until its file has its turn.
std::optional<Error> Importer::apply_export(ServerExport const& exported, Server& server) {
    auto& rows = exported.rows();
    auto const& file = *exported.input.source;
    auto const time = rows.properties.utc_time;
    auto const remark = [&](std::vector<Reported> more) {
        std::move(more.begin(), more.end(), std::back_inserter(exported.content().reported));
    };
    if (auto warning = outdated_export(file.name, rows, saved_times_[server.name()], "an earlier file")) {
        exported.input.servers[exported.index].clear();
        remark({std::move(*warning)});
        return std::nullopt;
    }
    bool const has_configuration = diagnosis::any_of(exported.content().views, is_configuration);
    if (has_configuration && time && time < partly_saved_times_[server.name()])
        return Error{"",
                     fmt::format("{} is older than part of a saved import of the same server, so the two "
                                 "cannot be merged; give the original exports instead of the saved import",
                                 known_as(file.name))};
    sequence_.replace_older(exported, server);
    placeholders_.reveal(rows, assignment_.changed_identifiers, server, servers_, result_.messages);
    if (rows.is_whole) server.skipped_changes().clear();
    auto const known = time ? server.databases().size() : 0;
    remark(undone_.apply_export({file.name, file.folder, exported.group.server}, rows, server));
    if (time) sequence_.add_databases(server, known);
    assumed_.add_export(file.name, exported.group.server.empty() && rows.name().empty(), rows, server);
    confirm_dropped_default_routes(rows, server);
    baselines_.add_export(server, has_configuration);
    if (!rows.messages.empty()) add_waiting_messages(file.folder);
    bool const may_give_roles = !rows.databases.empty() || !rows.listeners.empty();
    if (may_give_roles && !server.facts().listeners.empty())
        servers_.binding().add_listeners(server.name(), server.background().facts);
    remark(settle_enqueue_times(rows.messages, time.value_or(options_.now)));
    if (result_.messages.empty()) result_.messages.reserve(rows.messages.size());
    for (auto& one : rows.messages) {
        one.dialog.exported_at = time;
        result_.messages.push_back({server.name(), std::move(one.message), std::move(one.transmission_status),
                                    std::move(one.place), std::move(one.from_service_name),
                                    std::move(one.dialog)});
    }
    return std::nullopt;
}

ScriptResult Importer::read_project(Project const& project, InputFile const& input) {
    auto const& server = input.servers.front();
    // The caller can rename the database of one project, but not of several.
    auto const variables = initial_variables(options_);
    auto const renamed = variables.find("DatabaseName");
    auto const database =
        scoped_database(options_, projects_ == 1 ? server : "", project.file)
            .value_or(projects_ == 1 && renamed != variables.end() ? renamed->second : project.database);
    current().read_as = fmt::format("a database project (database {}, {})", database,
                                    counted(project.members.size(), "file"));
    ScriptStart start{server, database, options_.now, files_.as_project()};
    start.unrelated_severity = Severity::note;
    start.precedes_export = unread_exports_ > 0 || may_assume_server_;
    if (!input.is_unrelated) return publish(project, start, servers_);
    Servers scratch;
    auto result = publish(project, start, scratch);
    result.attempts = {{.database = database}};
    return result;
}

void Importer::add_script(ScriptResult script, std::string const& server, std::string const& instance) {
    auto& source = current();
    source.is_script = true;
    source.is_dispensable = !script.is_setup;
    source.servers = servers_.take_used();
    bool const has_no_name = std::exchange(source.is_by_default, false);
    for (auto const& name : source.servers) {
        auto& used = servers_.named(name);
        for (auto const& database : used.take_renewed())
            if (!is_beside_queue())
                renewals_[ascii::lower(name)][database] = {result_.messages.size(), known_as(source.file)};
        // `:connect` can name the server that files without a name go to.
        bool const is_confirmed = script.names_its_servers && assignment_.candidates.size() <= 1;
        bool const is_assumed = has_no_name && !is_confirmed && ascii::equal_without_case(name, server);
        source.is_by_default = source.is_by_default || is_assumed;
        auto attempts = used.take_attempts();
        assumed_.add_script(source, is_assumed, script, attempts, used);
        if (unread_exports_ > 0)
            undone_.add_script({source.file, source.folder, instance}, std::move(attempts), used);
        baselines_.add_script(used, known_as(source.file), is_beside_queue());
    }
    if (source.is_by_default && assignment_.candidates.size() > 1)
        assignment_.ambiguous.push_back(source.file);
    is_group_idle_ = is_group_idle_ && !script.concerns_routing;
    for (auto& one : script.messages) {
        senders_[result_.messages.size()] = std::move(one.senders);
        result_.messages.push_back({std::move(one.server), std::move(one.message), std::nullopt,
                                    std::move(one.place), std::move(one.from_service_name),
                                    std::move(one.dialog)});
    }
}

void Importer::resolve_final_identifiers() {
    Remarks remarks;
    for (auto& one : result_.messages) {
        auto const& database = one.dialog.identifier_database;
        if (database.empty() || !servers_.has(one.instance)) continue;
        if (auto& server = servers_.named(one.instance); server.has_database(database))
            one.message.to_broker_instance = identifier_of(servers_, server, database, one.place, remarks);
    }
    for (auto& one : remarks.take()) diagnosis::add_once(result_.reported, std::move(one));
}

std::set<Source const*> Importer::related_files() const {
    std::set<Source const*> related;
    auto const& all = servers_.all();
    for (auto const& [source, server, attempts] : unrelated_) {
        bool counts = server.empty() ? all.empty() && given_.empty() : !servers_.has(server);
        for (auto const& change : attempts)
            for (auto const& one : all) counts = counts || one.is_concerned_by(change);
        if (counts) related.insert(source);
    }
    return related;
}

std::optional<Reported> Importer::cleanup_warning(ImportedMessage const& message, bool has_origin) const {
    auto const& service = message.message.to_service_name;
    auto const origin = message.message.origin_database.value_or("");
    // Waiting messages come from exports, and there can be millions.
    bool const is_waiting = message.dialog.source == MessageSource::transmission_queue;
    if (has_origin && is_waiting) return std::nullopt;
    if (is_waiting && ascii::equal_without_case(origin, "master"))
        return omission(
            message.place, Severity::warning,
            "skipped the waiting messages of master, which has no Service Broker; DB_NAME() returns "
            "the session's database, so run the query in the database that has the queue");
    for (auto const& server : servers_.all()) {
        bool const is_sender = !has_origin && ascii::equal_without_case(server.name(), message.instance);
        auto const* dropped = is_sender ? server.dropped_database(origin) : server.dropped_with(service);
        if (dropped == nullptr || (!has_origin && !is_sender)) continue;
        return Reported{dropped->place, Severity::warning,
                        fmt::format("this drops database '{}', which the dialog to '{}' needs{}",
                                    dropped->name, service.text(), cleanup_advice(dropped->place))};
    }
    if (has_origin) return std::nullopt;
    return omission(message.place, Severity::note,
                    fmt::format("the message to '{}' is left out: its database '{}' does not exist",
                                service.text(), origin));
}

ImportedSource const* Importer::source_at(Place const& place) const {
    for (auto const& one : result_.sources)
        if (one.file == place.file) return &one;
    return nullptr;
}

std::string Importer::cleanup_advice(Place const& place) const {
    auto const* source = source_at(place);
    return source != nullptr && source->is_dispensable
               ? "; if it is cleanup code, leave its file out with --exclude"
               : "; if it is cleanup code, comment it out";
}

// A dialog that a script begins itself has been sent by the time that a later statement drops its service or
// its database. Returns that statement, unless the service may have been created again.
std::optional<Place> removal_of_sender(Server& server, ImportedMessage const& message,
                                       SendingStatement const& sender) {
    auto const& database = *message.message.origin_database;
    auto const service = message.from_service_name ? message.from_service_name->text() : "";
    if (server.has_service(database, service) ||
        server.is_object_in_doubt({Aspect::service, Action::removes, database, service}))
        return std::nullopt;
    if (auto const* drop = server.last_drop(database); drop != nullptr && drop->times > sender.earlier_drops)
        return drop->place;
    if (sender.lacks_service || service.empty()) return std::nullopt;
    auto const* drop =
        server.facts(database).doubts.find(Object::service, service, DoubtReason::service_dropped);
    return drop != nullptr ? std::optional(drop->place) : std::nullopt;
}

std::optional<Reported> Importer::apply_removals(ImportedMessage& message, std::size_t index) {
    auto const senders = senders_.find(index);
    if (senders == senders_.end()) {
        if (!message.is_waiting()) return std::nullopt;
        auto const origin = message.message.origin_database.value_or("");
        if (auto const* newer = sequence_.replacement_of(message))
            return omission(message.place, Severity::note,
                            fmt::format("skipped the waiting messages of '{}', because {} has a newer queue",
                                        origin, *newer));
        auto& renewal = renewals_[ascii::lower(message.instance)][origin];
        if (index >= renewal.earlier_messages) return std::nullopt;
        renewal.discarded.push_back(message);
        return omission(message.place, Severity::note,
                        fmt::format("NEW_BROKER discards the waiting messages of '{}'", origin));
    }
    Sender last;
    bool has_sender = false;
    for (auto const& sender : senders->second) {
        last = sender.definition ? *sender.definition : Sender();
        if (!sender.definition)
            last.removed_at = removal_of_sender(servers_.named(message.instance), message, sender);
        auto const& doubt = sender.doubt ? sender.doubt : last.doubt;
        if (last.removed_at || (has_sender && (doubt || !message.dialog.doubt))) continue;
        has_sender = true;
        message.place = sender.place;
        message.dialog.notification = sender.notification;
        message.dialog.doubt = doubt;
    }
    if (has_sender) return std::nullopt;
    return Reported{
        *last.removed_at, last.is_replaced ? Severity::note : Severity::warning,
        fmt::format(
            "this {} the dialog {}to '{}' at {}, which is therefore not checked{}",
            last.is_replaced ? "replaces" : "removes",
            message.from_service_name ? fmt::format("from '{}' ", message.from_service_name->text()) : "",
            message.message.to_service_name.text(), file_and_line(message.place),
            last.is_replaced ? "" : cleanup_advice(*last.removed_at)),
        Certainty::certain, true};
}

void Importer::leave_out_lost_messages() {
    std::unordered_map<std::string, Instance const*> instances;
    for (auto const& one : result_.instances) instances.emplace(ascii::lower(one.name), &one.instance);
    auto& messages = result_.messages;
    std::set<std::pair<std::string, std::string>> omissions;  // by file and text
    auto kept = messages.begin();
    for (std::size_t index = 0; index < messages.size(); ++index) {
        auto& message = messages[index];
        auto const instance = instances.find(ascii::lower(message.instance));
        auto const& origin = message.message.origin_database;
        bool const is_here =
            instance != instances.end() && (!origin || instance->second->database(*origin) != nullptr);
        auto const removed = is_here ? apply_removals(message, index) : std::nullopt;
        auto warning = removed ? removed : cleanup_warning(message, is_here);
        if (warning &&
            (!warning->is_omission || omissions.emplace(warning->place.file, warning->message).second))
            result_.reported.push_back(std::move(*warning));
        if (!is_here || removed) continue;
        if (&*kept != &message) *kept = std::move(message);
        ++kept;
    }
    messages.erase(kept, messages.end());
    remove_repeated_messages(messages);
    for (auto& one : result_.instances)
        for (auto& [database, renewal] : renewals_[ascii::lower(one.name)]) {
            remove_repeated_messages(renewal.discarded);
            for (auto const& message : renewal.discarded)
                one.discarded.try_emplace(database, DiscardedMessages{renewal.script}).first->second.count +=
                    message.dialog.count;
        }
}

// A message keeps its own export time only if that is not its server's. A file with a message that was sent
// after that time was saved later, so its time is unknown.
void settle_export_times(Import& import) {
    auto clocks = clocks_of(import);
    std::set<std::pair<std::string_view, std::string_view>> later;  // by server and file
    for (auto& one : import.messages) {
        auto clock = clocks[one.instance];
        if (one.dialog.exported_at == clock) one.dialog.exported_at.reset();
        if (one.dialog.exported_at) clock = one.dialog.exported_at;
        auto const& sent = one.dialog.enqueue_time;
        if (clock && sent && !one.dialog.is_after_export && !message_age(*sent, *clock))
            later.emplace(one.instance, one.place.file);
    }
    for (auto& one : import.messages)
        if (later.contains({one.instance, one.place.file})) one.dialog.is_after_export = true;
}

tl::expected<Import, ImportError> Importer::take() {
    for (auto const& one : sources_) connected_.erase(ascii::lower(one.name));
    if (auto question = assumed_.required_names(assignment_, servers_, connected_))
        return tl::unexpected(server_refusal(std::move(*question), options_.option_names));
    reconcile_independent_scripts(folder_scripts_, servers_, result_.reported);
    for (auto const& [key, files] : skipped_)
        result_.reported.push_back(skip_summary(key.first, key.second, files));
    report(undone_.warnings(options_.option_names));
    resolve_final_identifiers();
    placeholders_.apply_doubts(servers_);
    doubt_teardowns(servers_, result_.messages, senders_);
    servers_.assume_ports();
    // If no file describes a server, it is as it is when it is new.
    if (servers_.all().empty() && given_.empty())
        servers_.named(name_or_local(sources_.empty() ? "" : sources_.front().name));
    for (auto const& server : servers_.all()) {
        auto instance = server.instance();
        if (!instance) {
            auto const where = fmt::format("instance '{}': {}", server.name(), instance.error().where);
            return tl::unexpected(ImportError{{where, std::move(instance.error().message)}});
        }
        result_.instances.push_back({server.name(), std::move(*instance), server.background()});
    }
    std::move(given_.begin(), given_.end(), std::back_inserter(result_.instances));
    record_assumed_names(servers_, assignment_.complete, options_, result_);
    assumed_.record(result_);
    result_.used_names.assign(binding().seen().used.begin(), binding().seen().used.end());
    result_.preview = baselines_.take();
    sequence_.add_queues(result_.messages);
    settle_export_times(result_);
    leave_out_lost_messages();
    if (diagnosis::any_of(result_.messages, [](ImportedMessage const& one) { return one.is_waiting(); }))
        if (auto note = baselines_.fix_limit_note(servers_)) report({std::move(*note)});
    return std::move(result_);
}

}  // namespace

Expected<Source> no_included_files(std::string const& path, std::string const& /*including*/) {
    return tl::unexpected(Error{path, "this file was not given"});
}

tl::expected<Import, ImportError> import(std::vector<InstanceSources> const& sources,
                                         ImportOptions const& options) {
    std::set<Source const*> related;
    if (sources.size() == 1 && sources.front().sources.size() == 1)
        related.insert(sources.front().sources.data());
    std::optional<Importer> importer;
    std::optional<NameCensus> census;
    // If two names may mean one server, the input is read again with all names known. The census only grows.
    auto const read = [&] {
        auto failure = importer.emplace(sources, options, census).read(related);
        while (!failure && importer->binding().needs_another_pass()) {
            census = importer->binding().seen();
            failure = importer.emplace(sources, options, census).read(related);
        }
        return failure;
    };
    // The first reading shows which databases matter. A second one adds the other files that change them.
    auto fault = read();
    related = importer->related_files();
    if (!fault && !related.empty()) fault = read();
    // Any other fault may come from the files that were left out.
    if (auto refusal = importer->unreadable_files()) return tl::unexpected(std::move(*refusal));
    if (fault) return tl::unexpected(std::move(*fault));
    return importer->take();
}

}  // namespace ssbroute::formats
