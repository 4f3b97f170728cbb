// Properties of the diagnosis and its fixes, judged by the simulator. A failure prints the files that
// reproduce it.
#include <algorithm>
#include <gtest/gtest.h>
#include <map>
#include <rapidcheck.h>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/api/imported_estate.hpp"
#include "diagnosis/checks/lint.hpp"
#include "diagnosis/diagnose.hpp"
#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/fix_script.hpp"
#include "diagnosis/properties/estates/generator.hpp"

namespace ssbroute::estates {
namespace {

using diagnosis::Verdict;
using Files = std::vector<formats::InstanceSources>;

void log_file(formats::Source const& file) {
    RC_LOG() << "==> " << file.name << " <==\n" << file.text << '\n';
}

formats::Import import_files(Files const& files) {
    auto import = formats::import(files, {.now = now()});
    if (!import) RC_FAIL(import.error().message);
    for (auto const& report : import->reported)
        if (report.severity == Severity::error) RC_FAIL(report.message);
    RC_ASSERT(import->instances.size() == files.size());
    return std::move(*import);
}

diagnosis::Diagnosis diagnose_import(formats::Import import) {
    return diagnosis::diagnose(api::estate_of(std::move(import), {}, now()).value()).value();
}

diagnosis::Diagnosis diagnose_exports(Deployment const& deployment, Omission const& omitted = {}) {
    auto const files = exports_of(deployment, omitted);
    for (auto const& server : files) log_file(server.sources.front());
    return diagnose_import(import_files(files));
}

formats::Import run_script(Deployment const& deployment, sql::FixPlan const& plan) {
    auto files = exports_of(deployment);
    files.back().sources.push_back({"fix.sql", sql::fix_script(plan, now())});
    log_file(files.back().sources.back());
    return import_files(files);
}

diagnosis::MessageAnswer const* answer_to(delivery::Conversation const& conversation,
                                          diagnosis::Diagnosis const& found) {
    auto const answer = std::find_if(found.answers.begin(), found.answers.end(), [&](auto const& one) {
        auto const& message = one.scenario.message();
        return message.origin_database == conversation.initiator.database &&
               message.to_service_name == conversation.to_service_name &&
               message.to_broker_instance == conversation.to_broker_instance;
    });
    return answer == found.answers.end() ? nullptr : &*answer;
}

Verdict verdict_on(delivery::Conversation const& conversation, diagnosis::Diagnosis const& found) {
    auto const* answer = answer_to(conversation, found);
    RC_ASSERT(answer != nullptr);
    return answer->verdict;
}

bool all_messages_arrive(Deployment const& deployment) {
    return std::all_of(deployment.waiting.begin(), deployment.waiting.end(),
                       [&](auto const& one) { return simulate(deployment, one).works; });
}

std::set<std::string> all_targets(Deployment const& deployment, delivery::Conversation const& conversation) {
    auto trip = simulate(deployment, conversation);
    RC_PRE(trip.has_all_targets);
    return std::move(trip.targets);
}

// Restoring the route to one load-balanced database, for a message that names it, unavoidably offers that
// route to dialogs that name none (MATCH-3).
bool rejoins_pool(Deployment const& fixed, delivery::Conversation const& conversation,
                  RoundTrip const& old_trip, RoundTrip const& new_trip) {
    auto pool = old_trip.targets;
    for (auto const& other : fixed.waiting)
        if (other.to_service_name == conversation.to_service_name && other.to_broker_instance)
            pool.merge(all_targets(fixed, other));
    return !conversation.to_broker_instance && new_trip.targets == pool;
}

bool is_executable(sql::FixStep const& step) { return step.fix.grade == sql::Grade::verified; }

bool changes_something(sql::FixPlan const& plan) {
    return std::any_of(plan.steps.begin(), plan.steps.end(), is_executable);
}

bool claims_to_be_complete(sql::FixPlan const& plan) {
    return plan.remaining.empty() && std::all_of(plan.steps.begin(), plan.steps.end(), is_executable);
}

TEST(Estates, AHealthyEstateGetsNoCauseAndNoFix) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = healthy_deployment();
        auto const found = diagnose_exports(deployment);
        RC_ASSERT(all_messages_arrive(deployment));
        for (auto const& conversation : deployment.waiting)
            RC_ASSERT(verdict_on(conversation, found) == Verdict::arrives);
        for (auto const& answer : found.answers)
            if (!answer.diagnostics.empty()) RC_FAIL(answer.diagnostics.front().message);
        RC_ASSERT(found.plan.steps.empty());
        RC_ASSERT(found.plan.remaining.empty());
    }));
}

