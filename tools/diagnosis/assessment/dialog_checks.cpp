#include "diagnosis/assessment/dialog_checks.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <functional>
#include <set>
#include <utility>

#include "diagnosis/backlog.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/estate/doubt_advice.hpp"
#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/status/status_check.hpp"
#include "diagnosis/topics.hpp"
#include "diagnosis/walk/gaps.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array dialog_kinds = {
    KindEntry{
        .kind = Kind::sending_service_misspelled,
        .id = "sending-service-misspelled",
        .severity = Severity::warning,
        .sentence =
            "The input does not define a dialog's sending service, but it defines one with a similar name.",
        .remedy = "Correct FROM SERVICE, or add the file that creates the service.",
        .rules = {"NAME-1"},
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Ordres TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::sending_service_missing,
        .id = "sending-service-missing",
        .severity = Severity::warning,
        .sentence = "A dialog's sending service is never created, is dropped, or is in another database.",
        .remedy = "Create the service, add the missing USE, or leave out the cleanup script.",
        .example_command = "where",
        .example = R"(
USE master;
CREATE SERVICE Orders ON QUEUE OrderQueue;
USE Sales;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::service_without_contract,
        .id = "service-without-contract",
        .severity = Severity::error,
        .sentence = "The target service has no contract, so it rejects every dialog.",
        .remedy = "Add the dialog's contract to the service.",
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::contract_not_accepted,
        .id = "contract-not-accepted",
        .severity = Severity::error,
        .sentence = "The target service does not accept the dialog's contract.",
        .remedy = "Add the contract to the service, or use another contract in the dialog.",
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock'
    ON CONTRACT Ordering WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::queue_disabled,
        .id = "queue-disabled",
        .severity = Severity::error,
        .sentence = "The queue of a service is disabled (a warning, unless a known message is for it).",
        .remedy = "Handle any poison message, then enable the queue.",
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE QUEUE StockQueue WITH STATUS = OFF;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::database_unavailable,
        .id = "database-unavailable",
        .severity = Severity::error,
        .sentence = "A database on a message's path is offline, restoring, read-only or in single-user mode.",
        .remedy = "When maintenance is complete, set the database to ONLINE, READ_WRITE and MULTI_USER.",
        .example_command = "where",
        .example = R"(
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
ALTER DATABASE Parts SET READ_ONLY;
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::master_key_missing,
        .id = "master-key-missing",
        .severity = Severity::warning,
        .sentence = "An encrypted dialog uses a database that has no master key.",
        .remedy = "Create a master key, or begin the dialog WITH ENCRYPTION = OFF.",
        .example_command = "where",
        .example = R"(
CREATE DATABASE Sales;
GO
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = ON;)",
    },
    KindEntry{
        .kind = Kind::master_key_not_openable,
        .id = "master-key-not-openable",
        .severity = Severity::warning,
        .sentence = "An encrypted dialog uses a master key that is not encrypted by the service master key, "
                    "as after a restore on another server.",
        .remedy = "Run OPEN MASTER KEY with the key's password, then ALTER MASTER KEY ADD ENCRYPTION BY "
                  "SERVICE MASTER KEY.",
        .example_command = "where",
        .example_language = "json",
        .example = R"(
{"sys.databases": [{"name": "Sales", "is_broker_enabled": true, "has_master_key": true,
                    "is_master_key_encrypted_by_server": false}],
 "sys.services": [{"database_name": "Sales", "name": "Stock"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock"}]})",
    },
    KindEntry{
        .kind = Kind::remote_service_binding_missing,
        .id = "remote-service-binding-missing",
        .severity = Severity::warning,
        .sentence =
            "An encrypted dialog goes to another server, but the sender has no remote service binding.",
        .remedy = "Create a remote service binding, or begin the dialog WITH ENCRYPTION = OFF.",
        .example_command = "where",
        .example = R"(
CREATE DATABASE Sales;
GO
USE Sales;
CREATE MASTER KEY ENCRYPTION BY PASSWORD = '<password>';
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = ON;)",
    },
    KindEntry{
        .kind = Kind::cross_database_not_trusted,
        .id = "cross-database-not-trusted",
        .severity = Severity::warning,
        .sentence = "A dialog between two databases has neither dialog security nor a TRUSTWORTHY sender.",
        .remedy = "Set up dialog security, or make the sending database TRUSTWORTHY.",
        .example_command = "where",
        .example = R"(
ALTER DATABASE Sales SET TRUSTWORTHY OFF;
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::invalid_database_owner,
        .id = "invalid-database-owner",
        .severity = Severity::warning,
        .sentence = "The owner of a database is not a valid login.",
        .remedy = "Change the owner.",
        .example_command = "where",
        .example_language = "json",
        .example = R"(
{"sys.databases": [{"name": "Sales", "is_broker_enabled": true, "has_valid_owner": false}],
 "sys.services": [{"database_name": "Sales", "name": "Stock"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock"}]})",
    },
};

Diagnostic problem_at(Estate const& estate, Kind kind, Site const& site, Place place, std::string message) {
    auto const& server = estate.server(site.server).name;
    return {.kind = kind,
            .severity = entry(kind).severity,
            .server = server,
            .database = site.database,
            .message = std::move(message),
            .place = std::move(place),
            .fix_server = server};
}

std::set<Site> databases_on_path(RoundTrip const& trip) {
    std::set<Site> sites;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            if (!hop.decision.lookup.table.empty()) sites.insert({hop.server, hop.decision.lookup.table});
            if (hop.ending == Ending::delivered) sites.insert({hop.server, hop.database});
        }
    return sites;
}

class SettingsCheck {
public:
    explicit SettingsCheck(CheckedDialog const& dialog)
        : estate_(dialog.estate),
          conversation_(dialog.conversation),
          trip_(dialog.trip),
          facts_(dialog.facts),
          service_(conversation_.message.to_service_name) {}

    std::vector<Diagnostic> run() && {
        auto const& origin = conversation_.message.origin_database;
        auto const& hops = trip_.outward().hops;
        bool const is_remote = any_of(hops, [](Hop const& hop) { return hop.link.has_value(); });
        auto const targets = receiving_databases(trip_);
        if (origin) check_brackets({conversation_.server, *origin});
        if (origin && conversation_.from_service) check_sending_service({conversation_.server, *origin});
        if (origin && (is_remote || !targets.empty()))
            check_sender({conversation_.server, *origin}, is_remote);
        for (auto const& target : targets) {
            if (conversation_.message.sent_by == SentBy::initiator) check_contract(target);
            check_queue(target, service_, Severity::error);
            check_owner(target);
            if (origin && target != Site{conversation_.server, *origin})
                check_pair({conversation_.server, *origin}, target);
        }
        for (auto const& walk : trip_.walks)
            for (auto const& hop : walk.hops)
                if (hop.link && hop.link->replica_on_other_port) report_replica_port(*hop.link);
        return std::move(found_);
    }

private:
    Diagnostic& report(Kind kind, Site const& site, Place place, std::string message,
                       std::optional<sql::Fix> fix) {
        auto& one =
            found_.emplace_back(problem_at(estate_, kind, site, std::move(place), std::move(message)));
        one.fix = std::move(fix);
        return one;
    }

    void report_replica_port(Link const& link) {
        found_.push_back(replica_on_other_port(estate_.server(*link.replica_on_other_port),
                                               estate_.server(link.to->server)));
    }

    bool has_binding() {
        auto const& bound = facts_.read({conversation_.server, *conversation_.message.origin_database},
                                        &DatabaseFacts::bound_services);
        return bound && is_one_of(service_.text(), bound->value);
    }

    void check_brackets(Site const& sender) {
        if (!is_bracketed(service_.text()) || !estate_.sites_with(service_).empty()) return;
        report(Kind::similar_service_names, sender, conversation_.place,
               fmt::format("The dialog is for '{}'. {}", service_.text(), brackets_count), std::nullopt);
    }

    void check_sending_service(Site const& sender) {
        auto const& server = estate_.server(sender.server);
        auto const& service = *conversation_.from_service;
        bool const is_doubted =
            facts_.read(sender, Object::service, service.text()) ||
            (sender_assumption(estate_, conversation_) && facts_.read(sender, Object::service));
        bool const is_missing = lacks_sender(estate_, conversation_);
        auto const add = [&](Kind kind, Place const& place, std::string message, std::string_view remedy) {
            auto& one = report(kind, sender, place, std::move(message), std::nullopt);
            one.advice = remedy;
            if (is_missing) one.severity = Severity::error;
        };
        if (auto const* drop =
                server.facts(sender.database)
                    .doubts.find(Object::service, service.text(), DoubtReason::service_dropped);
            is_missing && drop != nullptr)
            return add(
                Kind::sending_service_missing, drop->place,
                fmt::format("The sending service '{}' is rejected or dropped at {}, so BEGIN DIALOG fails.",
                            service.text(), file_and_line(drop->place)),
                advice(estate_, *drop));
        for (auto const& site : other_sites_of_sender(estate_, conversation_))
            if (is_missing || (!is_doubted && is_system_database(site.database)))
                return add(
                    Kind::sending_service_missing, server.facts(site.database, service).place,
                    fmt::format("The sending service '{}' is in database {}, but the dialog begins in {}.",
                                service.text(), site.database, sender.database),
                    "A USE may be missing before CREATE SERVICE or BEGIN DIALOG.");
        auto const usual_remedy = entry(Kind::sending_service_misspelled).remedy;
        if (auto const likely = likely_sender(estate_, conversation_))
            return add(
                Kind::sending_service_misspelled, conversation_.place,
                fmt::format("The input does not define the sending service '{}', but database {} has '{}'.",
                            service.text(), sender.database, *likely),
                usual_remedy);
        auto const* procedure = is_missing ? uncalled_procedure(estate_, sender.server, service) : nullptr;
        if (is_missing)
            add(Kind::sending_service_missing, conversation_.place,
                fmt::format("Database {} has no service '{}', so BEGIN DIALOG fails.", sender.database,
                            service.text()),
                procedure != nullptr ? sentence(*procedure) : std::string(usual_remedy));
    }

    void check_sender(Site const& sender, bool is_remote) {
        check_master_key(sender, is_remote);
        if (is_remote) check_binding(sender);
        // The message itself can arrive, but replies cannot.
        if (conversation_.from_service && conversation_.from_service != service_)
            check_queue(sender, *conversation_.from_service, Severity::warning);
    }

    // This is only a warning, because the broker configuration service can create the binding on demand.
    void check_binding(Site const& sender) {
        auto const& bound = facts_.read(sender, &DatabaseFacts::bound_services);
        if (!is_known_to_be_encrypted(conversation_) || !bound || has_binding()) return;
        report(Kind::remote_service_binding_missing, sender, bound->place,
               fmt::format("The dialog is encrypted, but database {} has no remote service binding for '{}'.",
                           sender.database, service_.text()),
               std::nullopt)
            .advice = entry(Kind::remote_service_binding_missing).remedy;
    }

    void check_pair(Site const& sender, Site const& target) {
        bool const is_remote = sender.server != target.server;
        check_master_key(target, is_remote);
        if (is_remote) return;
        check_owner(sender);
        check_trust(sender, target);
    }

    void check_contract(Site const& target) {
        auto const& server = estate_.server(target.server);
        auto const& accepted = facts_.read(target, service_, &ServiceFacts::contracts);
        auto const& contract = conversation_.dialog.contract;
        sql::Fix fix{sql::AddContract{target.database, service_.text(), contract.value_or("<contract>")},
                     sql::Grade::your_decision,
                     "The contract must exist in that database, and the service must handle its messages."};
        if (!contract)
            ask_for_value(fix, "Fill in the dialog's contract: SELECT name FROM sys.service_contracts;");
        auto const is_same = [&](std::string const& one) {
            return one == *contract ||
                   (ascii::equal_without_case(one, "DEFAULT") && ascii::equal_without_case(*contract, one));
        };
        if (is_one_of(ServiceOfDatabase{target.database, service_.text()},
                      server.background.services_without_contract))
            report(Kind::service_without_contract, target, server.facts(target.database, service_).place,
                   fmt::format("Service '{}' in {} has no contract, so it rejects every dialog.",
                               service_.text(), target.database),
                   fix);
        else if (contract && accepted && !any_of(accepted->value, is_same))
            report(Kind::contract_not_accepted, target, accepted->place,
                   fmt::format("Service '{}' in {} does not accept the dialog's contract, '{}'.",
                               service_.text(), target.database, *contract),
                   fix);
    }

    void check_queue(Site const& site, ServiceName const& service, Severity severity) {
        auto found = disabled_queue(estate_, site, service, facts_);
        if (!found) return;
        found->severity = severity;
        found->possible_faults = {{found->kind, found->server, site.database, service.text()}};
        if (conversation_.is_waiting() && !conversation_.message.origin_database)
            found->notes.emplace_back(
                "The messages have reached this database, and wait in its transmission queue.");
        if (severity == Severity::error)
            add_note(*found->fix, backlog_note(backlog_since(estate_, conversation_)));
        found_.push_back(std::move(*found));
    }

    // Microsoft documents this for dialogs between servers. Servers are reported to require it locally too.
    void check_master_key(Site const& site, bool is_remote) {
        // A binding overrides ENCRYPTION = OFF (Determining the Dialog Security Type).
        bool const is_bound =
            is_remote && conversation_.message.sent_by == SentBy::initiator && has_binding();
        bool const is_encrypted = is_bound || is_known_to_be_encrypted(conversation_);
        // Dialogs are encrypted by default, and the transmission queue does not show the setting.
        if (is_encrypted || !conversation_.dialog.is_encrypted)
            check_key_protection(site, is_encrypted && is_remote);
        if (!is_encrypted) return;
        auto const& key = facts_.read(site, &DatabaseFacts::has_master_key);
        if (!is_known_to_be(key, false)) return;
        auto& one = report(
            Kind::master_key_missing, site, key->place,
            fmt::format("The dialog is encrypted, but database {} has no master key.", site.database),
            sql::Fix{
                sql::CreateMasterKey{site.database}, sql::Grade::needs_value,
                is_bound
                    ? "Choose a password and back up the key. The remote service binding requires encryption."
                    : "Choose a password and back up the key, or begin the dialog WITH ENCRYPTION = OFF."});
        if (is_remote) one.severity = Severity::error;
    }

    void check_key_protection(Site const& site, bool blocks) {
        auto const& can_open = facts_.read(site, &DatabaseFacts::can_open_master_key);
        if (!is_known_to_be(can_open, false) ||
            !is_known_to_be(facts_.read(site, &DatabaseFacts::has_master_key), true))
            return;
        auto& one = report(
            Kind::master_key_not_openable, site, can_open->place,
            fmt::format("The server cannot open the master key of database {}, which encrypted dialogs need.",
                        site.database),
            std::nullopt);
        one.advice = entry(one.kind).remedy;
        if (blocks) one.severity = Severity::error;
    }

    void check_owner(Site const& site) {
        auto const& owner = facts_.read(site, &DatabaseFacts::has_valid_owner);
        if (!is_known_to_be(owner, false)) return;
        report(Kind::invalid_database_owner, site, owner->place,
               fmt::format("The owner of database {} is not a valid login, so delivery can fail with error "
                           "15517 or 33009.",
                           site.database),
               sql::Fix{sql::ChangeOwner{site.database}, sql::Grade::your_decision,
                        "The new owner gets full control of the database. Avoid a sysadmin if the database "
                        "is TRUSTWORTHY."});
    }

    void check_trust(Site const& sender, Site const& target) {
        if (conversation_.dialog.source == MessageSource::event_notification ||
            conversation_.message.sent_by == SentBy::target)
            return;
        auto const& trust = facts_.read(sender, &DatabaseFacts::is_trustworthy);
        if (!is_known_to_be(trust, false) || has_binding()) return;
        report(Kind::cross_database_not_trusted, sender, trust->place,
               fmt::format("Database {} is not TRUSTWORTHY. Without dialog security, its messages to "
                           "database {} can fail with error 916.",
                           sender.database, target.database),
               sql::Fix{sql::SetTrustworthy{sender.database}, sql::Grade::your_decision,
                        "This lets members of db_owner act with the owner's rights across the server. "
                        "Certificates and a "
                        "remote service binding are the safer choice."});
    }

    Estate const& estate_;
    Conversation const& conversation_;
    RoundTrip const& trip_;
    FactReader& facts_;
    ServiceName const& service_;
    std::vector<Diagnostic> found_;
};

}  // namespace

Topic dialog_topic() { return {"Dialogs, queues and security", dialog_kinds}; }

std::set<Site> receiving_databases(RoundTrip const& trip) {
    std::set<Site> targets;
    for (auto const& hop : trip.outward().hops)
        if (hop.ending == Ending::delivered) targets.insert({hop.server, hop.database});
    return targets;
}

std::vector<Diagnostic> check_settings(CheckedDialog const& dialog) { return SettingsCheck(dialog).run(); }

// See messages 9788, 9790, 28012 and 28075. These modes are usually deliberate, so there is no fix.
std::vector<Diagnostic> check_availability(CheckedDialog const& dialog) {
    std::vector<Diagnostic> found;
    for (auto const& site : databases_on_path(dialog.trip)) {
        auto const& server = dialog.estate.server(site.server);
        if (server.is_standby(site.database)) continue;
        if (auto warning = dialog.facts.read(site, &DatabaseFacts::broker)
                               ? std::nullopt
                               : use_of_master(server, dialog.estate.database(site))) {
            warning->possible_faults = {{Kind::broker_disabled, warning->server, warning->database}};
            found.push_back(std::move(*warning));
        }
        auto const check = [&](Fact<bool> DatabaseFacts::*fact, std::string_view state,
                               std::string_view option) {
            auto const& restriction = dialog.facts.read(site, fact);
            if (!is_known_to_be(restriction, true)) return;
            found.push_back(problem_at(
                dialog.estate, Kind::database_unavailable, site, restriction->place,
                fmt::format("Database {} is {}, so its broker is not running.", site.database, state)));
            found.back().advice = fmt::format("Find out why before you set the database to {}.", option);
        };
        check(&DatabaseFacts::is_offline, "not online", "ONLINE");
        if (auto restoring = restoring_database(server, site.database);
            restoring && !is_known_to_be(server.facts(site.database).is_offline, true))
            found.push_back(std::move(*restoring));
        check(&DatabaseFacts::is_read_only, "read-only", "READ_WRITE");
        check(&DatabaseFacts::is_single_user, "in single-user mode", "MULTI_USER");
    }
    return found;
}

std::vector<Diagnostic> check_later_messages(CheckedDialog const& dialog) {
    std::vector<Diagnostic> found;
    auto const& origin = dialog.conversation.message.origin_database;
    if (!origin || dialog.trip.is_blocked()) return found;
    for (auto const& target : receiving_databases(dialog.trip)) {
        if (target == Site{dialog.conversation.server, *origin}) continue;
        auto const later = walk_of_later_messages(dialog.estate, dialog.conversation, target);
        if (!later || !later->is_blocked()) continue;
        auto const& hop =
            *std::find_if(later->hops.begin(), later->hops.end(), std::mem_fn(&Hop::is_blocked));
        auto& one =
            found.emplace_back(cause_of({dialog.estate, dialog.conversation, dialog.trip, *later, hop}));
        one.severity = Severity::warning;
        one.notes.emplace_back(affects_later_messages);
        if (one.fix)
            grade(*one.fix, Objection{Condition::needs_no_decision, "The first message arrives without it."});
    }
    return found;
}

std::vector<Diagnostic> run_checks(CheckedDialog const& dialog, std::span<DialogCheck const> checks) {
    std::vector<Diagnostic> found;
    for (auto const check : checks)
        for (auto& one : check(dialog)) found.push_back(std::move(one));
    auto const& unsent = dialog.conversation.dialog.doubt;
    for (auto& one : found) {
        confirm_by_status(dialog.estate, dialog.conversation, one);
        // The message may never reach the database at fault.
        if (dialog.trip.doubt_on_path() != nullptr) one.severity = std::min(one.severity, Severity::warning);
        // BEGIN DIALOG needs its sending service even if no message follows.
        if (!unsent || one.kind == Kind::sending_service_missing ||
            one.kind == Kind::sending_service_misspelled)
            continue;
        one.severity = Severity::note;
        one.fix.reset();
        one.notes.push_back(sentence(*unsent));
        one.advice = advice(dialog.estate, *unsent);
    }
    return found;
}

std::optional<Diagnostic> disabled_queue(Estate const& estate, Site const& site, ServiceName const& service,
                                         FactReader& facts) {
    auto const& is_enabled = facts.read(site, service, &ServiceFacts::is_queue_enabled);
    if (!is_known_to_be(is_enabled, false)) return std::nullopt;
    auto const& queue = facts.read(site, service, &ServiceFacts::queue);
    auto const& schema = estate.server(site.server).facts(site.database, service).queue_schema;
    auto found = problem_at(
        estate, Kind::queue_disabled, site, is_enabled->place,
        fmt::format("The queue of service '{}' in {} is disabled.", service.text(), site.database));
    found.severity = Severity::warning;
    found.fix = {sql::EnableQueue{site.database, schema, queue ? queue->value : "<queue>"},
                 sql::Grade::your_decision,
                 "If a poison message disabled the queue, it will do so again until it is handled."};
    if (!queue)
        ask_for_value(*found.fix,
                      "Fill in the queue: SELECT name FROM sys.service_queues WHERE is_receive_enabled = 0;");
    return found;
}

Diagnostic replica_on_other_port(Server const& replica, Server const& primary) {
    auto const& port = replica.endpoint().port;
    auto const& kind = entry(Kind::replica_port_differs);
    return {.kind = kind.kind,
            .severity = kind.severity,
            .server = replica.name,
            .message = fmt::format(
                "Replica {} listens on {}, unlike {}, so messages stop after a failover to it.", replica.name,
                replica.port() ? fmt::format("port {}", *replica.port()) : "another port", primary.name),
            .advice = std::string(kind.remedy),
            .place = port ? port->place : Place()};
}

std::optional<Diagnostic> use_of_master(Server const& server, Database const& database) {
    if (!is_master(database.name)) return std::nullopt;
    auto const& facts = server.facts(database.name);
    if (facts.broker) return std::nullopt;
    auto const warning = [&](std::string const& object, Place const& place) {
        return Diagnostic{.kind = Kind::disabled_broker,
                          .severity = Severity::warning,
                          .server = server.name,
                          .database = database.name,
                          .message = object + " is in master, whose broker Microsoft documents as disabled.",
                          .advice = std::string(master_advice),
                          .place = place};
    };
    for (auto const& [name, service] : facts.services)
        if (!is_built_in(ServiceName(name))) return warning(fmt::format("Service '{}'", name), service.place);
    if (facts.routes.empty()) return std::nullopt;
    return warning("Route " + facts.routes.begin()->first, facts.routes.begin()->second);
}

}  // namespace ssbroute::diagnosis
