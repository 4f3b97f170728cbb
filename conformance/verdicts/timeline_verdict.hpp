// What an answer to a golden timeline is worth.
#pragma once

#include "conformance/runner/implementation.hpp"
#include "conformance/runner/reply.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "json/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// A history conforms if the case lists it, or if it differs from what is listed in nothing but what no
/// document orders or times; and so with readings that the case answers otherwise.
Judgement judge(formats::GoldenTimeline const& golden, Response const& response);
Judgement judge(formats::GoldenTimeline const& golden, Fault const& fault);

}  // namespace ssbroute::conformance
