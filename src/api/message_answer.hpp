// What becomes of a message, why it does not arrive, what to change, and what was assumed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/asked_messages.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/status/transmission_status.hpp"
#include "import/import.hpp"
#include "json/json_text.hpp"
#include "model/background.hpp"
#include "oracle/explanation.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::api {

enum class WayPart : std::uint8_t { message, acknowledgement, reply };

/// A place behind the sending server where a message, or what comes back, does not get further.
struct Obstacle {
    WayPart part;
    /// The place of the server in the import.
    std::size_t server;
    std::vector<diagnosis::Cause> causes;
    /// Where it goes on to, if that is no server of the import.
    std::string address;
};

struct MessageAnswer {
    /// Permitted ones first, then contested ones. Only the first `most_explained` of the permitted ones are
    /// explained.
    std::vector<ExplainedOutcome> outcomes;
    /// The first to be mended first.
    std::vector<diagnosis::Cause> causes;
    /// Those on which the answer rests.
    std::vector<Assumption> assumptions;
    /// What the queue says of the message, held against the answer.
    std::optional<diagnosis::StatusComparison> status;
    /// Where several servers are known, and the message gets off the first.
    std::optional<Obstacle> obstacle = std::nullopt;

    static constexpr std::size_t most_explained = 8;
};

/// Nobody gave a route of the sending database: that it lacks one is no cause.
bool rests_on_unknown_routes(AskedMessage const& asked, MessageAnswer const& answer);

/// Answers for the messages of one import.
class Advisor {
public:
    Advisor(formats::Import const& import, std::vector<AskedMessage> const& asked, Limits const& limits = {});

    /// An Error if the message goes beyond the limits.
    [[nodiscard]] Expected<MessageAnswer> answer(AskedMessage const& asked) const;
    /// What is known beside a server.
    [[nodiscard]] diagnosis::Surroundings around(std::size_t server) const;

private:
    std::vector<std::vector<diagnosis::NamedInstance>> others_;  // for each server
    std::vector<Background> backgrounds_;                        // of each server
    std::vector<ServiceName> services_in_use_;
    Limits limits_;
};

/// `{"instance", "message", "permitted", "contested", "causes", "assumptions", "transmission_status"}`.
formats::OrderedJson write_message_answer(formats::Import const& import, AskedMessage const& asked,
                                          MessageAnswer const& answer);

/// Scripts, exports or JSON, and a question: `{"now": ..., "to": "OrderParts", "from": "Sales", "identifier":
/// ..., "sent_by": "target"}`; without `to` it is the messages that were read. Gives `{"answers": [...],
/// "script": "ALTER ROUTE ..."}`, the script with all repairs.
Expected<std::string> where(std::string_view text, std::string_view options);

}  // namespace ssbroute::api
