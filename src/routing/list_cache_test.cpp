#include "routing/list_cache.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdexcept>
#include <vector>

namespace ssbroute::test {
namespace {

class ListCacheTest : public ::testing::Test, public Arbiter {
public:
    std::size_t pick(Rule /*rule*/, std::size_t /*alternatives*/) override { return 0; }
    AnswerNumber answer(Reading /*reading*/) override { return 0; }

    static std::vector<Route> no_routes() { return {}; }

    // Runs `call` inside the computation of a list, in the first run.
    template <typename Call>
    void expect_rejected(Call call) {
        routing::ListCache cache(*this);
        auto const compute = [&] {
            call(cache);
            return no_routes();
        };
        EXPECT_THAT([&] { cache.list(compute); },
                    ::testing::ThrowsMessage<std::logic_error>(::testing::HasSubstr("Decision::filter")));
    }
};

TEST_F(ListCacheTest, RejectsAConditionThatAsksForAReading) {
    expect_rejected([](routing::ListCache& cache) { cache.answer(Reading::only_route); });
}

TEST_F(ListCacheTest, RejectsAConditionThatPicks) {
    expect_rejected([](routing::ListCache& cache) { cache.pick(Rule::match_3, 2); });
}

TEST_F(ListCacheTest, RejectsAConditionThatComputesAnotherList) {
    expect_rejected([](routing::ListCache& cache) { cache.list(no_routes); });
}

TEST_F(ListCacheTest, AcceptsAQuestionBetweenLists) {
    routing::ListCache cache(*this);
    cache.list(no_routes);
    cache.answer(Reading::only_route);
    cache.list(no_routes);
    EXPECT_EQ(cache.take_log().size(), 3U);
}

}  // namespace
}  // namespace ssbroute::test
