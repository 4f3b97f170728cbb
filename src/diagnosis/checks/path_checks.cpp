#include "diagnosis/checks/path_checks.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "diagnosis/checks/dialog_checks.hpp"
#include "diagnosis/checks/probes.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/status/known_status.hpp"
#include "diagnosis/topics.hpp"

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
        .remedy = "Fix the reported cause, or drop the route if it is obsolete.",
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
};

// Identifies a fault by its cause and the object that has it.
std::string fault_key(Kind cause, Diagnostic const& one, std::string_view route) {
    return fmt::format("{}\n{}\n{}\n{}", id(cause), one.server, one.database, route);
}

// These kinds name the effect of a fault on some messages, whatever its cause is.
bool is_effect(Kind kind) { return kind == Kind::no_delivery_elsewhere || kind == Kind::no_way_back; }

// If the grades are equal, the later fix wins, because known conversations come after the probes.
void offer_fix(Diagnostic& finding, Diagnostic const& cause) {
    if (!cause.fix || (finding.fix && finding.fix->grade < cause.fix->grade)) return;
    finding.fix = cause.fix;
    finding.fix_server = cause.fix_server;
}

std::string_view effect_text(Kind effect) {
    return effect == Kind::no_way_back ? "get no acknowledgement" : "are not delivered";
}

class PathCheck {
public:
    PathCheck(Estate const& estate, LintOptions const& options, std::vector<Diagnostic>& findings)
        : estate_(estate), options_(options), findings_(findings), probes_(probes_for(estate, findings)) {
        for (auto const& probe : probes_) conversations_.push_back(probe.conversation);
        auto const& known = estate.index().conversations;
        conversations_.insert(conversations_.end(), known.begin(), known.end());
        for (std::size_t index = 0; index < findings.size(); ++index) {
            auto const& one = findings[index];
            auto const cause = entry(one.kind).cause;
            if (!cause) continue;
            if (one.routes.empty()) table_findings_.emplace(fault_key(*cause, one, ""), index);
            for (auto const& route : one.routes)
                table_findings_.emplace(fault_key(*cause, one, route), index);
        }
    }

    Plan run() {
        auto plan = plan_fixes(estate_, conversations_,
                               {{}, options_.progress, [this](std::size_t index, Diagnostic const& cause) {
                                    return stays_unfixed(index, cause);
                                }});
        for (std::size_t index = 0; index < conversations_.size(); ++index) {
            for (auto const& cause : plan.causes[index]) report(index, cause);
            auto const& one = conversations_[index];
            if (one.is_implied) continue;
            for (auto const& problem : check_dialog(plan.fixed, one, round_trip(plan.fixed, one)))
                report(index, problem);
            if (plan.causes[index].empty()) report_status(index);
        }
        return plan;
    }

private:
    // The first finding about a fault, which collects the fault's further effects as notes.
    struct Reported {
        std::size_t finding = 0;
        /// The note that replaces it if a more severe finding about the fault follows.
        std::string summary;
    };

