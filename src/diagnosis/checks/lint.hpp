// Faults and traps in routing tables.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "diagnosis/checks/finding.hpp"
#include "model/background.hpp"
#include "model/instance.hpp"
#include "model/message.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::diagnosis {

struct NamedInstance {
    std::string name;
    Instance instance;
    /// What was assumed of it, and what else is known.
    Background background = {};
    /// Messages that are known to be sent from it.
    std::vector<Message> messages = {};
};

struct LintOptions {
    /// A route that expires within so many seconds expires soon.
    std::int64_t soon = std::int64_t{7} * 86400;
    /// Kinds that are not told.
    std::vector<Kind> ignored = {};
};

/// Everything that is found at the time `now`: instance by instance, of each database by database, kind by
/// kind, then what shows only between instances. In time that grows linearly with the routes.
std::vector<Finding> lint(std::span<NamedInstance const> instances, UtcTime now,
                          LintOptions const& options = {});

}  // namespace ssbroute::diagnosis
