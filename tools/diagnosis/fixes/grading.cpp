#include "diagnosis/fixes/grading.hpp"

#include <utility>

namespace ssbroute::diagnosis {
namespace {

std::string_view usual_question(Condition condition) {
    switch (condition) {
        case Condition::effective: return "Do you want this change before the remaining problem is solved?";
        case Condition::harmless: return "Is the effect on those other messages acceptable?";
        case Condition::runnable: return "Can the server run this statement?";
        case Condition::verifiable: return "Is the statement still right, given what the input leaves open?";
        default: return "Should these messages be delivered there?";
    }
}

}  // namespace

void grade(sql::Fix& fix, std::optional<Objection> const& objection) {
    if (fix.grade == sql::Grade::needs_value) return;
    fix.grade = objection ? sql::Grade::your_decision : sql::Grade::verified;
    if (!objection) return;
    fix.failed_condition = objection->condition;
    add_note(fix, std::exchange(fix.note, objection->sentence));
    if (fix.question.empty())
        fix.question =
            objection->question.empty() ? usual_question(objection->condition) : objection->question;
}

void add_note(sql::Fix& fix, std::string_view note) {
    if (!fix.note.empty() && !note.empty()) fix.note += ' ';
    fix.note += note;
}

sql::Fix with_assumptions(sql::Fix fix, std::vector<Doubt> const& assumptions) {
    for (auto const& one : assumptions) add_note(fix, "This assumes that " + assumption_text(one) + ".");
    return fix;
}

void ask_for_value(sql::Fix& fix, std::string_view how) {
    fix.grade = sql::Grade::needs_value;
    add_note(fix, how);
}

}  // namespace ssbroute::diagnosis
