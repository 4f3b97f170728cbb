#include "conformance/sql_server/observation.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/sql_server/suite_script.hpp"
#include "formats/status/known_status.hpp"
#include "model/ascii.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

// Engine message numbers that mean routing found no destination. Any other delay, such as 9797 while the
// routing table is being updated, says nothing about the outcome.
constexpr std::array routing_delays = {9750, 9785, 9791, 9793, 9795, 9796};
// These mean that the instance has no working endpoint. They arise only after a network route was chosen.
constexpr std::array transport_delays = {9666, 9748};

Response not_observed(std::string const& reason) { return Unsupported{"not observed: " + reason}; }

bool mentions(std::string_view text, std::string_view part) {
    return text.find(part) != std::string_view::npos;
}

std::string field_of(EventRecord const& event, std::string const& name) {
    auto const found = event.fields.find(name);
    return found == event.fields.end() ? "" : found->second;
}

bool is_permitted(formats::GoldenCase const& golden, Outcome const& outcome) {
    return std::find(golden.permitted.begin(), golden.permitted.end(), outcome) != golden.permitted.end();
}

// Whether some reading permits the outcome.
bool is_tolerated(formats::GoldenCase const& golden, Outcome const& outcome) {
    return is_permitted(golden, outcome) ||
           std::any_of(golden.contested.begin(), golden.contested.end(),
                       [&](auto const& other) { return other.outcome == outcome; });
}

bool can_be_sent(formats::GoldenCase const& golden, StagedCase const& staged) {
    return std::any_of(staged.destinations.begin(), staged.destinations.end(),
                       [&](Destination const& one) { return is_tolerated(golden, one.in_scenario); });
}

// The rows and events that concern the message under test.
struct Clues {
    std::optional<EndpointRow> initiator;
    std::set<std::string> databases_reached;
    /// Set while the message is in the transmission queue.
    std::optional<std::string> status;
    /// The last broker_message_classify event.
    EventRecord classification;
    /// From every classification, because a retry can choose another route.
    std::vector<std::string> next_hops;
    bool is_undeliverable = false;
    bool has_configuration_dialog = false;
    bool has_route_request = false;
};

void gather_endpoints(CaseRecord const& record, Clues& clues) {
    for (auto const& database : record.databases)
        for (auto const& endpoint : database.conversation_endpoints) {
            if (endpoint.conversation_id != record.conversation_id) {
                if (endpoint.far_service == dynamic_routing_service) clues.has_configuration_dialog = true;
            } else if (endpoint.is_initiator) {
                clues.initiator = endpoint;
            } else {
                clues.databases_reached.insert(database.name);
            }
        }
}

void gather_messages(CaseRecord const& record, ServiceName const& target, Clues& clues) {
    auto const is_ours = [&](MessageRow const& row) {
        return row.conversation_handle == clues.initiator->conversation_handle;
    };
    auto const is_request = [&](MessageRow const& row) {
        return row.message_type_name.ends_with("/MissingRoute") &&
               mentions(row.body, ">" + target.text() + "<");
    };
    bool lacks_service = false;
    for (auto const& database : record.databases) {
        for (auto const& row : database.transmission_queue) {
            if (is_ours(row)) clues.status = row.transmission_status;
            if (is_request(row)) clues.has_route_request = true;
        }
        for (auto const& row : database.received) {
            if (is_ours(row) && mentions(row.body, "<Code>-8490</Code>")) lacks_service = true;
            if (is_request(row)) clues.has_route_request = true;
        }
    }
    // Error 8490 is the answer of a database that was reached but does not have the service.
    auto const far_broker = BrokerIdentifier::from_guid(clues.initiator->far_broker_instance);
    for (auto const& database : record.databases)
        if (lacks_service && far_broker == BrokerIdentifier(database.service_broker_guid))
            clues.databases_reached.insert(database.name);
}

// SQL Server 2025 has the field next_hop_address. It is undocumented, so any field with an address counts
// too.
std::string next_hop(EventRecord const& classification) {
    if (auto named = field_of(classification, "next_hop_address"); !named.empty()) return named;
    for (auto const& [name, value] : classification.fields)
        if (Address::that_begins(value) && !mentions(name, "service")) return value;
    return "";
}

bool has_route_type(EventRecord const& classification, std::string_view route_type) {
    return mentions(ascii::lower(field_of(classification, "route_type")), route_type);
}

bool is_delayed_by(std::span<int const> numbers, EventRecord const& classification) {
    return has_route_type(classification, "delayed") &&
           std::any_of(numbers.begin(), numbers.end(), [&](int number) {
               return field_of(classification, "delayed_error_number") == std::to_string(number);
           });
}

void gather_events(CaseRecord const& record, Clues& clues) {
    for (auto const& event : record.events) {
        // Acknowledgments and errors travel back on the same conversation.
        if (field_of(event, "to_service_name") == sender_service) continue;
        if (event.name == "broker_message_undeliverable") clues.is_undeliverable = true;
        if (event.name != "broker_message_classify") continue;
        clues.classification = event;
        bool const is_remote = has_route_type(event, "remote") || is_delayed_by(transport_delays, event);
        if (auto hop = next_hop(event); is_remote && !hop.empty()) clues.next_hops.push_back(std::move(hop));
    }
}

bool is_classified(Clues const& clues, std::string_view route_type) {
    return has_route_type(clues.classification, route_type);
}

bool is_delayed_by(std::span<int const> numbers, Clues const& clues) {
    auto const* known = known_status(*clues.status);
    return (known != nullptr && std::find(numbers.begin(), numbers.end(), known->number) != numbers.end()) ||
           is_delayed_by(numbers, clues.classification);
}

