#include "diagnosis/checks/dialog_checks.hpp"

#include <array>
#include <fmt/format.h>
#include <set>
#include <utility>

#include "diagnosis/backlog.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/checks/failover_checks.hpp"
#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/topics.hpp"
#include "diagnosis/walk/cannot_tell.hpp"
#include "diagnosis/walk/doubts.hpp"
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
        .sentence = "A database on a message's path is offline, read-only or in single-user mode.",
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

constexpr auto affects_later_messages =
    "This affects a dialog's later messages, which carry the target's broker identifier.";

std::set<Site> receiving_databases(RoundTrip const& trip) {
    std::set<Site> targets;
    for (auto const& hop : trip.outward().hops)
        if (hop.ending == Ending::delivered) targets.insert({hop.server, hop.database});
    return targets;
}

class DialogCheck {
public:
    DialogCheck(Estate const& estate, Conversation const& conversation, RoundTrip const& trip)
        : estate_(estate),
          conversation_(conversation),
          trip_(trip),
          service_(conversation.message.to_service_name) {}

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
        for (auto const& site : databases_on_path()) check_availability(site);
        for (auto const& walk : trip_.walks)
            for (auto const& hop : walk.hops)
                if (hop.link && hop.link->replica_on_other_port)
                    found_.push_back(replica_on_other_port(estate_.server(*hop.link->replica_on_other_port),
                                                           estate_.server(hop.link->to->server)));
        // If the path is in doubt, the message may never reach the database at fault.
        if (doubt_on_path(trip_))
            for (auto& one : found_)
                if (one.severity == Severity::error) one.severity = Severity::warning;
        if (auto const& doubt = conversation_.dialog.doubt) lower_to_notes(gap_of(estate_, *doubt));
        return std::move(found_);
    }

