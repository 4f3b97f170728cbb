#include "support/show.hpp"

#include <ostream>

#include "formats/json/answer_json.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::generation {

void showValue(ScenarioParts const& parts, std::ostream& out) {
    auto const scenario = parts.build();
    if (scenario)
        showValue(*scenario, out);
    else
        out << "no scenario: " << formats::place_and_message(scenario.error());
}

}  // namespace ssbroute::generation

namespace ssbroute {

void showValue(Scenario const& scenario, std::ostream& out) {
    out << formats::write_scenario(scenario).dump(2, ' ', false, nlohmann::json::error_handler_t::replace);
}

void showValue(Answer const& answer, std::ostream& out) {
    out << formats::to_line(formats::write_answer(answer, {}));
}

void showValue(Route const& route, std::ostream& out) {
    auto const optional_text = [](auto const& value) { return value ? "'" + value->text() + "'" : "NULL"; };
    out << "route " << route.name << ": service " << optional_text(route.remote_service_name)
        << ", identifier " << optional_text(route.broker_instance) << ", lifetime "
        << optional_text(route.lifetime) << ", address '" << route.address.text() << "', mirror address "
        << optional_text(route.mirror_address);
}

void showValue(Message const& message, std::ostream& out) {
    out << (message.origin_database ? "from " + *message.origin_database : "from outside") << ", by the "
        << (message.sent_by == SentBy::target ? "target" : "initiator") << ", to '"
        << message.to_service_name.text() << "' with "
        << (message.to_broker_instance ? message.to_broker_instance->text() : "no identifier");
}

}  // namespace ssbroute
