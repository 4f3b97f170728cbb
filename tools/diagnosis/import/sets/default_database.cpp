#include "diagnosis/import/sets/default_database.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>

#include "diagnosis/import/files/paths.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

bool covers_file(std::string_view scope, std::string_view file) {
    auto const path = paths::key(file);
    auto const pattern = paths::key(scope);
    return paths::matches(pattern, path) || paths::is_inside(path, pattern);
}

}  // namespace

std::optional<std::string> scoped_database(ImportOptions const& options, std::string_view server,
                                           std::string_view file) {
    std::optional<std::string> database;
    std::size_t best = 0;
    for (auto const& [scope, name] : options.scoped_databases) {
        std::size_t specificity = ascii::equal_without_case(scope, server) ? 1 : 0;
        if (covers_file(scope, file)) specificity = 2 + paths::parts(paths::normalized(scope)).size();
        if (specificity <= best) continue;
        best = specificity;
        database = name;
    }
    return database;
}

std::optional<Error> unused_database_scope(ImportOptions const& options,
                                           std::vector<InstanceSources> const& sources,
                                           std::set<std::string> const& connected) {
    for (auto const& scoped : options.scoped_databases) {
        auto const& scope = scoped.first;
        bool const is_used = std::any_of(sources.begin(), sources.end(), [&](InstanceSources const& server) {
            return ascii::equal_without_case(scope, server.name) ||
                   std::any_of(server.sources.begin(), server.sources.end(),
                               [&](Source const& source) { return covers_file(scope, source.name); });
        });
        if (!is_used && !connected.contains(ascii::lower(scope)))
            return Error{scope,
                         fmt::format("the database {} is given for this, but it is neither the path of "
                                     "any input nor a server named with {} or :connect",
                                     scoped.second, options.option_names.instance)};
    }
    return std::nullopt;
}

}  // namespace ssbroute::formats
