// Golden timelines: what the documents say of conversations over time
// (spec/schema/timeline-group.schema.json).
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "delivery/rules/rule_over_time.hpp"
#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"
#include "formats/json/json_text.hpp"
#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// What is permitted with some readings answered otherwise.
struct OtherwisePermitted {
    delivery::ProfileOverTime profile;
    /// The readings over time that it answers otherwise.
    std::vector<delivery::ReadingOverTime> readings;
    std::vector<delivery::History> permitted;
};

struct GoldenTimeline {
    /// `group/id`.
    std::string id;
    std::string title;
    std::string source;
    delivery::Timeline timeline;
    Json timeline_json;
    /// The rules over time on the way to any permitted history.
    std::vector<delivery::RuleOverTime> rules;
    /// Empty if the case lists none.
    std::vector<delivery::History> permitted;
    std::vector<OtherwisePermitted> otherwise;
    /// As in GoldenCase.
    std::string convention = {};
};

/// Whether a document is a group of golden timelines, and not one of golden decisions.
inline bool is_timeline_group(Json const& value) {
    return value.is_object() && value.contains("group") && value.contains("timeline");
}
/// The cases of a group; an Error's place is the pointer inside it.
Expected<std::vector<GoldenTimeline>> read_timeline_group(Json const& value);

/// The cases of every timeline group in `sources`. Groups of golden decisions are skipped.
Expected<std::vector<GoldenTimeline>> timelines_of(std::vector<Source> const& sources);

/// `{"absent-service-outgoing": "drop", "both-claim": "neither"}`: the profile, and the readings over time in
/// it.
Expected<std::pair<delivery::ProfileOverTime, std::vector<delivery::ReadingOverTime>>>
read_readings_over_time(Json const& value);

}  // namespace ssbroute::formats
