#include "conformance/reports/printable.hpp"

#include <fmt/format.h>
#include <iterator>
#include <utf8.h>

namespace ssbroute::conformance {
namespace {

bool is_control(char c) {
    auto const byte = static_cast<unsigned char>(c);
    return (byte < 0x20 && c != '\n' && c != '\t') || byte == 0x7f;
}

}  // namespace

std::string printable(std::string_view text) {
    std::string valid;
    utf8::replace_invalid(text.begin(), text.end(), std::back_inserter(valid));
    std::string result;
    for (char const c : valid) {
        // U+0080 to U+009F, of two bytes, are control characters too.
        bool const is_second_of_control =
            !result.empty() && result.back() == '\xC2' && static_cast<unsigned char>(c) < 0xA0;
        if (is_second_of_control) result.pop_back();
        result += is_control(c) || is_second_of_control
                      ? fmt::format("\\x{:02x}", static_cast<unsigned char>(c))
                      : std::string(1, c);
    }
    // U+FFFE and U+FFFF are characters that XML does not know.
    for (auto const* unknown : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"})
        for (auto at = result.find(unknown); at != std::string::npos; at = result.find(unknown, at))
            result.replace(at, 3, "\xEF\xBF\xBD");
    return result;
}

}  // namespace ssbroute::conformance
