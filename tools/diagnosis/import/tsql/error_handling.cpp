#include "diagnosis/import/tsql/error_handling.hpp"

#include <utility>

namespace ssbroute::formats {

bool ErrorHandling::report(Prospect const& prospect, Place const& at) {
    for (auto const& one : prospect.complaints) report(one.at(at), one.ends_batch);
    if (prospect.may_fail) {
        may_fail(*prospect.may_fail, prospect.may_end_batch);
        may_end_batch(at, prospect.may_end_batch);
    }
    return !has_error(prospect.complaints);
}

void ErrorHandling::report(Reported remark, bool is_drop) {
    if (remark.weight() != Severity::error) return remarks_.add(std::move(remark));
    auto const at = remark.place;
    if (paths_.doubt() != nullptr) remark.certainty = Certainty::assumed;
    record(std::move(remark));
    fail(at, is_drop);
    may_end_batch(at, is_drop);
}

void ErrorHandling::record(Reported error) {
    if (catch_block_)
        caught_.push_back(std::move(error));
    else
        remarks_.add(std::move(error));
}

void ErrorHandling::fail(Place const& at, bool is_drop) {
    if (aborts(is_drop)) session_.may_abort(at, is_in_try());
    batches_with_error_ = 2;
    if (paths_.doubt() == nullptr) ++failures_;
    if (catch_block_) return paths_.jump(*catch_block_, {at, "an error"});
    if (paths_.doubt() != nullptr && !may_have_failed_) may_have_failed_ = *paths_.doubt();
    if (paths_.doubt() == nullptr && !failed_at_) failed_at_ = at;
}

void ErrorHandling::may_fail(Doubt const& cause, bool is_drop) {
    if (aborts(is_drop)) session_.may_abort(cause.place, is_in_try());
    batches_with_error_ = 2;
    if (catch_block_) return paths_.fork(*catch_block_, cause);
    if (!may_have_failed_) may_have_failed_ = cause;
}

void ErrorHandling::may_end_batch(Place const& at, bool is_drop) {
    if (catch_block_ || !aborts(is_drop)) return;
    paths_.fork(batch_end_, {at, is_drop ? "the rest of the batch if this DROP fails"
                                         : "an error after SET XACT_ABORT ON"});
}

void ErrorHandling::run_try(Place const& at, std::function<void()> const& tried,
                            std::function<void()> const& caught) {
    auto const handler = paths_.new_target();
    auto const end = paths_.new_target();
    auto const outer_handler = std::exchange(catch_block_, handler);
    auto outer_errors = std::exchange(caught_, {});
    tried();
    catch_block_ = outer_handler;
    auto errors = std::exchange(caught_, std::move(outer_errors));
    if (!paths_.is_awaited(handler)) return;
    paths_.jump(end, {at, "TRY"});
    paths_.arrive(handler);
    auto const failures = failures_;
    caught();
    // A CATCH block that raises an error has not handled the original one.
    for (auto& error : errors) {
        if (failures_ == failures)
            remarks_.add({error.place, Severity::note, "CATCH handles this: " + error.message});
        else
            record(std::move(error));
    }
    paths_.arrive(end);
}

void ErrorHandling::start_batch() {
    failed_at_.reset();
    may_have_failed_.reset();
    if (batches_with_error_ > 0) --batches_with_error_;
}

void ErrorHandling::end_batch() {
    if (on_error == OnError::ignore) return;
    if (may_have_failed_) paths_.fork(script_end_, *may_have_failed_);
    if (failed_at_)
        remarks_.add({*failed_at_, Severity::warning, "`:on error exit` stops the script after this batch"});
}

}  // namespace ssbroute::formats
