// Test helpers for the laws.
#pragma once

#include <functional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/laws/laws.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

/// Throws std::invalid_argument if there is no such law.
inline Law const& law_named(std::string_view name) {
    for (auto const& one : laws())
        if (one.name == name) return one;
    throw std::invalid_argument("no law " + std::string(name));
}

/// Returns the outcomes that an implementation permits.
using Ask = std::function<Expected<Outcomes>(generation::ScenarioParts const&)>;

/// Asks the related scenarios and combines the answers.
inline Expected<Outcomes> evaluate(Prediction const& prediction, Ask const& ask) {
    std::vector<Outcomes> answers;
    for (auto const& scenario : prediction.scenarios) {
        auto answer = ask(scenario);
        if (!answer) return answer;
        answers.push_back(*std::move(answer));
    }
    return prediction.conclude(answers);
}

}  // namespace ssbroute::conformance
