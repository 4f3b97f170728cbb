#include "diagnosis/import/exports/nested_rows.hpp"

#include <algorithm>
#include <utility>

namespace ssbroute::formats {

void NestedRows::open(std::string const& name, Position position) {
    auto const above = open_.empty() ? std::string() : names_[open_.back().table];
    auto path = above.empty() || name.empty() ? above + name : above + "." + name;
    auto const [known, is_new] = numbers_.emplace(path, tables_.size());
    if (is_new) {
        tables_.emplace_back(position, Nulls::left_out, path);
        names_.push_back(std::move(path));
        has_names_below_.push_back(false);
        if (names_.size() > most_columns) exceeded_limit_ = too_many_columns;
    }
    if (!open_.empty()) {
        open_.back().is_empty = false;
        if (known->second != open_.back().table) has_names_below_[open_.back().table] = true;
    }
    open_.push_back({known->second, {position}});
}

void NestedRows::add(std::string const& column, std::string text, Quoted quoted) {
    auto& [table, row, is_empty] = open_.back();
    is_empty = false;
    row.cells.push_back({tables_[table].number_of(column), std::move(text), quoted, row.position});
    if (row.cells.back().column >= most_columns) exceeded_limit_ = too_many_columns;
}

void NestedRows::close() {
    auto& [table, row, is_empty] = open_.back();
    auto const is_value = [](Cell const& cell) { return cell.quoted == Quoted::yes || !cell.text.empty(); };
    if (std::any_of(row.cells.begin(), row.cells.end(), is_value)) {
        tables_[table].add(std::move(row));
        if (++rows_ > most_rows) exceeded_limit_ = too_many_rows;
    }
    open_.pop_back();
}

std::vector<Table> NestedRows::take() {
    std::vector<Table> result;
    result.reserve(tables_.size());
    for (std::size_t i = 0; i < tables_.size(); ++i) {
        auto table = tables_[i].take();
        if (table.rows.empty()) table.columns.clear();
        if (!table.columns.empty() || !has_names_below_[i]) result.push_back(std::move(table));
    }
    *this = {};
    return result;
}

}  // namespace ssbroute::formats
