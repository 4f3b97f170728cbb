#include "diagnosis/import/tsql/procedures.hpp"

#include <limits>
#include <set>
#include <utility>

#include "diagnosis/import/tsql/token_searches.hpp"
#include "diagnosis/import/tsql/tokens.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

// `at` follows the `=` of a parameter.
Value default_at(tsql::Tokens const& tokens, std::size_t at) {
    auto const token = tokens[at];
    if (has_unknown_text(token) || token.find("$(") != std::string_view::npos) return {};
    if (tokens.is(at, {"NULL"})) return {Value::Kind::null};
    if (token.ends_with('\'')) return {Value::Kind::text, tokens.string(at)};
    return tokens.is_value(at) ? Value{Value::Kind::number, std::string(token)} : Value();
}

ProcedureBody parse_procedure(Procedure const& procedure, Work& work) {
    tsql::Tokens const tokens(procedure.text);
    auto const first = tokens[tsql::end_of_header(tokens) + 1];
    if (first.empty()) return {};
    std::string_view const text = procedure.text;
    auto const start = static_cast<std::size_t>(first.data() - text.data());
    ProcedureBody body{parameters_in(text.substr(0, start))};
    auto parsed = parse(Batch::of_string(text.substr(start), procedure.place));
    if (charge_parsing(parsed, work)) body.statements = std::move(parsed.statements);
    return body;
}

}  // namespace

std::vector<ProcedureBody::Parameter> parameters_in(std::string_view declarations) {
    constexpr std::size_t longest_type = 8;  // in tokens: AS sys . char varying ( 1 )
    tsql::Tokens const tokens(declarations);
    std::vector<ProcedureBody::Parameter> parameters;
    for (std::size_t at = 0; at < tokens.size(); ++at) {
        if (tokens[at] == "=" && !parameters.empty())
            parameters.back().default_value = default_at(tokens, at + 1);
        if (!tokens[at].starts_with('@')) continue;
        std::string type;
        for (std::size_t i = 1; i <= longest_type; ++i) type.append(tokens[at + i]).append(" ");
        parameters.push_back({ascii::lower(tokens[at]), {}, tsql::type_in_declaration(type)});
    }
    return parameters;
}

bool charge_parsing(Parsed const& parsed, Work& work) {
    constexpr std::size_t work_of_an_element = 64;
    return work.take(parsed.elements > most_elements ? std::numeric_limits<std::size_t>::max()
                                                     : parsed.elements * work_of_an_element);
}

std::vector<std::string> services_created_by(Procedure const& procedure) {
    tsql::Tokens const tokens(procedure.text);
    std::vector<std::string> services;
    for (std::size_t at = 0; at + 2 < tokens.size(); ++at)
        if (tokens.is(at, {"CREATE"}) && tokens.is(at + 1, {"SERVICE"}) && !has_unknown_text(tokens[at + 2]))
            services.push_back(tokens.name(at + 2));
    return services;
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
    if (is_new && work_.take(procedure->text.size())) position->second = parse_procedure(*procedure, work_);
    return position->second;
}

bool Procedures::reaches(std::string const& server, std::shared_ptr<Procedure const> const& procedure,
                         StatementTest const& test) {
    std::set seen = {procedure};
    std::vector pending = {procedure};
    while (!pending.empty()) {
        auto const next = std::move(pending.back());
        pending.pop_back();
        bool const is_found = any_statement(body(next).statements, [&](Statement const& one) {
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
