#include "diagnosis/model/fix_script.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <string_view>
#include <unordered_map>
#include <variant>

#include "formats/sql/script.hpp"
#include "formats/sql/statements.hpp"

namespace ssbroute::sql {
namespace {

constexpr auto fix_title = "Service Broker fixes. Review them before you run this script.";
constexpr auto wrong_server =
    "This is not the server that the fixes are for, so nothing was changed here. If it is, edit this check.";

// The steps for one server. They form one batch.
struct ServerPart {
    std::string_view server;
    ServerCheck check;
    std::vector<FixStep const*> steps = {};
};

ServerCheck check_for(FixPlan const& plan, std::string const& server) {
    auto const found = plan.checks.find(server);
    auto check = found == plan.checks.end() ? ServerCheck() : found->second;
    if (check.names.empty() && check.databases.empty()) check.names = {server.empty() ? "<server>" : server};
    return check;
}

std::vector<ServerPart> parts_of(FixPlan const& plan) {
    std::vector<ServerPart> parts;
    std::unordered_map<std::string_view, std::size_t> indexes;
    for (auto const& step : plan.steps) {
        auto const [found, is_new] = indexes.emplace(step.server, parts.size());
        if (is_new) parts.push_back({step.server, check_for(plan, step.server)});
        parts[found->second].steps.push_back(&step);
    }
    return parts;
}

bool executes(FixStep const* step) {
    return step->fix.grade == Grade::verified && !has_placeholder(step->fix.change);
}

std::string_view label_of(FixStep const& step) {
    if (executes(&step)) return "Verified";
    return step.fix.grade == Grade::your_decision ? "Your decision" : "Needs a value";
}

bool looks_up_endpoint(Change const& change) {
    auto const* start = std::get_if<StartEndpoint>(&change);
    auto const* forward = std::get_if<EnableForwarding>(&change);
    return (start != nullptr && !start->endpoint) || (forward != nullptr && !forward->endpoint);
}

// Each change and each undo statement has its own USE, because it may be uncommented or run on its own.
void write_change(Script& script, Change const& change, UtcTime now) {
    auto const database = database_of(change).empty() ? "master" : database_of(change);
    script.use(database);
    if (looks_up_endpoint(change))
        script.add_if(has_no_endpoint, "RAISERROR (N'This server has no Service Broker endpoint.', 16, 1);");
    script.add_if(guard(change), statement(change, now));
    auto const reverse = undo(change, now);
    if (reverse.empty()) return script.comment("This cannot be undone.");
    script.comment("Undo:");
    script.commented_out([&] {
        script.use(database);
        script.add(reverse);
    });
}

void write_step(Script& script, FixStep const& step, UtcTime now) {
    script.comment(fmt::format("{}: {}", label_of(step), step.reason));
    if (!step.fix.note.empty()) script.comment("Note: " + step.fix.note);
    for (auto const& candidate : step.fix.candidates) script.comment("Candidate: " + candidate);
    if (!step.fix.question.empty()) script.comment("Question: " + step.fix.question);
    if (executes(&step)) return write_change(script, step.fix.change, now);
    script.commented_out([&] { write_change(script, step.fix.change, now); });
}

void write_check(Script& script, ServerCheck const& check) {
    if (!check.names.empty()) {
        script.comment("Stop unless this is the right server. SELECT @@SERVERNAME shows its name.");
        return script.stop_unless_on(check.names, wrong_server);
    }
    script.comment("The input does not give the server's name, so this checks only its databases.");
    for (auto const& database : check.databases)
        script.stop_if(fmt::format("DB_ID({}) IS NULL", safe_string(database)), wrong_server);
}

void write_batch(Script& script, ServerPart const& part, UtcTime now) {
    script.begin_try();
    if (std::none_of(part.steps.begin(), part.steps.end(), executes))
        script.add("SET NOCOUNT ON;  -- an empty TRY block does not compile");
    for (auto const* step : part.steps) {
        if (step != part.steps.front()) script.blank_line();
        write_step(script, *step, now);
    }
    script.end_try();
    script.end_batch();
}

void write_connected_batch(Script& script, ServerPart const& part, UtcTime now) {
    auto const write = [&] {
        script.connect(part.server);
        write_check(script, part.check);
        write_batch(script, part, now);
    };
    if (is_connectable(part.server)) return write();
    script.comment(part.server.empty()
                       ? "Needs a value: the input does not name this server."
                       : fmt::format("Needs a value: sqlcmd cannot connect to the name '{}'.", part.server));
    script.comment(
        "Run SELECT @@SERVERNAME there, replace <server> with the result, and uncomment this part.");
    script.commented_out(write);
}

bool needs_connections(FixPlan const& plan, std::vector<ServerPart> const& parts) {
    return plan.has_several_servers || parts.size() > 1;
}

void write_parts(Script& script, FixPlan const& plan, UtcTime now, Login const& login) {
    auto const parts = parts_of(plan);
    bool const connects = needs_connections(plan, parts);
    if (connects)
        script.comment(
            "Run this script with sqlcmd, or in SSMS with Query > SQLCMD Mode. It connects to each server.");
    else if (parts.front().server.empty())
        script.comment("Run this script on the server that the input files describe.");
    else
        script.comment(fmt::format("Run this script on {}.", parts.front().server));
    script.comment("It stops at the first error and can be run again. It requires SQL Server 2012 or later.");
    script.comment(
        "\"Verified\" means checked against the routing model and the given files, not on a server.");
    script.comment("Only verified fixes execute. The others are commented out.");
    script.blank_line();
    script.resume();
    if (!connects) {
        write_check(script, parts.front().check);
        script.end_batch();
        return write_batch(script, parts.front(), now);
    }
    script.require_sqlcmd_mode();
    script.log_in_as(login);
    for (auto const& part : parts) {
        script.blank_line();
        write_connected_batch(script, part, now);
    }
}

}  // namespace

std::string fix_script(FixPlan const& plan, UtcTime now, Login const& login) {
    Script script(fix_title);
    if (plan.steps.empty())
        script.comment("No changes are proposed.");
    else
        write_parts(script, plan, now, login);
    if (!plan.remaining.empty()) {
        script.blank_line();
        script.comment("Not fixed by this script:");
    }
    for (auto const& problem : plan.remaining) script.comment("- " + problem);
    return script.text();
}

std::size_t count_executable(FixPlan const& plan) {
    auto const parts = parts_of(plan);
    std::size_t count = 0;
    for (auto const& part : parts)
        if (!needs_connections(plan, parts) || is_connectable(part.server))
            count += static_cast<std::size_t>(std::count_if(part.steps.begin(), part.steps.end(), executes));
    return count;
}

bool is_fix_script(std::string_view text) {
    return text.substr(0, text.find('\n')).find(fix_title) != std::string_view::npos ||
           text.find(wrong_server) != std::string_view::npos;
}

}  // namespace ssbroute::sql
