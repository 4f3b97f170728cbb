#include "diagnosis/api/diagnostic_json.hpp"

#include <string_view>

#include "formats/sql/change.hpp"

namespace ssbroute::api {
namespace {

using formats::OrderedJson;

std::string_view grade_id(sql::Grade grade) {
    switch (grade) {
        case sql::Grade::verified: return "verified";
        case sql::Grade::needs_value: return "needs-a-value";
        case sql::Grade::your_decision: return "your-decision";
    }
    return "";
}

}  // namespace

OrderedJson write_fix(diagnosis::Diagnostic const& diagnostic, UtcTime now) {
    auto const& fix = *diagnostic.fix;
    OrderedJson value;
    value["statement"] = sql::statement(fix.change, now);
    value["grade"] = grade_id(fix.grade);
    value["instance"] = diagnostic.fix_server;
    if (auto const database = sql::database_of(fix.change); !database.empty()) value["database"] = database;
    if (!fix.note.empty()) value["note"] = fix.note;
    if (!fix.candidates.empty()) value["candidates"] = fix.candidates;
    if (!fix.question.empty()) value["question"] = fix.question;
    return value;
}

OrderedJson write_assumed(Doubt const& assumed) {
    OrderedJson value;
    value["id"] = assumption_id(assumed);
    if (!assumed.database.empty()) value["database"] = assumed.database;
    value["message"] = assumption_text(assumed);
    value["instance"] = assumed.server;
    return value;
}

OrderedJson write_diagnostic(diagnosis::Diagnostic const& diagnostic, UtcTime now) {
    OrderedJson value;
    value["id"] = id(diagnostic.kind);
    value["severity"] = name(diagnostic.severity);
    value["rules"] = diagnosis::rules_of(diagnostic.kind);
    value["instance"] = diagnostic.server;
    if (!diagnostic.database.empty()) value["database"] = diagnostic.database;
    value["routes"] = OrderedJson::array();
    for (auto const& route : diagnostic.routes)
        value["routes"].push_back(
            {{"instance", diagnostic.server}, {"database", diagnostic.database}, {"route", route}});
    if (!diagnostic.route_column.empty()) value["route_column"] = diagnostic.route_column;
    value["message"] = diagnostic.message;
    value["advice"] = diagnostic.advice.empty() ? entry(diagnostic.kind).remedy : diagnostic.advice;
    if (auto const& place = diagnostic.place; !place.file.empty())
        value["location"] = {{"file", place.file}, {"line", place.line}, {"column", place.column}};
    if (diagnostic.leg != diagnosis::Leg::message) value["leg"] = id(diagnostic.leg);
    if (!diagnostic.unknown_address.empty()) value["address"] = diagnostic.unknown_address;
    if (!diagnostic.notes.empty()) value["notes"] = diagnostic.notes;
    for (auto const& one : diagnostic.assumptions) value["assumptions"].push_back(write_assumed(one));
    if (diagnostic.fix) value["fix"] = write_fix(diagnostic, now);
    return value;
}

}  // namespace ssbroute::api
