#include "diagnosis/import/sets/assignment.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <unordered_map>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

ServerIdentity reported_identity(ServerRows const& rows) {
    auto identity = ServerIdentity::parse(rows.name());
    if (!rows.server_name) identity.instance.reset();
    if (rows.endpoint.port) identity.broker_port = rows.endpoint.port->value;
    return identity;
}

// The rows of one server in one file, and where they go.
struct ExportPart {
    InputGroup const& group;
    std::string const& file;
    ServerRows const& rows;
    std::string& server;

    [[nodiscard]] bool is_unnamed() const { return group.server.empty() && rows.name().empty(); }
};

bool is_empty_queue(Export const& read) {
    auto const& rows = read.servers.front();
    return read.views == std::vector{CatalogueView::transmission_queue} && rows.messages.empty() &&
           !rows.may_lack_rows;
}

class ServerAssigner {
public:
    ServerAssigner(std::vector<InputGroup>& groups, ServerBinding const& binding,
                   OptionNames const& option_names, std::vector<Reported>& reported)
        : groups_(groups), binding_(binding), option_names_(option_names), reported_(reported) {}

    tl::expected<ServerAssignment, ImportError> assign() {
        for (auto& group : groups_) collect(group);
        for (auto const& part : parts_)
            if (!part.server.empty() && !part.rows.name().empty()) add_to_named_server(part);
        for (auto const& name : named_)
            if (!first_exports_.contains(name)) names_.add(ServerIdentity::parse(name), name);
        for (auto const* part : self_named_parts()) find_server(*part);
        assign_defaults();
        for (auto const& part : parts_) {
            if (part.server.empty()) continue;
            if (part.rows.is_whole || part.group.server.empty()) result_.distinct.push_back(part.server);
            if (part.rows.is_whole && !kept_apart_.contains(part.server))
                result_.complete.push_back(part.server);
            if (!part.rows.name().empty()) add_alias(part);
            if (part.rows.is_whole) keep_newest_export(part);
        }
        compare_msdb_identifiers();
        if (fault_) return tl::unexpected(*fault_);
        return std::move(result_);
    }

private:
    void fail(ImportError error) {
        if (!fault_) fault_ = std::move(error);
    }

    void ask(std::string const& file, std::string reason) {
        fail(server_refusal({{file}, result_.candidates, std::move(reason)}, option_names_));
    }

    void collect(InputGroup& group) {
        if (!group.server.empty()) named_.insert(group.server);
        has_named_group_ = has_named_group_ || !group.server.empty();
        if (group.is_live) add_candidate(group.server);
        for (auto& input : group.inputs) {
            auto const* read = std::get_if<Export>(&input.content);
            input.servers.assign(read == nullptr ? 1 : read->servers.size(), group.server);
            bool const has_only_messages =
                read != nullptr && read->views == std::vector{CatalogueView::transmission_queue};
            if (group.server.empty() && !has_only_messages && !input.is_unrelated &&
                !std::holds_alternative<Skipped>(input.content))
                has_unnamed_configuration_ = true;
            is_divided_ = is_divided_ || input.is_given_for_a_server;
            if (auto const* json = std::get_if<Json>(&input.content); json != nullptr && group.server.empty())
                add_names_of_import(*json);
            if (std::holds_alternative<Json>(input.content) && !group.server.empty())
                add_saved_server(group.server, true);
            if (read == nullptr) continue;
            if (read->servers.size() > 1 && !group.server.empty()) keep_rows_of(group.server, *read, input);
            for (std::size_t i = 0; i < read->servers.size(); ++i)
                parts_.push_back({group, input.source->name, read->servers[i], input.servers[i]});
        }
    }

    void add_names_of_import(Json const& json) {
        has_unnamed_json_ = true;
        if (!json.contains("instances")) return;
        for (auto const& instance : json["instances"])
            if (instance.contains("name") && instance["name"].is_string())
                add_saved_server(instance["name"].get<std::string>(),
                                 instance.contains("facts") && instance["facts"].contains("server_name"));
    }

