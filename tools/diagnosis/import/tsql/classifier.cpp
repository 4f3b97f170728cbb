#include "diagnosis/import/tsql/classifier.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <utility>

#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/tsql/evaluation.hpp"
#include "diagnosis/import/tsql/tokens.hpp"
#include "formats/sql/reserved_words.hpp"
#include "model/ascii.hpp"
#include "model/match.hpp"

namespace ssbroute::formats {
namespace {

using tsql::Tokens;

// The endpoint belongs to no database, but an empty name in a Change means every database.
constexpr auto server_level = "master";

Action adds_if(bool is_added) { return is_added ? Action::adds : Action::removes; }

// `service` is empty if the statement gives none.
Change route_change(Action action, std::string const& database, std::string const& route,
                    std::optional<std::string> const& service) {
    if (service && known_name(*service).empty()) return {Aspect::route, Action::adds, database};
    // CREATE ROUTE cannot replace another route, so a partly unknown name is kept as a placeholder.
    Change change{Aspect::route, action, database, action == Action::adds ? shown(route) : known_name(route)};
    change.is_name_unknown = known_name(route).empty();
    if (service || action == Action::adds) change.services.push_back(routing_key(service));
    return change;
}

// --- Statements that were parsed ---

struct StatementClassifier {
    std::string const& current;

    [[nodiscard]] std::string database_of(std::optional<Name> const& name) const {
        return name ? known_name(name->text) : current;
    }

    Changes operator()(CreateRoute const& one) const {
        return {route_change(Action::adds, current, one.route.text, one.definition.service_name)};
    }
    Changes operator()(AlterRoute const& one) const {
        return {route_change(Action::alters, current, one.route.text, one.definition.service_name)};
    }
    Changes operator()(DropRoute const& one) const {
        return {route_change(Action::removes, current, one.route.text, std::nullopt)};
    }

    Changes operator()(CreateDatabase const& one) const {
        auto const name = known_name(one.database.text);
        if (one.origin == DatabaseOrigin::made || name.empty())
            return {{Aspect::database, Action::adds, name}};
        return {{Aspect::database, Action::adds, name}, {Aspect::broker, Action::removes, name}};
    }
    Changes operator()(AlterDatabase const& one) const {
        auto const name = database_of(one.database);
        Changes changes;
        for (auto const setting : one.settings) {
            changes.push_back({Aspect::broker, adds_if(setting != BrokerChange::disable), name});
            if (setting == BrokerChange::renew) changes.push_back({Aspect::identifier, Action::alters, name});
        }
        if (one.is_trustworthy.has_value())
            changes.push_back({Aspect::trustworthy, adds_if(*one.is_trustworthy), name});
        return changes;
    }
    Changes operator()(DropDatabase const& one) const {
        return {{Aspect::database, Action::removes, known_name(one.database.text)}};
    }

    Changes operator()(CreateService const& one) const {
        return {{Aspect::service, Action::adds, current, known_name(one.service.text)}};
    }
    Changes operator()(AlterService const& one) const {
        auto const name = known_name(one.service.text);
        Changes changes;
        if (one.queue) changes.push_back({Aspect::service_queue, Action::alters, current, name});
        if (!one.added_contracts.empty() || !one.dropped_contracts.empty())
            changes.push_back({Aspect::contracts, adds_if(!one.added_contracts.empty()), current, name});
        return changes;
    }
    Changes operator()(DropService const& one) const {
        return {{Aspect::service, Action::removes, current, known_name(one.service.text)}};
    }

    Changes operator()(Setting const& one) const {
        auto const name = database_of(one.database);
        return std::visit(
            Match{[&](Setting::Queue const& queue) -> Changes {
                      auto const& [schema, object] = queue.queue;
                      // An unknown piece at the start of the name can include a database and a schema.
                      bool const is_open =
                          !one.database && (schema.empty() ? object : schema).starts_with(unknown_text);
                      Change change{queue.is_enabled.has_value() ? Aspect::queue_status : Aspect::queue,
                                    adds_if(queue.is_enabled.value_or(false)), is_open ? "" : name,
                                    known_name(object),
                                    schema.empty() && !is_open ? "dbo" : known_name(schema)};
                      if (!queue.is_new) return {change};
                      return {change,
                              {Aspect::queue, Action::adds, change.database, change.object, change.schema}};
                  },
                  [&](Setting::MasterKey const& key) -> Changes {
                      return {{Aspect::master_key, adds_if(key.exists), name}};
                  },
                  [&](Setting::Binding const& binding) -> Changes {
                      return {{Aspect::bindings, adds_if(binding.service.has_value()), name}};
                  },
                  [&](Setting::Owner const&) -> Changes {
                      return {{Aspect::owner, Action::adds, name}};
                  },
                  [&](Setting::Mode const& mode) -> Changes {
                      return {{mode.aspect, adds_if(!mode.applies), name}};
                  },
                  [](Setting::Replication const&) { return Changes(); }},
            one.what);
    }

