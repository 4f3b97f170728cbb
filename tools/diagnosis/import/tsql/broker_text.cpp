#include "diagnosis/import/tsql/broker_text.hpp"

#include <algorithm>
#include <array>
#include <cstddef>

#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

// A word does not begin with a digit, so a number does not hide the keyword that follows it.
bool is_word_character(char c, bool is_first) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9' && !is_first) || c == '_';
}

// The lowercase words outside comments, each surrounded by single spaces. Strings are included, because they
// may be dynamic SQL.
std::string words_of_code(std::string_view script) {
    auto const without_zeros = without_zero_bytes(script);
    std::string_view const text = without_zeros;
    std::string words = " ";
    bool is_in_string = false;
    auto const comments_end = text.rfind("*/") + 1;  // an unterminated comment must not hide statements
    for (std::size_t at = 0; at < text.size(); ++at) {
        char const c = ascii::lower(text[at]);
        if (c == '\'') is_in_string = !is_in_string;
        if (!is_in_string && c == '-' && text.substr(at, 2) == "--")
            at = std::min(text.find_first_of("\r\n", at), text.size());
        else if (!is_in_string && c == '/' && at < comments_end && text.substr(at, 2) == "/*")
            at = std::min(text.find("*/", at + 2), text.size()) + 1;
        if (is_word_character(c, words.back() == ' ') || c == ':')
            words += c;
        else if (words.back() != ' ')
            words += ' ';
    }
    if (words.back() != ' ') words += ' ';
    return words;
}

bool contains_words(std::string_view text, std::string_view words) {
    return text.find(" " + std::string(words) + " ") != std::string_view::npos;
}

bool defines_broker_object(std::string_view words, std::string_view verb) {
    constexpr std::array objects = {
        "route ",          "service ",           "queue ", "contract ", "message type ",
        "remote service ", "event notification "};
    for (auto at = words.find(verb); at != std::string_view::npos; at = words.find(verb, at + 1)) {
        auto const rest = words.substr(at + verb.size());
        if (!rest.starts_with("service master key ") &&
            std::any_of(objects.begin(), objects.end(),
                        [&](auto object) { return rest.starts_with(object); }))
            return true;
    }
    return false;
}

bool has_broker_words(std::string_view words) {
    constexpr std::array verbs = {" create ", " alter ", " drop "};
    constexpr std::array phrases = {"begin dialog",
                                    "enable_broker",
                                    "disable_broker",
                                    "new_broker",
                                    "error_broker_conversations",
                                    "for service_broker",
                                    "with service_name"};
    return std::any_of(verbs.begin(), verbs.end(),
                       [&](auto verb) { return defines_broker_object(words, verb); }) ||
           std::any_of(phrases.begin(), phrases.end(), [&](auto one) { return contains_words(words, one); });
}

}  // namespace

std::string without_zero_bytes(std::string_view script) {
    std::string text(script);
    std::erase(text, '\0');
    return text;
}

bool has_broker_statement(std::string_view script) { return has_broker_words(words_of_code(script)); }

bool mentions_broker(std::string_view script) {
    constexpr std::array phrases = {"sys routes",        "sys services",    "sys service_queues",
                                    "create master key", "set trustworthy", "service_broker_endpoints",
                                    "service_broker"};
    auto const words = words_of_code(script);
    return has_broker_words(words) ||
           std::any_of(phrases.begin(), phrases.end(), [&](auto one) { return contains_words(words, one); });
}

bool has_phrase(std::string_view script, std::string_view words) { return has_any_phrase(script, {words}); }

bool has_any_phrase(std::string_view script, std::initializer_list<std::string_view> phrases) {
    auto const words = words_of_code(script);
    return std::any_of(phrases.begin(), phrases.end(), [&](auto one) { return contains_words(words, one); });
}

}  // namespace ssbroute::formats
