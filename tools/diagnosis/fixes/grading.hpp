// The policy for executable fixes:
//
// 1. An executable fix only completes a link that the input establishes between two given databases. It
//    adds the one missing route, renews a route, corrects a route's service name, or starts an endpoint or
//    forwarding.
// 2. Changing a route's address or identifier, or enabling a broker, is the DBA's decision. So is a fix
//    that depends on such a change, or for which two databases qualify.
// 3. An executable fix must work, harm no other message, and be able to run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "diagnosis/model/fix_script.hpp"

namespace ssbroute::diagnosis {

/// The parts of the policy, each with its sentence and the file that checks it.
enum class Condition : std::uint8_t {
    established,        ///< 1: link_rule.cpp
    needs_no_decision,  ///< 2: dba_decisions.cpp
    unambiguous,        ///< 2: link_rule.cpp
    effective,          ///< 3: planner/trip_check.cpp
    harmless,           ///< 3: harm.cpp
    runnable,           ///< 3: change_check.cpp
    verifiable,         ///< the input suffices to check the others: change_check.cpp
};

/// A condition that a fix fails, and why.
struct Objection {
    Condition condition = Condition::effective;
    std::string sentence;
    /// Empty if the condition's usual question applies.
    std::string question = {};
};

/// Makes the fix executable if there is no objection, and otherwise states the objection in its note.
void grade(sql::Fix& fix, std::optional<Objection> const& objection);

void add_note(sql::Fix& fix, std::string_view note);

/// For a statement with a placeholder, which is never executable.
void ask_for_value(sql::Fix& fix, std::string_view how);

}  // namespace ssbroute::diagnosis
