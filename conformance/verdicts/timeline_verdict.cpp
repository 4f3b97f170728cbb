#include "conformance/verdicts/timeline_verdict.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <string>
#include <vector>

#include "conformance/reports/outcome_text.hpp"
#include "delivery/history/judge.hpp"
#include "json/history_json.hpp"
#include "model/match.hpp"

namespace ssbroute::conformance {
namespace {

using delivery::Check;
using delivery::History;
using formats::GoldenTimeline;
using Listed = std::vector<History>;

std::string expected(GoldenTimeline const& golden) {
    std::vector<std::string_view> ids;
    ids.reserve(golden.rules.size());
    for (auto const rule : golden.rules) ids.push_back(id(rule));
    auto const count = golden.permitted.size();
    auto const what =
        count == 1 ? std::string("the permitted history") : fmt::format("one of {} histories", count);
    if (ids.empty()) return "expected " + what;
    return fmt::format("expected {} ({})", what, fmt::join(ids, ", "));
}

// `both-claim=neither`.
std::string answers_of(delivery::ProfileOverTime const& profile) {
    std::vector<std::string> parts;
    for (auto const& [reading, answer] : other_answers(profile))
        parts.push_back(fmt::format("{}={}", reading, answer));
    return fmt::format("{}", fmt::join(parts, ", "));
}

std::string words_of(delivery::Observation const& observation) {
    return formats::to_line(formats::write_observation(observation, formats::Account::observable));
}

// The first observation that is not permitted, and what would have been.
std::string difference(GoldenTimeline const& golden, History const& history) {
    auto const found = check(golden.timeline, {}, history);
    if (found.verdict == Check::Verdict::permitted) return "the oracle permits it, the case does not";
    if (found.verdict == Check::Verdict::too_many_states) return "it is not among them";
    auto instead = found.instead.empty() ? std::string("the end") : words_of(found.instead.front());
    if (found.instead.size() > 1) instead += fmt::format(" and {} more", found.instead.size() - 1);
    if (found.verdict == Check::Verdict::incomplete)
        return fmt::format("it stops at /history/{}, where permitted is {}", found.place, instead);
    return fmt::format("not permitted at /history/{}: {}, where permitted is {}", found.place,
                       words_of(history[found.place]), instead);
}

// Where each message is sent first, and where it is delivered: what one history has and another has not,
// however its questions and repeats are ordered.
std::set<std::string> ends(History const& history) {
    std::set<std::string> result;
    std::set<std::string> sent;
    for (auto const& one : history) {
        bool const is_sent = one.kind == delivery::ObservationKind::send && sent.insert(one.message).second;
        if (one.part == delivery::Part::message &&
            (is_sent || one.kind == delivery::ObservationKind::deliver))
            result.insert(fmt::format("{} {} {}", one.message, one.instance, one.object));
    }
    return result;
}

// What a case lists with one set of readings. Where the rules permit all of that, a history conforms that
// differs from it in nothing but what no document orders or times. Otherwise only the list counts.
class Permitted {
public:
    Permitted(GoldenTimeline const& golden, Listed const& listed, delivery::ProfileOverTime const& profile)
        : golden_(golden),
          listed_(listed),
          profile_(profile),
          follow_the_rules_(std::all_of(listed.begin(), listed.end(),
                                        [&](History const& one) { return is_permitted_by_rules(one); })) {}

    [[nodiscard]] bool has(History const& one) const {
        return std::find(listed_.begin(), listed_.end(), one) != listed_.end() ||
               (follow_the_rules_ && is_permitted_by_rules(one));
    }
    [[nodiscard]] bool has_all(Listed const& response) const {
        return std::all_of(response.begin(), response.end(), [&](History const& one) { return has(one); });
    }
    // Whether each listed history, or one that ends alike, is told.
    [[nodiscard]] bool is_whole_in(Listed const& response) const {
        return std::all_of(listed_.begin(), listed_.end(), [&](History const& wanted) {
            return std::any_of(response.begin(), response.end(), [&](History const& one) {
                return one == wanted || (follow_the_rules_ && ends(one) == ends(wanted));
            });
        });
    }

private:
    [[nodiscard]] bool is_permitted_by_rules(History const& one) const {
        return check(golden_.timeline, profile_, one).verdict == Check::Verdict::permitted;
    }

    GoldenTimeline const& golden_;
    Listed const& listed_;
    delivery::ProfileOverTime const& profile_;
    bool follow_the_rules_ = false;
};

Judgement judge_one(GoldenTimeline const& golden, History const& history, std::string const& explanation) {
    delivery::ProfileOverTime const preferred;
    if (Permitted(golden, golden.permitted, preferred).has(history)) return {Verdict::conforms, explanation};
    for (auto const& other : golden.otherwise)
        if (Permitted(golden, other.permitted, other.profile).has(history))
            return {Verdict::contested,
                    fmt::format("{}; permitted only under {}", explanation, answers_of(other.profile))};
    return {Verdict::violates, fmt::format("{}; {}", explanation, difference(golden, history))};
}

Judgement judge_all(GoldenTimeline const& golden, Listed const& response, std::string const& explanation) {
    delivery::ProfileOverTime const preferred;
    Permitted const permitted(golden, golden.permitted, preferred);
    bool const is_permitted = permitted.has_all(response);
    if (is_permitted && permitted.is_whole_in(response)) return {Verdict::conforms, explanation};
    std::string part;
    for (auto const& other : golden.otherwise) {
        Permitted const otherwise(golden, other.permitted, other.profile);
        if (!otherwise.has_all(response)) continue;
        if (otherwise.is_whole_in(response))
            return {Verdict::contested,
                    fmt::format("{}; permitted only under {}", explanation, answers_of(other.profile))};
        if (part.empty()) part = answers_of(other.profile);
    }
    if (is_permitted) return {Verdict::incomplete, explanation + "; histories are missing"};
    if (!part.empty())
        return {Verdict::incomplete,
                fmt::format("{}; a part of what is permitted under {}", explanation, part)};
    auto const wrong = std::find_if_not(response.begin(), response.end(),
                                        [&](History const& one) { return permitted.has(one); });
    return {Verdict::violates, fmt::format("{}; /histories/{}: {}", explanation, wrong - response.begin(),
                                           difference(golden, *wrong))};
}

}  // namespace

Judgement judge(GoldenTimeline const& golden, Response const& response) {
    auto const explanation = fmt::format("{}, got {}", expected(golden), text(response));
    return std::visit(
        Match{[&](OneHistory const& one) { return judge_one(golden, one.history, explanation); },
              [&](AllHistories const& all) { return judge_all(golden, all.histories, explanation); },
              [&](Unsupported const&) -> Judgement {
                  return {Verdict::unsupported, explanation};
              },
              [&](Refused const&) -> Judgement {
                  return {Verdict::error, explanation};
              },
              // An outcome is no answer to a timeline, and is not read as one.
              [&](auto const&) -> Judgement {
                  return {Verdict::garbage, explanation};
              }},
        response);
}

Judgement judge(GoldenTimeline const& golden, Fault const& fault) {
    return {verdict_of(fault), fmt::format("{}, but it {}", expected(golden), fault.why)};
}

}  // namespace ssbroute::conformance
