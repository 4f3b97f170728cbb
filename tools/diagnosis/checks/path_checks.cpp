#include "diagnosis/checks/path_checks.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/backlog.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/checks/probes.hpp"
#include "diagnosis/checks/return_route_checks.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/doubt_advice.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/moves.hpp"
#include "diagnosis/preview.hpp"
#include "diagnosis/status/status_check.hpp"
#include "diagnosis/topics.hpp"
#include "diagnosis/walk/export_time.hpp"
#include "diagnosis/walk/first_outcomes.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array path_kinds = {
    KindEntry{
        .kind = Kind::target_without_contract,
        .id = "target-without-contract",
        .severity = Severity::error,
        .sentence = "A dialog targets a service that has no contract.",
        .remedy = "Add the dialog's contract to the service.",
        .rules = {"LOCATE-2", "LOCATE-3"},
        .example = R"(
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::no_delivery_elsewhere,
        .id = "no-delivery-elsewhere",
        .severity = Severity::warning,
        .sentence = "A route leads to a given server, but its messages are not delivered.",
        .remedy = "Fix the reported cause, or drop the route if it is obsolete. This is an error if the "
                  "route in the other direction is broken too.",
        .rules = {"SEND-1", "SCOPE-2"},
        .example = R"(
:connect sales
USE Sales;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
GO
:connect parts
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4023)
    FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);)",
    },
    KindEntry{
        .kind = Kind::no_way_back,
        .id = "no-way-back",
        .severity = Severity::error,
        .sentence = "Messages reach a service, but acknowledgements and replies do not come back.",
        .remedy = "Give the target database, and each forwarder, a working route to the sending service.",
        .rules = {"SCOPE-1", "REPLY-1", "REPLY-2"},
        .example = R"(
:connect sales
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
GO
:connect parts
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);)",
    },
    KindEntry{
        .kind = Kind::partial_return_routes,
        .id = "partial-return-routes",
        .severity = Severity::note,
        .sentence = "A target database has return routes for only some services of a sending database.",
        .remedy = "Add a return route for each service that begins dialogs with this database.",
        .rules = {"SCOPE-1", "MATCH-2"},
        .example = R"(
:connect sales
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Refunds ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
GO
:connect parts
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE ToOrders WITH SERVICE_NAME = 'Orders', ADDRESS = 'TCP://sales:4022';)",
    },
};

// The fault under which a table check would report the cause.
Fault table_fault(Diagnostic const& cause) {
    return {cause.kind, cause.server, cause.database, cause.routes.empty() ? "" : cause.routes.front()};
}

// Equal for all messages that the same route, missing route or setting blocks, in either direction.
Fault fault_behind(Diagnostic const& cause) {
    if (cause.kind == Kind::forwarding_loop) return {cause.kind, "", "", cause.message};
    if (!cause.routes.empty() || cause.kind == Kind::broker_disabled ||
        cause.kind == Kind::database_unavailable)
        return table_fault(cause);
    if (auto const* route = cause.fix ? resulting_route(cause.fix->change) : nullptr)
        return {Kind::route_missing, cause.server, cause.database,
                route->remote_service_name->text() + '\0' + route->address.text()};
    return {cause.kind, cause.server, cause.database, cause.message};
}

// These kinds name the effect of a fault on some messages, whatever its cause is.
bool is_effect(Kind kind) { return kind == Kind::no_delivery_elsewhere || kind == Kind::no_way_back; }

std::string_view effect_text(Kind effect) {
    return effect == Kind::no_way_back ? "get no acknowledgement" : "are not delivered";
}

// A finding is on the object that has to change. If a probe's service does not exist, that is the probe's
// route.
bool leads_to_no_service(Diagnostic const& cause) {
    return cause.leg == Leg::message && !cause.fix &&
           (cause.kind == Kind::service_missing || cause.kind == Kind::message_to_another_service ||
            cause.kind == Kind::message_to_another_identifier);
}

bool has_doubts(Estate const& estate) {
    for (ServerId id = 0; id < estate.size(); ++id)
        if (!doubts_in(estate.server(id).background.facts).empty()) return true;
    return any_of(estate.index().conversations,
                  [](Conversation const& one) { return one.dialog.doubt.has_value(); });
}

