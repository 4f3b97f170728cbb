#include "conformance/fuzz/fuzzer.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <set>
#include <utility>

#include "conformance/runner/asking.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "generation/drawing.hpp"
#include "generation/simpler.hpp"
#include "json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;
using generation::ScenarioParts;
using Clock = std::chrono::steady_clock;

// More steps than that are not worth a smaller case.
constexpr std::size_t most_shrinks = 3000;
// Different pieces of evidence that are kept; more would only confirm them.
constexpr std::size_t most_evidence = 300;
constexpr std::size_t progress_every = 64;
// Short enough to be typed again.
constexpr std::size_t largest_seed = 1'000'000'000'000;

ScenarioParts scenario_of(std::uint64_t seed) {
    generation::SeededDice dice(seed);
    return generation::draw_scenario(dice);
}

// A time with an offset; `opposite` is the offset with the other sign.
OrderedJson with_offset(OrderedJson const& time, std::string const& offset, std::string const& opposite) {
    if (!time.is_string()) return time;  // null
    auto text = time.get<std::string>();
    text.pop_back();  // Z
    auto const local = UtcTime::parse(text + opposite);
    if (!local) return time;
    text = local->text();
    text.pop_back();
    return text + offset;
}

// A scenario as it is asked: sometimes with offsets in its times, which the oracle itself never writes.
OrderedJson asked(Scenario const& scenario, std::uint64_t seed) {
    auto json = formats::write_scenario(scenario);
    if (seed % 4 == 1 && json.contains("now")) json["now"] = with_offset(json["now"], "-05:30", "+05:30");
    if (seed % 4 != 2) return json;
    for (auto& database : json["instance"]["databases"]) {
        if (!database.contains("routes")) continue;
        for (auto& route : database["routes"])
            if (route.contains("lifetime"))
                route["lifetime"] = with_offset(route["lifetime"], "+02:00", "-02:00");
    }
    return json;
}

formats::GoldenCase golden_of(Scenario const& scenario, std::uint64_t seed) {
    auto golden = generated_case(scenario);
    golden.id = fmt::format("found/{}/shrunk", seed);
    golden.scenario_json = asked(scenario, seed);
    return golden;
}

// The scenarios that are asked, and what is wrong with the answers.
class Search {
public:
    using Number = std::size_t;

    Search(FuzzOptions const& options, Stop const& stop, FuzzWatcher const& watcher)
        : options_(options),
          watcher_(watcher),
          shrinker_(options.command, options.limits, stop),
          more_seeds_(options.seed) {
        if (options.time) deadline_ = Clock::now() + *options.time;
    }

    std::optional<Number> next() {
        auto const number = drawn_;
        if (number == options_.cases || is_over()) return std::nullopt;
        if (number % progress_every == 0) watcher_.progress(number, result_.wrong);
        // The first case is that of the seed itself, so that each can be repeated alone.
        seeds_.at(number % seeds_.size()) = number == 0 ? options_.seed : more_seeds_.below(largest_seed);
        ++drawn_;
        return number;
    }
    std::string question(Number number) const {
        auto const seed = seed_of(number);
        return formats::to_line(asked(scenario_of(seed).built(), seed));
    }
    void put(Number number, OrFault<Response> const& answer, double /*seconds*/) {
        auto const parts = scenario_of(seed_of(number));
        result_.asked = std::max(result_.asked, number + 1);
        auto [judgement, evidence] = assess(parts.built(), options_.declared, answer);
        if (judgement.verdict == Verdict::unsupported) ++result_.unsupported;
        if (evidence) note_evidence(number, std::move(*evidence));
        if (is_failure(judgement.verdict))
            disagree(number, parts, std::move(judgement), answer ? "" : answer.error().error_tail);
    }

    FuzzResult result() && {
        result_.profile = derive_profile(evidence_);
        return std::move(result_);
    }

private:
    std::uint64_t seed_of(Number number) const { return seeds_.at(number % seeds_.size()); }
    bool is_over() const { return has_found_enough() || (deadline_ && Clock::now() >= *deadline_); }
    bool has_found_enough() const {
        return options_.after_disagreement == FuzzOptions::AfterDisagreement::stop &&
               !result_.disagreements.empty();
    }

    void note_evidence(Number number, Evidence shown) {
        if (evidence_.size() < most_evidence && seen_.insert(shown).second)
            evidence_.push_back({fmt::format("seed {}", seed_of(number)), std::move(shown)});
    }

    // One example is kept for each set of rules, of the scenario as found and as shrunk.
    void disagree(Number number, ScenarioParts const& parts, Judgement judgement, std::string error_tail) {
        ++result_.wrong;
        if (has_found_enough()) return;
        auto golden = golden_of(parts.built(), seed_of(number));
        if (!kinds_.insert({judgement.verdict, golden.rules}).second) return;
        Disagreement found{seed_of(number), std::move(golden), std::move(judgement), std::move(error_tail)};
        // Each attempt to shrink a silence would cost as long a silence.
        if (found.judgement.verdict != Verdict::timeout) shrink(parts, found);
        auto const& verdict = found.judgement.verdict;
        bool const is_new = shrunk_kinds_.insert({verdict, found.golden.rules}).second;
        kinds_.insert({verdict, found.golden.rules});
        if (!is_new) return;
        watcher_.found(found);
        result_.disagreements.push_back(std::move(found));
    }

    // Takes the first simpler scenario at which the implementation is wrong in the same way, again and again.
    void shrink(ScenarioParts parts, Disagreement& found) {
        std::size_t tried = 0;
        for (bool smaller = true; smaller && tried < most_shrinks;) {
            smaller = false;
            for (auto& candidate : generation::simpler(parts)) {
                if (++tried > most_shrinks) break;
                if (!is_wrong_too(candidate.built(), found)) continue;
                parts = std::move(candidate);
                smaller = true;
                break;
            }
        }
    }

    bool is_wrong_too(Scenario const& scenario, Disagreement& found) {
        auto const question = formats::to_line(asked(scenario, found.seed));
        auto answer = shrinker_.ask(question);
        if (!answer && answer.error().is_about_previous) answer = shrinker_.ask(question);
        if (answer && !*answer) return false;  // stopped
        auto const response = answer.map([](std::optional<Response> const& given) { return *given; });
        auto judgement = assess(scenario, options_.declared, response).judgement;
        if (judgement.verdict != found.judgement.verdict) return false;
        found = {found.seed, golden_of(scenario, found.seed), std::move(judgement),
                 answer ? "" : answer.error().error_tail};
        return true;
    }

    using Kind = std::pair<Verdict, std::vector<Rule>>;

    FuzzOptions const& options_;
    FuzzWatcher const& watcher_;
    Implementation shrinker_;
    std::optional<Clock::time_point> deadline_;
    generation::SeededDice more_seeds_;
    Number drawn_ = 0;
    // Of the open question and of the one before it, which may be answered a second time.
    std::array<std::uint64_t, 2> seeds_{};
    std::set<Kind> kinds_;
    std::set<Kind> shrunk_kinds_;
    std::vector<EvidenceOfCase> evidence_;
    std::set<Evidence> seen_;
    FuzzResult result_;
};

}  // namespace

OrFault<FuzzResult> fuzz(FuzzOptions const& options, Stop const& stop, FuzzWatcher const& watcher) {
    Implementation implementation(options.command, options.limits, stop);
    auto const started = implementation.start();
    if (!started) return tl::unexpected(started.error());
    Search search(options, stop, watcher);
    ask_all(search, implementation);
    auto result = std::move(search).result();
    if (*started) result.implementation = **started;
    return result;
}

}  // namespace ssbroute::conformance
