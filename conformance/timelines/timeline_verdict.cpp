#include "conformance/timelines/timeline_verdict.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/verdicts/outcome_text.hpp"
#include "conformance/verdicts/profile_search.hpp"
#include "delivery/judge/judge.hpp"
#include "delivery/simulation/histories.hpp"
#include "delivery/timeline/observation_words.hpp"

namespace ssbroute::conformance {
namespace {

using delivery::Checks;
using delivery::History;
using delivery::ProfileOverTime;
using delivery::Timing;
using formats::GoldenTimeline;
using Listed = std::vector<History>;

constexpr std::string_view expected_history = "expected a permitted history";

std::string words_of(delivery::Observation const& step) {
    return fmt::format("\"{} {} {}: {}\"", step.at.text(), step.instance, step.message, step_in_words(step));
}

// The wrong or missing step, its rules, and what was permitted instead.
std::string words_of(delivery::Check const& found, History const& history, std::string_view pointer) {
    bool const is_missing = found.verdict == delivery::Check::Verdict::incomplete;
    auto text = fmt::format("{} at {}/{}", is_missing ? "incomplete" : "not permitted", pointer, found.place);
    if (!found.rules.empty()) text += fmt::format(" ({})", fmt::join(found.rules, ", "));
    if (!is_missing) text += ": " + words_of(history.at(found.place));
    if (!found.reason.empty()) text += ": " + found.reason;
    if (found.instead.empty()) return text;
    text +=
        fmt::format("; {}: {}", is_missing ? "missing" : "permitted there", words_of(found.instead.front()));
    if (found.instead.size() > 1) text += fmt::format(" and {} more", found.instead.size() - 1);
    return text;
}

History cited_steps(delivery::Check const& found, History const& history) {
    if (found.verdict == delivery::Check::Verdict::not_permitted) return {history.at(found.place)};
    return found.instead.empty() ? History() : History{found.instead.front()};
}

// The steps that are judged at a level.
History at_level(Level level, History history) {
    if (level == Level::deliveries)
        std::erase_if(history, [](delivery::Observation const& one) {
            return one.kind != delivery::ObservationKind::deliver || one.part != delivery::Part::message;
        });
    return history;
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

// The histories of a response.
struct GivenHistories {
    std::span<History const> histories = {};
    Level level = Level::steps;
    bool is_whole_set = false;
    Checks checks = Checks::both;

    static GivenHistories of(Response const& response) {
        if (auto const* one = std::get_if<OneHistory>(&response)) return {{&one->history, 1}, one->level};
        if (auto const* all = std::get_if<AllHistories>(&response)) return {all->histories, all->level, true};
        return {};
    }

    [[nodiscard]] std::string pointer(std::size_t index) const {
        return is_whole_set ? fmt::format("/histories/{}", index) : "/history";
    }

    // Inferring readings judges the histories once for each combination of answers, so it is limited to short
    // ones, unless the answers in force reject them.
    [[nodiscard]] bool is_long() const {
        constexpr std::size_t most_steps = 100;
        std::size_t steps = 0;
        for (auto const& one : histories) steps += one.size();
        return steps > most_steps;
    }
};

struct Match {
    Fit fit;
    // The set has no known gap, but the timeline has too many histories to prove it complete.
    bool is_unchecked = false;
};

Judgement unchecked_set() {
    delivery::Bounds const bounds;
    return {Verdict::unsupported,
            fmt::format("cannot check that the set is complete, because the timeline has more than {} "
                        "histories or {} states; reply with a single `history`",
                        bounds.histories, bounds.states)};
}

// The permitted histories under one profile.
class PermittedHistories {
public:
    // Without a list, the rules alone decide. If a list has a history that they do not permit, only the list
    // counts.
    PermittedHistories(delivery::Timeline const& timeline, Listed const& listed,
                       ProfileOverTime const& profile, Timing timing, Stop const& stop)
        : timeline_(&timeline), listed_(&listed), profile_(&profile), timing_(timing), stop_(&stop) {}

    [[nodiscard]] Match match(GivenHistories const& given) const {
        if (given.histories.empty() || first_wrong(given) != given.histories.size()) return {Fit::wrong};
        if (!given.is_whole_set) return {Fit::right};
        if (!listed_->empty()) return {includes(given, *listed_) ? Fit::right : Fit::part};
        auto const found =
            delivery::explore(*timeline_, *profile_, {.is_canceled = [this] { return stop_->requested(); }});
        if (!includes(given, found.histories)) return {Fit::part};
        if (found.end == delivery::Histories::End::complete) return {Fit::right};
        return {.fit = Fit::part, .is_unchecked = true};
    }

    [[nodiscard]] Judgement violation(GivenHistories const& given) const {
        auto const index = first_wrong(given);
        auto const& history = given.histories[index];
        auto const found = check(history, {timing_, given.level});
        if (found.verdict == delivery::Check::Verdict::permitted)
            return {Verdict::violates,
                    "the rules permit this history, but the case lists only others, and "
                    "one of those breaks a rule"};
        if (found.is_undecided) return {Verdict::unsupported, found.reason};
        return {.verdict = Verdict::violates,
                .explanation = words_of(found, history, given.pointer(index)),
                .violated_rule = found.rules.empty() ? std::string_view() : found.rules.front(),
                .wrong_step = WrongStep{index, found.place},
                .cited_steps = cited_steps(found, history)};
    }

private:
    [[nodiscard]] delivery::Check check(History const& history, delivery::JudgeOptions options) const {
        delivery::Judge judge(*timeline_, *profile_, options);
        for (auto const& step : history) {
            if (stop_->requested()) return {delivery::Check::Verdict::incomplete};
            if (!judge.accept_step(step)) break;
        }
        return judge.finish();
    }

    [[nodiscard]] bool rules_permit(History const& history, delivery::JudgeOptions options) const {
        return check(history, options).verdict == delivery::Check::Verdict::permitted;
    }

    [[nodiscard]] bool follows_the_rules() const {
        return std::all_of(listed_->begin(), listed_->end(),
                           [&](History const& one) { return rules_permit(one, {}); });
    }

    [[nodiscard]] bool is_listed(History const& history, Level level) const {
        if (listed_->empty()) return false;
        auto const judged = at_level(level, history);
        return std::any_of(listed_->begin(), listed_->end(),
                           [&](History const& one) { return at_level(level, one) == judged; });
    }

    [[nodiscard]] std::size_t first_wrong(GivenHistories const& given) const {
        bool const rules_count = follows_the_rules();
        auto const wrong =
            std::find_if_not(given.histories.begin(), given.histories.end(), [&](History const& one) {
                return is_listed(one, given.level) ||
                       (rules_count && rules_permit(one, {timing_, given.level, given.checks}));
            });
        return static_cast<std::size_t>(wrong - given.histories.begin());
    }

    [[nodiscard]] bool includes(GivenHistories const& given, Listed const& required) const {
        bool const rules_count = follows_the_rules();
        Listed judged;
        std::set<std::set<std::string>> given_ends;
        for (auto const& one : given.histories)
            given_ends.insert(ends(judged.emplace_back(at_level(given.level, one))));
        return std::all_of(required.begin(), required.end(), [&](History const& one) {
            auto const wanted = at_level(given.level, one);
            return rules_count ? given_ends.contains(ends(wanted))
                               : std::find(judged.begin(), judged.end(), wanted) != judged.end();
        });
    }

    delivery::Timeline const* timeline_;
    Listed const* listed_;
    ProfileOverTime const* profile_;
    Timing timing_;
    Stop const* stop_;
};

// The verdict on histories that are not right under the declared answers.
Judgement judge_rejected(GoldenTimeline const& golden, GivenHistories const& given,
                         PermittedHistories const& permitted, Fit fit, ReadingFit const& fits,
                         PartialProfile const& declared, Timing timing, Stop const& stop,
                         std::string const& explanation) {
    for (auto const& other : golden.otherwise)
        if (PermittedHistories(golden.timeline, other.permitted, other.profile, timing, stop)
                .match(given)
                .fit == Fit::right)
            return contested_under({answers_in(other.profile), answers_in(other.profile)}, fits, declared,
                                   explanation);
    auto by_readings = judge_by_readings(fits, declared, explanation);
    if (by_readings && by_readings->verdict == Verdict::contested) return *by_readings;
    if (auto const other = fits.nearest(Fit::part, declared, declared.answers); other && other->fixed != 0) {
        auto const changed = profile_over_time(declared.answers ^ other->fixed);
        if (PermittedHistories(golden.timeline, {}, changed, timing, stop).match(given).is_unchecked)
            return unchecked_set();
    }
    auto const failure = [&]() -> Judgement {
        if (fit == Fit::part) return {Verdict::incomplete, explanation + "; histories are missing"};
        if (by_readings && by_readings->verdict != Verdict::violates) return *by_readings;
        auto violation = permitted.violation(given);
        if (violation.verdict == Verdict::unsupported) return violation;
        if (by_readings && !violation.wrong_step) return *by_readings;
        // Only a reading that the profile excludes permits it.
        if (by_readings) violation.explanation = by_readings->explanation + "; " + violation.explanation;
        return violation;
    };
    auto judgement = failure();
    judgement.some_reading_permits = fits.can_be_right();
    return judgement;
}

struct WrongDelivery {
    std::size_t history = 0;
    delivery::Check check;
};

// Open readings get the answers closest to those in force that permit the deliveries in the histories. A
// missing delivery is no evidence for another answer, which could then excuse any loss.
std::optional<WrongDelivery> wrong_delivery(delivery::Timeline const& timeline, GivenHistories const& given,
                                            PartialProfile const& declared, Timing timing, Stop const& stop) {
    std::optional<WrongDelivery> under_declared;
    for (ProfileSearch search(declared.answers); !search.is_finished() && !stop.requested();) {
        Answers consulted = 0;
        auto profile = profile_over_time(search.current());
        profile.consulted = &consulted;
        std::optional<WrongDelivery> forbidden;
        std::optional<WrongDelivery> missing;
        for (std::size_t i = 0; i < given.histories.size() && !forbidden; ++i) {
            auto found =
                check(timeline, profile, given.histories[i], {timing, given.level, Checks::deliveries});
            // Wrong steps, such as drops, cannot excuse a loss.
            if (found.verdict == delivery::Check::Verdict::permitted && given.level == Level::steps)
                found = check(timeline, profile, given.histories[i], {timing, Level::deliveries});
            if (found.verdict == delivery::Check::Verdict::permitted || found.is_undecided) continue;
            auto& wrong = found.verdict == delivery::Check::Verdict::incomplete ? missing : forbidden;
            wrong = WrongDelivery{i, std::move(found)};
        }
        if (!forbidden) return missing;
        if (!under_declared) under_declared = std::move(forbidden);
        search.advance(declared.open_among(consulted));
    }
    return under_declared;
}

Judgement judge_histories(GoldenTimeline const& golden, Response const& response,
                          PartialProfile const& declared, Timing timing, Stop const& stop,
                          std::string const& explanation) {
    auto const given = GivenHistories::of(response);
    auto const profile = profile_over_time(declared.answers);
    PermittedHistories const permitted(golden.timeline, golden.permitted, profile, timing, stop);
    auto const match = permitted.match(given);
    if (match.is_unchecked) return unchecked_set();
    Judgement judgement{Verdict::conforms, explanation};
    if (match.fit == Fit::right && given.is_long()) return judgement;
    auto const fits = reading_fit(golden.timeline, response, timing, stop);
    if (match.fit != Fit::right)
        judgement =
            judge_rejected(golden, given, permitted, match.fit, fits, declared, timing, stop, explanation);
    judgement.evidence = fits.evidence();
    // Without steps, nothing shows that another answer is the cause of a missing delivery.
    bool const may_hide_loss = judgement.verdict == Verdict::contested && given.level == Level::deliveries;
    if (judgement.verdict != Verdict::violates && !may_hide_loss) return judgement;
    auto const wrong = wrong_delivery(golden.timeline, given, declared, timing, stop);
    if (!wrong) return judgement;
    auto const& history = given.histories[wrong->history];
    auto const words = words_of(wrong->check, history, given.pointer(wrong->history));
    auto const cited = cited_steps(wrong->check, history);
    if (may_hide_loss) {
        auto const needed = fits.nearest(Fit::right, declared, declared.answers).value_or(PartialProfile());
        judgement = {.verdict = Verdict::violates,
                     .explanation = contested_under(needed, fits, declared, words).explanation +
                                    "; if that is your broker's answer, declare it with --profile",
                     .wrong_step = WrongStep{wrong->history, wrong->check.place},
                     .some_reading_permits = true,
                     .cited_steps = cited};
    }
    judgement.fails_deliveries = true;
    // The first wrong step can hide a lost message.
    if (judgement.cited_steps != cited) {
        judgement.explanation += "; the deliveries are wrong too: " + words;
        judgement.cited_steps.insert(judgement.cited_steps.end(), cited.begin(), cited.end());
    }
    return judgement;
}

}  // namespace

GoldenTimeline under(PartialProfile const& declared, GoldenTimeline golden) {
    if (declared.answers != 0 && !golden.permitted.empty()) {
        auto found = delivery::explore(golden.timeline, profile_over_time(declared.answers));
        // A partial list would make a set with a gap look complete.
        golden.permitted =
            found.end == delivery::Histories::End::complete ? std::move(found.histories) : Listed();
    }
    // The case's other lists assume the preferred answer to each reading that they do not name.
    std::erase_if(golden.otherwise, [&](formats::OtherwisePermitted const& other) {
        return !declared.agrees_with(answers_in(other.profile)) ||
               answers_in(other.profile) == declared.answers;
    });
    return golden;
}

ReadingFit reading_fit(delivery::Timeline const& timeline, Response const& response, Timing timing,
                       Stop const& stop) {
    Listed const none;
    auto const given = GivenHistories::of(response);
    // Each reading that a check consults doubles its runs, so the two checks are explored one after the
    // other.
    auto steps = ReadingFit::explore([&](ProfileOverTime const& profile) {
        return PermittedHistories(timeline, none, profile, timing, stop)
            .match({given.histories, given.level, given.is_whole_set, Checks::steps})
            .fit;
    });
    if (given.level == Level::deliveries) return steps;
    return ReadingFit::explore([&](ProfileOverTime const& profile) {
        auto const fit = steps.under(profile);
        if (fit == Fit::wrong) return fit;
        return std::min(fit, PermittedHistories(timeline, none, profile, timing, stop)
                                 .match({given.histories, given.level, false, Checks::deliveries})
                                 .fit);
    });
}

std::optional<Evidence> evidence_against(Answers answers, delivery::Timeline const& timeline,
                                         Response const& response, Timing timing, Stop const& stop) {
    auto const given = GivenHistories::of(response);
    auto const profile = profile_over_time(answers);
    if (!given.is_long() ||
        PermittedHistories(timeline, {}, profile, timing, stop).match(given).fit == Fit::right)
        return std::nullopt;
    auto evidence = reading_fit(timeline, response, timing, stop).evidence();
    return stop.requested() ? std::nullopt : evidence;
}

Judgement judge(GoldenTimeline const& golden, Response const& response, PartialProfile const& declared,
                Timing timing, Stop const& stop) {
    auto const explanation = fmt::format("{}, got {}", expected_history, text(response));
    if (std::holds_alternative<Unsupported>(response)) return {Verdict::unsupported, explanation};
    if (std::holds_alternative<Refused>(response)) return {Verdict::error, explanation};
    if (GivenHistories::of(response).histories.empty()) return {Verdict::garbage, explanation};
    auto judgement = judge_histories(golden, response, declared, timing, stop, explanation);
    if (stop.requested()) return {Verdict::unsupported, "not judged, because the run was interrupted"};
    return judgement;
}

Judgement judge_lost_history(Fault const& fault) {
    return {verdict_of(fault), fmt::format("{}, but it {}", expected_history, fault.why)};
}

}  // namespace ssbroute::conformance
