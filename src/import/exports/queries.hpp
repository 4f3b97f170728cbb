// The query that collects what is needed of an instance.
#pragma once

#include <string>

namespace ssbroute::embedded {

/// docs/guide/queries.sql: a script in T-SQL, for sqlcmd and SSMS, whose output `read_export` reads without
/// loss. One document in JSON keeps apart NULL, empty texts, spaces and line breaks; names are collated
/// explicitly, because a UNION over databases with different collations is an error otherwise; the left joins
/// give a row for a database without routes, so that it is not taken for one that was not asked; the member
/// `sys` tells the document from an instance, which has `databases` too.
std::string catalogue_queries();

}  // namespace ssbroute::embedded
