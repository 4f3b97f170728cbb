#include "delivery/judge/order_search.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "delivery/judge/log_merge.hpp"

namespace ssbroute::delivery {
namespace {

using judge::Chronology;

// Copying a judge takes about as long as judging this fraction of its steps.
constexpr std::size_t steps_per_copied_step = 50;

// The state that a step shares with steps at other instances.
struct Footprint {
    std::optional<judge::MessageKey> message = std::nullopt;
    // The conversation and database of an arrival. Two principals share the order of their deliveries.
    std::optional<std::pair<std::size_t, DatabaseNumber>> stream = std::nullopt;

    [[nodiscard]] bool overlaps(Footprint const& other) const {
        return (message && message == other.message) || (stream && stream == other.stream);
    }
};

Footprint footprint_of(Chronology const& time, Observation const& step, Level level) {
    auto const message = time.message(step.message);
    auto const instance = time.instance(step.instance);
    if (!message || !instance || (level == Level::deliveries && step.kind != ObservationKind::deliver))
        return {};
    if (entry(step.kind).object != "database") return {message};
    auto const database = time.network(time.view_at(step.at)).database({*instance, step.object});
    if (!database) return {message};
    return {message, std::pair(time.send(*message).conversation, *database)};
}

// A depth-first search for an order of a window's steps in which the judge accepts the rejected one. Only
// steps that overlap a suspect are reordered for their own sake. Sleep sets skip equivalent orders.
class WindowSearch {
public:
    // `start` has judged the `before` steps that precede the window. It accepts the window up to `rejected`.
    struct Window {
        Judge const& start;
        std::size_t before;
        std::span<std::size_t const> positions;
        std::size_t rejected;
    };

    WindowSearch(Chronology const& time, History const& logs, Level level, Window window, std::size_t& budget)
        : time_(time), window_(window), budget_(budget) {
        std::map<std::string_view, std::size_t> last_of_instance;
        for (auto const position : window.positions) {
            auto const& step = logs[position];
            auto const [last, is_first] = last_of_instance.try_emplace(step.instance, steps_.size());
            if (is_first)
                heads_.insert(steps_.size());
            else
                steps_[std::exchange(last->second, steps_.size())].next = steps_.size();
            steps_.push_back({&step, footprint_of(time, step, level)});
        }
        spend(steps_.size());
        for (std::size_t i = 0; i < window.rejected; ++i) take(i);
        asleep_[window.rejected] = path_.size();
        suspect(window.rejected);
    }

    // On success, `judge` has accepted the rejected step, all earlier ones, and possibly some later ones.
    bool run(std::optional<Judge>& judge) {
        bool is_current = false;
        while (!heads_.empty() && *heads_.begin() <= window_.rejected) {
            auto const head = next_head();
            if (!head) {
                is_current = false;
                if (!backtrack()) return false;
                continue;
            }
            is_cut_short_ = budget_ == 0;
            if (is_cut_short_) return false;
            if (!is_current) replay(judge);
            spend(1);
            is_current = judge->accept_step(*steps_[*head].step);
            if (is_current) {
                take(*head);
                continue;
            }
            asleep_[*head] = path_.size();
            // The step does not just wait for its cause, so this order has moved the problem to it.
            if (*head < window_.rejected && !judge->finish().lacks_copy) suspect(*head);
        }
        return true;
    }

    [[nodiscard]] bool is_cut_short() const { return is_cut_short_; }
    [[nodiscard]] std::size_t accepted() const { return path_.size(); }
    // The positions of the accepted steps, and then of the others.
    [[nodiscard]] std::vector<std::size_t> order() const {
        std::vector<std::size_t> result;
        result.reserve(steps_.size());
        for (auto const& move : path_) result.push_back(window_.positions[move.step]);
        for (std::size_t i = 0; i < steps_.size(); ++i)
            if (!steps_[i].is_taken) result.push_back(window_.positions[i]);
        return result;
    }

private:
    struct Step {
        Observation const* step;
        Footprint footprint;
        // The next step of its instance.
        std::optional<std::size_t> next = std::nullopt;
        bool is_taken = false;
    };
    // The steps that wait for a dependent one, with the length of the path that rejected each, or
    // `postponed`.
    using Sleepers = std::map<std::size_t, std::size_t>;
    static constexpr std::size_t postponed = std::numeric_limits<std::size_t>::max();
    struct Move {
        std::size_t step;
        Sleepers asleep_before;
    };

    void spend(std::size_t steps) { budget_ -= std::min(budget_, steps); }

    [[nodiscard]] bool are_dependent(std::size_t one, std::size_t other) const {
        return steps_[one].footprint.overlaps(steps_[other].footprint) &&
               steps_[one].step->instance != steps_[other].step->instance;
    }

