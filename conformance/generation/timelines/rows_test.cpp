// The ids of the rows, and the covering rule of rows.txt.
#include "conformance/generation/timelines/rows.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ssbroute::generation::rows::rows_test {
namespace {

using Words = std::vector<std::string>;

Words joined(Words words, Words const& more) {
    words.insert(words.end(), more.begin(), more.end());
    return words;
}

Words table(std::size_t index) {
    auto const words = table_words().at(index);
    return {words.begin(), words.end()};
}

// The faults of these kinds that can occur at a place.
Words at(std::string const& place, Words const& kinds, std::string const& prefix = "") {
    Words faults;
    for (auto const& kind : kinds)
        if (Row row; set_value(row, prefix + kind + "-at-" + place))
            faults.push_back(prefix + kind + "-at-" + place);
    return faults;
}

Words then_at(std::string const& place, Words const& kinds) { return at(place, kinds, "then-"); }

// Requires a listed row for each combination of values that a valid row can have.
class Covering : public ::testing::Test {
protected:
    static constexpr std::size_t core_tables = 10;

    Covering() {
        for (auto const& id : listed_ids()) {
            for (auto const word : words_of(row_with_id(id).value()))
                rows_with_[std::string(word)].insert(count_);
            ++count_;
        }
    }

    // One combination for each way to take a word from every list. `a|b` accepts either value.
    void require(std::vector<Words> const& lists, Words const& chosen = {}) {
        if (chosen.size() < lists.size()) {
            for (auto const& word : lists[chosen.size()]) require(lists, joined(chosen, {word}));
        } else if (!is_covered(chosen)) {
            if (auto const row = valid_row_with(chosen))
                ADD_FAILURE() << fmt::format("no row has {}; append to rows.txt: {}", fmt::join(chosen, ", "),
                                             id_of(*row));
        }
    }

    Words const states = {"delayed",      "requesting",        "unreachable",       "unacknowledged",
                          "out-of-order", "held-at-forwarder", "delayed-in-transit"};
    Words const directions = {"established|first-messages", "replies"};
    Words const reloads = {"restart", "failover", "crash-failover", "move"};
    Words const stops = joined(reloads, {"disable"});
    // The states that leave something at a place.
    std::map<std::string, std::string> const waiting_at = {
        {"sender", "delayed|unreachable|unacknowledged"},
        {"receiver", "out-of-order|unacknowledged"},
        {"forwarder", "held-at-forwarder|delayed-in-transit"}};

private:
    static Words alternatives(std::string const& word) {
        auto const bar = word.find('|');
        return bar == std::string::npos ? Words{word}
                                        : joined({word.substr(0, bar)}, alternatives(word.substr(bar + 1)));
    }

    // These values hide others, so a row counts only for combinations that name them.
    [[nodiscard]] bool is_covered(Words const& chosen) {
        auto const has = [&](std::size_t row, std::string const& word) {
            auto const words = alternatives(word);
            return std::any_of(words.begin(), words.end(),
                               [&](auto const& one) { return rows_with_[one].contains(row); });
        };
        auto const counts = [&](std::size_t row) {
            for (auto const* weak : {"idle", "lifetime-ends", "one"})
                if (rows_with_[weak].contains(row) &&
                    std::find(chosen.begin(), chosen.end(), weak) == chosen.end())
                    return false;
            return std::all_of(chosen.begin(), chosen.end(),
                               [&](auto const& word) { return has(row, word); });
        };
        auto const firsts = alternatives(chosen.front());
        return std::any_of(firsts.begin(), firsts.end(), [&](std::string const& first) {
            return std::any_of(rows_with_[first].begin(), rows_with_[first].end(), counts);
        });
    }

