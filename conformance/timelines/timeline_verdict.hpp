// What an answer to a golden timeline is worth.
#pragma once

#include <optional>

#include "conformance/protocol/implementation.hpp"
#include "conformance/protocol/reply.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// The case with the histories that are permitted under the declared readings.
formats::GoldenTimeline under(PartialProfile const& declared, formats::GoldenTimeline golden);

/// The readings under which the rules permit the response. The result is unusable once `stop` is requested.
ReadingFit reading_fit(delivery::Timeline const& timeline, Response const& response, delivery::Timing timing,
                       Stop const& stop = {});

/// A long response that conforms is judged only once, so its judgment has no evidence. Returns that evidence
/// if these other answers reject the response.
std::optional<Evidence> evidence_against(Answers answers, delivery::Timeline const& timeline,
                                         Response const& response, delivery::Timing timing,
                                         Stop const& stop = {});

/// A history conforms if the case lists it or the rules permit it, at the level of the response.
/// `golden` is the case `under` the declared readings. `stop` ends the work, with the verdict `unsupported`.
Judgement judge(formats::GoldenTimeline const& golden, Response const& response,
                PartialProfile const& declared = {}, delivery::Timing timing = {}, Stop const& stop = {});
Judgement judge_lost_history(Fault const& fault);

}  // namespace ssbroute::conformance