TEST(Estates, LintFailsWheneverAKnownMessageIsBlocked) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = with_faults(healthy_deployment());
        auto const found = diagnose_exports(deployment, some_omission(deployment));
        auto const is_blocked = [](auto const& one) { return one.verdict == Verdict::blocked; };
        auto const is_error = [](auto const& one) { return one.severity == Severity::error; };
        RC_PRE(diagnosis::any_of(found.answers, is_blocked));
        RC_ASSERT(diagnosis::any_of(diagnosis::lint(found.estate).findings, is_error));
    }));
}

TEST(Estates, TheWalkAgreesWithTheSimulator) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = with_faults(healthy_deployment());
        auto const found = diagnose_exports(deployment);
        for (auto const& conversation : deployment.waiting) {
            auto const trip = simulate(deployment, conversation);
            auto const verdict = verdict_on(conversation, found);
            RC_ASSERT((verdict == Verdict::arrives) == trip.works);
            if (!trip.starts) RC_ASSERT(verdict == Verdict::blocked);
        }
    }));
}

TEST(Estates, TheDefaultRouteIsNeverBlamedForLeadingAwayFromALocalService) {
    EXPECT_TRUE(rc::check([] {
        auto const found = diagnose_exports(with_unprepared_servers(arbitrary_deployment()));
        auto diagnostics = diagnosis::lint(found.estate).findings;
        auto const& causes = found.answers.at(0).diagnostics;
        diagnostics.insert(diagnostics.end(), causes.begin(), causes.end());
        for (auto const& one : diagnostics)
            for (auto const& note : one.notes)
                if (note.find("leads away") != std::string::npos)
                    RC_ASSERT(note.find("AutoCreatedLocal") == std::string::npos);
    }));
}

TEST(Estates, TheVerdictOnUnpreparedServersAgreesWithTheSimulator) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = with_unprepared_servers(healthy_deployment());
        auto const found = diagnose_exports(deployment);
        auto const findings = diagnosis::lint(found.estate).findings;
        for (auto const& conversation : deployment.waiting) {
            auto const verdict = verdict_on(conversation, found);
            if (verdict == Verdict::cannot_tell) continue;
            RC_ASSERT((verdict == Verdict::arrives) == simulate(deployment, conversation).works);
            if (verdict == Verdict::blocked)
                RC_ASSERT(diagnosis::any_of(findings,
                                            [](auto const& one) { return one.severity == Severity::error; }));
        }
    }));
}

// The deployment after the DBA has accepted every fix.
Deployment with_all_fixes(Deployment const& deployment, sql::FixPlan plan) {
    for (auto& step : plan.steps) step.fix.grade = sql::Grade::verified;
    return updated(deployment, run_script(deployment, plan));
}

bool is_in_several_databases(Deployment const& deployment, ServiceName const& service) {
    return std::count_if(deployment.databases.begin(), deployment.databases.end(),
                         [&](auto const& one) { return diagnosis::is_one_of(service, one.services); }) > 1;
}

// Rules 1 and 2 of the fix policy. Starting an endpoint or forwarding also opens the links of other
// conversations. Where several databases have a service, one of those links may not be established.
bool may_withhold(Deployment const& deployment, sql::Fix const& fix) {
    using diagnosis::Condition;
    bool const doubts_link =
        fix.failed_condition == Condition::established || fix.failed_condition == Condition::unambiguous;
    bool const opens_other_links = std::holds_alternative<sql::StartEndpoint>(fix.change) ||
                                   std::holds_alternative<sql::EnableForwarding>(fix.change);
    auto const has_several_targets = [&](delivery::Conversation const& one) {
        return is_in_several_databases(deployment, one.to_service_name);
    };
    return deployment.needs_decision || (opens_other_links && doubts_link &&
                                         (diagnosis::any_of(deployment.waiting, has_several_targets) ||
                                          diagnosis::any_of(deployment.idle, has_several_targets)));
}