    void add_saved_server(std::string const& name, bool is_name_confirmed) {
        named_.insert(name);
        saved_.emplace(name, is_name_confirmed);
        result_.distinct.push_back(name);
    }

    void keep_rows_of(std::string const& server, Export const& read, InputFile& input) {
        for (std::size_t i = 0; i < read.servers.size(); ++i)
            if (!reported_identity(read.servers[i]).matches(ServerIdentity::parse(server)))
                input.servers[i].clear();
        auto const& file = input.source->name;
        if (std::count(input.servers.begin(), input.servers.end(), server) != 1)
            fail({{known_as(file),
                   fmt::format(
                       "the file has rows from {} servers, and '{}' does not select one; give it without {}",
                       read.servers.size(), server, option_names_.instance)}});
        reported_.push_back({{file},
                             Severity::warning,
                             fmt::format("only the rows from '{}' are read, although the file has {} servers",
                                         server, read.servers.size())});
    }

    void add_to_named_server(ExportPart const& part) {
        auto const identity = reported_identity(part.rows);
        auto const& first = *first_exports_.emplace(part.server, &part).first->second;
        // A Server Name column can hold any label, so it is not compared with a machine name.
        bool const is_comparable = first.rows.machine_name.has_value() == part.rows.machine_name.has_value();
        auto earlier = reported_identity(first.rows);
        earlier.broker_port.reset();
        if (is_comparable && !identity.matches(earlier))
            ask(part.file, fmt::format("this export is from {}, but {} under the same name is from {}",
                                       part.rows.name(), first.file, first.rows.name()));
        if (part.group.is_live) refuse_second_name(part);
        names_.add(identity, part.server);
        auto given = ServerIdentity::parse(part.server);
        given.broker_port = identity.broker_port;
        names_.add(given, part.server);
    }

    // Rejects one server under two names, such as a listener and its primary replica. The GUIDs are compared
    // too, because servers in two domains can share a name.
    void refuse_second_name(ExportPart const& part) {
        auto fingerprint = part.rows.name();
        for (auto const& database : part.rows.databases)
            if (database.service_broker_guid) fingerprint += database.service_broker_guid->text();
        if (auto const [first, is_new] = live_servers_.emplace(fingerprint, part.server); !is_new)
            fail({{part.file,
                   fmt::format("this is the same server as {}; give it only once", first->second)}});
    }

    void add_candidate(std::string const& server) {
        if (candidates_.insert(server).second) result_.candidates.push_back(server);
    }

    // A machine name becomes an alias only if it identifies exactly one server.
    void add_alias(ExportPart const& part) {
        auto const name = part.rows.name();
        if (!named_.contains(name) && !merged_.contains(name) &&
            (part.rows.server_name || names_.find(ServerIdentity::parse(name)).size() == 1))
            result_.aliases.emplace_back(name, part.server);
    }

    // The exports that name their own server. The first of several names for one server becomes its name, and
    // a bare machine name comes last, so that it sees every instance that it could mean.
    [[nodiscard]] std::vector<ExportPart const*> self_named_parts() const {
        std::vector<ExportPart const*> parts;
        for (auto const& part : parts_)
            if (part.group.server.empty() && !part.rows.name().empty()) parts.push_back(&part);
        auto const rank = [](ExportPart const* part) {
            return std::tuple(!part->rows.server_name, !part->rows.is_whole,
                              reported_identity(part->rows).has_domain());
        };
        std::stable_sort(parts.begin(), parts.end(),
                         [&](auto const* a, auto const* b) { return rank(a) < rank(b); });
        return parts;
    }

    // The short or qualified form in which a server has this host. A label has it from its export.
    [[nodiscard]] std::string host_of(std::string const& server, ServerIdentity const& wanted) const {
        auto const own = ServerIdentity::parse(server);
        auto const first = first_exports_.find(server);
        return own.key() == wanted.key() || first == first_exports_.end()
                   ? own.host
                   : reported_identity(first->second->rows).host;
    }

