// What an answer says about the readings that an implementation follows.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conformance/protocol/reply.hpp"
#include "conformance/verdicts/reading_fit.hpp"
#include "conformance/verdicts/tolerance.hpp"
#include "model/scenario.hpp"

namespace ssbroute::conformance {

/// What the oracle permits in a scenario, under every combination of answers to the readings that it meets.
/// All that the documents leave to chance is explored each time, so whatever sets two combinations apart is
/// the readings' doing alone.
class Expectation {
public:
    explicit Expectation(Scenario const& scenario, Conventions conventions = Conventions::optional);

    /// The readings that the process meets on any way.
    [[nodiscard]] Answers met() const { return met_; }

    /// Whether what was said is right under these answers: an outcome that is permitted, or the whole set.
    [[nodiscard]] bool is_right(Response const& response, Answers answers) const;
    [[nodiscard]] ReadingFit fit(Response const& response) const;
    /// The same, but a tolerated reply counts as right.
    [[nodiscard]] ReadingFit tolerant_fit(Response const& response) const;
    /// Nothing where the answer tells nothing: it is right whatever is followed, or wrong whatever is
    /// followed. A tolerated reply counts as right.
    [[nodiscard]] std::optional<Evidence> evidence(Response const& response) const;

    /// Why the reply is tolerated under some answers that agree with `profile`. Empty if it is not.
    [[nodiscard]] std::string_view tolerance(Response const& response, PartialProfile const& profile) const;
    /// The distinct replies that are tolerated under any answers.
    [[nodiscard]] std::vector<Response> tolerated() const;

private:
    struct Under {
        Answers answers;
        std::vector<std::string> canonical;  // sorted
        std::vector<ToleratedReply> tolerated;

        [[nodiscard]] std::string_view tolerance(Response const& response) const;
    };
    [[nodiscard]] Under const& under(Answers answers) const;

    Answers met_ = 0;
    std::vector<Under> combinations_;  // by answers
};

/// The distinct sets of outcomes that other readings permit, except the set that the preferred answers
/// permit.
std::vector<std::vector<Outcome>> contested_sets(Scenario const& scenario);

}  // namespace ssbroute::conformance