    void suspect(std::size_t step) {
        for (std::size_t i = 0; i < steps_.size(); ++i)
            if (steps_[i].footprint.overlaps(steps_[step].footprint)) movable_.insert(i);
    }

    // A rejected step gets another try once no other can move, because its cause can belong to another
    // message.
    [[nodiscard]] std::optional<std::size_t> next_head() const {
        for (auto const head : heads_)
            if (!asleep_.contains(head)) return head;
        for (auto const& [step, length] : asleep_)
            if (length < path_.size()) return step;
        return std::nullopt;
    }

    void take(std::size_t step) {
        path_.push_back({step, asleep_});
        steps_[step].is_taken = true;
        heads_.erase(step);
        if (auto const next = steps_[step].next) heads_.insert(*next);
        std::erase_if(asleep_,
                      [&](auto const& one) { return one.first == step || are_dependent(one.first, step); });
    }

    [[nodiscard]] bool can_be_overtaken(std::size_t step) const {
        return movable_.contains(step) &&
               std::any_of(movable_.begin(), movable_.end(), [&](std::size_t other) {
                   return !steps_[other].is_taken && are_dependent(step, other) &&
                          steps_[other].step->at <= time_.latest(steps_[step].step->at);
               });
    }

    // Returns to the last step that a dependent one can overtake, and postpones it.
    bool backtrack() {
        // This order permits the rejected step, but has moved the problem to another.
        if (steps_[window_.rejected].is_taken)
            for (auto const& [step, length] : asleep_)
                if (length != postponed && step < window_.rejected) suspect(step);
        while (!path_.empty()) {
            auto const step = path_.back().step;
            asleep_ = std::move(path_.back().asleep_before);
            path_.pop_back();
            steps_[step].is_taken = false;
            if (auto const next = steps_[step].next) heads_.erase(*next);
            heads_.insert(step);
            if (!can_be_overtaken(step)) continue;
            asleep_[step] = postponed;
            return true;
        }
        return false;
    }

    // A judge cannot undo a step, even a rejected one.
    void replay(std::optional<Judge>& judge) {
        judge.emplace(window_.start);
        for (auto const& move : path_) judge->accept_step(*steps_[move.step].step);
        spend(window_.before / steps_per_copied_step + path_.size());
    }

    Chronology const& time_;
    Window window_;
    std::size_t& budget_;
    bool is_cut_short_ = false;
    std::vector<Step> steps_;
    // Indices into `steps_`: each instance's next step, and the steps that overlap a suspect.
    std::set<std::size_t> heads_;
    std::set<std::size_t> movable_;
    std::vector<Move> path_;
    Sleepers asleep_;
};

void leave_undecided(Check& check) {
    check.is_undecided = true;
    check.reason = fmt::format(
        "cannot tell whether /history/{} is permitted: the logs have too many orders to search, and the "
        "likeliest breaks {} ({}); lower --tolerance, or list the steps in causal order and omit "
        "--merge-logs",
        check.place, fmt::join(check.rules, ", "), check.reason);
}

}  // namespace

JudgedLogs judge_logs(Timeline const& timeline, ProfileOverTime const& profile, History const& logs,
                      JudgeOptions options, std::size_t budget) {
    Chronology const time(timeline, options.timing);
    auto order = judge::causal_order(time, logs);
    auto const time_at = [&](std::size_t place) { return logs[order[place]].at; };
    // A step that waits for its cause can follow later ones, so a window ends only where no early step is
    // left.
    std::vector earliest_from(order.size() + 1, never());
    for (auto place = order.size(); place-- > 0;)
        earliest_from[place] = std::min(time_at(place), earliest_from[place + 1]);
    // The checkpoint follows only as far as the window of the last rejection.
    Judge checkpoint(timeline, profile, options);
    std::size_t begin = 0;
    std::size_t end = 0;
    std::optional judge(checkpoint);
    for (std::size_t next = 0; next < order.size();) {
        if (judge->accept_step(logs[order[next]])) {
            ++next;
            continue;
        }
        JudgedLogs rejection{.check = judge->finish(), .work = judge->work()};
        rejection.check.place = order[next];
        for (; time_at(begin) < time.earliest(time.earliest(time_at(next))); ++begin)
            checkpoint.accept_step(logs[order[begin]]);
        end = std::max(end, next + 1);
        while (end < order.size() && earliest_from[end] <= time.latest(time_at(next))) ++end;
        auto const window = std::span(order).subspan(begin, end - begin);
        WindowSearch search(time, logs, options.level, {checkpoint, begin, window, next - begin}, budget);
        if (!search.run(judge)) {
            if (search.is_cut_short()) leave_undecided(rejection.check);
            return rejection;
        }
        auto const found = search.order();
        std::copy(found.begin(), found.end(), window.begin());
        next = begin + search.accepted();
    }
    return {.check = judge->finish(), .coverage = judge->coverage(), .work = judge->work()};
}

}  // namespace ssbroute::delivery