    Changes operator()(SetEndpoint const& one) const {
        if (one.statement == SetEndpoint::Statement::create)
            return {{Aspect::endpoint, Action::adds, server_level}};
        auto const name = known_name(one.endpoint.text);
        Changes changes;
        if (one.state)
            changes.push_back(
                {Aspect::endpoint_state, adds_if(one.state == EndpointState::started), server_level, name});
        if (one.port) changes.push_back({Aspect::port, Action::alters, server_level, name});
        if (one.forwarding)
            changes.push_back({Aspect::forwarding, adds_if(one.forwarding == MessageForwarding::enabled),
                               server_level, name});
        return changes;
    }
    Changes operator()(DropEndpoint const& one) const {
        return {{Aspect::endpoint, Action::removes, server_level, known_name(one.endpoint.text)}};
    }

    Changes operator()(Unsimulated const& one) const;

    template <typename Other>
    Changes operator()(Other const&) const {
        return {};
    }
};

// --- Unparsed text, which can change any object that it names ---

class TextClassifier {
public:
    TextClassifier(std::string_view text, std::string database)
        : tokens_(text), current_(std::move(database)) {}

    Changes of_statements() && {
        for (std::size_t at = 0; at < tokens_.size(); ++at) add_statement(at);
        return std::move(changes_);
    }

    Changes of_unknown_pieces() && {
        std::size_t depth = 0;
        std::optional<std::size_t> with_options;  // the verb of a statement whose options change facts
        bool takes_clauses = false;
        for (std::size_t at = 0; at < tokens_.size(); ++at) {
            if (tokens_[at] == "(") ++depth;
            if (tokens_[at] == ")" && depth > 0) --depth;
            if (depth > 0) continue;
            if (tokens_.is(at, {"USE"})) current_.clear();
            if (is_verb(at) ||
                tokens_.is(at, {";", "BEGIN", "DECLARE", "ELSE", "END", "IF", "PRINT", "USE", "WHILE"})) {
                takes_clauses = false;
                with_options.reset();
            }
            if (is_verb(at) && tokens_.is(at + 1, {"DATABASE", "QUEUE", "SERVICE"})) with_options = at;
            takes_clauses |=
                tokens_.is(at, {"BACKUP", "FROM", "INDEX", "INTO", "STATISTICS", "TABLE", "UPDATE"});
            if (!tokens_[at].starts_with(unknown_text)) continue;
            if (is_verb(at - 1) || begins_statement(at, takes_clauses)) return {Change()};
            if (with_options && is_option(at, *with_options))
                add_statement(*std::exchange(with_options, std::nullopt));
        }
        return std::move(changes_);
    }

    [[nodiscard]] Change queue_at(std::size_t at, Aspect aspect) const {
        auto const parts = qualified_name_at(at);
        auto const size = parts.size();
        return {aspect, Action::alters, size > 2 ? parts[size - 3] : current_, parts.back(),
                size > 1 ? parts[size - 2] : ""};
    }

private:
    [[nodiscard]] bool is_verb(std::size_t at) const { return tokens_.is(at, {"CREATE", "ALTER", "DROP"}); }

    [[nodiscard]] std::string name_at(std::size_t at) const { return known_name(tokens_.name(at)); }

    [[nodiscard]] std::vector<std::string> qualified_name_at(std::size_t at) const {
        std::vector<std::string> parts = {name_at(at)};
        while (tokens_[at + 1] == ".") {
            bool const is_omitted = tokens_[at + 2] == ".";
            at += is_omitted ? 1U : 2U;
            parts.push_back(is_omitted ? "" : name_at(at));
        }
        return parts;
    }

