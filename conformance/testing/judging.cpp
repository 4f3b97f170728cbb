#include "conformance/testing/judging.hpp"

#include <cstdlib>
#include <fmt/format.h>
#include <iostream>
#include <stdexcept>
#include <utility>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/request_json.hpp"

namespace ssbroute::in_process {

using namespace conformance;
using formats::GoldenCase;

PartialProfile declared(Profile const& profile) {
    for (auto const& one : readings) {
        auto const number = profile.preferred(one.reading);
        if (number >= one.answers.size())
            throw std::invalid_argument(
                fmt::format("the profile gives the reading {} the answer {}; use 0 for {} or 1 for {}",
                            one.id, number, one.answers[0], one.answers[1]));
    }
    return fully_declared(profile);
}

Conventions conventions(OptionalCases optional) {
    return conventions_required_if(optional == OptionalCases::included);
}

bool is_selected(GoldenCase const& golden, OptionalCases optional) {
    return optional == OptionalCases::included || convention_of(golden).empty();
}

std::vector<GoldenCase> selected_family(std::string const& case_id, OptionalCases optional) {
    auto family = built_in_family(case_id);
    if (family.empty()) throw std::invalid_argument("no golden decision has the id " + case_id);
    std::erase_if(family, [&](GoldenCase const& one) { return !is_selected(one, optional); });
    return family;
}

Response response_of(RouterUnderTest const& router, Scenario const& scenario, std::string_view case_id) {
    // A crash ends the process before the test can report its case.
    static bool const is_traced = std::getenv("SSBROUTE_TRACE") != nullptr;
    if (is_traced) std::cerr << (case_id.empty() ? scenario_to_json(scenario) : std::string(case_id)) << '\n';
    try {
        if (auto outcome = router(scenario)) return OneOutcome{std::move(*outcome)};
        return Unsupported{"the router returned std::nullopt"};
    } catch (std::exception const& error) {
        return Refused{error.what()};
    } catch (...) {
        return Refused{"an exception of unknown type"};
    }
}

bool oracle_permits(Scenario const& scenario, Outcome const& outcome, Profile const& profile) {
    return OutcomeJudge{profile, Conventions::required}.verdict(scenario, outcome).value().passed();
}

testing_detail::TestResult counts_of(Tally const& tally) {
    return {.declined = static_cast<int>(tally.count(Verdict::unsupported)),
            .tolerated = static_cast<int>(tally.count(Verdict::differs)),
            .known = static_cast<int>(tally.known_failures())};
}

}  // namespace ssbroute::in_process