// Where applications share a database, the routes of one also apply to the other's messages. One fault can
// then need several changes, which rules 1 and 3 of the fix policy may withhold.
bool involves_shared_database(Deployment const& deployment, sql::FixPlan const& plan) {
    auto const application = [](ServiceName const& service) {
        return service.text().substr(0, service.text().rfind('/'));
    };
    return plan.steps.size() > 1 && diagnosis::any_of(deployment.databases, [&](auto const& one) {
               return diagnosis::any_of(one.services, [&](ServiceName const& service) {
                   return application(service) != application(one.services.front());
               });
           });
}

bool is_harmful_or_not_established(sql::Fix const& fix) {
    return fix.failed_condition == diagnosis::Condition::harmless ||
           fix.failed_condition == diagnosis::Condition::established;
}

TEST(Estates, TheScriptFixesTheFault) {
    EXPECT_TRUE(rc::check([] {
        auto const before = with_faults(healthy_deployment());
        RC_PRE(!all_messages_arrive(before));
        auto const plan = diagnose_exports(before).plan;
        RC_PRE(!before.is_ambiguous || claims_to_be_complete(plan));
        RC_ASSERT(all_messages_arrive(with_all_fixes(before, plan)));
        bool const is_shared = involves_shared_database(before, plan);
        for (auto const& step : plan.steps)
            RC_ASSERT(is_executable(step) || may_withhold(before, step.fix) ||
                      (is_shared && is_harmful_or_not_established(step.fix)));
    }));
}

// The statements of a plan, by the setting, or the table and service, that they change.
std::map<std::string, std::set<std::string>> changes_by_subject(sql::FixPlan const& plan) {
    std::map<std::string, std::set<std::string>> changes;
    for (auto const& step : plan.steps) {
        auto const statement = sql::statement(step.fix.change, now());
        auto const* route = diagnosis::resulting_route(step.fix.change);
        auto const subject =
            route != nullptr && route->remote_service_name ? route->remote_service_name->text() : statement;
        changes[step.server + "/" + std::string(sql::database_of(step.fix.change)) + "/" + subject].insert(
            statement);
    }
    return changes;
}

TEST(Estates, WhereAndLintOfferTheSameWorkingChangeForOneFault) {
    EXPECT_TRUE(rc::check([] {
        auto const healthy = healthy_deployment();
        auto const before = with_one_fault(healthy);
        RC_PRE(!all_messages_arrive(before));
        // A return route without an identifier can reach two tenants. To `lint`, that is a second fault.
        RC_PRE(diagnosis::lint(diagnose_import(import_files(exports_of(healthy))).estate).plan.steps.empty());
        auto const found = diagnose_exports(before);
        auto const report = diagnosis::lint(found.estate);
        // `lint` can add changes for the routes of idle conversations.
        auto of_lint = changes_by_subject(report.plan);
        for (auto const& change : changes_by_subject(found.plan))
            RC_ASSERT(of_lint[change.first] == change.second);
        for (auto const& finding : report.findings)
            if (finding.fix) RC_ASSERT(finding.server == finding.fix_server);

        if (before.is_ambiguous) return;
        auto after = with_all_fixes(before, found.plan);
        auto changed = changes_by_subject(found.plan);
        for (auto dialog : before.waiting) {
            for (std::size_t number = 0; number < healthy.databases.size(); ++number)
                if (dialog.to_broker_instance == healthy.databases[number].guid)
                    dialog.to_broker_instance = after.databases[number].guid;
            // One fault can spoil several tables on a path, and `where` may find them one run at a time.
            // It must not need a second attempt at any of them.
            while (!simulate(after, dialog).works) {
                auto const next = diagnose_exports(after).plan;
                RC_ASSERT(!next.steps.empty());
                for (auto const& change : changes_by_subject(next)) RC_ASSERT(changed.insert(change).second);
                after = with_all_fixes(after, next);
            }
        }
    }));
}

TEST(Estates, TheScriptChangesNoDestinationAndEnablesNoBroker) {
    EXPECT_TRUE(rc::check([] {
        auto const plan = diagnose_exports(with_faults(healthy_deployment())).plan;
        for (auto const& step : plan.steps) {
            if (!is_executable(step)) continue;
            auto const statement = sql::statement(step.fix.change, now());
            RC_ASSERT(!statement.starts_with("ALTER DATABASE"));
            if (statement.starts_with("CREATE ROUTE")) continue;
            for (auto const* option : {"ADDRESS", "BROKER_INSTANCE"})
                RC_ASSERT(statement.find(option) == std::string::npos);
        }
    }));
}

