// The golden corpus, read from $GOLDEN or else from ./golden.
#pragma once

#include <cstdlib>
#include <stdexcept>
#include <string>
#include <vector>

#include "test_support/corpus.hpp"

namespace ssbroute::test {

inline std::vector<formats::GoldenCase> const& golden_cases() {
    char const* const folder = std::getenv("GOLDEN");
    static auto const cases = test::read_corpus({folder != nullptr ? folder : "golden"}).value();
    return cases;
}

inline formats::GoldenCase const& golden_case(std::string const& case_id) {
    for (auto const& one : golden_cases())
        if (one.id == case_id) return one;
    throw std::invalid_argument("no golden case " + case_id);
}

}  // namespace ssbroute::test
