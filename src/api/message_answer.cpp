#include "api/message_answer.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "api/options.hpp"
#include "api/repair_script.hpp"
#include "api/system_clock.hpp"
#include "diagnosis/checks/resting_on.hpp"
#include "diagnosis/status/known_status.hpp"
#include "json/answer_json.hpp"
#include "json/object_reader.hpp"
#include "json/scenario_json.hpp"

namespace ssbroute::api {
namespace {

using formats::ObjectReader;
using formats::OrderedJson;

Expected<std::vector<ExplainedOutcome>> outcomes_of(Scenario const& scenario, Limits const& limits) {
    RoutingProcess process(scenario);
    auto answer = answer_with_ways_within(limits, process);
    if (!answer) return tl::unexpected(std::move(answer.error()));
    std::vector<ExplainedOutcome> outcomes;
    for (auto& found : *answer) {
        bool const is_explained = found.readings.empty() && outcomes.size() < MessageAnswer::most_explained;
        auto explanation =
            is_explained ? explain(scenario, found.outcome, trace(process, found)) : Explanation();
        outcomes.push_back({std::move(found.outcome), found.readings, std::move(explanation)});
    }
    return outcomes;
}

bool is_delivered_to(std::string const& database, std::vector<ExplainedOutcome> const& outcomes) {
    return std::any_of(outcomes.begin(), outcomes.end(), [&](ExplainedOutcome const& one) {
        return one.readings.empty() && one.outcome == Outcome(Deliver{database});
    });
}

OrderedJson write_status(diagnosis::StatusComparison const& status) {
    OrderedJson value = OrderedJson::object();
    if (status.number) value["number"] = *status.number;
    if (status.agreement != diagnosis::Agreement::says_nothing)
        value["agrees"] = status.agreement == diagnosis::Agreement::agrees;
    value["sentence"] = status.sentence;
    return value;
}

// --- the question of a binding ---

struct WhereOptions {
    UtcTime now;
    std::optional<Message> message;
};

Expected<SentBy> read_side(formats::Json const& value) {
    if (value == "initiator") return SentBy::initiator;
    if (value == "target") return SentBy::target;
    return tl::unexpected(Error{"", formats::expected_but_found("initiator or target", value)});
}

Expected<WhereOptions> read_where_options(std::string_view text) {
    auto const value = parse_options(text);
    if (!value) return tl::unexpected(value.error());
    ObjectReader reader(*value, {"now", "to", "from", "identifier", "sent_by"});
    auto const now = reader.time("now");
    auto const to = reader.text("to");
    Message message{.origin_database = reader.text("from"), .to_service_name = ServiceName(to.value_or(""))};
    if (auto identifier = reader.text("identifier"))
        message.to_broker_instance = BrokerIdentifier(*identifier);
    message.sent_by = reader.made("sent_by", reader.find("sent_by"), read_side).value_or(SentBy::initiator);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return WhereOptions{now ? *now : system_clock(), to ? std::optional(std::move(message)) : std::nullopt};
}

}  // namespace

bool rests_on_unknown_routes(AskedMessage const& asked, MessageAnswer const& answer) {
    auto const* origin = asked.scenario.origin();
    // AutoCreatedLocal is assumed.
    if (origin == nullptr || origin->routes.size() > 1) return false;
    return std::any_of(answer.assumptions.begin(), answer.assumptions.end(), [&](Assumption const& one) {
        return one.unknown == Unknown::routes && one.database == origin->name;
    });
}

Advisor::Advisor(formats::Import const& import, std::vector<AskedMessage> const& asked, Limits const& limits)
    : others_(import.instances.size()), limits_(limits) {
    for (std::size_t own = 0; own < import.instances.size(); ++own)
        for (std::size_t other = 0; other < import.instances.size(); ++other)
            if (other != own)
                others_[own].push_back({import.instances[other].name, import.instances[other].instance});
    for (auto const& server : import.instances) backgrounds_.push_back(server.background);
    std::set<ServiceName> services;
    for (auto const& one : asked) services.insert(one.scenario.message().to_service_name);
    services_in_use_.assign(services.begin(), services.end());
}

diagnosis::Surroundings Advisor::around(std::size_t server) const {
    return {others_[server], services_in_use_};
}

Expected<MessageAnswer> Advisor::answer(AskedMessage const& asked) const {
    auto outcomes = outcomes_of(asked.scenario, limits_);
    if (!outcomes) return tl::unexpected(std::move(outcomes.error()));
    MessageAnswer answer{std::move(*outcomes), {}, {}, {}};
    auto const& status = asked.transmission_status;
    if (status) answer.status = diagnosis::compare_status(*status, answer.outcomes);
    auto const& background = backgrounds_[asked.server];
    answer.assumptions = diagnosis::resting_on(asked.scenario, answer.outcomes, background.assumptions);
    bool const are_routes_known = !rests_on_unknown_routes(asked, answer);
    if (are_routes_known) answer.causes = diagnosis::causes(asked.scenario, around(asked.server));
    auto const& service = asked.scenario.message().to_service_name.text();
    for (auto const& one : background.services_without_contract)
        if (one.service == service && is_delivered_to(one.database, answer.outcomes))
            answer.causes.push_back(diagnosis::service_without_contract(one));
    // A status that the tables contradict is older than they are.
    bool const counts =
        status && (!are_routes_known || answer.status->agreement != diagnosis::Agreement::disagrees);
    if (counts && answer.causes.empty()) answer.causes.push_back(diagnosis::cause_by_status(*status));
    return answer;
}

namespace {

OrderedJson write_cause(diagnosis::Cause const& cause) {
    OrderedJson value = {{"id", id(cause.kind)}, {"sentence", cause.sentence}};
    if (cause.change) {
        OrderedJson repair = {{"statement", diagnosis::tsql(*cause.change)}};
        if (auto const database = diagnosis::where_to_run(*cause.change); !database.empty())
            repair["database"] = database;
        if (auto const note = diagnosis::note(*cause.change); !note.empty()) repair["note"] = note;
        value["repair"] = std::move(repair);
    }
    if (!cause.advice.empty()) value["advice"] = cause.advice;
    return value;
}

OrderedJson write_causes(std::vector<diagnosis::Cause> const& causes) {
    auto value = OrderedJson::array();
    for (auto const& cause : causes) value.push_back(write_cause(cause));
    return value;
}

std::string_view word(WayPart part) {
    switch (part) {
        case WayPart::message: return "message";
        case WayPart::acknowledgement: return "acknowledgement";
        case WayPart::reply: return "reply";
    }
    return "";
}

OrderedJson write_obstacle(formats::Import const& import, Obstacle const& obstacle) {
    OrderedJson value = {{"what", word(obstacle.part)}, {"instance", import.instances[obstacle.server].name}};
    if (!obstacle.address.empty()) value["unknown_address"] = obstacle.address;
    value["causes"] = write_causes(obstacle.causes);
    return value;
}

}  // namespace

OrderedJson write_message_answer(formats::Import const& import, AskedMessage const& asked,
                                 MessageAnswer const& answer) {
    OrderedJson value = {{"instance", import.instances[asked.server].name},
                         {"message", formats::write_message(asked.scenario.message())}};
    value["permitted"] = OrderedJson::array();
    value["contested"] = OrderedJson::array();
    for (auto const& one : answer.outcomes)
        value[one.readings.empty() ? "permitted" : "contested"].push_back(
            formats::write_outcome(one.outcome, one.readings, {}));
    value["causes"] = write_causes(answer.causes);
    if (answer.obstacle) value["obstacle"] = write_obstacle(import, *answer.obstacle);
    value["assumptions"] = OrderedJson::array();
    for (auto const& one : answer.assumptions)
        value["assumptions"].push_back(
            {{"id", id(one.unknown)}, {"database", one.database}, {"sentence", one.sentence}});
    if (answer.status) value["transmission_status"] = write_status(*answer.status);
    return value;
}

Expected<std::string> where(std::string_view text, std::string_view options) {
    auto const question = read_where_options(options);
    if (!question) return tl::unexpected(question.error());
    auto const import = formats::import({{"", {{"", std::string(text)}}}}, {.now = question->now});
    if (!import) return tl::unexpected(import.error());
    auto const asked = question->message ? messages_like(*import, *question->message, question->now)
                                         : messages_read(*import, question->now);
    if (!asked) return tl::unexpected(asked.error());

    Advisor const advisor(*import, *asked);
    OrderedJson value = {{"answers", OrderedJson::array()}};
    for (auto const& one : *asked) {
        auto const answer = advisor.answer(one);
        if (!answer) return tl::unexpected(answer.error());
        value["answers"].push_back(write_message_answer(*import, one, *answer));
    }
    value["script"] = repair_script(*import, *asked);
    return formats::to_line(value);
}

}  // namespace ssbroute::api
