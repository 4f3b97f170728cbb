#include "conformance/verdicts/timeline_verdict.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/reports/outcome_text.hpp"
#include "delivery/history/histories.hpp"
#include "delivery/history/judge.hpp"
#include "json/history_json.hpp"

namespace ssbroute::conformance {
namespace {

using delivery::Check;
using delivery::History;
using delivery::ProfileOverTime;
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

std::string words_of(delivery::Observation const& observation) {
    return formats::to_line(formats::write_observation(observation, formats::Account::observable));
}

// The first observation that is not permitted, and what would have been.
std::string difference(delivery::Timeline const& timeline, ProfileOverTime const& profile,
                       History const& history) {
    auto const found = check(timeline, profile, history);
    if (found.verdict == Check::Verdict::permitted) return "the oracle permits it, the case does not";
    if (found.verdict == Check::Verdict::too_many_states)
        return "it is not a listed history, and there are too many states to check it";
    auto instead = found.instead.empty() ? std::string("the end") : words_of(found.instead.front());
    if (found.instead.size() > 1) instead += fmt::format(" and {} more", found.instead.size() - 1);
    if (found.verdict == Check::Verdict::incomplete)
        return fmt::format("it stops at /history/{}, expected {}", found.place, instead);
    return fmt::format("not permitted at /history/{}: {}, expected {}", found.place,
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

std::span<History const> histories_in(Response const& response) {
    if (auto const* one = std::get_if<OneHistory>(&response)) return {&one->history, 1};
    if (auto const* all = std::get_if<AllHistories>(&response)) return all->histories;
    return {};
}

// The permitted histories under one profile.
struct Permitted {
    delivery::Timeline const& timeline;
    Listed const& listed;
    ProfileOverTime const& profile;
    // If a case lists a history that the rules do not permit, only its list counts.
    bool follows_the_rules = true;

    static Permitted by_case(GoldenTimeline const& golden, Listed const& histories,
                             ProfileOverTime const& followed) {
        Permitted result{golden.timeline, histories, followed};
        result.follows_the_rules = std::all_of(histories.begin(), histories.end(),
                                               [&](History const& one) { return result.rules_permit(one); });
        return result;
    }

    [[nodiscard]] bool rules_permit(History const& one) const {
        return check(timeline, profile, one).verdict == Check::Verdict::permitted;
    }
    [[nodiscard]] bool has(History const& one) const {
        return std::find(listed.begin(), listed.end(), one) != listed.end() ||
               (follows_the_rules && rules_permit(one));
    }
    [[nodiscard]] Fit fit(Response const& response) const {
        auto const given = histories_in(response);
        if (given.empty() ||
            !std::all_of(given.begin(), given.end(), [&](History const& one) { return has(one); }))
            return Fit::wrong;
        auto const is_given = [&](History const& wanted) {
            return std::any_of(given.begin(), given.end(), [&](History const& one) {
                return one == wanted || (follows_the_rules && ends(one) == ends(wanted));
            });
        };
        bool const is_enough = std::holds_alternative<OneHistory>(response) ||
                               std::all_of(listed.begin(), listed.end(), is_given);
        return is_enough ? Fit::right : Fit::part;
    }
};

std::string first_violation(Permitted const& permitted, Response const& response) {
    auto const given = histories_in(response);
    auto const wrong =
        std::find_if_not(given.begin(), given.end(), [&](History const& one) { return permitted.has(one); });
    auto const place = std::holds_alternative<AllHistories>(response)
                           ? fmt::format("/histories/{}: ", wrong - given.begin())
                           : "";
    return place + difference(permitted.timeline, permitted.profile, *wrong);
}

Judgement judge_histories(GoldenTimeline const& golden, Response const& response,
                          PartialProfile const& declared, std::string const& explanation) {
    auto const profile = profile_over_time(declared.answers);
    auto const permitted = Permitted::by_case(golden, golden.permitted, profile);
    auto const fit = permitted.fit(response);
    if (fit == Fit::right) return {Verdict::conforms, explanation};
    for (auto const& other : golden.otherwise)
        if (Permitted::by_case(golden, other.permitted, other.profile).fit(response) == Fit::right)
            return contested_under({answers_in(other.profile), answers_in(other.profile)}, explanation);
    auto const by_readings = judge_by_readings(reading_fit(golden.timeline, response), declared, explanation);
    if (fit == Fit::part && !(by_readings && by_readings->verdict == Verdict::contested))
        return {Verdict::incomplete, explanation + "; histories are missing"};
    if (by_readings) return *by_readings;
    return {Verdict::violates, fmt::format("{}; {}", explanation, first_violation(permitted, response))};
}

}  // namespace

GoldenTimeline under(PartialProfile const& declared, GoldenTimeline golden) {
    if (declared.answers != 0)
        golden.permitted = delivery::explore(golden.timeline, profile_over_time(declared.answers)).histories;
    // The case's other lists assume the preferred answer to each reading that they do not name.
    std::erase_if(golden.otherwise, [&](formats::OtherwisePermitted const& other) {
        return !declared.agrees_with(answers_in(other.profile)) ||
               answers_in(other.profile) == declared.answers;
    });
    return golden;
}

ReadingFit reading_fit(delivery::Timeline const& timeline, Response const& response) {
    return ReadingFit::explore([&](ProfileOverTime const& profile) {
        auto const all = std::holds_alternative<AllHistories>(response)
                             ? delivery::explore(timeline, profile).histories
                             : Listed();
        return Permitted{timeline, all, profile}.fit(response);
    });
}

Judgement judge(GoldenTimeline const& golden, Response const& response, PartialProfile const& declared) {
    auto const explanation = fmt::format("{}, got {}", expected(golden), text(response));
    if (std::holds_alternative<Unsupported>(response)) return {Verdict::unsupported, explanation};
    if (std::holds_alternative<Refused>(response)) return {Verdict::error, explanation};
    if (histories_in(response).empty()) return {Verdict::garbage, explanation};
    return judge_histories(golden, response, declared, explanation);
}

Judgement judge(GoldenTimeline const& golden, Fault const& fault) {
    return {verdict_of(fault), fmt::format("{}, but it {}", expected(golden), fault.why)};
}

}  // namespace ssbroute::conformance
