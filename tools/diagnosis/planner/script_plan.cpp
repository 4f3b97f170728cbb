// Lists the steps of the fix script, each once.
#include <fmt/format.h>
#include <set>
#include <utility>
#include <vector>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/planner/change_keys.hpp"
#include "diagnosis/planner/planner.hpp"

namespace ssbroute::diagnosis {

sql::FixPlan script_plan(Plan const& plan, std::vector<Diagnostic const*> const& reported) {
    auto const& estate = plan.fixed;
    sql::FixPlan script{.has_several_servers = estate.size() > 1};
    std::set<std::string> listed_already;
    for (auto const& one : plan.verified) {
        auto const& server = estate.server(one.server);
        script.steps.push_back({server.connection_name(), one.reason, one.fix});
        listed_already.insert(effect_key(server.name, one.fix.change, estate.now()));
    }
    for (auto const* one : reported) {
        if (one->fix ? one->fix->grade == sql::Grade::verified : one->is_solved_by_another_fix) continue;
        // The script may start a replica's endpoint for another conversation.
        if (one->kind == Kind::replica_endpoint_down &&
            !estate.server(estate.index().servers.at(one->server)).is_endpoint_down())
            continue;
        auto key = one->fix ? effect_key(one->fix_server, one->fix->change, estate.now()) : problem_key(*one);
        if (!listed_already.insert(std::move(key)).second) continue;
        if (one->fix)
            script.steps.push_back(
                {estate.server(estate.index().servers.at(one->fix_server)).connection_name(), one->message,
                 with_assumptions(*one->fix, one->assumptions)});
        else
            script.remaining.push_back(
                fmt::format("{}{}{}{}", script.has_several_servers ? one->server + ": " : "", one->message,
                            one->advice.empty() ? "" : " ", one->advice));
    }
    return script;
}

}  // namespace ssbroute::diagnosis
