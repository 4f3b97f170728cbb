// Columns that are not read, although they may be renamed columns of the view.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/views.hpp"

namespace ssbroute::formats {

/// The indexes of the columns that have values, but that the view neither reads nor is known to have.
std::vector<std::size_t> unused_columns(Table const& table, CatalogueView view, KnownColumns const& columns);

/// A remark if the table has an unused column, and lacks an optional column that affects answers.
/// The collection query writes no unknown column, so any in its result gets a remark.
/// `excepted` is a column that has a remark already.
std::optional<std::string> ignored_columns(Table const& table, CatalogueView view,
                                           KnownColumns const& columns, std::optional<std::size_t> excepted);

}  // namespace ssbroute::formats
