#include "support/runner.hpp"

#include <exception>
#include <optional>
#include <sstream>
#include <utility>

#include "support/counterexample.hpp"
#include "test_support/shares.hpp"

namespace ssbroute::testing {
namespace {

using rc::detail::CaseResult;

CaseResult run_once(void (*check)(Interest&), Interest& interest) {
    current_run() = {};
    try {
        check(interest);
        return {CaseResult::Type::Success};
    } catch (CaseResult const& result) {
        return result;
    } catch (std::exception const& error) {
        return {CaseResult::Type::Failure, std::string("Exception: ") + error.what()};
    }
}

}  // namespace

PropertyResult run_property(void (*check)(Interest&), rc::detail::TestParams const& parameters, AtLeast share,
                            rc::detail::TestMetadata const& metadata) {
    test::Share const claim{"the property's situation", share.percent};
    std::optional<std::string> failed_at;
    Counterexample smallest;
    auto const run = [&] {
        Interest interest;
        auto verdict = run_once(check, interest);
        if (verdict.type != CaseResult::Type::Failure) {
            if (interest.occurred()) RC_TAG(claim.situation);
            return verdict;
        }
        // Shrinking must not drift to another failure, such as an input that is no longer valid.
        auto const location = verdict.description.substr(0, verdict.description.find('\n'));
        if (failed_at.value_or(location) != location) return CaseResult(CaseResult::Type::Discard);
        failed_at = location;
        smallest = std::move(current_run());
        return verdict;
    };
    auto const checked = test::check_with_shares(rc::detail::toProperty(run), {claim}, parameters, metadata);
    if (rc::detail::SuccessResult success{}; checked.match(success))
        return {success.numSuccess, claim.count_in(success), ""};
    std::ostringstream message;
    if (rc::detail::FailureResult failure{}; checked.match(failure))
        message << "Falsified in run " << failure.numSuccess + 1 << ", at " << failure.description << '\n'
                << smallest.text();
    else if (rc::detail::Error error; checked.match(error))
        message << error.description;
    else
        rc::detail::printResultMessage(checked, message);
    return {.failure = message.str()};
}

}  // namespace ssbroute::testing
