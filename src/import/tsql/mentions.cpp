#include "import/tsql/mentions.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>

#include "import/tsql/excerpt.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats::tsql {
namespace {

bool mentions_any(std::string_view text, std::initializer_list<std::string_view> phrases) {
    auto const line = ascii::lower(excerpt(text, text.size()));
    return std::any_of(phrases.begin(), phrases.end(),
                       [&](std::string_view phrase) { return line.find(phrase) != std::string::npos; });
}

}  // namespace

bool mentions_routing(std::string_view text) {
    return mentions_any(text, {"route", "broker", "service", "endpoint"});
}

bool mentions_route_statement(std::string_view text) {
    return mentions_any(text, {"create route", "alter route", "drop route"});
}

}  // namespace ssbroute::formats::tsql
