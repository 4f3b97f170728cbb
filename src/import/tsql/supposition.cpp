#include "import/tsql/supposition.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "import/tsql/excerpt.hpp"
#include "import/tsql/mentions.hpp"
#include "import/tsql/parse.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

constexpr std::string_view between_words = " \t\r\n";

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
    return std::any_of(words.begin(), words.end(),
                       [&](auto const one) { return ascii::equal_without_case(one, word); });
}

// The first word of a text, which loses it.
std::string_view take_word(std::string_view& text) {
    text.remove_prefix(std::min(text.find_first_not_of(between_words), text.size()));
    auto const word = text.substr(0, text.find_first_of(" \t\r\n;[('\""));
    text.remove_prefix(word.size());
    return word;
}

// Whether the beginning of some dynamic SQL leaves open what it does.
bool may_be_anything(std::string_view beginning) {
    auto const first = take_word(beginning);
    if (is_one_of(first, {"CREATE", "ALTER", "DROP"})) return take_word(beginning).empty();
    return is_one_of(first, {"", "USE", "EXEC", "EXECUTE", "IF", "BEGIN", "DECLARE", "SET"});
}

void forget(Statement const& statement, Variables& variables) {
    if (auto const* assignment = std::get_if<Assignment>(&statement.what)) {
        variables[ascii::lower(assignment->variable.text)] = {};
    } else if (auto const* block = std::get_if<Block>(&statement.what)) {
        forget(block->statements, variables);
    } else if (auto const* tried = std::get_if<Try>(&statement.what)) {
        forget(tried->statements, variables);
        forget(tried->caught, variables);
    } else if (auto const* loop = std::get_if<While>(&statement.what)) {
        forget(loop->body, variables);
    } else if (auto const* condition = std::get_if<If>(&statement.what)) {
        for (auto const& branch : condition->branches) forget(branch.statements, variables);
        forget(condition->otherwise, variables);
    }
}

}  // namespace

void forget(std::vector<Statement> const& statements, Variables& variables) {
    for (auto const& statement : statements) forget(statement, variables);
}

Effect effect_of_beginning(std::string_view beginning) {
    return tsql::mentions_routing(beginning) || may_be_anything(beginning) ? Effect::server : Effect::none;
}

std::vector<Topic> topics_of_beginning(std::string_view beginning) {
    if (may_be_anything(beginning)) return {all_topics.begin(), all_topics.end()};
    constexpr std::array<std::pair<std::string_view, Topic>, 9> keywords = {
        {{"database", Topic::broker},
         {"database", Topic::access},
         {"database", Topic::trustworthy},
         {"master key", Topic::master_key},
         {"authorization on", Topic::owner},
         {"binding", Topic::bindings},
         {"alter queue", Topic::queues},
         {"alter service", Topic::contracts},
         {"endpoint", Topic::endpoint}}};
    auto const text = ascii::lower(tsql::excerpt(beginning, beginning.size()));
    std::vector<Topic> topics;
    for (auto const& [keyword, topic] : keywords)
        if (text.find(keyword) != std::string::npos) topics.push_back(topic);
    return topics;
}

Effect Supposition::of(std::vector<Statement> const& statements) {
    auto greatest = Effect::none;
    for (auto const& statement : statements) greatest = std::max(greatest, of(statement));
    return greatest;
}

Effect Supposition::of(Statement const& statement) {
    struct Visitor {
        Supposition& self;

        Effect operator()(Assignment const& one) const {
            auto value = self.evaluation().value(one.value);
            self.variables_[ascii::lower(one.variable.text)] = std::move(value);
            return Effect::none;
        }
        Effect operator()(Block const& one) const { return self.of(one.statements); }
        Effect operator()(Try const& one) const {
            return std::max(self.of(one.statements), self.of(one.caught));
        }
        Effect operator()(While const& one) const { return self.of(one.body); }
        Effect operator()(If const& one) const {
            auto greatest = self.of(one.otherwise);
            forget(one.otherwise, self.variables_);
            for (auto const& branch : one.branches) {
                greatest = std::max(greatest, self.of(branch.statements));
                forget(branch.statements, self.variables_);
            }
            return greatest;
        }
        Effect operator()(Module const&) const { return Effect::none; }
        Effect operator()(ExecuteString const& one) const { return self.of(one); }
        Effect operator()(Unsimulated const&) const { return Effect::server; }
        Effect operator()(ProcedureCall const& one) const {
            return self.server_.is_routing_procedure(one.procedure) ? Effect::server : Effect::none;
        }
        Effect operator()(Jump const&) const { return Effect::none; }
        Effect operator()(Setting const&) const { return Effect::none; }
        Effect operator()(AlterService const&) const { return Effect::none; }
        Effect operator()(BeginDialog const&) const { return Effect::message; }
        Effect operator()(CreateEventNotification const&) const { return Effect::message; }
        Effect operator()(CreateRoute const&) const { return Effect::routes; }
        Effect operator()(AlterRoute const&) const { return Effect::routes; }
        Effect operator()(DropRoute const&) const { return Effect::routes; }
        // What follows is done elsewhere.
        Effect operator()(UseDatabase const& one) const {
            self.database_ = one.database.text;
            return self.depth_ > 0 ? Effect::none : Effect::server;
        }
        Effect operator()(CreateDatabase const&) const { return Effect::server; }
        Effect operator()(AlterDatabase const& one) const {
            return one.settings.empty() ? Effect::none : Effect::server;
        }
        Effect operator()(DropDatabase const&) const { return Effect::server; }
        Effect operator()(CreateService const&) const { return Effect::server; }
        Effect operator()(DropService const&) const { return Effect::server; }
        Effect operator()(SetEndpoint const&) const { return Effect::server; }
        Effect operator()(DropEndpoint const&) const { return Effect::server; }
    };
    constexpr std::size_t work_of_looking = 64;
    if (!work_.take(work_of_looking)) return Effect::none;  // told elsewhere
    observe_(statement, database_);
    return std::visit(Visitor{*this}, statement.what);
}

Effect Supposition::of(ExecuteString const& statement) {
    constexpr int deepest = 8;
    constexpr std::size_t work_of_a_byte = 8;
    if (statement.linked_server) return Effect::none;
    auto const text = evaluation().value(statement.text);
    if (text.kind == Value::Kind::not_known) return effect_of_beginning(text.text);
    if (text.kind != Value::Kind::text || !work_.take(work_of_a_byte * text.text.size())) return Effect::none;
    if (depth_ == deepest) return Effect::server;

    Variables inner;
    for (auto const& parameter : statement.parameters)
        inner[ascii::lower(parameter.variable.text)] = evaluation().value(parameter.value);
    auto const parsed = parse(Batch::of_string(text.text, statement.text.place));
    std::swap(variables_, inner);
    auto outer_database = database_;
    if (statement.database) database_ = statement.database->text;
    ++depth_;
    auto const effect = of(parsed.statements);
    --depth_;
    database_ = std::move(outer_database);
    std::swap(variables_, inner);
    return effect;
}

}  // namespace ssbroute::formats
