// Short paths through the rules, each of which reads a value in its own way.
#pragma once

#include <cstddef>
#include <vector>

#include "conformance/derived/mutable_case.hpp"

namespace ssbroute::conformance::derivation {

/// The cases that take a path and have nothing else in them: no lifetime, no disabled broker, no other
/// service, no own address and no special use of msdb.
struct RulePath {
    /// The step rules of the path, apart from SCOPE-1, SCOPE-2, SEND-1 and FORWARD-2.
    std::vector<Rule> rules;
    bool (*condition)(MutableCase const&) = nullptr;
    /// The size of the table that is searched first.
    std::size_t routes = 1;

    [[nodiscard]] bool contains(MutableCase const& test_case) const;
};

/// In a *hop*, the message is sent or forwarded. A *remote* identifier belongs to no database of the
/// instance.
struct RulePaths {
    RulePath catch_all_hop;
    RulePath outgoing_hop;
    RulePath incoming_hop;
    /// A hop past a service of the instance, which a LOCAL route would reach.
    RulePath hop_past_the_service;
    /// The same, with a remote identifier.
    RulePath remote_catch_all_hop;
    /// A LOCAL route also matches, but the service is absent.
    RulePath hop_instead_of_local;
    RulePath named_hop;
    RulePath remote_identified_hop;
    RulePath any_identifier_hop;
    RulePath mirrored_hop;
    RulePath balanced_hop;
    RulePath transport_hop;
    RulePath outgoing_transport_hop;
    /// Forwarding is off.
    RulePath dropped_hop;
    RulePath transport_without_address;
    RulePath request;
    RulePath request_while_others_pending;
    RulePath hop_while_pending;
    /// A database has the conversation's identifier, so MATCH-6 would deliver if it had the service.
    RulePath no_match;
    RulePath delivery_to_sender;
    RulePath delivery_to_any;
    RulePath outgoing_delivery;
    RulePath incoming_delivery;
    RulePath delivery_by_identifier;
    RulePath delivery_by_route_identifier;
    RulePath delivery_without_route;
    RulePath reply;
    RulePath unknown_identifier;
};

RulePaths const& rule_paths();

}  // namespace ssbroute::conformance::derivation
