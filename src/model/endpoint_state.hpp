// The state of a Service Broker endpoint.
#pragma once

#include <cstdint>

namespace ssbroute {

enum class EndpointState : std::uint8_t { started, stopped, disabled };

}  // namespace ssbroute