    // Whether an export goes to the one server that its name matches. It never takes a name that only scripts
    // give.
    bool joins(ExportPart const& part, std::string const& server) {
        auto const identity = reported_identity(part.rows);
        auto const host = host_of(server, identity);
        if (ascii::equal_without_case(host, identity.host)) return true;
        auto const saved = saved_.find(server);
        bool const is_described = first_exports_.contains(server) || candidates_.contains(server) ||
                                  (saved != saved_.end() && (saved->second || !part.rows.is_whole));
        if (!is_described || !binding_.may_merge(identity.host, host)) {
            if (is_described || saved != saved_.end()) kept_apart_.insert(part.rows.name());
            return false;
        }
        merged_.insert(part.rows.name());
        result_.merges.emplace_back(BoundName{part.rows.name(), server, BoundName::Kind::merged}, part.file);
        return true;
    }

    void find_server(ExportPart const& part) {
        auto const identity = reported_identity(part.rows);
        auto servers = names_.find(identity);
        if (servers.size() > 1)
            return fail(server_refusal(ambiguous_server({part.file}, servers), option_names_));
        if (!servers.empty() && !joins(part, servers.front())) servers.clear();
        part.server = servers.empty() ? part.rows.name() : servers.front();
        if (servers.empty() && (candidates_.contains(part.server) || named_.contains(part.server)))
            ask(part.file, fmt::format("this export is from another instance on {} and does not say which",
                                       part.server));
        if (servers.empty()) names_.add(identity, part.server);
        add_candidate(part.server);
    }

    void assign_defaults() {
        auto& candidates = result_.candidates;
        // A file with only waiting messages does not describe a server of its own.
        // Neither do the files that are left over when the caller divides the input among servers.
        if (candidates.empty() && named_.size() > 1 && (!has_unnamed_configuration_ || is_divided_))
            candidates.assign(named_.begin(), named_.end());
        bool const is_ambiguous = candidates.size() > 1;
        bool const keeps_name = has_named_group_ && !has_unnamed_json_;
        auto const server = candidates.size() == 1 && (keeps_name || named_.contains(candidates.front()))
                                ? candidates.front()
                                : std::string(local_server);
        for (auto& group : groups_) {
            if (!group.server.empty()) continue;
            for (auto& input : group.inputs) {
                if (is_ambiguous && !input.servers.front().empty()) continue;
                auto const* read = std::get_if<Export>(&input.content);
                if (!is_ambiguous || read == nullptr)
                    std::fill(input.servers.begin(), input.servers.end(), server);
                else if (is_empty_queue(*read))
                    reported_.push_back(
                        omission({input.source->name}, Severity::note,
                                 fmt::format("skipped an empty transmission queue that could belong to "
                                             "several servers; to use it, name its server with {}",
                                             option_names_.instance)));
                else
                    result_.ambiguous.push_back(input.source->name);
            }
        }
    }

    // Each server has its own msdb, so an export without a server name must agree with the others on it.
    void compare_msdb_identifiers() {
        std::map<std::string, std::pair<ExportPart const*, BrokerIdentifier>, LessWithoutCase> seen;
        for (auto const& part : parts_)
            for (auto const& row : part.rows.databases) {
                if (part.server.empty() || !ascii::equal_without_case(row.name, "msdb") ||
                    !row.service_broker_guid)
                    continue;
                auto const [first, guid] =
                    seen.try_emplace(part.server, &part, *row.service_broker_guid).first->second;
                if (first == &part || guid == *row.service_broker_guid ||
                    !(part.is_unnamed() || first->is_unnamed()))
                    continue;
                ServerQuestion question{{(part.is_unnamed() ? &part : first)->file},
                                        result_.candidates,
                                        fmt::format("{} and {} give msdb different broker identifiers, so "
                                                    "this file may be from another server",
                                                    first->file, part.file)};
                for (auto const& other : parts_)
                    if (other.is_unnamed() && other.file != question.files.front())
                        question.files.push_back(other.file);
                return fail(server_refusal(std::move(question), option_names_));
            }
    }

