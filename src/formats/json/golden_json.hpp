// Golden groups: a routing table and the decisions on it (spec/schema/golden-group.schema.json).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "formats/json/answer_json.hpp"
#include "formats/json/json_text.hpp"
#include "model/scenario.hpp"
#include "routing/rule.hpp"

namespace ssbroute::formats {

/// The routes that a passage names.
struct RouteSelection {
    std::vector<std::string> matching;
    /// The final choice, if the passage states it.
    std::optional<std::string> chosen;
};

/// One decision with what the documents say about it.
struct GoldenCase {
    std::string id;  // with the group's: `examples/1-default-configuration/outgoing-service-here`
    std::string title;
    std::string source;
    Scenario scenario;
    /// Self-contained: the group's instance after the case's patch, in the group's own spelling.
    OrderedJson scenario_json;
    /// The rules passed on the way to any permitted outcome, and the ones without a step that it shows.
    std::vector<Rule> rules;
    std::vector<Outcome> permitted;
    std::vector<ContestedOutcomeRead> contested;
    /// The passage of `source` that states this case and its outcome. Empty for a case of our own.
    std::string transcribes = {};
    /// One entry for each alternative in that passage. Only the reference is checked against these.
    std::vector<RouteSelection> selections = {};
    /// The member `optional` of a flat case. The built-in cases derive it from their scenarios instead.
    std::string convention = {};
    /// The rules that its group tests, whether or not they apply to this case.
    std::vector<Rule> tested_rules = {};
};

/// Whether a document is a golden group rather than a scenario.
bool is_golden_group(Json const& value);

/// The cases of a golden group; an Error's place is the pointer inside the group. What is wrong in an
/// instance after a patch is told at the case's `given`.
Expected<std::vector<GoldenCase>> read_golden_group(Json const& value);

/// A case as one line of the flat corpus.
OrderedJson write_flat(GoldenCase const& golden);
/// Reads such a line. Only `id`, `scenario` and `permitted` are required.
Expected<GoldenCase> read_flat(Json const& value);

}  // namespace ssbroute::formats