class PathCheck {
public:
    PathCheck(Estate const& estate, LintOptions const& options, std::vector<Diagnostic>& findings)
        : estate_(estate),
          options_(options),
          probes_(probes_for(estate, findings)),
          broken_links_(broken_both_ways(estate, probes_)) {
        for (auto const& probe : probes_) conversations_.push_back(probe.conversation);
        auto const& known = estate.index().conversations;
        conversations_.insert(conversations_.end(), known.begin(), known.end());
        for (auto& one : findings)
            if (entry(one.kind).cause)
                for (auto& fault : faults_of_table_finding(one))
                    table_findings_.emplace(std::move(fault), &one);
    }

    PathResult run() && {
        auto plan = plan_fixes(estate_, conversations_,
                               {{}, options_.progress, [this](std::size_t index, Diagnostic const& cause) {
                                    return stays_unfixed(index, cause);
                                }});
        note_backlogs(estate_, plan, conversations_);
        auto const moves = diagnose_moves(estate_, conversations_);
        for (std::size_t index = 0; index < conversations_.size(); ++index) {
            auto const first_finding = found_.size();
            auto const& one = conversations_[index];
            // A route that expired after the export is not why the messages were waiting.
            auto const later_causes = is_blocked_only_since_export(estate_, one)
                                          ? std::exchange(plan.causes[index], {})
                                          : std::vector<Diagnostic>();
            for (auto& cause : plan.causes[index]) {
                confirm_by_status(estate_, one, cause);
                report(index, cause);
            }
            if (one.is_implied) continue;
            auto const problems = assess(plan.fixed, one).problems;
            for (auto const& problem : problems) report(index, problem);
            report_status(index, !plan.causes[index].empty(), problems);
            count_waiting(index);
            if (found_.size() > first_finding && !moves[index].empty())
                report_move(index, found_[first_finding].fault, moves[index]);
            for (auto const& cause : later_causes) report(index, cause);
        }
        for (auto const& [fault, blocked] : blocked_) report_blocked(fault, blocked);
        if (!is_ignored(Kind::partial_return_routes))
            for (auto const& note : partial_return_routes(estate_, probes_))
                found_.push_back({note, fault_behind(note)});
        if (has_doubts(estate_))
            for (std::size_t index = 0; index < conversations_.size(); ++index) report_doubts(index);
        return {std::move(plan), std::move(found_), other_waiting_};
    }

private:
    struct Outage {
        Fault fault;
        std::vector<Fault> possible_faults;
    };

    // The waiting messages that one fault blocks.
    struct Blocked {
        std::size_t first = 0;  // of the conversations
        Waiting waiting = {};
        bool has_one_service = true;
    };

    // The finding of a table check that describes the same fault.
    [[nodiscard]] Diagnostic* table_finding(Diagnostic const& cause) const {
        auto const found = table_findings_.find(table_fault(cause));
        return found == table_findings_.end() ? nullptr : found->second;
    }

    // The id under which `lint` reports a cause. Empty if the cause only supplies a fix.
    [[nodiscard]] std::optional<Kind> reported_as(std::size_t index, Diagnostic const& cause) const {
        auto const& one = conversations_[index];
        bool const is_return = cause.leg != Leg::message;
        bool const is_new = table_finding(cause) == nullptr;
        if (cause.kind == Kind::endpoint_stopped || cause.kind == Kind::endpoint_missing ||
            (cause.kind == Kind::forwarding_loop && is_new))
            return cause.kind;
        if (cause.kind == Kind::service_without_contract) return Kind::target_without_contract;
        if (!one.is_implied) {
            if (is_return) return Kind::no_way_back;
            return is_new ? std::optional(cause.kind) : std::nullopt;
        }
        if (probes_[index].routes.empty()) return std::nullopt;
        // The probe of a catch-all route is for a made-up service, so a missing service is not a fault.
        if (one.message.to_service_name.text().empty() && cause.kind != Kind::route_with_wrong_address)
            return std::nullopt;
        if (!is_return) return Kind::no_delivery_elsewhere;
        // The routes of msdb are for forwarding and event notifications, not for its own services.
        return one.message.origin_database == "msdb" ? std::nullopt : std::optional(Kind::no_way_back);
    }

    [[nodiscard]] bool is_ignored(Kind kind) const { return is_one_of(kind, options_.ignored); }

    [[nodiscard]] bool stays_unfixed(std::size_t index, Diagnostic const& cause) const {
        auto const kind = reported_as(index, cause);
        auto const* existing = table_finding(cause);
        if (existing != nullptr && is_ignored(existing->kind)) return true;
        if (kind) return is_ignored(*kind);
        return existing == nullptr || conversations_[index].message.to_service_name.text().empty();
    }

