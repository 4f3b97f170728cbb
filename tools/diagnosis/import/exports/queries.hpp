// The query that collects what is needed of an instance.
#pragma once

#include <string>

namespace ssbroute::embedded {

/// docs/guide/queries.sql, for sqlcmd and SSMS. Its result is one JSON document, which preserves NULL, empty
/// strings, spaces and line breaks.
std::string catalogue_queries();

}  // namespace ssbroute::embedded
