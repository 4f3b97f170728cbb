// Reuses lists between runs of one scenario. It contains no rule, and reviewers can skip it.
#pragma once

#include <cstddef>
#include <span>
#include <stdexcept>
#include <utility>
#include <variant>
#include <vector>

#include "model/instance.hpp"
#include "model/route.hpp"
#include "routing/arbiter.hpp"

namespace ssbroute::routing {

/// Owns the lists that one run computes.
///
/// The oracle runs a scenario once for each alternative, so filtering n routes in each of n runs would take
/// quadratic time. A run is determined by the arbiter's replies. The cache therefore logs replies and lists
/// in the order in which they occur, and returns the previous run's lists until a reply differs.
class ListCache final : public Arbiter {
public:
    using Log = std::vector<std::variant<std::size_t, std::vector<Route>, std::vector<std::vector<Route>>,
                                         std::vector<Database const*>>>;

    /// `previous` must come from a run of the same scenario.
    explicit ListCache(Arbiter& arbiter, Log previous = {}) : arbiter_(arbiter), log_(std::move(previous)) {}

    std::size_t pick(Rule rule, std::size_t alternatives) override {
        return log_reply(arbiter_.pick(rule, alternatives));
    }
    AnswerNumber answer(Reading reading) override { return log_reply(arbiter_.answer(reading)); }

    /// A view of the result of `compute`, valid until the run ends. Throws std::logic_error if `compute` asks
    /// the arbiter or computes another list, because a later run skips it and would misread the log.
    template <typename Compute>
    auto list(Compute compute) {
        reject_nested_call();
        if (position_ == log_.size()) {
            is_computing_ = true;
            log_.emplace_back(compute());
            is_computing_ = false;
        }
        auto const& result = std::get<decltype(compute())>(log_[position_++]);
        return std::span(result);
    }

    /// Ends the run.
    Log take_log() { return std::move(log_); }

private:
    void reject_nested_call() const {
        if (is_computing_)
            throw std::logic_error(
                "the condition or key of a cached list asked the arbiter or computed another list; "
                "do that before calling Decision::filter");
    }

    template <typename Reply>
    Reply log_reply(Reply reply) {
        reject_nested_call();
        if (position_ == log_.size() || std::get<std::size_t>(log_[position_]) != reply) {
            log_.resize(position_);
            log_.emplace_back(std::size_t{reply});
        }
        ++position_;
        return reply;
    }

    Arbiter& arbiter_;
    Log log_;
    std::size_t position_ = 0;
    bool is_computing_ = false;
};

}  // namespace ssbroute::routing
