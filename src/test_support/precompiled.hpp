// Headers and template instantiations that most targets use, compiled once (see meson.build). No file may
// rely on this header. It omits src/routing, so that editing a rule does not rebuild it.
#include <algorithm>
#include <charconv>
#include <chrono>
#include <deque>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <functional>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "model/outcome.hpp"
#include "model/scenario.hpp"

// These functions are never called. They exist to instantiate the templates that they use.
namespace ssbroute::precompiled {

template <typename Value>
void use_containers(Value const& value) {
    std::vector<Value> values{value};
    auto copy = values;
    values.reserve(2);
    values.push_back(value);
    values.push_back(Value(value));
    values.insert(values.end(), copy.begin(), copy.end());
    copy = values;
    values = std::move(copy);
    std::optional<Value> optional = value;
    auto other = optional;
    optional = other;
    optional = std::move(other);
    Expected<Value> const expected[] = {value, Value(value), tl::unexpected(Error{})};
}

template <typename... Values>
void use_containers_of(Values const&... values) {
    (use_containers(values), ...);
}

inline void use_model(Route const& route, Database const& database, Scenario const& scenario) {
    use_containers_of(route, route.address, *route.broker_instance, *route.remote_service_name, database,
                      scenario, Outcome{}, std::string(), std::string_view(), std::size_t{});
}

template <typename Json, typename Other>
std::string use_json(std::string const& text, Other const& other) {
    Json const parsed = Json::parse(text);
    Json value = {{"a", 1}, {"b", text}, {"c", true}, {"d", std::string_view(text)}, {"e", text.size()}};
    value["f"] = other;
    value[text] = Json::array();
    value.push_back(parsed);
    value.erase(text);
    for (auto const& member : parsed.items()) value = member.value();
    if (value == parsed || parsed.contains(text)) return parsed.at(text).template get<std::string>();
    return value.dump();
}

inline void use_libraries(std::vector<std::string> texts, std::vector<std::string_view> const& views) {
    use_json<nlohmann::json>("", nlohmann::ordered_json());
    use_json<nlohmann::ordered_json>("", nlohmann::json());
    auto const text = fmt::format("{}{}{}", fmt::join(texts, ""), fmt::join(views, ""), 1);
    std::sort(texts.begin(), texts.end());
    std::set<std::string>(texts.begin(), texts.end()).insert(text);
    std::map<std::string, std::string>()[text] = text;

    using namespace ::testing;
    EXPECT_EQ(texts, texts);
    EXPECT_THAT(text, AllOf(HasSubstr(""), StartsWith(""), EndsWith(""), Not(HasSubstr("")), IsEmpty()));
    EXPECT_THAT(text, HasSubstr(""));
    EXPECT_THAT(texts, IsEmpty());
    EXPECT_THAT(texts, Contains(""));
    EXPECT_THAT(texts, ElementsAre(""));
    EXPECT_THAT(texts, ElementsAre("", ""));
    EXPECT_THAT(texts, ElementsAre("", "", ""));
    EXPECT_THAT(texts, ElementsAre(HasSubstr("")));
    EXPECT_THAT(texts, UnorderedElementsAre("", ""));
}

}  // namespace ssbroute::precompiled
