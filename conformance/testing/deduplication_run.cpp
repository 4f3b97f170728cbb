// The test that SSBROUTE_DEDUPLICATION_TEST defines.
#include <fmt/format.h>
#include <ssbroute/testing/core.hpp>
#include <string>

#include "conformance/deduplication/probe.hpp"
#include "conformance/testing/judging.hpp"

namespace ssbroute {

testing_detail::TestResult testing_detail::run_deduplication_test(TestSubject const& subject) {
    namespace deduplication = conformance::deduplication;
    auto const shapes = deduplication::probe([&](Scenario const& scenario, std::string const& /*json*/) {
        return in_process::response_of(subject.router, scenario, "");
    });
    TestResult result;
    if (!deduplication::passes(shapes, subject.options.strict))
        result.failure = deduplication::results_text(shapes, subject.options.strict);
    for (auto const& one : shapes) {
        if (deduplication::is_warning(one))
            result.notes.push_back(fmt::format("in the shape {}, {}", one.shape, one.summary));
        if (one.finding != deduplication::Finding::unsupported) continue;
        ++result.declined;
        result.notes.push_back(fmt::format("the router declined the shape {}", one.shape));
    }
    return result;
}

}  // namespace ssbroute