    // Tries random values for the tables that the combination leaves open.
    static std::optional<Row> valid_row_with(Words const& chosen) {
        static auto const tables = table_words();
        SeededDice dice(1);
        for (int attempt = 0; attempt < 300; ++attempt) {
            Row row{.state = State::unreachable, .load = Load::few};
            // The state, the traffic, the path, both kinds of replicas, and the routes.
            for (std::size_t const open : {0U, 2U, 3U, 4U, 5U, 6U})
                if (attempt > 0 && dice.percent(70))
                    set_value(row, tables[open][open == 0 ? 1 + dice.below(tables[0].size() - 1)
                                                          : dice.below(tables[open].size())]);
            for (auto const& word : chosen) {
                auto const words = alternatives(word);
                EXPECT_TRUE(set_value(row, words[dice.below(words.size())])) << word;
            }
            if (is_valid(row)) return row;
        }
        return std::nullopt;
    }

    std::map<std::string, std::set<std::size_t>> rows_with_;
    std::size_t count_ = 0;
};

TEST_F(Covering, EachMainStateMeetsEachFaultInBothDirections) {
    require({table(1),
             {"delayed", "unreachable", "unacknowledged", "out-of-order", "held-at-forwarder"},
             directions});
}

// A broker without mirroring must decline every row that has a mirror or a listener.
TEST_F(Covering, EachStateMeetsEachFaultWithoutReplicas) {
    require({table(1), table(0), {"single-initiator"}, {"single-target"}});
}

TEST_F(Covering, ARouteChangesWhileAnotherDatabaseUsesItsName) {
    require({{"same-route-names"}, {"route-dropped-at-sender", "route-dropped-at-receiver"}, directions});
    require({{"same-route-names"}, {"misrouted-at-sender", "misrouted-at-receiver"}});
}

TEST_F(Covering, EachPairOfCoreValuesOccurs) {
    // Large loads and long faults are costly, and a single message adds nothing to a few.
    auto const cheap = [](std::size_t index) {
        auto words = table(index);
        for (auto const* costly : {"one", "crowd", "burst", "long"}) std::erase(words, costly);
        return words;
    };
    for (std::size_t first = 0; first < core_tables; ++first)
        for (auto second = first + 1; second < core_tables; ++second) require({cheap(first), cheap(second)});
    require({table(0), {"one"}});
}

TEST_F(Covering, EachStateMeetsLongFaultsAndLargeLoads) {
    require({{"long"}, states, directions});
    require({{"crowd", "burst"}, table(0)});
    // A burst fills the send window. No valid row has one in a loop.
    require({{"burst"},
             {"unreachable"},
             at("sender",
                joined(stops, {"link-down", "new-broker", "route-dropped", "route-expired", "misrouted"}))});
    require({{"burst"}, {"out-of-order"}, at("receiver", {"restart", "crash-failover", "move"})});
}

TEST_F(Covering, FaultsOverlapWhereMessagesWait) {
    for (auto const& [place, state] : waiting_at) {
        auto const others = Words{"link-down", "new-broker", "route-dropped"};
        require({{"within"}, {state}, at(place, stops), then_at(place, joined(stops, others))});
        require({{"within"},
                 {state},
                 at(place, joined(others, {"route-expired", "misrouted", "loop"})),
                 then_at(place, stops)});
        require({{"across"}, {state}, at(place, reloads), then_at(place, {"disable", "route-dropped"})});
        require({{"across"}, {state}, at(place, {"disable"}), then_at(place, reloads)});
        for (auto const& elsewhere : waiting_at)
            if (elsewhere.first != place)
                require({{"within"},
                         {state},
                         at(place, {"restart", "move", "disable"}),
                         then_at(elsewhere.first, {"restart", "crash-failover"})});
    }
}

TEST_F(Covering, LifetimesAndRequestsEndDuringFaults) {
    for (auto const& [place, state] : waiting_at) {
        require({{"lifetime-ends"}, at(place, reloads), table(2)});
        require({{"lifetime-ends"}, {"within"}, {state}, at(place, joined(stops, {"link-down"}))});
    }
    require({{"requesting"}, {"within", "across"}, at("sender", joined(stops, {"new-broker"}))});
}

TEST_F(Covering, EndsAndPinsMeetLaterReloads) {
    for (auto const* place : {"sender", "receiver"}) {
        require({{"lifetime-ends"}, {"within", "afterwards"}, then_at(place, reloads)});
        require({{"afterwards"}, at(place, {"new-broker"}), then_at(place, reloads)});
        require({{"afterwards"}, {"rival-target"}, {"established"}, then_at(place, reloads)});
    }
    require({{"outrun"}, {"within", "afterwards"}, then_at("sender", reloads)});
}

TEST_F(Covering, WaitingMessagesMeetActivityAndManyPeers) {
    require({{"trickle", "route-churn"}, states, directions});
    require({{"twin-trickle", "neighbor-trickle", "route-renewals", "new-conversations", "reverse-trickle",
              "flapping"},
             states});
    require({{"fan-out"},
             {"delayed", "unreachable", "unacknowledged", "held-at-forwarder", "delayed-in-transit"},
             directions});
    require({{"fan-out"}, {"unreachable"}, at("sender", {"restart", "crash-failover", "move"})});
    require({{"fan-out"}, {"requesting", "mirrored-target"}});
}

TEST_F(Covering, AddressesAndIdleDaysOccur) {
    require({{"shared-host"},
             {"unreachable", "held-at-forwarder"},
             {"direct", "forwarder", "two-forwarders"},
             table(5)});
    require({{"similar-hosts", "named-target", "longest-lifetime"}, {"direct", "forwarder"}, directions});
    require({{"idle-day"}, {"unreachable", "unacknowledged"}, {"established", "replies"}});
}

TEST_F(Covering, StaleStateAndShortcutsAreExposed) {
    require({{"route-extension"}, {"direct", "forwarder"}, directions});
    require({{"local-route"}, {"one-instance"}, {"move-at-sender", "move-at-receiver"}, directions});
    require({{"msdb-disabled"}, {"direct", "forwarder"}, directions});
    require({{"lifetime-ends"},
             {"no-fault"},
             {"held-at-forwarder", "delayed-in-transit"},
             {"dozen"},
             directions});
}

TEST(Rows, ListedIdsAreValidAndUnique) {
    std::set<std::string> seen;
    for (auto const& id : listed_ids()) {
        EXPECT_TRUE(row_with_id(id)) << id;
        EXPECT_TRUE(seen.insert(id).second) << id;
    }
    EXPECT_GT(seen.size(), 800U);
}

TEST(Rows, EachValueIsInAListedRow) {
    std::set<std::string_view> listed;
    for (auto const& id : listed_ids())
        for (auto const word : words_of(row_with_id(id).value())) listed.insert(word);
    for (auto const& words : table_words())
        for (auto const word : words) EXPECT_TRUE(listed.contains(word)) << "no row in rows.txt has " << word;
}

// Each member of a row takes one byte, except for the two faults.
TEST(Rows, EachMemberHasATable) { EXPECT_EQ(sizeof(Row), table_words().size() - 2 + 2 * sizeof(Fault)); }

TEST(Rows, NoWordIsInTwoTables) {
    std::set<std::string_view> seen;
    for (auto const& words : table_words())
        for (auto const word : words) EXPECT_TRUE(seen.insert(word).second) << word;
}

TEST(Rows, AnIdOmitsPlainValuesAndHasOneSpelling) {
    Row const row{.state = State::out_of_order,
                  .fault = {FaultKind::move, Place::receiver},
                  .traffic = Traffic::replies,
                  .load = Load::burst};
    EXPECT_EQ(id_of(row), "derived/timelines/out-of-order/move-at-receiver+replies+burst");
    EXPECT_EQ(row_with_id(id_of(row)), row);
    for (std::string const rest :
         {"", "idle", "idle/no-fault+", "idle/no-fault+direct", "idle/no-fault+few+replies",
          "idle/no-fault+few+few", "idle/flood", "idle/failover-at-sender", "outrun/no-fault"})
        EXPECT_FALSE(row_with_id("derived/timelines/" + rest)) << rest;
}

TEST(Rows, EveryRowSimplifiesToThePlainOne) {
    SeededDice dice(3);
    for (int i = 0; i < 30; ++i) {
        auto row = draw_row(dice, Size::any);
        for (auto next = simpler(row); !next.empty(); next = simpler(row))
            row = next[dice.below(next.size())];
        EXPECT_EQ(row, Row()) << id_of(row);
    }
}

}  // namespace
}  // namespace ssbroute::generation::rows::rows_test
