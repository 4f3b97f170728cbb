#include "text/utf_8.hpp"

#include <algorithm>
#include <iterator>
#include <utf8.h>

namespace ssbroute {

Letters letters_of(std::string_view utf_8) {
    Letters result;
    result.reserve(utf_8.size());
    for (auto const* at = utf_8.begin(); at != utf_8.end();) {
        auto const* const valid = utf8::find_invalid(at, utf_8.end());
        while (at != valid) result.push_back(utf8::unchecked::next(at));
        if (at != utf_8.end()) result.push_back(stray_byte + static_cast<unsigned char>(*at++));
    }
    return result;
}

void append(std::string& text, char32_t letter) {
    if (letter < stray_byte)
        utf8::unchecked::append(letter, std::back_inserter(text));
    else
        text += static_cast<char>(static_cast<unsigned char>(letter - stray_byte));
}

std::size_t utf_16_length(std::string_view utf_8) {
    if (std::all_of(utf_8.begin(), utf_8.end(), [](unsigned char byte) { return byte < 0x80; }))
        return utf_8.size();
    auto const letters = letters_of(utf_8);
    auto const is_pair = [](char32_t letter) { return letter >= 0x10000 && letter < stray_byte; };
    return letters.size() + static_cast<std::size_t>(std::count_if(letters.begin(), letters.end(), is_pair));
}

std::string shortened(std::string_view text, std::size_t longest) {
    if (text.size() <= longest) return std::string(text);
    auto cut = longest;
    auto const continues_a_letter = [&] { return (static_cast<unsigned char>(text[cut]) & 0xC0U) == 0x80U; };
    while (cut > 0 && continues_a_letter()) --cut;
    return std::string(text.substr(0, cut)) + "...";
}

}  // namespace ssbroute
