// Why a message does not arrive, in one sentence, and what to change.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/fixes/change.hpp"
#include "model/background.hpp"
#include "model/scenario.hpp"

namespace ssbroute::diagnosis {

enum class CauseKind : std::uint8_t {
    broker_disabled,
    forwarding_disabled,
    route_for_another_service,
    route_for_another_identifier,
    route_expired,
    route_in_another_database,
    route_with_wrong_address,
    route_missing,
    service_missing,
    message_to_another_service,
    message_to_another_identifier,
    service_without_contract,
    reported_by_the_server,
};

/// `route-expired`, for programs.
std::string_view id(CauseKind kind);

struct Cause {
    CauseKind kind;
    /// For people who do not know Service Broker: "Route R is for 'a', the message for 'b'."
    std::string sentence;
    /// What mends it; nothing: no change to this server does.
    std::optional<Change> change = std::nullopt;
    /// What does instead, in a sentence.
    std::string advice = {};
};

/// What is known beside the server that a message is in.
struct Surroundings {
    std::span<NamedInstance const> other_servers = {};
    /// A route for one of these services is left as it is.
    std::span<ServiceName const> services_in_use = {};
};

/// What keeps the message from arriving, or may do so: the first to be mended first. Once all is changed the
/// message arrives, or goes on to another server. Empty: nothing keeps it.
std::vector<Cause> causes(Scenario scenario, Surroundings const& surroundings = {});

/// Messages reach such a service, and are refused there.
Cause service_without_contract(ServiceOfDatabase const& service);

/// What `transmission_status` says of a message that no route keeps from arriving, or whose routes are not
/// known.
Cause cause_by_status(std::string_view transmission_status);

}  // namespace ssbroute::diagnosis
