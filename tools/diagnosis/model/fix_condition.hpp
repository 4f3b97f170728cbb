// The conditions that an executable fix must meet.
#pragma once

#include <cstdint>

namespace ssbroute::diagnosis {

/// Each has the number of its rule in fixes/grading.hpp, and the file that checks it.
enum class Condition : std::uint8_t {
    established,        ///< 1: fixes/link_rule.cpp
    needs_no_decision,  ///< 2: fixes/dba_decisions.cpp
    unambiguous,        ///< 2: fixes/link_rule.cpp
    effective,          ///< 3: planner/trip_check.cpp
    harmless,           ///< 3: fixes/harm.cpp
    runnable,           ///< 3: fixes/change_check.cpp
    verifiable,         ///< 4, and the input suffices to check the others: fixes/change_check.cpp
};

}  // namespace ssbroute::diagnosis
