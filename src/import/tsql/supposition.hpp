// What statements would do of which nobody knows whether they are executed.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "import/catalog/server.hpp"
#include "import/tsql/evaluation.hpp"
#include "import/tsql/statement.hpp"

namespace ssbroute::formats {

/// What statements may change: nothing; nothing, but a message is sent; the routes of the current database;
/// anything else that decides where messages go.
enum class Effect : std::uint8_t { none, message, routes, server };

/// Looks through statements without executing them, and into strings that they execute as far as these are
/// known.
class Supposition {
public:
    /// Receives each statement that might run, and the database that it would run in.
    using Observer = std::function<void(Statement const&, std::string const& database)>;

    /// Assigns variables as it goes. The references must outlive it.
    Supposition(Server& server, std::string database, Variables& variables, Work& work, Observer observe)
        : server_(server),
          database_(std::move(database)),
          variables_(variables),
          work_(work),
          observe_(std::move(observe)) {}

    /// The greatest effect of one of them.
    Effect of(std::vector<Statement> const& statements);

private:
    Effect of(Statement const& statement);
    Effect of(ExecuteString const& statement);
    [[nodiscard]] Evaluation evaluation() { return {server_, database_, variables_, work_}; }

    Server& server_;
    std::string database_;
    Variables& variables_;
    Work& work_;
    Observer observe_;
    int depth_ = 0;  // of strings that are executed
};

/// What a string does, of which this beginning is all that is known.
Effect effect_of_beginning(std::string_view beginning);

/// The facts that dynamic SQL may change if only this beginning is known.
std::vector<Topic> topics_of_beginning(std::string_view beginning);

/// Afterwards nothing is known of variables that one of the statements, or of those in them, assigns.
void forget(std::vector<Statement> const& statements, Variables& variables);

}  // namespace ssbroute::formats