// The names in the exports. Routes also use qualified names, which no export declares.
std::set<Address> declared_addresses(Deployment const& deployment) {
    std::set<Address> declared;
    for (auto const& database : deployment.databases) {
        auto const& server = deployment.servers[database.server];
        declared.insert(address_of(server.name, server.port));
        if (database.replication == Replication::availability_group)
            declared.insert(address_of(database.listener(), server.port));
    }
    return declared;
}

TEST(Estates, AnUnrelatedDatabaseBringsNoUndeclaredHostIntoAnExecutableFix) {
    EXPECT_TRUE(rc::check([] {
        auto const before = with_faults(healthy_deployment());
        auto const found = diagnose_exports(with_unrelated_databases(before));
        auto steps = diagnosis::lint(found.estate).plan.steps;
        steps.insert(steps.end(), found.plan.steps.begin(), found.plan.steps.end());
        for (auto const& step : steps) {
            auto const* route = diagnosis::resulting_route(step.fix.change);
            if (route == nullptr || !is_executable(step)) continue;
            // A renewed or corrected route keeps the addresses that its table had.
            auto allowed = declared_addresses(before);
            for (auto const& table : before.databases)
                if (table.name == sql::database_of(step.fix.change) &&
                    before.servers[table.server].name == step.server)
                    for (auto const& old : table.routes)
                        allowed.insert({old.address, old.mirror_address.value_or(old.address)});
            for (auto const& address : diagnosis::network_addresses_of(*route))
                if (!allowed.contains(address)) RC_FAIL(sql::statement(step.fix.change, now()));
        }
    }));
}

TEST(Estates, TheScriptBreaksNothingThatWorked) {
    EXPECT_TRUE(rc::check([] {
        auto const before = with_faults(healthy_deployment());
        auto const plan = diagnose_exports(before).plan;
        RC_PRE(changes_something(plan));
        auto const after = updated(before, run_script(before, plan));
        for (auto const* conversations : {&before.waiting, &before.idle})
            for (auto const& conversation : *conversations) {
                auto const old_trip = simulate(before, conversation);
                if (!old_trip.works) continue;
                auto const new_trip = simulate(after, conversation);
                RC_ASSERT(new_trip.works);
                RC_ASSERT(new_trip.targets == old_trip.targets ||
                          rejoins_pool(after, conversation, old_trip, new_trip));
            }
    }));
}

// A dialog without an identifier may use any load-balanced database that its sender can reach by identifier.
std::set<std::string> intended_targets(Deployment const& healthy, delivery::Conversation conversation) {
    auto targets = all_targets(healthy, conversation);
    if (conversation.to_broker_instance) return targets;
    for (auto const& database : healthy.databases) {
        auto const& services = database.services;
        if (std::find(services.begin(), services.end(), conversation.to_service_name) == services.end())
            continue;
        conversation.to_broker_instance = database.guid;
        targets.merge(simulate(healthy, conversation).targets);
    }
    return targets;
}

// Where a conversation's messages may go: to its targets in the healthy deployment, or where they go already.
bool stays_within(std::set<std::string> const& targets, std::set<std::string> meant,
                  std::set<std::string> before) {
    meant.merge(before);
    return std::includes(meant.begin(), meant.end(), targets.begin(), targets.end());
}

// Whether the omitted server has the database from which the last one was copied.
bool omits_original(Deployment const& deployment, Omission const& omitted) {
    auto const& copy = deployment.databases.back();
    return std::any_of(deployment.databases.begin(), deployment.databases.end(), [&](auto const& one) {
        return one.server == omitted.server && one.server != copy.server && one.services == copy.services;
    });
}

