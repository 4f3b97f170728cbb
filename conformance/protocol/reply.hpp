// What an implementation says (spec/schema/protocol.schema.json), from the side that asks.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "conformance/protocol/declared_parameters.hpp"
#include "conformance/protocol/level.hpp"
#include "delivery/timeline/observation.hpp"
#include "formats/json/json_text.hpp"
#include "model/error.hpp"
#include "model/outcome.hpp"

namespace ssbroute::conformance {

/// What a question is about: one decision, or conversations over time.
enum class Subject : std::uint8_t { scenario, timeline };
/// The member of a question that holds it.
constexpr std::string_view id(Subject subject) {
    return subject == Subject::scenario ? "scenario" : "timeline";
}

/// Who answers.
struct Identity {
    std::string name;
    std::string version;
    Level level = Level::steps;
    DeclaredParameters parameters = {};
};

/// What the implementation does with the message.
struct OneOutcome {
    Outcome outcome;
    friend bool operator==(OneOutcome const&, OneOutcome const&) = default;
};
/// Everything that it permits.
struct WholeSet {
    std::vector<Outcome> outcomes;
    friend bool operator==(WholeSet const&, WholeSet const&) = default;
};
/// What the implementation does over time.
struct OneHistory {
    delivery::History history;
    Level level = Level::steps;
    friend bool operator==(OneHistory const&, OneHistory const&) = default;
};
/// Every history that it permits.
struct AllHistories {
    std::vector<delivery::History> histories;
    Level level = Level::steps;
    friend bool operator==(AllHistories const&, AllHistories const&) = default;
};
/// It does not cover this.
struct Unsupported {
    std::string why;
    friend bool operator==(Unsupported const&, Unsupported const&) = default;
};
/// It could not answer.
struct Refused {
    std::string why;
    friend bool operator==(Refused const&, Refused const&) = default;
};

/// Outcomes are said to scenarios, histories to timelines.
using Response = std::variant<OneOutcome, WholeSet, OneHistory, AllHistories, Unsupported, Refused>;

struct Reply {
    formats::Json id;  // null where a refusal has none
    Response response;
};

/// Reads one line, the answer to a question of this kind. An Error's place is the pointer inside it.
Expected<Reply> read_reply(std::string_view line, Subject subject = Subject::scenario);
/// Reads the answer to the handshake.
Expected<Identity> read_greeting(std::string_view line);

/// What was said, as the protocol writes it, without the id.
formats::OrderedJson write_response(Response const& response);
}  // namespace ssbroute::conformance