private:
    // BEGIN DIALOG needs its sending service even if no message follows.
    void lower_to_notes(Gap const& gap) {
        for (auto& one : found_) {
            if (one.kind == Kind::sending_service_missing || one.kind == Kind::sending_service_misspelled)
                continue;
            one.severity = Severity::note;
            one.fix.reset();
            one.notes.push_back(gap.sentence);
            one.advice = gap.advice;
        }
    }

    Diagnostic& report(Kind kind, Site const& site, Place place, std::string message,
                       std::optional<sql::Fix> fix) {
        auto const& server = estate_.server(site.server).name;
        Diagnostic one{kind, entry(kind).severity, server, site.database,
                       {},   std::move(message),   {},     std::move(place)};
        one.fix = std::move(fix);
        one.fix_server = server;
        return found_.emplace_back(std::move(one));
    }

    [[nodiscard]] DatabaseFacts const& facts_of(Site const& site) const {
        return estate_.server(site.server).facts(site.database);
    }

    [[nodiscard]] std::set<Site> databases_on_path() const {
        std::set<Site> sites;
        for (auto const& walk : trip_.walks)
            for (auto const& hop : walk.hops) {
                if (!hop.decision.lookup.table.empty()) sites.insert({hop.server, hop.decision.lookup.table});
                if (hop.ending == Ending::delivered) sites.insert({hop.server, hop.database});
            }
        return sites;
    }

    // See messages 9788, 9790, 28012 and 28075. These modes are usually deliberate, so there is no fix.
    void check_availability(Site const& site) {
        if (estate_.server(site.server).is_standby(site.database)) return;
        if (auto found = use_of_master(estate_.server(site.server), estate_.database(site))) {
            found->possible_faults = {{Kind::broker_disabled, found->server, found->database}};
            found_.push_back(std::move(*found));
        }
        auto const check = [&](Fact<bool> const& restriction, std::string_view state,
                               std::string_view option) {
            if (!is_known_to_be(restriction, true)) return;
            report(Kind::database_unavailable, site, restriction->place,
                   fmt::format("Database {} is {}, so its broker is not running.", site.database, state),
                   std::nullopt)
                .advice = fmt::format("Find out why before you set the database to {}.", option);
        };
        auto const& facts = facts_of(site);
        check(facts.is_offline, "not online", "ONLINE");
        check(facts.is_read_only, "read-only", "READ_WRITE");
        check(facts.is_single_user, "in single-user mode", "MULTI_USER");
    }

    [[nodiscard]] bool has_binding() const {
        auto const& bound =
            facts_of({conversation_.server, *conversation_.message.origin_database}).bound_services;
        return bound && is_one_of(service_.text(), bound->value);
    }

    void check_brackets(Site const& sender) {
        if (!is_bracketed(service_.text()) || !estate_.sites_with(service_).empty()) return;
        report(Kind::similar_service_names, sender, conversation_.place,
               fmt::format("The dialog is for '{}'. {}", service_.text(), brackets_count), std::nullopt);
    }

    void check_sending_service(Site const& sender) {
        auto const& server = estate_.server(sender.server);
        auto const& facts = facts_of(sender);
        auto const& service = *conversation_.from_service;
        bool const is_missing = lacks_sender(estate_, conversation_);
        auto const add = [&](Kind kind, Place const& place, std::string message, std::string_view advice) {
            auto& one = report(kind, sender, place, std::move(message), std::nullopt);
            one.advice = advice;
            if (is_missing) one.severity = Severity::error;
        };
        if (auto const dropped = facts.dropped_services.find(service.text());
            is_missing && dropped != facts.dropped_services.end())
            return add(
                Kind::sending_service_missing, dropped->second,
                fmt::format("The sending service '{}' is rejected or dropped at {}, so BEGIN DIALOG fails.",
                            service.text(), file_and_line(dropped->second)),
                cleanup_advice(estate_, dropped->second));
        bool const is_doubted =
            facts.doubted_services.contains(service.text()) || facts.doubted_services.contains(any_name);
        for (auto const& site : other_sites_of_sender(estate_, conversation_))
            if (is_missing || (!is_doubted && is_system_database(site.database)))
                return add(
                    Kind::sending_service_missing, server.facts(site.database, service).place,
                    fmt::format("The sending service '{}' is in database {}, but the dialog begins in {}.",
                                service.text(), site.database, sender.database),
                    "A USE may be missing before CREATE SERVICE or BEGIN DIALOG.");
        auto const remedy = entry(Kind::sending_service_misspelled).remedy;
        if (auto const likely = likely_sender(estate_, conversation_))
            return add(
                Kind::sending_service_misspelled, conversation_.place,
                fmt::format("The input does not define the sending service '{}', but database {} has '{}'.",
                            service.text(), sender.database, *likely),
                remedy);
        if (is_missing)
            add(Kind::sending_service_missing, conversation_.place,
                fmt::format("Database {} has no service '{}', so BEGIN DIALOG fails.", sender.database,
                            service.text()),
                procedure_note(server, service).value_or(std::string(remedy)));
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
        auto const& bound = facts_of(sender).bound_services;
        if (!conversation_.dialog.is_encrypted.value_or(false) || !bound || has_binding()) return;
        report(Kind::remote_service_binding_missing, sender, bound->place,
               fmt::format("The dialog is encrypted, but database {} has no remote service binding for '{}'.",
                           sender.database, service_.text()),
               std::nullopt)
            .advice = entry(Kind::remote_service_binding_missing).remedy;
    }

    void check_pair(Site const& sender, Site const& target) {
        bool const is_remote = sender.server != target.server;
        check_master_key(target, is_remote);
        check_later_messages(target);
        if (is_remote) return;
        check_owner(sender);
        check_trust(sender, target);
    }

    void check_contract(Site const& target) {
        auto const& server = estate_.server(target.server);
        auto const& facts = server.facts(target.database, service_);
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
            report(Kind::service_without_contract, target, facts.place,
                   fmt::format("Service '{}' in {} has no contract, so it rejects every dialog.",
                               service_.text(), target.database),
                   fix);
        else if (contract && facts.contracts && !any_of(facts.contracts->value, is_same))
            report(Kind::contract_not_accepted, target, facts.contracts->place,
                   fmt::format("Service '{}' in {} does not accept the dialog's contract, '{}'.",
                               service_.text(), target.database, *contract),
                   fix);
    }

    void check_queue(Site const& site, ServiceName const& service, Severity severity) {
        auto found = disabled_queue(estate_.server(site.server), site.database, service);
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
        auto const& key = facts_of(site).has_master_key;
        // A binding overrides ENCRYPTION = OFF (Determining the Dialog Security Type).
        bool const is_bound =
            is_remote && conversation_.message.sent_by == SentBy::initiator && has_binding();
        bool const is_encrypted = is_bound || conversation_.dialog.is_encrypted.value_or(false);
        // Dialogs are encrypted by default, and the transmission queue does not show the setting.
        if (is_encrypted || !conversation_.dialog.is_encrypted)
            check_key_protection(site, is_encrypted && is_remote);
        if (!is_encrypted || !is_known_to_be(key, false)) return;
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
        auto const& can_open = facts_of(site).can_open_master_key;
        if (!is_known_to_be(can_open, false) || !is_known_to_be(facts_of(site).has_master_key, true)) return;
        auto& one = report(
            Kind::master_key_not_openable, site, can_open->place,
            fmt::format("The server cannot open the master key of database {}, which encrypted dialogs need.",
                        site.database),
            std::nullopt);
        one.advice = entry(one.kind).remedy;
        if (blocks) one.severity = Severity::error;
    }

    void check_owner(Site const& site) {
        auto const& owner = facts_of(site).has_valid_owner;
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
        auto const& facts = facts_of(sender);
        bool const is_system_dialog = conversation_.dialog.source == MessageSource::event_notification;
        if (!is_known_to_be(facts.is_trustworthy, false) || has_binding() || is_system_dialog ||
            conversation_.message.sent_by == SentBy::target)
            return;
        report(Kind::cross_database_not_trusted, sender, facts.is_trustworthy->place,
               fmt::format("Database {} is not TRUSTWORTHY. Without dialog security, its messages to "
                           "database {} can fail with error 916.",
                           sender.database, target.database),
               sql::Fix{sql::SetTrustworthy{sender.database}, sql::Grade::your_decision,
                        "This lets members of db_owner act with the owner's rights across the server. "
                        "Certificates and a "
                        "remote service binding are the safer choice."});
    }

    void check_later_messages(Site const& target) {
        auto const later =
            trip_.is_blocked() ? std::nullopt : walk_of_later_messages(estate_, conversation_, target);
        if (!later) return;
        for (auto const& hop : later->hops) {
            if (!hop.is_blocked()) continue;
            auto& one = found_.emplace_back(cause_of({estate_, conversation_, trip_, *later, hop}));
            one.severity = Severity::warning;
            one.notes.emplace_back(affects_later_messages);
            if (one.fix)
                grade(*one.fix,
                      Objection{Condition::needs_no_decision, "The first message arrives without it."});
            return;
        }
    }

    Estate const& estate_;
    Conversation const& conversation_;
    RoundTrip const& trip_;
    ServiceName const& service_;
    std::vector<Diagnostic> found_;
};

}  // namespace