    // The finding of a table check that describes the same fault.
    [[nodiscard]] Diagnostic* table_finding(Diagnostic const& cause) const {
        auto const found = table_findings_.find(
            fault_key(cause.kind, cause, cause.routes.empty() ? "" : cause.routes.front()));
        return found == table_findings_.end() ? nullptr : &findings_[found->second];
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

    // Each fault gets one finding. Ignoring that finding's id does not hide an effect that has another id.
    void report(std::size_t index, Diagnostic const& cause) {
        auto* const existing = table_finding(cause);
        if (existing != nullptr) offer_fix(*existing, cause);
        auto const kind = reported_as(index, cause);
        if (!kind) return;

        auto finding = cause;
        finding.kind = *kind;
        finding.severity = severity_of(*kind, cause);
        bool const is_about_route = conversations_[index].is_implied && is_effect(*kind);
        if (is_about_route) attribute_to_route(finding, probes_[index]);
        auto summary = is_effect(*kind) ? describe_effect(index, *kind) : std::string();
        auto const fault = cause.kind == Kind::forwarding_loop ? cause.message : problem_key(cause);

        if (is_ignored(*kind)) {
            silenced_[fault] = std::max(silenced_[fault], finding.severity);
            return;
        }
        if (existing != nullptr && !is_ignored(existing->kind))
            return add_effect(*existing, finding, summary);
        auto const silenced = silenced_.find(fault);
        if (!is_about_route && silenced != silenced_.end() && silenced->second >= finding.severity) return;

        auto const [position, is_new] = reported_.try_emplace(fault, Reported{findings_.size(), summary});
        if (is_new)
            findings_.push_back(std::move(finding));
        else if (finding.severity > findings_[position->second.finding].severity)
            replace(position->second, std::move(finding), std::move(summary));
        else if (is_about_route)
            add_effect(findings_[position->second.finding], finding, summary);
        if (!is_new) offer_fix(findings_[position->second.finding], cause);
    }

    // The more severe finding takes the place of the earlier one, which becomes a note.
    void replace(Reported& earlier, Diagnostic finding, std::string summary) {
        auto& kept = findings_[earlier.finding];
        auto const replaced = std::exchange(kept, std::move(finding));
        offer_fix(kept, replaced);
        auto notes = replaced.notes;
        for (auto& note : kept.notes) add_once(notes, std::move(note));
        kept.notes = std::move(notes);
        add_effect(kept, replaced, std::exchange(earlier.summary, std::move(summary)));
    }

    void add_effect(Diagnostic& finding, Diagnostic const& effect, std::string const& summary) {
        if (summary.empty()) return;
        finding.severity = std::max(finding.severity, effect.severity);
        for (auto const& one : effect.assumptions) add_once(finding.assumptions, one);
        if (noted_.emplace(&finding - findings_.data(), summary).second) finding.notes.push_back(summary);
    }

    [[nodiscard]] std::string describe_effect(std::size_t index, Kind kind) const {
        auto const& one = conversations_[index];
        auto const table = site_name(estate_, {one.server, one.message.origin_database.value_or("msdb")});
        auto const messages =
            one.is_implied ? fmt::format("that take route {} in {}", probes_[index].routes.front(), table)
                           : fmt::format("from {} to '{}'", table, one.message.to_service_name.text());
        return fmt::format("Messages {} {} ({}).", messages, effect_text(kind), id(kind));
    }

    // A route or service that is absent from incomplete input may still exist on the server.
    static Severity severity_of(Kind kind, Diagnostic const& cause) {
        bool const is_absence = kind == Kind::route_missing || kind == Kind::service_missing;
        return std::min(is_absence && !cause.assumptions.empty() ? Severity::warning : cause.severity,
                        entry(kind).severity);
    }

    void attribute_to_route(Diagnostic& finding, Probe const& probe) const {
        auto const& server = estate_.server(probe.conversation.server);
        finding.message = fmt::format("Messages that take route {} {}. On {}: {}", probe.routes.front(),
                                      effect_text(finding.kind), finding.server, finding.message);
        finding.advice.clear();
        finding.server = server.name;
        finding.database = probe.conversation.message.origin_database.value_or("msdb");
        finding.routes = probe.routes;
        finding.place = server.place_of(finding.database, probe.routes.front());
    }

    void report_status(std::size_t index) {
        auto const& one = conversations_[index];
        if (!one.transmission_status || is_blank_status(*one.transmission_status)) return;
        auto const meaning = explain_status(*one.transmission_status);
        report(index, {Kind::reported_by_the_server,
                       Severity::warning,
                       estate_.server(one.server).name,
                       one.message.origin_database.value_or(""),
                       {},
                       meaning.sentence,
                       meaning.advice,
                       one.place});
    }

    Estate const& estate_;
    LintOptions const& options_;
    std::vector<Diagnostic>& findings_;
    std::vector<Probe> probes_;
    std::vector<Conversation> conversations_;            // the probes, then the known conversations
    std::map<std::string, std::size_t> table_findings_;  // indexes into the findings
    std::map<std::string, Reported> reported_;
    std::set<std::pair<std::ptrdiff_t, std::string>> noted_;  // the effects that each finding lists already
    std::map<std::string, Severity>
        silenced_;  // the highest severity that --ignore has hidden for each fault
};

}  // namespace

Topic path_topic() { return {"Paths to a service", path_kinds}; }

Plan check_paths(Estate const& estate, LintOptions const& options, std::vector<Diagnostic>& findings) {
    return PathCheck(estate, options, findings).run();
}

}  // namespace ssbroute::diagnosis
