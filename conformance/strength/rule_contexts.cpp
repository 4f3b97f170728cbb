// Which rules the cases reach in which contexts: kind of route, direction, sender and identifier.
//
// Cases with invalid routes or with a message to the dynamic routing service itself are not counted. Random
// scenarios check both claims of the table: that an impossible cell is never reached, and that no reachable
// combination of contexts lacks a case.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <map>
#include <set>

#include "conformance/derived/route_kind.hpp"
#include "conformance/generation/drawing.hpp"
#include "conformance/strength/case_strength.hpp"
#include "conformance/strength/sample_scenarios.hpp"
#include "model/ascii.hpp"
#include "oracle/exploration.hpp"

namespace ssbroute::strength {
namespace {

// The route contexts are in the order of `conformance::route_classes`.
enum Context : std::uint8_t {
    local,
    network,
    mirrored,
    transport,
    dynamic,
    catch_all,
    named,
    identified_route,
    outgoing,
    incoming,
    initiator,
    target,
    with_id,
    without_id,
};

constexpr std::array<std::string_view, 14> context_names = {
    "LOCAL",      "network",  "mirrored", "TRANSPORT", "dynamic", "catch-all", "named",
    "identified", "outgoing", "incoming", "initiator", "target",  "with id",   "no id"};

struct Impossibility {
    std::vector<Rule> rules;
    std::vector<Context> contexts;
    std::string_view reason;
};

std::vector<Impossibility> impossibilities() {
    using enum Rule;
    std::vector const after_matching = {choose_0,    choose_1,    choose_2, choose_3,  choose_4,  choose_5,
                                        transport_1, transport_2, send_1,   forward_1, forward_2, loop_1,
                                        locate_1,    locate_2,    locate_3, locate_4};
    return {
        {{scope_1, enabled_2, send_1, loop_1, locate_2},
         {incoming},
         "The rule applies only to outgoing messages."},
        {{scope_2, enabled_3, reply_1, reply_2, forward_1, forward_2},
         {outgoing},
         "The rule applies only to incoming messages."},
        {{reply_1}, {initiator}, "The rule applies only to messages from a target."},
        {{reply_1, match_1, match_6}, {without_id}, "The rule needs an identifier in the conversation."},
        {{match_3, locate_2, locate_3},
         {with_id},
         "The rule applies only if the conversation has no identifier."},
        {{name_1, match_1, match_2, match_3, match_4},
         {transport, catch_all},
         "Catch-all routes have no service name, and TRANSPORT routes must not (DEFINE-7)."},
        {{null_1, match_2, match_4, match_5, locate_2, locate_3},
         {mirrored, identified_route},
         "The rule is for routes without an identifier, and mirrored routes must have one (DEFINE-3)."},
        {{match_1, match_3}, {named}, "The rule is for routes with an identifier."},
        {{match_4}, {named}, "The rule is for routes to the dynamic routing service."},
        {{match_1, match_2, match_3, match_5},
         {dynamic},
         "Only MATCH-4 finds a route to the dynamic routing service."},
        {{match_5}, {named}, "The rule is for routes without a service name."},
        {{match_6},
         {network, mirrored, transport, dynamic, catch_all, identified_route},
         "The implicit route is LOCAL and has only a service name."},
        {after_matching,
         {dynamic},
         "A route to the dynamic routing service is never chosen, because MATCH-4 ends the decision."},
        {{choose_1, mirror_1},
         {local, network, transport, dynamic, catch_all, named},
         "The rule is for mirrored routes, which have an identifier and network addresses (DEFINE-3, "
         "DEFINE-5)."},
        {{choose_2, locate_1, locate_2, locate_3, locate_4},
         {network, mirrored, transport},
         "The rule is for LOCAL routes."},
        {{choose_3},
         {local, mirrored, transport},
         "The rule is for network routes, and CHOOSE-1 takes the mirrored ones first."},
        {{choose_4, transport_1, transport_2},
         {local, network, mirrored, named, identified_route},
         "The rule is for TRANSPORT routes, which are catch-all routes (DEFINE-7)."},
        {{choose_5}, {network, mirrored}, "A network or mirrored route can always be chosen."},
        {{send_1, forward_1, forward_2, loop_1}, {local}, "A LOCAL route continues with the LOCATE rules."},
    };
}

// A rule in one combination: the class of a route that it acts on, if any, and the message's three contexts.
using Combination = std::pair<Rule, std::vector<Context>>;

// Records the combinations on every path to a permitted outcome.
class ContextObserver final : public Observer {
public:
    explicit ContextObserver(generation::ScenarioParts const& parts) : parts_(parts) { start_path(); }

    void start_path() {
        is_outgoing_ = parts_.is_outgoing();
        has_identifier_ = parts_.message.to_broker_instance.has_value();
        current_ = parts_.searched().routes;
    }

    // A rule acts on the routes that it reports, or else on the routes that remain from the previous step.
    void passed(Step const& step) override {
        if (auto const* expired = std::get_if<RoutesExpired>(&step.finding)) {
            std::vector<Route> routes;
            for (auto const* route : expired->routes) routes.push_back(*route);
            record(step.rule, routes);
            return;
        }
        if (auto const* found = std::get_if<RoutesFound>(&step.finding);
            found != nullptr && !found->routes.empty())
            current_.assign(found->routes.begin(), found->routes.end());
        if (auto const* implicit = std::get_if<RouteAsIf>(&step.finding)) current_ = {implicit->route};
        if (auto const* chosen = std::get_if<RouteChosen>(&step.finding)) current_ = {chosen->route};
        record(step.rule, current_);
        record_rules_without_step(step.rule);
        if (step.rule == Rule::reply_1) current_.clear();
        if (step.rule == Rule::loop_1) {
            is_outgoing_ = false;
            has_identifier_ = has_identifier_ || current_.front().broker_instance.has_value();
            current_ = parts_.database("msdb").routes;
        }
    }