Topic dialog_topic() { return {"Dialogs, queues and security", dialog_kinds}; }

std::optional<Diagnostic> disabled_queue(Server const& server, std::string const& database,
                                         ServiceName const& service) {
    auto const& facts = server.facts(database, service);
    if (!is_known_to_be(facts.is_queue_enabled, false)) return std::nullopt;
    Diagnostic found{Kind::queue_disabled, Severity::warning, server.name, database};
    found.message = fmt::format("The queue of service '{}' in {} is disabled.", service.text(), database);
    found.place = facts.is_queue_enabled->place;
    found.fix_server = server.name;
    found.fix = {sql::EnableQueue{database, facts.queue_schema, facts.queue ? facts.queue->value : "<queue>"},
                 sql::Grade::your_decision,
                 "If a poison message disabled the queue, it will do so again until it is handled."};
    if (!facts.queue)
        ask_for_value(*found.fix,
                      "Fill in the queue: SELECT name FROM sys.service_queues WHERE is_receive_enabled = 0;");
    return found;
}

std::vector<Diagnostic> check_dialog(Estate const& estate, Conversation const& conversation,
                                     RoundTrip const& trip) {
    if (symptom_of(estate, conversation) == Symptom::ended) return {};
    return DialogCheck(estate, conversation, trip).run();
}

std::vector<Diagnostic> later_message_gaps(Estate const& estate, Conversation const& conversation,
                                           RoundTrip const& trip) {
    if (trip.is_blocked()) return {};
    std::vector<Diagnostic> found;
    for (auto const& target : receiving_databases(trip)) {
        auto walk = walk_of_later_messages(estate, conversation, target);
        if (!walk) continue;
        // The return path is the same as for the first message.
        RoundTrip const later{{std::move(*walk)}};
        for (auto& one : cannot_tell_reasons(estate, conversation, later)) {
            one.notes.push_back(affects_later_messages + destination_sentence(later));
            found.push_back(std::move(one));
        }
    }
    return found;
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