    void report(std::size_t index, Diagnostic const& cause) {
        auto* const existing = table_finding(cause);
        if (existing != nullptr) offer_fix(*existing, cause);
        if (existing != nullptr) keep_notes(*existing, cause);
        if (existing != nullptr && cause.kind == Kind::route_expired)
            for (auto const& note : cause.notes) add_once(existing->notes, note);
        bool const is_outage = !conversations_[index].is_implied && cause.severity == Severity::error;
        if (existing != nullptr && is_outage) existing->severity = Severity::error;
        auto const fault = existing != nullptr ? table_fault(cause) : fault_behind(cause);
        if (is_outage) outages_.try_emplace(index, Outage{fault, cause.possible_faults});
        auto const kind = reported_as(index, cause);
        if (!kind) return;

        PathFinding found{cause, fault};
        auto& finding = found.diagnostic;
        finding.kind = *kind;
        // A lone dead route may be obsolete. Dead routes in both directions are a broken link.
        if (!is_outage && !broken_links_.contains(index))
            finding.severity = std::min(cause.severity, entry(*kind).severity);
        bool const is_about_route = conversations_[index].is_implied && is_effect(*kind);
        if (is_about_route && leads_to_no_service(cause))
            attribute_to_route(finding, probes_[index], cause);
        else if (is_about_route)
            finding.message += " " + describe_effect(index, *kind) + ".";
        if (is_effect(*kind))
            found.summary = fmt::format("{} ({}).", describe_effect(index, *kind), id(*kind));

        // Ignoring a finding hides the same problem in known conversations, but not its effects on routes.
        auto const problem = cause.kind == Kind::forwarding_loop ? cause.message : problem_key(cause);
        if (is_ignored(*kind)) {
            silenced_[problem] = std::max(silenced_[problem], finding.severity);
            return;
        }
        auto const silenced = silenced_.find(problem);
        bool const is_noted = is_about_route || (existing != nullptr && !is_ignored(existing->kind));
        if (is_noted || silenced == silenced_.end() || silenced->second < finding.severity)
            found_.push_back(std::move(found));
    }

    [[nodiscard]] std::string describe_effect(std::size_t index, Kind kind) const {
        auto const& one = conversations_[index];
        auto const table = site_name(estate_, {one.server, one.message.origin_database.value_or("msdb")});
        auto const messages =
            one.is_implied ? fmt::format("that take route {} in {}", probes_[index].routes.front(), table)
                           : fmt::format("from {} to '{}'", table, one.message.to_service_name.text());
        return fmt::format("Messages {} {}", messages, effect_text(kind));
    }

    void attribute_to_route(Diagnostic& finding, Probe const& probe, Diagnostic const& cause) const {
        auto const& server = estate_.server(probe.conversation.server);
        finding.message = fmt::format("Messages that take route {} {}. On {}: {}", probe.routes.front(),
                                      effect_text(finding.kind), finding.server, finding.message);
        finding.advice.clear();
        finding.server = server.name;
        finding.database = probe.conversation.message.origin_database.value_or("msdb");
        finding.routes = probe.routes;
        finding.place = server.place_of(finding.database, probe.routes.front());
        // The probe took its misspelled name from the route.
        if (cause.kind == Kind::message_to_another_service)
            finding.possible_faults.push_back(
                {Kind::route_for_another_service, finding.server, finding.database, probe.routes.front()});
    }

    void report_status(std::size_t index, bool has_cause, std::vector<Diagnostic> const& problems) {
        auto const& one = conversations_[index];
        auto const symptom = symptom_of(estate_, one);
        if (symptom == Symptom::none || symptom == Symptom::unknown || symptom == Symptom::backlog) return;
        auto const trip = follow(estate_, one);
        if (has_cause && is_explained_by(symptom, trip)) return;
        auto const outcomes = first_outcomes(
            *Scenario::create(estate_.targets(one.server), one.message, estate_.now()), estate_.profile());
        if (!outcomes) return;
        auto const status =
            check_status({estate_, one, trip, *outcomes, problems, status_predates_script(estate_, one)});
        if (status.diagnostic) report(index, *status.diagnostic);
    }

