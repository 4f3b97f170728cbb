// Words that are no names in T-SQL without brackets.
#pragma once

#include <string_view>

namespace ssbroute {

/// Whether a word, in any case, is one of T-SQL's reserved keywords.
bool is_reserved(std::string_view word);

/// Whether a parser must not take the word for a name. SECURITYAUDIT is reserved, but no statement uses it.
bool is_keyword(std::string_view word);

}  // namespace ssbroute
