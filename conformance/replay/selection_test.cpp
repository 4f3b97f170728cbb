// The covering rule of replays.txt. If the list lacks a kind of situation, the test prints the ids to append.
#include <algorithm>
#include <bit>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/generation/conventions.hpp"
#include "conformance/replay/probes.hpp"
#include "conformance/replay/replays.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance::replays::selection_test {
namespace {

using Kinds = std::set<std::string>;
using Words = std::vector<std::string>;

// A variation that opens a timeline meets empty caches. Any other one meets caches that have the golden
// message.
enum class Place : std::uint8_t { first, later };

struct Decision {
    std::vector<Outcome> permitted;
    std::vector<std::string_view> rules;

    explicit Decision(ScenarioParts const& parts) {
        auto const scenario = parts.built();
        RoutingProcess process(scenario);
        permitted = answer(process, {}, OtherReadings::left_out).permitted;
        auto const passed = rules_passed(process);
        for (auto const& one : ssbroute::rules)
            if (passed.contains(one.rule)) rules.push_back(id(one.rule));
    }

    // The last rule that matched, or that made matching unnecessary.
    [[nodiscard]] std::string match() const {
        auto const last = std::find_if(rules.rbegin(), rules.rend(), [](std::string_view one) {
            return one.starts_with("MATCH") || one == "REPLY-1" || one == "ENABLED-2" || one == "ENABLED-3";
        });
        return last == rules.rend() ? "" : std::string(*last);
    }
    [[nodiscard]] std::string ends() const {
        std::set<std::string> words;
        for (auto const& one : permitted)
            words.insert(std::array{"deliver", "send", "send", "delay", "drop"}[one.index()]);
        return fmt::to_string(fmt::join(words, "/"));
    }
    [[nodiscard]] bool permits(Outcome const& one) const {
        return std::count(permitted.begin(), permitted.end(), one) > 0;
    }
};

bool has_mirror(ScenarioParts const& parts) {
    for (auto const& database : parts.databases)
        for (auto const& route : database.routes)
            if (route.mirror_address) return true;
    return false;
}

std::size_t size_of(ScenarioParts const& parts) {
    auto size = parts.databases.size();
    for (auto const& database : parts.databases) size += database.routes.size();
    return size;
}

// A golden decision, with the kinds of situation that each of its variations has.
class Candidate {
public:
    struct Use {
        std::string word;
        Place place;
        bool is_twin;
        bool is_mirrored;
        Kinds kinds;
    };

    Candidate(Replay replay, ScenarioParts const& golden)
        : base(std::move(replay)), size(size_of(golden)), golden_(golden) {
        for (auto const& variation : variations_of(golden)) {
            if (variation.kind == "many-names" ||
                (variation.route && without_route(variation).permitted == decision_.permitted))
                continue;
            auto const probes = probes_of(golden, variation.rounds);
            if (!probes) continue;
            auto const situations = situations_in(variation, *probes);
            bool const is_mirrored = std::any_of(probes->begin(), probes->end(),
                                                 [](Probe const& one) { return has_mirror(one.scenario); });
            for (auto const place : places_of(variation)) {
                auto& use = uses.emplace_back(Use{variation.word, place, variation.is_twin, is_mirrored, {}});
                for (auto const& one : situations)
                    use.kinds.insert(fmt::format("{} {}: {}", place == Place::first ? "first" : "later",
                                                 variation.kind, one));
            }
        }
    }

    Replay base;
    std::size_t size;
    std::vector<Use> uses;

private:
    static std::vector<Place> places_of(Variation const& variation) {
        auto const& kind = variation.kind;
        if (variation.is_twin || kind == "dropped" || kind == "toggled" || kind == "distant")
            return {Place::first, Place::later};
        bool const is_first =
            kind == "plain" || kind == "expired" || kind == "crowd" || kind == "route-for-pin";
        return {is_first ? Place::first : Place::later};
    }

    [[nodiscard]] Decision without_route(Variation const& variation) const {
        auto without = golden_;
        std::erase_if(without.database(variation.database).routes,
                      [&](Route const& one) { return one.name == variation.route->name; });
        return Decision(without);
    }

    // The shape of what the variation changes.
    [[nodiscard]] std::string subject_of(Variation const& variation, Message const& other) const {
        auto const& message = golden_.message;
        if (auto const& route = variation.route)
            return fmt::format("searched first {}, own service {}, any service {}, identifier {}",
                               variation.database == golden_.searched().name,
                               route->remote_service_name == message.to_service_name,
                               !route->remote_service_name, route->broker_instance.has_value());
        if (other.to_service_name != message.to_service_name)
            return fmt::format("long {}", message.to_service_name.text().size() > 100);
        if (variation.kind == "named")
            return fmt::format("identifier {}", message.to_broker_instance.has_value());
        return fmt::format("origin {}, msdb {}", variation.database == message.origin_database,
                           variation.database == "msdb");
    }

