// The one clock, for who gives no time.
#pragma once

#include "model/utc_time.hpp"

namespace ssbroute::api {

UtcTime system_clock();

}  // namespace ssbroute::api
