// `where` for the bindings. bindings/c/ssbroute.h describes the options and the result.
#pragma once

#include <string>
#include <string_view>

#include "diagnosis/api/input.hpp"
#include "model/error.hpp"

namespace ssbroute::api {

Expected<std::string> where(Input const& input, std::string_view options);

}  // namespace ssbroute::api
