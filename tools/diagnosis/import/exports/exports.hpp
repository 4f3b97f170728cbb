// Saved rows of catalog views, sorted by server and database.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/exports/server_rows.hpp"
#include "diagnosis/import/exports/tables.hpp"
#include "diagnosis/import/exports/views.hpp"
#include "diagnosis/import/option_names.hpp"

namespace ssbroute::formats {

struct Export {
    /// At least one. If there are several, each has a name.
    std::vector<ServerRows> servers;
    std::vector<Reported> reported;
    /// Those that rows were of, each once.
    std::vector<CatalogueView> views;
};

/// Reads the views and columns that docs/guide/sources.md lists. A table's view is identified by a
/// `view_name` column, by the member or element that holds the rows, or by its columns.
///
/// A row without `database_name` belongs to `database`. A row that has nothing but its database says that the
/// view is empty there.
Export read_export(std::string const& file, Tables const& tables, std::optional<std::string> const& database,
                   OptionNames const& option_names = {});

/// The first error among the remarks on an export, unless lenient. A missing row would silently change
/// answers.
std::optional<Error> unreadable_row(std::vector<Reported> const& reported, Strictness strictness,
                                    OptionNames const& option_names);

}  // namespace ssbroute::formats
