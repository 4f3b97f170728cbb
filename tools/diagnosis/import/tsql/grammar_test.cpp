#include "diagnosis/import/tsql/grammar.hpp"

#include <gtest/gtest.h>
#include <tao/pegtl/contrib/analyze.hpp>

#include "diagnosis/import/tsql/outline_grammar.hpp"

namespace ssbroute::formats::tsql {
namespace {

TEST(Grammar, HasNoLoopWithoutProgress) {
    EXPECT_EQ((pegtl::analyze<sor<batch, procedure, outline, unknown_pieces, pieces>>()), 0U);
}

}  // namespace
}  // namespace ssbroute::formats::tsql
