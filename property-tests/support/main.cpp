// Runs the properties as tests.
#include <algorithm>
#include <cstdlib>
#include <gtest/gtest.h>
#include <map>
#include <rapidcheck.h>
#include <string_view>

#include "delivery/rules/reading_over_time.hpp"
#include "delivery/rules/rule_over_time.hpp"
#include "routing/reading.hpp"
#include "routing/route_definition.hpp"
#include "routing/rule.hpp"
#include "support/property.hpp"
#include "support/runner.hpp"

namespace ssbroute::testing {
namespace {

// The mutation tests set this variable, so that only a false assertion counts as killing a mutant.
bool ignores_shares() { return std::getenv("SSBROUTE_IGNORE_SHARES") != nullptr; }

class PropertyTest : public ::testing::Test {
public:
    explicit PropertyTest(Property const& property) : property_(property) {}

    void TestBody() override {
        auto const share = ignores_shares() ? at_least(0) : property_.share;
        auto const [runs, occurred, failure] = run_property(property_.check, parameters(), share, metadata());
        if (!failure.empty()) FAIL() << failure;
        RecordProperty("runs", runs);
        RecordProperty("case_occurred", occurred);
    }

private:
    [[nodiscard]] rc::detail::TestMetadata metadata() const {
        auto const id = property_.section() + "/" + std::string(property_.name);
        return {id, id};
    }

    // Every property starts from a seed of its own, or all would see the same scenarios.
    [[nodiscard]] rc::detail::TestParams parameters() const {
        auto parameters = rc::detail::configuration().testParams;
        for (char const c : property_.name)
            parameters.seed = parameters.seed * 31 + static_cast<unsigned char>(c);
        return parameters;
    }

    Property const& property_;
};

bool is_about_definitions(std::string_view wanted) {
    for (auto number = 0; number <= static_cast<int>(DefinitionRule::define_11); ++number)
        if (id(static_cast<DefinitionRule>(number)) == wanted) return true;
    return false;
}

bool is_known(std::string_view id) {
    return is_about_definitions(id) || rule_with_id(id) || reading_with_id(id) ||
           delivery::rule_over_time_with_id(id) || delivery::reading_over_time_with_id(id);
}

// What each property says it is about exists.
class PropertiesNameTheirRules : public ::testing::Test {
public:
    void TestBody() override {
        for (auto const& property : properties())
            for (auto const& id : property.rules_and_readings())
                EXPECT_TRUE(is_known(id)) << property.name << ": " << id;
    }
};

template <typename Test>
void add_test(std::string const& suite, std::string const& name, std::string_view file, auto... arguments) {
    ::testing::RegisterTest(suite.c_str(), name.c_str(), nullptr, nullptr, std::string(file).c_str(), 0,
                            [=]() -> ::testing::Test* { return new Test(*arguments...); });
}

void add_tests() {
    for (auto const& property : properties())
        add_test<PropertyTest>(property.section(), std::string(property.name), property.file, &property);
    add_test<PropertiesNameTheirRules>("properties", "NameTheirRules", __FILE__);
}

}  // namespace
}  // namespace ssbroute::testing

// What is thrown in a test program ends it, with the words of the exception.
int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape)
    ::testing::InitGoogleTest(&argc, argv);
    ssbroute::testing::add_tests();
    return RUN_ALL_TESTS();
}