    // T-SQL needs no separator, so a statement can begin wherever the text before it is complete.
    [[nodiscard]] bool begins_statement(std::size_t at, bool takes_clauses) const {
        if (at == 0 || tokens_.is(at - 1, {";", "BEGIN", "CATCH", "COMMIT", "ELSE", "END", "TRAN",
                                           "TRANSACTION", "TRY"}))
            return true;
        if (tokens_.is(at - 2, {"USE"}) || (tokens_.is(at - 1, {"ON", "OFF"}) && tokens_.is(at - 3, {"SET"})))
            return true;
        auto const before = tokens_[at - 1];
        bool const is_value = before == ")" || tokens_.is(at - 1, {"NULL"}) || tokens_.is_value(at - 1);
        if (!tokens_.begins_line(at)) return is_value && !takes_clauses;
        return is_value || (!tokens_.name(at - 1).empty() && !is_reserved(before));
    }

    [[nodiscard]] bool is_option(std::size_t at, std::size_t verb) const {
        bool const follows_name =
            at > verb + 2 && (at == verb + 3 || tokens_[at - 2] == ".") && tokens_[at - 1] != ".";
        return follows_name || tokens_.is(at - 1, {"SET", "WITH", ",", "TRUSTWORTHY"}) ||
               tokens_.is(at - 2, {"STATUS"});
    }

    void add_statement(std::size_t at) {
        if (tokens_.is(at, {"USE"})) current_.clear();
        if (is_verb(at)) return add_definition(at);
        bool const restores = tokens_.is(at, {"RESTORE"}) && tokens_.is(at + 1, {"DATABASE"});
        if (restores || (tokens_.is(at, {"BACKUP"}) && tokens_.is(at + 1, {"LOG"})))
            add_contents(name_at(at + 2));
        if (tokens_.is(at, {"MODIFY"}) && tokens_.is(at + 1, {"NAME"})) add_contents(name_at(at + 3));
        if (tokens_.is(at, {"EXEC", "EXECUTE"}) && tokens_.is(at + 1, {"(", "sp_executesql"}))
            changes_.emplace_back();
    }

    void add_contents(std::string const& database) {
        changes_.push_back({Aspect::database, Action::adds, database});
        changes_.push_back({Aspect::everything, Action::alters, database});
    }

    void add_definition(std::size_t verb) {
        auto const is_kind = [&](std::string_view kind) { return tokens_.is(verb + 1, {kind}); };
        auto const at = verb + (tokens_.is(verb + 2, {"IF"}) ? 4U : 2U);
        auto const name = name_at(at);
        auto action = Action::alters;
        if (!tokens_.is(verb, {"ALTER"})) action = adds_if(tokens_.is(verb, {"CREATE"}));

        if (is_kind("ROUTE")) {
            changes_.push_back(
                route_change(action, current_, name.empty() ? std::string(unknown_text) : name,
                             action == Action::removes ? std::nullopt : std::optional(service_after(at))));
        } else if (is_kind("SERVICE") && !tokens_.is(at + 1, {"KEY"})) {
            if (action != Action::alters)
                return changes_.push_back({Aspect::service, action, current_, name});
            changes_.push_back({Aspect::contracts, action, current_, name});
            changes_.push_back({Aspect::service_queue, action, current_, name});
        } else if (is_kind("QUEUE")) {
            for (auto const aspect : {Aspect::queue, Aspect::queue_status}) {
                auto& change = changes_.emplace_back(queue_at(at, aspect));
                if (name.empty()) change.database.clear();
            }
        } else if (is_kind("SCHEMA") && tokens_.is(at + 1, {"TRANSFER"})) {
            // The class, as in TYPE::name, defaults to OBJECT.
            bool const has_class = tokens_[at + 3] == ":";
            if (has_class && !tokens_.is(at + 2, {"OBJECT"})) return;
            changes_.emplace_back(queue_at(at + (has_class ? 5U : 2U), Aspect::queue_name)).new_schema = name;
        } else if (is_kind("DATABASE") && !tokens_.is(at, {"AUDIT", "ENCRYPTION", "SCOPED"})) {
            changes_.push_back({Aspect::database, adds_if(action == Action::adds),
                                tokens_.is(at, {"CURRENT"}) ? current_ : name});
        } else if (is_kind("AVAILABILITY")) {
            changes_.push_back({Aspect::database, Action::removes});
        } else if (is_kind("ENDPOINT")) {
            changes_.push_back({Aspect::endpoint, action, server_level, name});
        } else if (is_kind("MASTER") && action != Action::alters) {
            changes_.push_back({Aspect::master_key, action, current_});
        } else if (is_kind("REMOTE") && action != Action::alters) {
            changes_.push_back({Aspect::bindings, action, current_});
        }
    }

