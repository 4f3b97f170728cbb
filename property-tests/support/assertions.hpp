// Assertions that print the expected and the actual value in words.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <type_traits>

#include "support/counterexample.hpp"

namespace ssbroute::testing {

/// A value without a readable form, such as an enumerator without an id, does not compile.
template <typename Value>
std::string words(Value const& value) {
    if constexpr (std::is_array_v<Value>) {
        return static_cast<char const*>(value);
    } else if constexpr (std::is_convertible_v<Value, std::string_view>) {
        return std::string(value);
    } else if constexpr (std::is_same_v<Value, bool>) {
        return value ? "true" : "false";
    } else if constexpr (std::is_integral_v<Value>) {
        return std::to_string(value);
    } else if constexpr (std::is_enum_v<Value>) {
        return std::string(id(value));
    } else if constexpr (requires { value.text(); }) {
        return value.text();
    } else if constexpr (requires { value.has_value(); }) {
        return value ? words(*value) : "none";
    } else if constexpr (requires { value.second; }) {
        return words(value.first) + ": " + words(value.second);
    } else {
        std::string list;
        for (auto const& element : value) list += (list.empty() ? "" : "; ") + words(element);
        return '[' + list + ']';
    }
}

[[noreturn]] void fail_comparison(char const* file, int line_number, char const* expression,
                                  std::string const& expected, std::string const& actual);

/// The members are in the order of evaluation, so the input of `actual` is tested last and printed first.
template <typename Wanted, typename Actual>
struct Operands {
    std::size_t first_input;
    Wanted const& expected;
    Actual const& actual;

    template <typename Relation>
    void require(Relation holds, char const* relation, char const* file, int line_number,
                 char const* expression) const {
        if (holds(actual, expected)) return;
        current_run().blame_inputs_from(first_input);
        fail_comparison(file, line_number, expression, relation + words(expected), words(actual));
    }
};
template <typename Wanted, typename Actual>
Operands(std::size_t, Wanted const&, Actual const&) -> Operands<Wanted, Actual>;

}  // namespace ssbroute::testing

#define REQUIRE_RELATION(holds, relation, actual, ...)                                              \
    (::ssbroute::testing::Operands{::ssbroute::testing::current_run().input_count(), (__VA_ARGS__), \
                                   (actual)})                                                       \
        .require(holds, relation, __FILE__, __LINE__, #actual)

#define REQUIRE_EQ(actual, ...) REQUIRE_RELATION(std::equal_to<>(), "", actual, __VA_ARGS__)
#define REQUIRE_NE(actual, ...) REQUIRE_RELATION(std::not_equal_to<>(), "anything but ", actual, __VA_ARGS__)
#define REQUIRE_GT(actual, ...) REQUIRE_RELATION(std::greater<>(), "greater than ", actual, __VA_ARGS__)
#define REQUIRE_LE(actual, ...) REQUIRE_RELATION(std::less_equal<>(), "at most ", actual, __VA_ARGS__)
