// For tests of a fix's grade.
#pragma once

#include <string>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {

class GradeTest : public EstateTest {
public:
    static constexpr auto guid_4 = "44444444-4444-4444-4444-444444444444";

    /// The note of the first fix that is offered, provided that none is executable.
    [[nodiscard]] std::string objection() const {
        if (auto const executable = fixes(); !executable.empty()) return "executable: " + executable;
        for (auto const& one : answered().diagnostics)
            if (one.fix) return one.fix->note;
        return "no fix";
    }

    void stop_endpoint(std::string const& host) {
        hosts[host].background.facts.endpoint.state = Known<EndpointState>{EndpointState::stopped};
    }
};

}  // namespace ssbroute::test
