// How a proposed fix collects caveats.
#pragma once

#include <string_view>

#include "sql/fix_script.hpp"

namespace ssbroute::diagnosis {

inline void add_note(sql::Fix& fix, std::string_view note) {
    if (!fix.note.empty() && !note.empty()) fix.note += ' ';
    fix.note += note;
}

/// The fix will not be executed. A fix that lacks a value keeps that grade.
inline void leave_to_user(sql::Fix& fix, std::string_view why) {
    if (fix.grade == sql::Grade::verified) fix.grade = sql::Grade::your_decision;
    add_note(fix, why);
}

inline void ask_for_value(sql::Fix& fix, std::string_view how) {
    fix.grade = sql::Grade::needs_value;
    add_note(fix, how);
}

}  // namespace ssbroute::diagnosis
