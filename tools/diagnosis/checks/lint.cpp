#include "diagnosis/checks/lint.hpp"

#include <set>
#include <utility>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/checks/faults.hpp"
#include "diagnosis/checks/path_checks.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/preview.hpp"
#include "diagnosis/walk/gaps.hpp"

namespace ssbroute::diagnosis {
namespace {

std::vector<Diagnostic> check_tables(Estate const& estate, LintOptions const& options) {
    Findings findings;
    KnownServices const services(estate);
    auto const now = estate.now();
    for (ServerId id = 0; id < estate.size(); ++id) {
        if (options.progress) options.progress(id, estate.size());
        check_instance(estate, id, findings);
        check_failover(estate, id, findings);
        for (auto const& database : estate.server(id).instance.databases()) {
            Table const table(estate, estate.server(id), database);
            check_definitions(estate, table, findings);
            check_lifetimes(table, now, options, findings);
            check_choices(estate, table, findings);
            check_dynamic_routing(table, now, findings);
            check_local_routes(table, findings);
            check_names(table, services, findings);
            check_addresses(table, services, now, findings);
            if (table.is_msdb()) check_forwarding(estate, table, findings);
        }
    }
    return std::move(findings).take();
}

// A finding about a fact in doubt is only a note.
void apply_assumptions(Server const& server, Diagnostic& finding) {
    auto& listed = finding.assumptions;
    if (any_of(listed, [](Doubt const& one) { return one.effect() == Effect::uncertain; }))
        finding.severity = Severity::note;
    auto const reason = entry(finding.kind).depends_on;
    if (auto const* assumption = reason ? server.assumed(*reason) : nullptr)
        listed.insert(listed.begin(), *assumption);
}

void add_unseen_tables(Server const& server, std::vector<Doubt>& unseen) {
    for (auto const& one : server.background.assumptions) {
        auto const* database =
            one.reason == DoubtReason::routes_assumed ? server.instance.database(one.database) : nullptr;
        // Most people leave the routes of msdb as they are.
        bool const lacks_routes = database != nullptr && database != &server.instance.msdb() &&
                                  has_only_assumed_routes(server, *database);
        if (lacks_routes ||
            (one.reason != DoubtReason::routes_assumed && one.reason != DoubtReason::services_assumed &&
             one.reason != DoubtReason::port_assumed))
            unseen.push_back(one);
    }
    for (auto const& one : server.discarded) unseen.push_back(discard_assumption(server, one.first));
}

void add_unseen_servers(Estate const& estate, std::vector<Doubt>& unseen) {
    std::set<Address> seen;
    for (ServerId from = 0; from < estate.size(); ++from)
        for (auto const& database : estate.routing(from).databases())
            for (auto const* route : database.routes.as_given())
                for (auto const& address : network_addresses_of(*route)) {
                    if (!estate.is_live(*route) || !seen.insert(address).second ||
                        any_of(estate.index().hosts.resolve(from, address),
                               [](HostMatch const& one) { return one.has_port; }))
                        continue;
                    auto const why =
                        address_ambiguity(estate, from, address).value_or("no given server listens there");
                    unseen.push_back(
                        doubt_about(DoubtReason::route_not_followed, {route->name, address.text(), why})
                            .in(estate.server(from).name, database.name));
                }
}

}  // namespace

LintReport lint(Estate const& estate, LintOptions const& options) {
    LintReport report{check_tables(estate, options)};
    for (auto& finding : report.findings)
        apply_assumptions(estate.server(estate.index().servers.at(finding.server)), finding);
    auto paths = check_paths(estate, options, report.findings);
    std::erase_if(report.findings,
                  [&](Diagnostic const& one) { return is_one_of(one.kind, options.ignored); });
    report.findings = merge_by_fault(std::move(report.findings), std::move(paths.findings));
    if (paths.other_waiting.count > 0) report.waiting = describe(paths.other_waiting);

    for (ServerId id = 0; id < estate.size(); ++id) add_unseen_tables(estate.server(id), report.unseen);
    for (auto const& one : preview_assumptions(estate)) report.unseen.push_back(one.second);
    if (estate.size() > 1) add_unseen_servers(estate, report.unseen);
    std::vector<Diagnostic const*> problems;
    for (auto const& one : report.findings)
        if (one.severity != Severity::note) problems.push_back(&one);
    report.plan = script_plan(paths.plan, problems);
    report.plan.checks = server_checks(estate);
    return report;
}

}  // namespace ssbroute::diagnosis
