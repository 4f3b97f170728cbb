// For tests of a fix's grade.
#pragma once

#include <optional>
#include <string>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::test {

using diagnosis::Condition;

class GradeTest : public EstateTest {
public:
    static constexpr auto guid_4 = "44444444-4444-4444-4444-444444444444";

    [[nodiscard]] bool has_executable_fix() const { return !fixes().empty(); }

    /// The first fix that is offered, provided that none is executable.
    [[nodiscard]] std::optional<sql::Fix> withheld_fix() const {
        if (has_executable_fix()) return std::nullopt;
        for (auto const& one : answered().diagnostics)
            if (one.fix) return one.fix;
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Condition> failed_condition() const {
        auto const fix = withheld_fix();
        return fix ? fix->failed_condition : std::nullopt;
    }

    /// The note of the withheld fix, which begins with the objection.
    [[nodiscard]] std::string note() const {
        auto const fix = withheld_fix();
        return fix ? fix->note : "";
    }

    [[nodiscard]] bool offers_fix() const { return has_executable_fix() || withheld_fix(); }

    void stop_endpoint(std::string const& host) {
        hosts[host].background.facts.endpoint.state = Known<EndpointState>{EndpointState::stopped};
    }
};

}  // namespace ssbroute::test