    [[nodiscard]] std::set<Combination> const& combinations() const { return combinations_; }

private:
    void record(Rule rule, std::vector<Route> const& routes) {
        auto const& message = parts_.message;
        std::vector const contexts = {is_outgoing_ ? outgoing : incoming,
                                      message.sent_by == SentBy::target ? target : initiator,
                                      has_identifier_ ? with_id : without_id};
        combinations_.emplace(rule, contexts);
        for (std::size_t i = 0; i < conformance::route_classes.size(); ++i) {
            if (std::ranges::none_of(routes, conformance::route_classes[i].contains)) continue;
            auto with_class = contexts;
            with_class.push_back(static_cast<Context>(i));
            combinations_.emplace(rule, std::move(with_class));
        }
    }

    void record_rules_without_step(Rule step) {
        if (step == Rule::match_2 || step == Rule::match_4 || step == Rule::match_5)
            record(Rule::null_1, current_);
        if (step == Rule::choose_1) record(Rule::mirror_1, current_);
        if (step != Rule::scope_1 && step != Rule::scope_2) return;
        record(Rule::scope_3, current_);
        if (step == Rule::scope_2) record(Rule::reply_2, current_);
        auto const& service = parts_.message.to_service_name;
        for (auto const& database : parts_.databases)
            if (database.broker == Broker::disabled && std::ranges::count(database.services, service) > 0)
                record(Rule::enabled_1, current_);
        for (auto route : current_)
            for (auto const& wanted : {service, ServiceName(dynamic_routing_service)}) {
                auto& name = route.remote_service_name;
                if (!name || name == wanted || !ascii::equal_without_case(name->text(), wanted.text()))
                    continue;
                name = wanted;
                record(Rule::name_1, {route});
            }
    }

    generation::ScenarioParts const& parts_;
    bool is_outgoing_ = false;
    bool has_identifier_ = false;
    std::vector<Route> current_;
    std::set<Combination> combinations_;
};

std::set<Combination> combinations_in(Scenario const& scenario) {
    auto const parts = generation::ScenarioParts::of(scenario);
    if (!has_shape(parts, {.definitions = generation::Definitions::well_formed}) ||
        parts.message.to_service_name.text() == dynamic_routing_service)
        return {};
    RoutingProcess process(scenario);
    ContextObserver observer(parts);
    explore(process, {}, OtherReadings::left_out, observer, [&](WayTaken const&) { observer.start_path(); });
    return observer.combinations();
}

using Cell = std::pair<Rule, Context>;

std::set<Cell> cells_of(std::set<Combination> const& combinations) {
    std::set<Cell> cells;
    for (auto const& [rule, contexts] : combinations)
        for (auto const context : contexts) cells.emplace(rule, context);
    return cells;
}

// Prints the table, and returns the number of cells that have neither a case nor a reason.
std::size_t print_table(std::map<Cell, std::size_t> const& counts, std::map<Cell, char> const& letters) {
    std::size_t empty = 0;
    fmt::print("{:<11}", "rule");
    for (auto const name : context_names) fmt::print(" {}", name);
    for (auto const& rule : rules) {
        fmt::print("\n{:<11}", rule.id);
        for (std::size_t i = 0; i < context_names.size(); ++i) {
            Cell const cell(rule.rule, static_cast<Context>(i));
            std::string text = "NONE";
            if (counts.contains(cell))
                text = std::to_string(counts.at(cell));
            else if (letters.contains(cell))
                text = fmt::format("({})", letters.at(cell));
            else
                ++empty;
            fmt::print(" {:>{}}", text, context_names[i].size());
        }
    }
    fmt::print("\n\nA number counts the cases. A letter explains why the cell is impossible:\n");
    return empty;
}

}  // namespace

bool report_rule_contexts(std::span<formats::GoldenCase const> cases) {
    std::set<Combination> covered;
    std::map<Cell, std::size_t> counts;
    for (auto const& one : cases) {
        auto combinations = combinations_in(one.scenario);
        for (auto const& cell : cells_of(combinations)) ++counts[cell];
        covered.merge(combinations);
    }
    auto reachable = covered;
    for (auto const& parts : sample_scenarios(20'000)) reachable.merge(combinations_in(parts.built()));

    std::map<Cell, char> letters;
    std::string legend;
    char letter = 'a';
    for (auto const& one : impossibilities()) {
        for (auto const rule : one.rules)
            for (auto const context : one.contexts) letters.emplace(Cell(rule, context), letter);
        legend += fmt::format("({}) {}\n", letter++, one.reason);
    }
    auto problems = print_table(counts, letters);
    fmt::print("{}\n", legend);

    for (auto const& cell : cells_of(reachable)) {
        if (!letters.contains(cell)) continue;
        fmt::print("reached, but said to be impossible: {}, {}\n", id(cell.first),
                   context_names[cell.second]);
        ++problems;
    }
    for (auto const& combination : reachable) {
        if (covered.contains(combination)) continue;
        fmt::print("no case: {}", id(combination.first));
        for (auto const context : combination.second) fmt::print(", {}", context_names[context]);
        fmt::print("\n");
        ++problems;
    }
    fmt::print(
        "cases reach {} of {} possible pairs of a rule and a context, and {} of {} reachable combinations\n",
        counts.size(), rules.size() * context_names.size() - letters.size(), covered.size(),
        reachable.size());
    return problems == 0;
}

}  // namespace ssbroute::strength
