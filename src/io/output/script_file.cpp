#include "io/output/script_file.hpp"

#include <algorithm>

namespace ssbroute::formats {

std::string with_encoding_mark(std::string_view script) {
    bool const is_ascii = std::all_of(script.begin(), script.end(),
                                      [](char c) { return static_cast<unsigned char>(c) < 0x80; });
    return (is_ascii ? "" : "\xEF\xBB\xBF") + std::string(script);
}

}  // namespace ssbroute::formats
