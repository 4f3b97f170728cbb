#include "delivery/judge/judge.hpp"

#include <utility>

#include "delivery/judge/delivery_validator.hpp"
#include "delivery/judge/step_validator.hpp"
#include "delivery/timeline/path_arbiter.hpp"

namespace ssbroute::delivery {
namespace {

Check failed_check(Check::Verdict verdict, std::size_t place, judge::Violation violation) {
    return {verdict,
            place,
            std::move(violation.instead),
            std::move(violation.rules),
            std::move(violation.reason),
            violation.lacks_copy,
            violation.is_undecided};
}

// Past the limit of ways, neither a violation nor its absence is certain.
std::optional<judge::Violation> unless_past_limit(judge::Validator const& validator,
                                                  std::optional<judge::Violation> violation) {
    if (!validator.decisions().is_past_limit()) return violation;
    return judge::Violation{
        .rules = {}, .reason = "cannot tell, because " + too_many_ways_text(), .is_undecided = true};
}

std::unique_ptr<judge::Validator> validator_for(Timeline const& timeline, ProfileOverTime const& profile,
                                                JudgeOptions options) {
    auto const context = std::make_shared<judge::Context>(timeline, profile, options.timing);
    return options.level == Level::steps && options.checks != Checks::deliveries
               ? judge::step_validator(context, options.checks)
               : judge::delivery_validator(context, options.level);
}

}  // namespace

Judge::Judge(Timeline const& timeline, ProfileOverTime const& profile, JudgeOptions options)
    : validator_(validator_for(timeline, profile, options)) {}
Judge::Judge(Judge const& other)
    : validator_(other.validator_->clone()), place_(other.place_), check_(other.check_) {}
Judge::~Judge() = default;

bool Judge::accept_step(Observation const& step) {
    if (check_) return false;
    if (auto violation = unless_past_limit(*validator_, validator_->accept(step)))
        check_ = failed_check(Check::Verdict::not_permitted, place_, std::move(*violation));
    ++place_;
    return !check_;
}

Check Judge::finish() {
    if (check_) return *check_;
    auto violation = unless_past_limit(*validator_, validator_->finish());
    check_ = violation ? failed_check(Check::Verdict::incomplete, place_, std::move(*violation))
                       : Check{Check::Verdict::permitted, place_};
    return *check_;
}

std::optional<Coverage> Judge::coverage() {
    if (finish().verdict != Check::Verdict::permitted) return std::nullopt;
    return judge::coverage_of(*validator_);
}

std::size_t Judge::work() const {
    constexpr std::size_t work_per_step = 20;
    return validator_->chronology().work() + work_per_step * place_;
}

Check check(Timeline const& timeline, ProfileOverTime const& profile, History const& history,
            JudgeOptions options) {
    Judge judge(timeline, profile, options);
    for (auto const& step : history)
        if (!judge.accept_step(step)) break;
    return judge.finish();
}

}  // namespace ssbroute::delivery
