#include "support/assertions.hpp"

#include <rapidcheck.h>

namespace ssbroute::testing {

void fail_comparison(char const* file, int line_number, char const* expression, std::string const& expected,
                     std::string const& actual) {
    using rc::detail::CaseResult;
    throw CaseResult(CaseResult::Type::Failure, rc::detail::makeMessage(file, line_number, expression) +
                                                    "\n  expected: " + expected + "\n  actual:   " + actual);
}

}  // namespace ssbroute::testing
