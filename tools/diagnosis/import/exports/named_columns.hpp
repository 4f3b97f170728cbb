// A table whose columns are discovered as its rows are read.
#pragma once

#include <string>
#include <unordered_map>
#include <utility>

#include "diagnosis/import/exports/table.hpp"

namespace ssbroute::formats {

class NamedColumns {
public:
    explicit NamedColumns(Position position, Nulls nulls = Nulls::shown, std::string name = {})
        : table_{position, {}, {}, nulls, std::move(name)} {}

    /// The index of the named column, which is added if it is new.
    std::size_t number_of(std::string const& name) {
        auto const [known, is_new] = numbers_.emplace(name, table_.columns.size());
        if (is_new) table_.columns.push_back(name);
        return known->second;
    }

    /// Whether the table has columns, but not this one.
    [[nodiscard]] bool is_other(std::string const& name) const {
        return !numbers_.empty() && numbers_.find(name) == numbers_.end();
    }

    void add(Row row) { table_.rows.push_back(std::move(row)); }
    Table take() { return std::move(table_); }

private:
    Table table_;
    std::unordered_map<std::string, std::size_t> numbers_;
};

}  // namespace ssbroute::formats