    // A variation counts only if it changes the permitted outcomes. Its situation is then its subject with
    // the direction, the pair of MATCH steps, or the pair of outcomes. `plain` has each pair of rules
    // instead. `crowd` and `distant` change no outcome.
    [[nodiscard]] Kinds situations_in(Variation const& variation, std::vector<Probe> probes) const {
        auto const& message = golden_.message;
        Kinds found;
        if (variation.kind == "plain") {
            for (auto const one : decision_.rules) {
                for (auto const other : decision_.rules) found.insert(fmt::format("{} {}", one, other));
                found.insert(fmt::format("{} size {}", one, std::bit_width(size)));
            }
            return found;
        }
        if (variation.kind == "crowd")
            return golden_.is_outgoing() && message.origin_database != "msdb" &&
                           message.sent_by == SentBy::initiator && decision_.match() == "MATCH-2" &&
                           decision_.ends() == "send"
                       ? Kinds{"on a new connection"}
                       : Kinds{};
        if (variation.kind == "distant") {
            if (decision_.ends() != "send" || decision_.permitted.size() > 1) return {};
            // Deliveries show an early expiry only if it sends the message elsewhere.
            return {fmt::format("outgoing {}, any service {}, elsewhere {}", golden_.is_outgoing(),
                                !variation.route->remote_service_name,
                                without_route(variation).ends() == "send")};
        }
        if (variation.kind == "route-for-pin") {
            if (probes[0].permitted != decision_.permitted || decision_.permitted.size() > 1) return {};
            probes[1].scenario.message.to_broker_instance =
                std::get<delivery::RouteCreated>(variation.rounds[0].changes[0]).route.broker_instance;
        }
        auto const before = variation.kind == "other-services" ? Decision(probes[0].scenario) : decision_;
        for (auto const& probe : probes) {
            Decision const after(probe.scenario);
            if (after.permitted == before.permitted) continue;
            if (std::any_of(before.permitted.begin(), before.permitted.end(),
                            [&](auto const& one) { return after.permits(one); }))
                return {fmt::format("choice {}", after.permits(before.permitted.front()))};
            auto const qualifier = variation.is_twin ? subject_of(variation, message) : "";
            return {fmt::format("{}, outgoing {}, reply {}", subject_of(variation, probe.scenario.message),
                                golden_.is_outgoing(), message.sent_by == SentBy::target),
                    fmt::format("{} {}", qualifier, std::set{before.match(), after.match()}),
                    fmt::format("{} {}", qualifier, std::set{before.ends(), after.ends()})};
        }
        return {};
    }

