// What statements would do of which nobody knows whether they are executed.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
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
    /// Variables are assigned on the way. `found_module` is told of procedures: these may be called in any
    /// case. All of them must outlive it.
    Supposition(Server& server, std::string const& database, Variables& variables, Work& work,
                std::function<void(Module const&)> const& found_module)
        : server_(server),
          database_(database),
          variables_(variables),
          work_(work),
          found_module_(found_module) {}

    /// The greatest effect of one of them.
    Effect of(std::vector<Statement> const& statements);

private:
    Effect of(Statement const& statement);
    Effect of(ExecuteString const& statement);
    [[nodiscard]] Evaluation evaluation() { return {server_, database_, variables_, work_}; }

    Server& server_;
    std::string const& database_;
    Variables& variables_;
    Work& work_;
    std::function<void(Module const&)> const& found_module_;
    int depth_ = 0;  // of strings that are executed
};

/// What a string does, of which this beginning is all that is known.
Effect effect_of_beginning(std::string_view beginning);

/// Afterwards nothing is known of variables that one of the statements, or of those in them, assigns.
void forget(std::vector<Statement> const& statements, Variables& variables);

}  // namespace ssbroute::formats
