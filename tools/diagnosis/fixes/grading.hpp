// The policy for executable fixes:
//
// 1. An executable fix only completes a link that the input establishes between two given databases. It
//    adds the one missing route, renews a route, corrects a route's service name, or starts an endpoint or
//    forwarding.
// 2. Changing a route's address or identifier, or enabling a broker, is the DBA's decision. So is a fix
//    that depends on such a change, or for which two databases qualify.
// 3. An executable fix must work, harm no other message, and be able to run.
// 4. A host that an executable fix introduces is a declared name of a given server. An assumed name never
//    picks one of several targets for a new route. Without a known message, either end may be the target.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/model/fix_condition.hpp"
#include "diagnosis/model/fix_script.hpp"

namespace ssbroute::diagnosis {

/// A condition that a fix fails, and why.
struct Objection {
    Condition condition = Condition::effective;
    std::string sentence;
    /// Empty if the condition's usual question applies.
    std::string question = {};
};

inline Objection objection_for(Doubt const& doubt) { return {Condition::verifiable, sentence(doubt)}; }

/// Makes the fix executable if there is no objection, and otherwise states the objection in its note.
void grade(sql::Fix& fix, std::optional<Objection> const& objection);

void add_note(sql::Fix& fix, std::string_view note);

/// The fix as a script shows it, with a note for each assumption.
sql::Fix with_assumptions(sql::Fix fix, std::vector<Doubt> const& assumptions);

/// For a statement with a placeholder, which is never executable.
void ask_for_value(sql::Fix& fix, std::string_view how);

}  // namespace ssbroute::diagnosis