    void note_changed_identifiers(ExportPart const& first, ExportPart const& second) {
        std::map<std::string, BrokerIdentifier, LessWithoutCase> identifiers;
        for (auto const* part : {&first, &second})
            for (auto const& row : part->rows.databases) {
                if (!row.service_broker_guid) continue;
                auto const& other = identifiers.emplace(row.name, *row.service_broker_guid).first->second;
                if (other == *row.service_broker_guid) continue;
                Doubt const doubt{{},
                                  fmt::format("the broker GUID of {} differs between {} and {}, and the "
                                              "script may have run before it changed",
                                              row.name, first.file, second.file)};
                for (auto const& one : {other, *row.service_broker_guid})
                    result_.changed_identifiers.emplace(one, doubt);
            }
    }

    void keep_newest_export(ExportPart const& part) {
        auto const* earlier = std::exchange(whole_exports_[part.server], &part);
        if (earlier == nullptr) return;
        for (auto const* one : {&part, earlier})
            if (one->is_unnamed())
                ask(one->file, fmt::format("cannot tell whether {} and {} are exports of two servers",
                                           earlier->file, part.file));
        note_changed_identifiers(*earlier, part);
        if (auto warning =
                outdated_export(part.file, part.rows, earlier->rows.properties.utc_time, earlier->file)) {
            reported_.push_back(std::move(*warning));
            whole_exports_[part.server] = earlier;
            return part.server.clear();
        }
        earlier->server.clear();
        reported_.push_back(
            {{part.file},
             Severity::warning,
             fmt::format("this export replaces {}, an earlier export of the same server", earlier->file)});
    }

    std::vector<InputGroup>& groups_;
    ServerBinding const& binding_;
    OptionNames const& option_names_;
    std::vector<Reported>& reported_;
    std::vector<ExportPart> parts_;
    std::set<std::string, LessWithoutCase> named_;  // by the caller
    std::set<std::string, LessWithoutCase> candidates_;
    std::map<std::string, bool, LessWithoutCase> saved_;  // and whether more than a script gave the name
    std::set<std::string, LessWithoutCase> merged_;       // names in exports
    std::set<std::string, LessWithoutCase> kept_apart_;   // likewise
    ServerNames names_;
    std::map<std::string, ExportPart const*, LessWithoutCase> first_exports_;
    std::map<std::string, ExportPart const*, LessWithoutCase> whole_exports_;
    std::unordered_map<std::string, std::string> live_servers_;  // by fingerprint
    bool has_unnamed_configuration_ = false;
    bool has_named_group_ = false;
    bool is_divided_ = false;
    bool has_unnamed_json_ = false;  // its server can be `(local)`, which exports then apply to
    ServerAssignment result_;
    std::optional<ImportError> fault_;
};

}  // namespace

tl::expected<ServerAssignment, ImportError> assign_servers(std::vector<InputGroup>& groups,
                                                           ServerBinding const& binding,
                                                           OptionNames const& option_names,
                                                           std::vector<Reported>& reported) {
    return ServerAssigner(groups, binding, option_names, reported).assign();
}

std::optional<Reported> outdated_export(std::string const& file, ServerRows const& rows,
                                        std::optional<UtcTime> other_time, std::string const& other_file) {
    auto const& time = rows.properties.utc_time;
    if (!time || !other_time || *time >= *other_time) return std::nullopt;
    return Reported{
        {file},
        Severity::warning,
        fmt::format("this export is skipped, because {} has a newer export of the same server", other_file)};
}

ServerQuestion ambiguous_server(std::vector<std::string> files, std::vector<std::string> candidates) {
    auto reason = fmt::format("this file could belong to several servers ({})",
                              shortened(fmt::format("{}", fmt::join(candidates, ", "))));
    return {std::move(files), std::move(candidates), std::move(reason)};
}

ImportError server_refusal(ServerQuestion question, OptionNames const& option_names) {
    auto const& files = question.files;
    Error error{known_as(files.front()),
                fmt::format("{}; name its server with {}", question.reason, option_names.instance)};
    if (files.size() > 1)
        error.message += ", and do the same for " + short_list({files.begin() + 1, files.end()});
    return {std::move(error), std::move(question)};
}

}  // namespace ssbroute::formats