    // The SERVICE_NAME of a route statement.
    [[nodiscard]] std::string service_after(std::size_t at) const {
        for (; at < tokens_.size() && !is_verb(at); ++at)
            if (tokens_.is(at, {"SERVICE_NAME"}) && tokens_[at + 3] != "+") return tokens_.string(at + 2);
        return "";
    }

    Tokens tokens_;
    std::string current_;
    Changes changes_;
};

Changes StatementClassifier::operator()(Unsimulated const& one) const {
    return TextClassifier(one.text, current).of_statements();
}

bool acts_at_run_time(Statement const& statement) {
    auto const* module = std::get_if<Module>(&statement.what);
    return std::holds_alternative<BeginDialog>(statement.what) ||
           std::holds_alternative<CreateEventNotification>(statement.what) ||
           std::holds_alternative<ExecuteString>(statement.what) ||
           (module != nullptr && !module->statements.empty());
}

// The change of an ALTER that switches a named queue or a mode of a named database.
std::optional<Change> switched_by(Statement const& statement, std::string const& database) {
    auto const* setting = std::get_if<Setting>(&statement.what);
    if (setting == nullptr) return std::nullopt;
    auto const* queue = std::get_if<Setting::Queue>(&setting->what);
    if (queue != nullptr ? queue->is_new || !queue->is_enabled.has_value()
                         : !std::holds_alternative<Setting::Mode>(setting->what))
        return std::nullopt;
    auto change = changes_of(statement, database).front();
    if (change.database.empty() || (queue != nullptr && (change.object.empty() || change.schema.empty())))
        return std::nullopt;
    for (auto* name : {&change.database, &change.schema, &change.object}) *name = ascii::lower(*name);
    return change;
}

// Whether the statement may skip the next one, or change what its names refer to.
bool may_divert(Statement const& statement) {
    return !std::holds_alternative<Setting>(statement.what) &&
           !std::holds_alternative<AlterDatabase>(statement.what) &&
           !std::holds_alternative<Assignment>(statement.what);
}

// sp_dboption, of SQL Server 2008 and earlier, finds its option with LIKE '%name%'. Without a value, it
// only prints the setting.
Changes changes_of_dboption(std::string const& database, std::string const& option,
                            std::string const& value) {
    constexpr std::array<std::pair<std::string_view, Aspect>, 3> restrictions = {
        {{"offline", Aspect::online}, {"read only", Aspect::writable}, {"single user", Aspect::multi_user}}};
    if (value.empty()) return {};
    bool const lifts = ascii::equal_without_case(value, "false") || ascii::equal_without_case(value, "off");
    Changes changes;
    for (auto const& [name, aspect] : restrictions)
        if (is_like(name, "%" + ascii::lower(known_name(option)) + "%"))
            changes.push_back({aspect, lifts ? Action::adds : Action::alters, known_name(database)});
    return changes;
}

}  // namespace

std::string known_name(std::string const& name) {
    bool const is_unknown =
        has_unknown_text(name) || name.find("$(") != std::string::npos || name == unnamed_endpoint;
    return is_unknown ? "" : name;
}

Changes changes_of(Statement const& statement, std::string const& database) {
    return std::visit(StatementClassifier{database}, statement.what);
}

bool is_system_procedure(ProcedureCall const& call) {
    auto const name = ascii::lower(call.procedure);
    return name == "sp_rename" || name == "sp_renamedb" || name == "sp_detach_db" || name == "sp_attach_db" ||
           name == "sp_attach_single_file_db" || name == "sp_dboption";
}

Changes changes_of_call(ProcedureCall const& call, std::vector<std::string> const& arguments,
                        std::string const& database) {
    auto const procedure = ascii::lower(call.procedure);
    if (arguments.empty()) return {};
    // Named arguments can come in any order.
    auto const argument = [&](std::size_t position, std::string_view parameter) {
        for (std::size_t i = 0; i < arguments.size(); ++i) {
            auto const& name = call.arguments[i].variable.text;
            if (name.empty() ? i == position : ascii::equal_without_case(name, parameter))
                return arguments[i];
        }
        return std::string();
    };
    auto const replaced = [](std::string const& old_name, std::string const& new_name) -> Changes {
        return {{Aspect::database, Action::removes, known_name(old_name)},
                {Aspect::database, Action::adds, known_name(new_name)},
                {Aspect::everything, Action::alters, known_name(new_name)}};
    };
    if (procedure == "sp_dboption")
        return changes_of_dboption(argument(0, "@dbname"), argument(1, "@optname"), argument(2, "@optvalue"));
    if (procedure == "sp_renamedb") return replaced(argument(0, "@dbname"), argument(1, "@newname"));
    if (procedure != "sp_rename") return replaced(argument(0, "@dbname"), argument(0, "@dbname"));
    auto const type = ascii::lower(known_name(argument(2, "@objtype")));
    if (type == "database") return replaced(argument(0, "@objname"), argument(1, "@newname"));
    if (!type.empty() && type != "object") return {};
    auto change =
        queue_named(argument(0, "@objname"), call.database ? known_name(call.database->text) : database);
    change.new_name = known_name(argument(1, "@newname"));
    return {change};
}

Change queue_named(std::string_view name, std::string const& database) {
    return TextClassifier(name, database).queue_at(0, Aspect::queue_name);
}

Changes changes_in_unknown_pieces(std::string_view text, std::string const& database) {
    return has_unknown_text(text) ? TextClassifier(text, database).of_unknown_pieces() : Changes();
}

bool may_change_facts(Statement const& statement) {
    if (auto const* call = std::get_if<ProcedureCall>(&statement.what)) return is_system_procedure(*call);
    return std::holds_alternative<CreateContract>(statement.what) || !changes_of(statement, "").empty();
}

bool concerns_routing(std::vector<Statement> const& statements) {
    return any_statement(statements, [](Statement const& one) {
        auto const changes = changes_of(one, "");
        return std::holds_alternative<UseDatabase>(one.what) ||
               std::holds_alternative<CreateContract>(one.what) || acts_at_run_time(one) ||
               (!changes.empty() && changes.back().aspect != Aspect::queue_name);
    });
}

bool raises_error(Statement const& statement) {
    using enum Jump::Kind;
    auto const* const jump = std::get_if<Jump>(&statement.what);
    return jump != nullptr && (jump->kind == throw_error || jump->kind == raise_error ||
                               jump->kind == may_raise_error || jump->kind == end_connection);
}

bool is_temporary(std::vector<Statement> const& statements, std::size_t index, std::string const& database) {
    auto reversal = switched_by(statements[index], database);
    if (!reversal || std::exchange(reversal->action, Action::adds) != Action::removes) return false;
    constexpr std::size_t lookahead = 32;  // keeps a long list from taking quadratic time
    for (auto next = index + 1; next < std::min(statements.size(), index + lookahead); ++next) {
        if (switched_by(statements[next], database) == reversal) return true;
        if (may_divert(statements[next])) break;
    }
    return false;
}

std::optional<Change> only_change(If const& statement, std::string const& database) {
    if (statement.branches.size() != 1 || !statement.otherwise.empty()) return std::nullopt;
    Changes changes;
    bool const does_more = any_statement(statement.branches.front().statements, [&](Statement const& one) {
        if (std::holds_alternative<Block>(one.what)) return false;
        return !std::exchange(changes, changes_of(one, database)).empty() || changes.size() != 1;
    });
    return does_more || changes.empty() ? std::nullopt : std::optional(changes.front());
}

Purpose purpose_of(Statement const& statement) {
    auto purpose = Purpose::neutral;
    bool const sets_up = any_statement(statement, [&](Statement const& one) {
        if (std::holds_alternative<DropSender>(one.what)) purpose = Purpose::cleanup;
        for (auto const& change : changes_of(one, "")) {
            // Cleanup code often lifts a restriction, such as SINGLE_USER, that it needed.
            bool const is_mode = change.aspect >= Aspect::online && change.aspect <= Aspect::multi_user;
            if (change.action == Action::removes) purpose = Purpose::cleanup;
            if (change.action != Action::removes && !is_mode) return true;
        }
        return acts_at_run_time(one);
    });
    return sets_up ? Purpose::setup : purpose;
}

}  // namespace ssbroute::formats
