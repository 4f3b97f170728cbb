// Rows out of JSON and XML: each object or element with values of its own is a row.
#pragma once

#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "import/exports/named_columns.hpp"

namespace ssbroute::formats {

/// How deep values may be nested. What tools save needs no more than ten.
inline constexpr std::size_t deepest_rows = 64;

/// Puts rows that stand under the same names into one table: those of `{"sys": {"routes": [...]}}` into
/// `sys.routes`.
class NestedRows {
public:
    /// What follows stands under this name, until `close`. A name without a row is a table without rows.
    void open(std::string const& name, Position position);
    /// A value in the row that was opened last.
    void add(std::string const& column, std::string text, Quoted quoted);
    /// Whether nothing was added to it, neither values nor rows.
    [[nodiscard]] bool is_empty() const { return open_.back().is_empty; }
    void close();

    /// The message for a limit on rows, columns or tables that was exceeded.
    [[nodiscard]] std::optional<char const*> exceeded_limit() const { return exceeded_limit_; }
    std::vector<Table> take();

private:
    struct Open {
        std::size_t table;
        Row row;
        bool is_empty = true;
    };

    std::vector<NamedColumns> tables_;
    std::vector<std::string> names_;
    /// Whether other names stand below it: then it is no table that has no rows.
    std::vector<bool> has_names_below_;
    std::unordered_map<std::string, std::size_t> numbers_;
    std::vector<Open> open_;
    std::size_t rows_ = 0;
    std::optional<char const*> exceeded_limit_;
};

}  // namespace ssbroute::formats
