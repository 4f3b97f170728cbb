#include "diagnosis/import/tsql/procedures.hpp"

#include <limits>
#include <set>
#include <utility>

#include "model/ascii.hpp"

namespace ssbroute::formats {

bool charge_parsing(Parsed const& parsed, Work& work) {
    constexpr std::size_t work_of_an_element = 64;
    return work.take(parsed.elements > most_elements ? std::numeric_limits<std::size_t>::max()
                                                     : parsed.elements * work_of_an_element);
}

void Procedures::define(std::string const& server, Procedure procedure, bool is_certain) {
    auto& definitions = servers_.procedures(server, procedure.name);
    work_.take(definitions.size());
    std::erase_if(definitions, [&](auto const& one) {
        return ascii::equal_without_case(one->database, procedure.database) &&
               ascii::equal_without_case(one->schema, procedure.schema) &&
               (is_certain || one->text == procedure.text);
    });
    definitions.push_back(std::make_shared<Procedure const>(std::move(procedure)));
}

std::vector<std::shared_ptr<Procedure const>> Procedures::find(std::string const& server,
                                                               ProcedureCall const& call,
                                                               std::string const& database) {
    auto const& wanted = call.database ? call.database->text : database;
    auto const may_be_any = [](std::string const& name) {
        return name.empty() || name == unnamed_database || has_unknown_text(name);
    };
    auto found = servers_.procedures(server, call.procedure);
    work_.take(found.size());
    std::erase_if(found, [&](auto const& one) {
        // Every database sees the procedures in master whose names begin with sp_.
        bool const is_global = one->database == "master" && ascii::lower(one->name).starts_with("sp_");
        bool const is_visible = is_global || may_be_any(wanted) || may_be_any(one->database) ||
                                ascii::equal_without_case(one->database, wanted);
        return !is_visible ||
               (!may_be_any(call.schema) && !ascii::equal_without_case(one->schema, call.schema));
    });
    return found;
}

ProcedureBody& Procedures::body(std::shared_ptr<Procedure const> const& procedure) {
    auto const [position, is_new] = bodies_.try_emplace(procedure);
    if (is_new && work_.take(procedure->text.size())) {
        auto parsed = parse_procedure(Batch::of_string(procedure->text, procedure->place));
        if (charge_parsing(parsed, work_)) position->second.parsed = std::move(parsed);
    }
    return position->second;
}

bool Procedures::reaches(std::string const& server, std::shared_ptr<Procedure const> const& procedure,
                         StatementTest const& test) {
    std::set seen = {procedure};
    std::vector pending = {procedure};
    while (!pending.empty()) {
        auto const next = std::move(pending.back());
        pending.pop_back();
        bool const is_found = any_statement(body(next).parsed.statements, [&](Statement const& one) {
            work_.take(1);
            if (auto const* call = std::get_if<ProcedureCall>(&one.what))
                for (auto& callee : find(server, *call, next->database))
                    if (seen.insert(callee).second) pending.push_back(std::move(callee));
            return test(one);
        });
        if (is_found) return true;
    }
    return false;
}

}  // namespace ssbroute::formats
