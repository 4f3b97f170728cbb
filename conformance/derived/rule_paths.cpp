#include "conformance/derived/rule_paths.hpp"

#include <algorithm>

#include "conformance/derived/route_kind.hpp"

namespace ssbroute::conformance::derivation {
namespace {

// Whether the case applies no other step, apart from those that only reflect its direction.
bool has_only_steps(MutableCase const& test_case, std::vector<Rule> const& steps) {
    return std::ranges::all_of(test_case.rules, [&](Rule rule) {
        return std::ranges::find(steps, rule) != steps.end() || rule == Rule::scope_1 ||
               rule == Rule::scope_2 || rule == Rule::send_1 || rule == Rule::forward_2 ||
               rules[static_cast<std::size_t>(rule)].kind != RuleKind::step;
    });
}

// Whether the case has nothing that could hide the effect of a substituted value.
bool is_plain(MutableCase const& test_case) {
    auto const& scenario = test_case.scenario;
    auto const is_plain_database = [&](generation::DatabaseParts const& database) {
        return database.broker == Broker::enabled && database.services.size() <= 1 &&
               std::ranges::none_of(database.routes,
                                    [](Route const& route) { return route.lifetime.has_value(); });
    };
    return std::ranges::all_of(scenario.databases, is_plain_database) &&
           scenario.message.origin_database != "msdb" && scenario.database("msdb").services.empty() &&
           scenario.addresses.empty();
}

// Whether the message has an identifier that belongs to no database of this instance.
bool is_remote(MutableCase const& test_case) {
    return test_case.identifier() && generation::identified(test_case.scenario) == nullptr;
}

bool has_one_outcome(MutableCase const& test_case) { return test_case.permitted.size() == 1; }

bool has_local_route(MutableCase const& test_case) {
    return std::ranges::any_of(test_case.candidates(),
                               [](Route const& route) { return route.address.is_local(); });
}

bool has_local_default(MutableCase const& test_case) {
    return route_kind("catch-all-local").contains(test_case.table().front());
}

// A value probe substitutes a value, such as an unusual host name, in cases that read it. Each entry here
// selects such cases by their rules, a further condition, and the size of their routing table.
RulePaths make_rule_paths() {
    using enum Rule;
    return {
        .catch_all_hop = {.rules = {match_5, choose_3}},
        .outgoing_hop = {.rules = {match_5, choose_3},
                         .condition = [](MutableCase const& d) { return d.is_outgoing(); }},
        .incoming_hop = {.rules = {match_5, choose_3},
                         .condition = [](MutableCase const& d) { return !d.is_outgoing(); }},
        .hop_past_the_service = {.rules = {match_5, choose_3},
                                 .condition = [](MutableCase const& d) { return d.is_service_here(); }},
        .remote_catch_all_hop = {.rules = {match_5, choose_3},
                                 .condition =
                                     [](MutableCase const& d) {
                                         return is_remote(d) && d.is_service_here();
                                     }},
        .hop_instead_of_local = {.rules = {match_5, choose_3},
                                 .condition =
                                     [](MutableCase const& d) {
                                         return !d.identifier() && has_local_route(d);
                                     },
                                 .routes = 2},
        .named_hop = {.rules = {match_2, choose_3}},
        .remote_identified_hop = {.rules = {match_1, choose_3}, .condition = is_remote},
        .any_identifier_hop = {.rules = {match_3, choose_3}},
        .mirrored_hop = {.rules = {match_3, choose_1}},
        .balanced_hop = {.rules = {match_2, choose_3},
                         .condition = [](MutableCase const& d) { return d.permitted.size() == 2; },
                         .routes = 2},
        .transport_hop = {.rules = {match_5, choose_4, transport_1}},
        .outgoing_transport_hop = {.rules = {match_5, choose_4, transport_1},
                                   .condition = [](MutableCase const& d) { return d.is_outgoing(); }},
        .dropped_hop = {.rules = {match_2, choose_3, forward_1}},
        .transport_without_address = {.rules = {match_5, choose_4, transport_2, choose_5}},
        .request = {.rules = {match_4},
                    .condition =
                        [](MutableCase const& d) {
                            return d.scenario.pending_route_requests.empty() && !d.is_service_here();
                        }},
        .request_while_others_pending = {.rules = {match_4},
                                         .condition =
                                             [](MutableCase const& d) {
                                                 return !d.scenario.pending_route_requests.empty();
                                             }},
        .hop_while_pending = {.rules = {match_5, choose_3},
                              .condition =
                                  [](MutableCase const& d) {
                                      return std::ranges::any_of(d.table(),
                                                                 generation::is_to_dynamic_routing);
                                  },
                              .routes = 2},
        .no_match = {.rules = {match_7},
                     .condition = [](MutableCase const& d) { return d.identifier() && !is_remote(d); },
                     .routes = 0},
        .delivery_to_sender = {.rules = {match_5, choose_2, locate_2}},
        .delivery_to_any = {.rules = {match_5, choose_2, locate_3}, .condition = has_one_outcome},
        .outgoing_delivery = {.rules = {match_5, choose_2, locate_3},
                              .condition =
                                  [](MutableCase const& d) { return has_one_outcome(d) && d.is_outgoing(); }},
        .incoming_delivery = {.rules = {match_5, choose_2, locate_3},
                              .condition =
                                  [](MutableCase const& d) {
                                      return has_one_outcome(d) && !d.is_outgoing();
                                  }},
        .delivery_by_identifier = {.rules = {match_5, choose_2, locate_1}},
        .delivery_by_route_identifier = {.rules = {match_3, choose_2, locate_1}},
        .delivery_without_route = {.rules = {match_6, choose_2, locate_1}, .routes = 0},
        .reply = {.rules = {reply_1, locate_1}, .condition = has_local_default},
        .unknown_identifier = {.rules = {match_5, choose_2, locate_4, choose_5}, .condition = is_remote},
    };
}

}  // namespace

bool RulePath::contains(MutableCase const& test_case) const {
    return std::ranges::all_of(rules, [&](Rule rule) { return test_case.has(rule); }) &&
           has_only_steps(test_case, rules) && test_case.table().size() == routes && is_plain(test_case) &&
           (condition == nullptr || condition(test_case));
}

RulePaths const& rule_paths() {
    static auto const all = make_rule_paths();
    return all;
}

}  // namespace ssbroute::conformance::derivation
