#include "conformance/verdicts/permitted_paths.hpp"

#include <algorithm>
#include <cassert>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "conformance/generation/scenario_parts.hpp"
#include "oracle/why_not.hpp"

namespace ssbroute::conformance {
namespace {

Scenario with_sorted_rows(Scenario const& scenario) {
    auto parts = generation::ScenarioParts::of(scenario);
    auto const by_name = [](auto const& a, auto const& b) { return a.name < b.name; };
    std::sort(parts.databases.begin(), parts.databases.end(), by_name);
    for (auto& database : parts.databases) {
        std::sort(database.routes.begin(), database.routes.end(), by_name);
        std::sort(database.services.begin(), database.services.end());
    }
    return parts.built();
}

// Live routes that are equal in these columns are interchangeable.
using RouteColumns =
    std::tuple<std::optional<ServiceName>, std::optional<BrokerIdentifier>, Address, std::optional<Address>>;

RouteColumns columns_of(Route const& route) {
    return {route.remote_service_name, route.broker_instance, route.address, route.mirror_address};
}

struct TableSearch {
    Database const* table = nullptr;
    /// The position in the trace at which the search starts.
    std::size_t start = 0;
    bool matches_watched_route = false;
    /// With the position of each choice in the trace.
    std::vector<std::pair<RouteColumns, std::size_t>> chosen = {};
};

struct PathOutline {
    std::vector<TableSearch> rounds;
    std::size_t steps = 0;
    bool locates = false;
};

// Records much less than a trace, whose lists would make n balanced routes take quadratic time.
class PathOutliner final : public Observer {
public:
    explicit PathOutliner(Route const* watched = nullptr) : watched_(watched) {}

    void handed_on(Step const& /*step*/) override { ++path_.steps; }

    void passed(Step const& step) override {
        auto const position = path_.steps++;
        if (step.rule >= Rule::locate_1 && step.rule <= Rule::locate_4) path_.locates = true;
        if (auto const* scope = std::get_if<TableFound>(&step.finding))
            path_.rounds.push_back({&scope->database, position});
        if (path_.rounds.empty()) return;
        auto& search = path_.rounds.back();
        if (auto const* found = std::get_if<RoutesExpired>(&step.finding);
            found != nullptr && !expired_.contains(found->routes.front()))
            expired_.insert(found->routes.begin(), found->routes.end());
        if (auto const* choice = std::get_if<RouteChosen>(&step.finding))
            search.chosen.emplace_back(columns_of(choice->route), position);
        if (watched_ != nullptr && matches_watched_route(step)) search.matches_watched_route = true;
    }

    PathOutline take() { return std::exchange(path_, {}); }
    /// The same routes expire on every path.
    std::set<Route const*> take_expired() { return std::exchange(expired_, {}); }

private:
    [[nodiscard]] bool matches_watched_route(Step const& step) const {
        auto const* found = std::get_if<RoutesFound>(&step.finding);
        if (found == nullptr || found->routes.empty() || step.rule == Rule::choose_0) return false;
        // A step matches one service name and identifier. Only routes without a name can be mixed.
        auto const sample = watched_->remote_service_name || step.rule != Rule::match_5
                                ? found->routes.first(1)
                                : found->routes;
        return std::any_of(sample.begin(), sample.end(), [&](Route const& route) {
            return route.remote_service_name == watched_->remote_service_name &&
                   route.broker_instance == watched_->broker_instance;
        });
    }

    Route const* watched_;
    PathOutline path_;
    std::set<Route const*> expired_;
};

}  // namespace

PermittedPaths::PermittedPaths(Scenario const& decided, Profile const& answers)
    : process_(with_sorted_rows(decided)), profile_(answers) {
    std::map<Database const*, std::map<RouteColumns, PathStep>> choices;
    PathOutliner outliner;
    explore(process_, profile_, OtherReadings::left_out, outliner, [&](WayTaken const& taken) {
        auto const path = outliner.take();
        if (path.locates && !locating_) locating_ = taken.way;
        for (auto const& search : path.rounds) {
            if (!searches(*search.table)) {
                searched_.push_back(search.table);
                searches_.emplace(search.table, PathStep{taken.way, search.start});
            }
            for (auto const& [columns, step] : search.chosen)
                choices[search.table].try_emplace(columns, PathStep{taken.way, step});
        }
    });
    expired_ = outliner.take_expired();
    for (auto const& [table, by_columns] : choices)
        for (auto const* route : table->routes.as_given())
            if (auto const found = by_columns.find(columns_of(*route));
                found != by_columns.end() && !has_expired(*route))
                chosen_.emplace(route, found->second);
}

PathStep const* PermittedPaths::searching(Database const& table) const {
    auto const found = searches_.find(&table);
    return found == searches_.end() ? nullptr : &found->second;
}

PathStep const* PermittedPaths::choosing(Route const& route) const {
    auto const found = chosen_.find(&route);
    return found == chosen_.end() ? nullptr : &found->second;
}

TracedPath PermittedPaths::traced(Way const& way) {
    TraceRecorder recorder;
    auto outcome = repeat(process_, profile_, OtherReadings::left_out, way, recorder);
    return {std::move(outcome), recorder.steps()};
}

// A route gets furthest where its identifier is picked and LOCATE-4 goes back. No pick is to blame there.
Exclusion PermittedPaths::exclusion(TableRoute one) {
    Way furthest;
    std::size_t its_round = 0;
    std::size_t best = 0;
    PathOutliner outliner(one.route);
    explore(process_, profile_, OtherReadings::left_out, outliner, [&](WayTaken const& taken) {
        auto const rounds = outliner.take().rounds;
        for (std::size_t round = 0; round < rounds.size(); ++round) {
            auto const& search = rounds[round];
            auto const progress = search.matches_watched_route ? 2 + search.chosen.size() : 1;
            if (search.table != one.table || progress <= best) continue;
            best = progress;
            furthest = taken.way;
            its_round = round;
        }
    });
    auto const reasons = why_not(scenario(), traced(furthest).steps, profile_);
    auto const found = std::find_if(reasons.begin(), reasons.end(), [&](WhyNot const& reason) {
        return reason.round == its_round && reason.route == one.route->name;
    });
    assert(found != reasons.end());
    return {furthest, *found};
}

}  // namespace ssbroute::conformance
