#include "import/tsql/weight.hpp"

#include <algorithm>

#include "model/ascii.hpp"

namespace ssbroute::formats {

Weight weight(Statement const& statement) {
    struct Visitor {
        Weight operator()(Assignment const&) const { return Weight::none; }
        Weight operator()(Block const& one) const { return weight(one.statements); }
        // What is done where an error was found is no matter: it is not expected.
        Weight operator()(Try const& one) const { return weight(one.statements); }
        Weight operator()(While const& one) const { return weight(one.body); }
        Weight operator()(If const& one) const {
            auto heaviest = weight(one.otherwise);
            for (auto const& branch : one.branches) heaviest = std::max(heaviest, weight(branch.statements));
            return heaviest;
        }
        Weight operator()(Jump const& one) const {
            switch (one.kind) {
                case Jump::Kind::throw_error:
                case Jump::Kind::raise_error:
                case Jump::Kind::end_connection:
                case Jump::Kind::roll_back: return Weight::complains;
                default: return Weight::leaves;
            }
        }
        Weight operator()(UseDatabase const&) const { return Weight::acts; }
        Weight operator()(CreateRoute const&) const { return Weight::acts; }
        Weight operator()(AlterRoute const&) const { return Weight::acts; }
        Weight operator()(DropRoute const&) const { return Weight::acts; }
        Weight operator()(CreateDatabase const&) const { return Weight::acts; }
        Weight operator()(AlterDatabase const&) const { return Weight::acts; }
        Weight operator()(DropDatabase const&) const { return Weight::acts; }
        Weight operator()(CreateService const&) const { return Weight::acts; }
        Weight operator()(Setting const&) const { return Weight::acts; }
        Weight operator()(AlterService const&) const { return Weight::acts; }
        Weight operator()(DropService const&) const { return Weight::acts; }
        Weight operator()(SetEndpoint const&) const { return Weight::acts; }
        Weight operator()(DropEndpoint const&) const { return Weight::acts; }
        Weight operator()(BeginDialog const&) const { return Weight::acts; }
        Weight operator()(CreateEventNotification const&) const { return Weight::acts; }
        Weight operator()(ExecuteString const&) const { return Weight::acts; }
        Weight operator()(Unsimulated const&) const { return Weight::acts; }
        Weight operator()(ProcedureCall const&) const { return Weight::none; }
        Weight operator()(Module const&) const { return Weight::acts; }
    };
    return std::visit(Visitor{}, statement.what);
}

Weight weight(std::vector<Statement> const& statements) {
    auto heaviest = Weight::none;
    for (auto const& statement : statements) heaviest = std::max(heaviest, weight(statement));
    return heaviest;
}

bool makes_or_drops(std::vector<Statement> const& statements, std::string const& database) {
    auto const is_it = [&](Name const& name) { return ascii::equal_without_case(name.text, database); };
    return std::any_of(statements.begin(), statements.end(), [&](Statement const& statement) {
        if (auto const* create = std::get_if<CreateDatabase>(&statement.what)) return is_it(create->database);
        if (auto const* drop = std::get_if<DropDatabase>(&statement.what)) return is_it(drop->database);
        if (auto const* block = std::get_if<Block>(&statement.what))
            return makes_or_drops(block->statements, database);
        if (auto const* tried = std::get_if<Try>(&statement.what))
            return makes_or_drops(tried->statements, database);
        return false;
    });
}

}  // namespace ssbroute::formats