    // The count and age join the finding about their cause. A backlog without one is a finding of its own.
    void count_waiting(std::size_t index) {
        auto const& one = conversations_[index];
        auto const waiting = waiting_of(estate_, one);
        if (!waiting || waiting->state == Waiting::State::copy) return;
        bool const is_backlog = waiting->state == Waiting::State::backlog;
        if (is_backlog && (is_ignored(Kind::message_backlog) ||
                           (can_be_released(waiting->symptom) && status_predates_script(estate_, one))))
            return;
        if (auto const outage = outages_.find(index); outage != outages_.end()) {
            auto& blocked = blocked_.try_emplace(outage->second.fault, Blocked{index}).first->second;
            blocked.waiting.add(*waiting);
            blocked.waiting.state = std::max(blocked.waiting.state, Waiting::State::delayed);
            if (conversations_[blocked.first].message.to_service_name != one.message.to_service_name)
                blocked.has_one_service = false;
        } else if (is_backlog) {
            auto backlog = unexplained_backlog(estate_, one);
            backlog.advice = entry(backlog.kind).remedy;
            found_.push_back({backlog, fault_behind(backlog)});
        } else {
            other_waiting_.add(*waiting);
        }
    }

    void report_blocked(Fault const& fault, Blocked const& blocked) {
        auto const& first = conversations_[blocked.first];
        auto const sentence =
            describe(blocked.waiting, blocked.has_one_service ? first.message.to_service_name.text() : "");
        PathFinding found{backlog_warning(estate_, first, sentence), fault};
        found.diagnostic.advice = entry(Kind::message_backlog).remedy;
        found.diagnostic.possible_faults = outages_.at(blocked.first).possible_faults;
        if (blocked.waiting.state != Waiting::State::backlog) {
            found.diagnostic.severity = Severity::note;
            found.summary = sentence;
            found.is_detail = true;
        }
        found_.push_back(std::move(found));
    }

    // The move joins the conversation's first finding, and gives it a fix.
    void report_move(std::size_t index, Fault fault, std::vector<Diagnostic> const& move) {
        if (is_ignored(move.front().kind)) return;
        auto const& first = move.front();
        found_.push_back({first, std::move(fault)});
        // Only its message becomes a note, and the advice has the alternative to the fix: an alias.
        if (first.kind == Kind::server_not_given && !first.advice.empty())
            found_.back().diagnostic.message += " " + first.advice;
        for (auto const& problem : std::span(move).subspan(1)) report(index, problem);
    }

    // A fault that a statement may have corrected is a note. A setting in doubt has no value to report, so
    // its note names only the statement.
    void report_doubts(std::size_t index) {
        auto const& one = conversations_[index];
        auto assessment =
            assess(estate_, one, disregarding_doubts(round_trip(estate_, one)), first_message_checks);
        auto const& trip = assessment.trip;
        for (auto const& walk : trip.walks)
            for (auto const& hop : walk.hops) {
                auto const* doubt = hop.doubt(Effect::uncertain);
                if (doubt == nullptr || !hop.is_blocked()) continue;
                auto cause = cause_of({estate_, one, trip, walk, hop});
                cause.message.insert(0, "In doubt: ");
                cause.severity = Severity::note;
                cause.fix.reset();
                cause.advice = sentence(*doubt);
                report(index, cause);
                std::erase_if(assessment.doubts,
                              [&](Doubt const& other) { return other == doubt->in(other.server); });
            }
        for (auto const& doubt : assessment.doubts) {
            if (one.is_implied || !doubt.is_about_statement()) continue;
            auto note = note_about(estate_, doubt.in(estate_.server(one.server).name));
            note.place = doubt.place;
            report(index, note);
        }
    }

    Estate const& estate_;
    LintOptions const& options_;
    std::vector<Probe> probes_;
    std::set<std::size_t> broken_links_;       // indexes of probes
    std::vector<Conversation> conversations_;  // the probes, then the known conversations
    std::map<Fault, Diagnostic*> table_findings_;
    // The highest severity that --ignore has hidden for each problem.
    std::map<std::string, Severity> silenced_;
    // The first error of each known conversation.
    std::map<std::size_t, Outage> outages_;
    std::map<Fault, Blocked> blocked_;
    Waiting other_waiting_;
    std::vector<PathFinding> found_;
};

}  // namespace

Topic path_topic() { return {"Paths to a service", path_kinds}; }

PathResult check_paths(Estate const& estate, LintOptions const& options, std::vector<Diagnostic>& findings) {
    return PathCheck(estate, options, findings).run();
}

}  // namespace ssbroute::diagnosis
