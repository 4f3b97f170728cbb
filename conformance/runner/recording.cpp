#include "conformance/runner/recording.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace ssbroute::conformance {
namespace {

formats::OrderedJson recorded_json(OrFault<Response> const& reply) {
    if (reply) return write_response(*reply);
    return {{std::string(id(verdict_of(reply.error()))), reply.error().why}};
}

}  // namespace

bool count_repeated_reply(CaseReport& report, OrFault<Response> const& reply) {
    if (report.seen.empty()) return false;
    auto const json = recorded_json(reply);
    auto const found = std::find_if(report.seen.begin(), report.seen.end(),
                                    [&](AnswerSeen const& seen) { return seen.response == json; });
    if (found == report.seen.end()) return false;
    ++found->times;
    return true;
}

void add_reply(CaseReport& report, SuiteCase const& asked, OrFault<Response> const& reply,
               Judgement const& judgement) {
    bool const ranks_higher = judgement.verdict == report.verdict &&
                              std::pair(judgement.fails_deliveries, !judgement.some_reading_permits) >
                                  std::pair(report.fails_deliveries, !report.some_reading_permits);
    if (report.seen.empty() || judgement.verdict > report.verdict || ranks_higher) {
        report.some_reading_permits = judgement.some_reading_permits;
        report.fails_deliveries = judgement.fails_deliveries;
        report.verdict = judgement.verdict;
        report.explanation = judgement.explanation;
        report.violated_rule = judgement.violated_rule;
        if (!reply) {
            report.error_tail = reply.error().error_tail;
            report.was_asked = reply.error().was_asked;
        }
    }
    if (asked.is_users_own && reply && judgement.verdict <= Verdict::differs)
        report.needs_profile |= asked.needs_profile(*reply, judgement.verdict);
    report.seen.push_back({recorded_json(reply), 1, judgement.wrong_step});
    add_evidence(report, reply && !judgement.evidence ? asked.evidence(*reply) : judgement.evidence);
}

void add_evidence(CaseReport& report, std::optional<Evidence> const& evidence) {
    if (evidence &&
        std::find(report.evidence.begin(), report.evidence.end(), *evidence) == report.evidence.end())
        report.evidence.push_back(*evidence);
}

}  // namespace ssbroute::conformance
