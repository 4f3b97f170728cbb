// How much it matters whether statements are executed, by what they are.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "import/tsql/statement.hpp"

namespace ssbroute::formats {

/// Not at all; where something is wrong, which is not expected; by leaving out what follows; by what they do.
enum class Weight : std::uint8_t { none, complains, leaves, acts };

Weight weight(Statement const& statement);
/// That of the heaviest.
Weight weight(std::vector<Statement> const& statements);

/// Whether one of the statements, or of those in them, creates or drops this database.
bool makes_or_drops(std::vector<Statement> const& statements, std::string const& database);

}  // namespace ssbroute::formats
