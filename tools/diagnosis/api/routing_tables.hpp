// `import` and `lint` for the bindings. bindings/c/ssbroute.h describes the options and the results.
#pragma once

#include <string>
#include <string_view>

#include "diagnosis/api/input.hpp"
#include "model/error.hpp"

namespace ssbroute::api {

Expected<std::string> import_sql(Input const& input, std::string_view options);
Expected<std::string> emit_sql(Input const& input, std::string_view options);
Expected<std::string> lint(Input const& input, std::string_view options);

}  // namespace ssbroute::api
