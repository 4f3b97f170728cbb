#include "conformance/verdicts/decision_verdict.hpp"

#include <utility>

#include "conformance/derived/request_json.hpp"

namespace ssbroute::conformance {

Judgement judge_decision(formats::GoldenCase const& golden, Response const& response,
                         PartialProfile const& declared, Conventions conventions) {
    auto judgement = judge(golden, Expectation(golden.scenario, conventions), declared, response);
    if (!is_failure(judgement.verdict) || conventions == Conventions::required) return judgement;
    return excused(std::move(judgement), convention_of(golden));
}

std::vector<Response> tolerated_replies(formats::GoldenCase const& golden) {
    Expectation const expectation(golden.scenario);
    auto replies = expectation.tolerated();
    std::erase_if(replies, [&](Response const& reply) {
        return judge(golden, expectation, {}, reply).verdict != Verdict::differs;
    });
    return replies;
}

}  // namespace ssbroute::conformance
