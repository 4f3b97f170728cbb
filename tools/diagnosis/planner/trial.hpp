// Applies the fixes that a batch of conversations proposes to a copy of the estate.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/planner/task.hpp"

namespace ssbroute::diagnosis {

/// An address that a fix has given to a route.
struct SuppliedAddress {
    /// The effect_key of the fix.
    std::string effect;
    Address address;
};

struct Trial {
    /// The estate after the fixes.
    Estate estate;
    std::vector<PlannedFix> fixes = {};
    /// The effect_key of each fix.
    std::set<std::string> effects = {};
    /// By table and route name.
    std::map<std::pair<Site, std::string>, SuppliedAddress> supplied_addresses = {};
    /// The tasks that proposed a fix, and those among them that are still blocked.
    Batch proposing = {};
    std::set<std::size_t> still_blocked = {};
    /// The known conversations that are blocked, but have no fix to try.
    Batch without_fix = {};
    /// For a task, the first of its fixes that only the DBA can decide on.
    std::map<std::size_t, sql::Change> dba_decisions = {};
    std::optional<Objection> objection = {};
};

/// Records in each task the causes and related conversations that it finds.
class TrialRunner {
public:
    /// `accepted` has the effect_key of each verified fix. The arguments must outlive this object.
    TrialRunner(Estate const& given, PlanOptions const& options, std::vector<Task>& tasks,
                std::set<std::string> const& accepted)
        : given_(given),
          options_(options),
          tasks_(tasks),
          accepted_(accepted),
          conversation_count_(tasks.size()) {}

    /// Applies proposed fixes until there are no new ones. This terminates because no effect is applied
    /// twice.
    Trial try_fixes(Estate const& start, Batch const& batch);

    /// Records the causes in the estate as it was given, which the accepted fixes would hide.
    void record_given_causes(Batch const& batch);

private:
    struct Round;

    bool examine(std::size_t index, Trial& trial, Round& round);
    bool examine(std::size_t index, RelatedConversation* related, Trial& trial, Round& round);
    bool propose(Diagnostic const& cause, Trial const& trial, Round& round) const;
    [[nodiscard]] bool is_ignored(std::size_t index, Diagnostic const& cause) const;

    Estate const& given_;
    PlanOptions const& options_;
    std::vector<Task>& tasks_;
    std::set<std::string> const& accepted_;
    std::size_t conversation_count_;
};

}  // namespace ssbroute::diagnosis
