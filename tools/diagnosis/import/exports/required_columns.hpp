// The columns that a table must have, and what the absence of a column means.
#pragma once

#include <optional>
#include <string>

#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/views.hpp"

namespace ssbroute::formats {

/// The error message if the table lacks a column without which its rows would be misread.
std::optional<std::string> missing_required_column(Table const& table, CatalogueView view,
                                                   KnownColumns const& columns);

/// Whether a table of routes shows which of them expire.
bool shows_lifetimes(Table const& table, KnownColumns const& columns);

}  // namespace ssbroute::formats
