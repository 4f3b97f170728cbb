#include "io/source.hpp"

#include <utility>

namespace ssbroute::formats {

std::string too_large(std::size_t limit) {
    return "larger than the limit of " + std::to_string(limit >> 20U) +
           " MB; split it into smaller parts, or remove the parts that you do not need";
}

std::string known_as(std::string const& path) { return path == "-" ? "standard input" : path; }

Error in_source(Source const& source, Error error) {
    auto const separator = source.name.empty() || error.where.empty() ? "" : ": ";
    return {known_as(source.name) + separator + error.where, std::move(error.message)};
}

}  // namespace ssbroute::formats
