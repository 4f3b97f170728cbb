// Builds rows from JSON and XML: each object or element with values of its own is a row.
#pragma once

#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "diagnosis/import/exports/named_columns.hpp"

namespace ssbroute::formats {

/// The nesting limit. Real exports have at most ten levels.
inline constexpr std::size_t deepest_rows = 64;

/// Groups rows into tables by their path: the rows of `{"sys": {"routes": [...]}}` go to `sys.routes`.
class NestedRows {
public:
    /// Starts an object or element. A name that gets no rows is an empty table.
    void open(std::string const& name, Position position);
    /// Adds a value to the innermost open row.
    void add(std::string const& column, std::string text, Quoted quoted);
    /// Whether the innermost open row has neither values nor nested rows.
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
    /// A path with nested paths is a container, not an empty table.
    std::vector<bool> has_names_below_;
    std::unordered_map<std::string, std::size_t> numbers_;
    std::vector<Open> open_;
    std::size_t rows_ = 0;
    std::optional<char const*> exceeded_limit_;
};

}  // namespace ssbroute::formats
