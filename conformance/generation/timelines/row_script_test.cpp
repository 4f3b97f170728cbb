// Plays rows in the simulator, to show that each one does what its id says.
#include "conformance/generation/timelines/row_script.hpp"

#include <algorithm>
#include <cstddef>
#include <gtest/gtest.h>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <variant>

#include "conformance/generation/conventions.hpp"
#include "delivery/simulation/histories.hpp"

namespace ssbroute::generation::rows::row_script_test {
namespace {

using namespace delivery;
using enum ObservationKind;

class Played {
public:
    Played(Row const& row, Pace const& pace) : row_(row), timeline_(timeline_of(row, pace)) {
        sample(timeline_, 0, {}, [&](Observation const& one) { history_.push_back(one); });
    }

    void expect_named_state() const {
        // The first message that the sender sends after the warm-up.
        std::string const message = row_.traffic == Traffic::replies ? "c-r55" : "c-m55";
        auto const fault_time =
            timeline_.start().after_seconds(first_fault_at + (row_.pause == Pause::idle_day ? 90'000 : 0));
        History early;
        std::copy_if(history_.begin(), history_.end(), std::back_inserter(early),
                     [&](Observation const& one) { return one.at < fault_time && one.message == message; });
        ASSERT_FALSE(early.empty());
        auto const has = [&](ObservationKind kind, bool is_at_sender) {
            return std::any_of(early.begin(), early.end(), [&](Observation const& one) {
                return one.kind == kind && one.part == Part::message &&
                       (one.instance == early.front().instance) == is_at_sender;
            });
        };
        auto const is_blocked = [&](bool is_at_sender) {
            return has(unreachable, is_at_sender) || has(no_answer, is_at_sender);
        };
        auto const any = [&](ObservationKind kind, std::string const& prefix) {
            return std::any_of(history_.begin(), history_.end(), [&](Observation const& one) {
                return one.at < fault_time && one.kind == kind && one.message.starts_with(prefix);
            });
        };
        EXPECT_EQ(any(deliver, message), row_.state == State::idle || row_.state == State::unacknowledged);
        EXPECT_EQ(std::any_of(early.begin(), early.end(), confirms_delivery), row_.state == State::idle);
        switch (row_.state) {
            case State::idle:
            case State::unacknowledged: break;
            case State::delayed: EXPECT_TRUE(has(delay, true) && !has(request_route, true)); break;
            case State::requesting: EXPECT_TRUE(has(delay, true) && any(request_route, "")); break;
            case State::unreachable: EXPECT_TRUE(is_blocked(true) && !has(send, true)); break;
            case State::out_of_order: EXPECT_TRUE(any(hold, "c-")); break;
            case State::held_at_forwarder: EXPECT_TRUE(is_blocked(false)); break;
            case State::delayed_in_transit: EXPECT_TRUE(has(delay, false)); break;
            case State::count: FAIL();
            case State::outrun: EXPECT_TRUE(is_blocked(false) && any(pin, "c-m92")); break;
        }
    }

    // A row must not leave an obstacle behind, which would excuse a broker that loses a message.
    void expect_final_delivery() const {
        std::set<std::string> undelivered;
        bool const has_new_broker =
            row_.fault.kind == FaultKind::new_broker || row_.second.kind == FaultKind::new_broker;
        // Before the pin, a rival can get the later messages of a conversation without its first.
        bool const can_split = row_.routes == Routes::rival_target && row_.traffic == Traffic::first_messages;
        for (auto const& event : timeline_.events()) {
            auto const* sent = std::get_if<SendMessage>(&event.kind);
            if (sent == nullptr) continue;
            auto const& conversation = timeline_.conversations()[sent->conversation];
            bool const may_end = has_new_broker || can_split ||
                                 (row_.lifetime == Lifetime::ends && conversation.id.starts_with('c'));
            // The target cannot reply before a message has reached it.
            bool const may_lack_sender =
                row_.traffic == Traffic::first_messages && sent->sent_by == SentBy::target;
            if (conversation.id == "later" || !(may_end || may_lack_sender))
                undelivered.insert(sent->count ? sent->message + "-" + std::to_string(*sent->count)
                                               : sent->message);
        }
        for (auto const& one : history_)
            if (one.kind == deliver) undelivered.erase(one.message);
        EXPECT_EQ(undelivered, std::set<std::string>());
    }

    void expect_named_faults() const {
        for (auto const fault : {row_.fault, row_.second}) {
            switch (fault.kind) {
                case FaultKind::none: break;
                case FaultKind::restart: EXPECT_TRUE(has_event<InstanceReach>()); break;
                case FaultKind::link_down: EXPECT_TRUE(has_event<LinkReach>()); break;
                case FaultKind::failover: EXPECT_TRUE(has_event<RoleChanged>()); break;
                case FaultKind::crash_failover:
                    EXPECT_TRUE(has_event<RoleChanged>() && has_event<InstanceReach>());
                    break;
                case FaultKind::move: EXPECT_TRUE(has_event<DatabaseMoved>()); break;
                case FaultKind::disable: EXPECT_TRUE(has_event<BrokerChanged>()); break;
                case FaultKind::new_broker: EXPECT_TRUE(has_event<IdentifierChanged>()); break;
                case FaultKind::route_dropped: EXPECT_TRUE(has_event<RouteDropped>()); break;
                default: EXPECT_TRUE(has_event<RouteAltered>() || has_event<RouteCreated>());
            }
        }
        EXPECT_EQ(convention_of(timeline_), "") << "the case would be optional";
    }

private:
    template <typename Kind>
    [[nodiscard]] bool has_event() const {
        return std::any_of(timeline_.events().begin(), timeline_.events().end(),
                           [](Event const& one) { return std::holds_alternative<Kind>(one.kind); });
    }

    Row row_;
    Timeline timeline_;
    History history_;
};

void check_row(Row const& row, Pace const& pace = {}) {
    SCOPED_TRACE(id_of(row));
    Played const played(row, pace);
    played.expect_named_state();
    played.expect_named_faults();
    played.expect_final_delivery();
}

// The first listed row of each state that has a small load.
std::map<State, Row> row_for_each_state() {
    std::map<State, Row> found;
    for (auto const& id : listed_ids())
        if (auto const row = row_with_id(id).value(); row.load <= Load::few) found.emplace(row.state, row);
    return found;
}

TEST(EveryRow, ReachesItsStateAndFinallyDelivers) {
    for (auto const& id : listed_ids()) check_row(row_with_id(id).value());
}

TEST(RowScript, ReachesEachStateWithOtherTimers) {
    auto const found = row_for_each_state();
    ASSERT_EQ(found.size(), table_words().front().size());
    for (auto const& [state, row] : found) {
        check_row(row, {200, {.match_again_after = 20, .resend_after = {7, 200}}});
        check_row(row, {64, {.resend_after = {5, 30}}});
    }
}

TEST(RowScript, BuildsRandomRows) {
    SeededDice dice(2);
    for (int i = 0; i < 40; ++i) {
        auto const row = draw_row(dice, Size::any);
        EXPECT_EQ(timeline_of(row).conversations().front().id, "c") << id_of(row);
    }
}

}  // namespace
}  // namespace ssbroute::generation::rows::row_script_test