    ScenarioParts golden_;
    Decision decision_{golden_};
};

// The smallest first.
std::vector<Candidate> candidates() {
    std::vector<Candidate> all;
    for (auto const& golden : golden_decisions()) {
        if (!generation::convention_of(ScenarioParts::of(golden.scenario)).empty()) continue;
        std::vector<Words> setups = {{}};
        if (golden.scenario.message().sent_by == SentBy::initiator) setups.push_back({"as-reply"});
        if (golden.id.starts_with("examples/"))
            for (auto const& setup : std::vector(setups))
                setups.emplace_back(setup).emplace_back("long-name");
        for (auto const& setup : setups) {
            Replay const base{golden.id, setup};
            if (auto const scenario = base.scenario().value(); probes_of(scenario, {{}}))
                all.emplace_back(base, scenario);
        }
    }
    std::stable_sort(all.begin(), all.end(),
                     [](auto const& one, auto const& other) { return one.size < other.size; });
    return all;
}

// The kinds that a listed replay has. A twin shares the place of the twins directly before it.
void add_kinds(Replay const& replay, std::vector<Candidate> const& all, Kinds& covered) {
    auto words = replay.words;
    auto const variations = std::find_if(
        words.begin(), words.end(), [](auto const& one) { return one != "as-reply" && one != "long-name"; });
    Words const setup(words.begin(), variations);
    auto const candidate = std::find_if(all.begin(), all.end(), [&](Candidate const& one) {
        return one.base.golden_id == replay.golden_id && one.base.words == setup;
    });
    ASSERT_NE(candidate, all.end()) << replay.id();
    bool are_all_twins = true;
    for (auto word = variations; word != words.end(); ++word) {
        auto const& uses = candidate->uses;
        are_all_twins = are_all_twins && std::any_of(uses.begin(), uses.end(), [&](auto const& one) {
                            return one.word == *word && one.is_twin;
                        });
        auto const place = word == variations || are_all_twins ? Place::first : Place::later;
        for (auto const& use : uses)
            if (use.word == *word && use.place == place) covered.insert(use.kinds.begin(), use.kinds.end());
    }
}

// The twins share a timeline for each place. Every other first variation opens one, and the later ones
// follow.
std::vector<Replay> packed(Replay const& base, std::vector<Candidate::Use> const& uses) {
    constexpr std::size_t most_later = 3;
    Words first_twins;
    Words later_twins = {"plain"};
    Words later;
    std::vector<Words> timelines;
    for (auto const& use : uses) {
        if (use.is_twin)
            (use.place == Place::first ? first_twins : later_twins).push_back(use.word);
        else if (use.place == Place::later)
            later.push_back(use.word);
        else if (use.word != "plain")
            timelines.push_back({use.word});
    }
    if (!first_twins.empty()) timelines.push_back(first_twins);
    if (later_twins.size() > 1) timelines.push_back(later_twins);
    bool const needs_plain =
        later_twins.size() == 1 &&
        std::any_of(uses.begin(), uses.end(), [](auto const& one) { return one.word == "plain"; });
    if (needs_plain) timelines.push_back({"plain"});
    while (timelines.size() * most_later < later.size()) timelines.push_back({"plain"});
    for (std::size_t i = 0; i < later.size(); ++i) timelines[i % timelines.size()].push_back(later[i]);
    std::vector<Replay> replays(timelines.size(), base);
    for (std::size_t i = 0; i < timelines.size(); ++i)
        replays[i].words.insert(replays[i].words.end(), timelines[i].begin(), timelines[i].end());
    return replays;
}

// The uses that each add a kind to `covered`, and how many kinds they add.
std::pair<std::vector<Candidate::Use>, std::size_t> new_uses(Candidate const& candidate, bool with_mirrors,
                                                             Kinds const& covered) {
    std::vector<Candidate::Use> uses;
    std::set<std::string_view> added;
    for (auto const& use : candidate.uses) {
        auto const before = added.size();
        for (auto const& kind : use.kinds)
            if ((with_mirrors || !use.is_mirrored) && !covered.contains(kind)) added.insert(kind);
        if (added.size() > before) uses.push_back(use);
    }
    return {uses, added.size()};
}

// A broker without mirroring declines a timeline with a mirrored route, so those are used last.
TEST(ReplaySelection, EachKindOfSituationIsInAListedReplay) {
    auto const all = candidates();
    Kinds covered;
    for (auto const& id : listed_ids()) add_kinds(Replay::with_id(id).value(), all, covered);
    Words missing;
    for (bool const with_mirrors : {false, true}) {
        // A candidate's gain only shrinks, so only the best one needs to be recomputed.
        std::set<std::pair<std::ptrdiff_t, std::size_t>> queue;
        for (std::size_t i = 0; i < all.size(); ++i)
            queue.emplace(std::numeric_limits<std::ptrdiff_t>::min(), i);
        while (!queue.empty()) {
            auto const [expected, i] = queue.extract(queue.begin()).value();
            auto const [uses, gain] = new_uses(all[i], with_mirrors, covered);
            if (gain == 0) continue;
            if (auto const rank = -static_cast<std::ptrdiff_t>(gain); rank != expected) {
                queue.emplace(rank, i);
                continue;
            }
            for (auto const& replay : packed(all[i].base, uses)) {
                missing.push_back(replay.id());
                add_kinds(replay, all, covered);
            }
        }
    }
    EXPECT_GT(covered.size(), 500U);
    EXPECT_TRUE(missing.empty()) << fmt::format("append to replays.txt:\n{}", fmt::join(missing, "\n"));
}

// Some bugs need a value that only one decision has, such as a port above 32,767.
TEST(ReplaySelection, EachGoldenDecisionThatCanBeReplayedIs) {
    std::set<std::string> replayed;
    for (auto const& id : listed_ids())
        if (auto const replay = Replay::with_id(id).value();
            replay.words.front() != "as-reply" && replay.words.front() != "long-name")
            replayed.insert(replay.golden_id);
    Words missing;
    for (auto const& golden : golden_decisions())
        if (Replay const plain{golden.id, {"plain"}};
            !replayed.contains(golden.id) &&
            generation::convention_of(ScenarioParts::of(golden.scenario)).empty() && plain.timeline())
            missing.push_back(plain.id());
    EXPECT_TRUE(missing.empty()) << fmt::format("append to replays.txt:\n{}", fmt::join(missing, "\n"));
}

// The other names must have another outcome than the golden message, or a wrong eviction would not show.
TEST(ReplaySelection, ManyNamesAreSentInEachDirectionAndOnceGetStuck) {
    Kinds found;
    for (auto const& id : listed_ids()) {
        auto const replay = Replay::with_id(id).value();
        if (replay.words.front() != "many-names") continue;
        auto const golden = replay.scenario().value();
        auto other = golden;
        other.message.to_service_name = ServiceName("Other1");
        EXPECT_NE(Decision(other).permitted, Decision(golden).permitted) << id;
        if (Decision(other).ends() != "delay")
            found.insert(golden.is_outgoing() ? "outgoing" : "incoming");
        else if (replay.words.back().ends_with("-dropped"))
            found.insert("stuck");
    }
    EXPECT_EQ(found, (Kinds{"incoming", "outgoing", "stuck"}));
}

}  // namespace
}  // namespace ssbroute::conformance::replays::selection_test
