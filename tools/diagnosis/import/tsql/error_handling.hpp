// The consequences of an error for the rest of a script: TRY, XACT_ABORT and `:on error exit`.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "diagnosis/import/tsql/session.hpp"

namespace ssbroute::formats {

class ErrorHandling {
public:
    /// The arguments must outlive it. The targets are the ends of the current batch and of the script.
    ErrorHandling(Session& session, Paths& paths, Remarks& remarks, Paths::Target batch_end,
                  Paths::Target script_end)
        : session_(session),
          paths_(paths),
          remarks_(remarks),
          batch_end_(batch_end),
          script_end_(script_end) {}

    /// Reports a statement's complaints, and follows its certain or possible error. Returns false if it
    /// certainly fails.
    bool report(Prospect const& prospect, Place const& at);
    /// An error that does not end the batch by itself. DROP of a missing object, `is_drop`, acts as if
    /// XACT_ABORT were on.
    void fail(Place const& at, bool is_drop = false);
    void may_fail(Doubt const& cause, bool is_drop = false);

    /// Runs a TRY block, and its CATCH block if an error can reach it.
    void run_try(Place const& at, std::function<void()> const& tried, std::function<void()> const& caught);
    [[nodiscard]] bool is_in_try() const { return catch_block_.has_value(); }
    /// Whether @@ERROR may be set.
    [[nodiscard]] bool has_recent_error() const { return batches_with_error_ > 0; }

    void start_batch();
    /// Applies `:on error exit`.
    void end_batch();
    [[nodiscard]] bool stops_script() const { return failed_at_ && on_error == OnError::exit; }

    OnError on_error = OnError::ignore;

private:
    void report(Reported remark, bool is_drop);
    void record(Reported error);
    [[nodiscard]] bool aborts(bool is_drop) const {
        return is_drop || session_.scope().options.aborts_on_error;
    }
    void may_end_batch(Place const& at, bool is_drop);

    Session& session_;
    Paths& paths_;
    Remarks& remarks_;
    Paths::Target batch_end_;
    Paths::Target script_end_;
    std::optional<Paths::Target> catch_block_;
    std::vector<Reported> caught_;          // the errors in the innermost TRY
    std::optional<Place> failed_at_;        // in this batch, outside TRY
    std::optional<Doubt> may_have_failed_;  // the same, if it is not certain
    std::size_t failures_ = 0;
    int batches_with_error_ = 0;  // counts down, because @@ERROR outlasts its batch
};

}  // namespace ssbroute::formats