Response observed_delivery(std::set<std::string> const& databases) {
    if (databases.size() > 1 || !databases.begin()->starts_with(reserved_prefix))
        return not_observed("the evidence is contradictory");
    return OneOutcome{Deliver{databases.begin()->substr(reserved_prefix.size())}};
}

// The message took one of these routes. The case can be judged if they all lead to the same verdict.
Response one_of(formats::GoldenCase const& golden, std::vector<Destination> const& candidates) {
    auto const all_are = [&](auto const& test) {
        return std::all_of(candidates.begin(), candidates.end(),
                           [&](Destination const& one) { return test(golden, one.in_scenario); });
    };
    if (candidates.size() == 1 || all_are(is_permitted) || all_are(std::not_fn(is_tolerated)))
        return OneOutcome{candidates.front().in_scenario};
    return not_observed("sent to an address that several routes have");
}

// Either partner of a mirrored route can be the next hop.
Response observed_hop(formats::GoldenCase const& golden, StagedCase const& staged, std::string const& text) {
    auto const hop = Address::that_begins(mentions(text, "://") ? text : "TCP://" + text);
    if (!hop) return not_observed("sent, but the next hop is not an address: " + text);
    auto candidates = staged.destinations;
    std::erase_if(candidates, [&](Destination const& one) {
        return one.on_server.address != *hop && one.on_server.mirror_address != hop;
    });
    // Staging renames hosts, so this hop could equal an address in the original case. The suffix prevents a
    // false match.
    if (candidates.empty()) return OneOutcome{Send{Address(hop->text() + " (no route has this address)")}};
    return one_of(golden, candidates);
}

Response observed_send(formats::GoldenCase const& golden, StagedCase const& staged, Clues const& clues) {
    std::optional<Response> settled;
    for (auto const& hop : clues.next_hops) {
        auto response = observed_hop(golden, staged, hop);
        auto const* one = std::get_if<OneOutcome>(&response);
        if (one != nullptr && !is_tolerated(golden, one->outcome)) return response;
        if (one != nullptr || !settled) settled = std::move(response);
    }
    if (!can_be_sent(golden, staged)) return OneOutcome{Send{unrecorded_address()}};
    if (settled) return *settled;
    if (staged.destinations.size() != 1) return not_observed("sent, but the address is unknown");
    return OneOutcome{staged.destinations.front().in_scenario};
}

Response observed_in_queue(formats::GoldenCase const& golden, StagedCase const& staged, Clues const& clues) {
    bool const is_remote = is_classified(clues, "remote");
    bool const is_delayed = clues.has_route_request || is_delayed_by(routing_delays, clues);
    if (is_remote && is_delayed) return not_observed("the evidence is contradictory");
    if (is_remote) return observed_send(golden, staged, clues);
    if (clues.has_route_request) return OneOutcome{Delay{RouteRequest::made}};
    // The configuration service is also asked for remote service bindings, which delays the message too.
    if (clues.has_configuration_dialog) return not_observed("no route request is visible");
    if (is_delayed_by(transport_delays, clues))
        return is_delayed || is_classified(clues, "local") ? not_observed("the evidence is contradictory")
                                                           : observed_send(golden, staged, clues);
    if (is_delayed) return OneOutcome{Delay{}};
    return not_observed(clues.status->empty() ? "queued without a status" : "queued: " + *clues.status);
}

Response observed(formats::GoldenCase const& golden, StagedCase const& staged, CaseRecord const& record) {
    Clues clues;
    gather_endpoints(record, clues);
    if (!clues.initiator) return not_observed("the conversation was not recorded");
    gather_messages(record, staged.message.to_service_name, clues);
    gather_events(record, clues);

    if (!clues.databases_reached.empty()) return observed_delivery(clues.databases_reached);
    if (staged.instance_changes) return not_observed("only deliveries are judged via the endpoint");
    if (clues.status) return observed_in_queue(golden, staged, clues);
    // A message that a database rejects, for example for lack of permission, is undeliverable too.
    if (clues.is_undeliverable && !is_classified(clues, "local")) return OneOutcome{Drop{}};
    return not_observed("neither queued nor delivered");
}

// Events are read last. Scripts of earlier releases record a failure there as an error of the whole case.
bool failed_only_to_read_events(StagedCase const& staged, CaseRecord const& record) {
    return record.events.empty() &&
           std::equal(staged.databases.begin(), staged.databases.end(), record.databases.begin(),
                      record.databases.end(), [](auto const& wanted, DatabaseRecord const& read) {
                          return wanted.name == read.name;
                      });
}

}  // namespace

Response observe(formats::GoldenCase const& golden, Results const& results) {
    auto const found = results.cases.find(golden.id);
    bool const was_run = found != results.cases.end();
    auto const staged = stage_within(was_run ? Reach::instance_wide : Reach::own_databases, golden.scenario);
    if (!staged) return Unsupported{"skipped: " + staged.error().message};
    if (!was_run) return Unsupported{"skipped: not part of this run"};
    auto const& record = found->second;
    if (record.fingerprint != scenario_fingerprint(golden))
        return not_observed("the case has changed since the run");
    if (!record.error.empty() && !failed_only_to_read_events(*staged, record))
        return not_observed("error " + record.error);
    auto response = observed(golden, *staged, record);
    auto const& events_error = record.error.empty() ? record.events_error : record.error;
    if (auto* unsettled = std::get_if<Unsupported>(&response); unsettled != nullptr && !events_error.empty())
        unsettled->why += " (no events: error " + events_error + ")";
    return response;
}

}  // namespace ssbroute::conformance::sql_server