TEST(Estates, TheScriptSendsNothingToAnotherTenantOrFromACopy) {
    EXPECT_TRUE(rc::check([] {
        auto const healthy = healthy_deployment();
        bool const has_faults = *rc::gen::arbitrary<bool>();
        auto const before = with_copy(has_faults ? with_faults(healthy) : healthy);
        auto const omitted = some_omission(before);
        // Once a fault has removed the routes to an omitted original, nothing tells its copy from it.
        RC_PRE(!has_faults || !omits_original(before, omitted));
        // The manual advises a second run, in which the first one's fixes count as evidence.
        auto after = before;
        for (int run = 0; run < 2; ++run) {
            auto const plan = diagnose_exports(after, omitted).plan;
            after = updated(after, run_script(after, plan));
            for (auto const& one : before.waiting)
                RC_ASSERT(stays_within(all_targets(after, one), intended_targets(healthy, one),
                                       all_targets(before, one)));
            for (auto const& one : before.copied)
                for (auto const& target : all_targets(after, one))
                    RC_ASSERT(target.starts_with("staging/") || all_targets(before, one).contains(target));
            if (!changes_something(plan)) break;
        }
    }));
}

TEST(Estates, PartialInputGivesNoUnqualifiedWrongVerdict) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = with_faults(healthy_deployment());
        auto const found = diagnose_exports(deployment, some_omission(deployment));
        for (auto const& conversation : deployment.waiting) {
            auto const* answer = answer_to(conversation, found);
            if (answer == nullptr || !answer->assumptions.empty()) continue;
            auto const trip = simulate(deployment, conversation);
            RC_ASSERT(answer->verdict != Verdict::arrives || trip.starts);
            RC_ASSERT(answer->verdict != Verdict::blocked || !trip.works);
        }
    }));
}

// A repeated CREATE ROUTE has a new name.
bool is_same_fix(sql::Change const& one, sql::Change const& other) {
    auto const* a = diagnosis::resulting_route(one);
    auto const* b = diagnosis::resulting_route(other);
    if (a == nullptr || b == nullptr) return sql::statement(one, now()) == sql::statement(other, now());
    return sql::database_of(one) == sql::database_of(other) &&
           a->remote_service_name == b->remote_service_name && a->broker_instance == b->broker_instance;
}

// One fix is never evidence for another in the same run, so a second run may verify what the first left open.
TEST(Estates, ASecondRunRepeatsNoFixAndFindsNothingAfterACompleteScript) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = with_faults(healthy_deployment());
        auto const first = diagnose_exports(deployment).plan;
        RC_PRE(changes_something(first));
        auto const second = diagnose_import(run_script(deployment, first)).plan;
        RC_ASSERT(claims_to_be_complete(first) == (second.steps.empty() && second.remaining.empty()));
        for (auto const& done : first.steps)
            for (auto const& step : second.steps)
                RC_ASSERT(!is_executable(done) || done.server != step.server ||
                          !is_same_fix(done.fix.change, step.fix.change));
    }));
}

// The exports, with every waiting message a day old and in this status.
Files exports_with_backlog(Deployment const& deployment, std::string const& status) {
    auto files = exports_of(deployment);
    for (auto& server : files) {
        auto& file = server.sources.front();
        auto views = formats::Json::parse(file.text);
        if (views.contains("sys.transmission_queue"))
            for (auto& row : views["sys.transmission_queue"])
                row.update({{"transmission_status", status}, {"enqueue_time", "2025-12-31T00:00:00"}});
        file.text = views.dump();
        log_file(file);
    }
    return files;
}

std::string without_comments(std::string const& script) {
    std::string statements;
    std::istringstream lines(script);
    for (std::string line; std::getline(lines, line);) statements += line.substr(0, line.find("--")) + '\n';
    return statements;
}

TEST(Estates, APreviewDependsOnWhatTheScriptChangesAndNotOnItsComments) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = with_faults(healthy_deployment());
        auto const plan = diagnose_exports(deployment).plan;
        RC_PRE(changes_something(plan));
        std::string const status = *rc::gen::element("", "No route matches", "Connection attempt failed");
        auto const preview = [&](std::string const& script) {
            auto files = exports_with_backlog(deployment, status);
            log_file(files.back().sources.emplace_back(formats::Source{"fix.sql", script}));
            return diagnose_import(import_files(files));
        };
        auto const generated = preview(sql::fix_script(plan, now()));
        auto const pasted = preview(without_comments(sql::fix_script(plan, now())));
        for (auto const& one : deployment.waiting) {
            RC_ASSERT(verdict_on(one, pasted) == verdict_on(one, generated));
            // The script cannot have fixed the backlog of a conversation whose routes were right.
            if (simulate(deployment, one).works) RC_ASSERT(verdict_on(one, generated) != Verdict::arrives);
        }
    }));
}

}  // namespace
}  // namespace ssbroute::estates
