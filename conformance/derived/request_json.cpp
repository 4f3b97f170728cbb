#include "conformance/derived/request_json.hpp"

#include <string>

#include "formats/json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

template <typename Json, typename Visit>
void for_each_time(Json& scenario, Visit const& visit) {
    auto const visit_member = [&](Json& object, char const* name) {
        if (auto const member = object.find(name); member != object.end() && member->is_string())
            visit(*member, UtcTime::parse(member->template get<std::string>()).value());
    };
    visit_member(scenario, "now");
    visit_member(scenario["message"], "conversation_begun_at");
    for (auto& database : scenario["instance"]["databases"])
        if (database.contains("routes"))
            for (auto& route : database["routes"]) visit_member(route, "lifetime");
}

}  // namespace

void spell_times(formats::OrderedJson& scenario, generation::ScenarioParts const& parts) {
    if (parts.time_spellings.empty()) return;
    for_each_time(scenario, [&](formats::OrderedJson& text, UtcTime time) {
        if (parts.time_spellings.contains(time)) text = parts.time_spellings.at(time);
    });
}

std::string_view convention_of(formats::GoldenCase const& golden) {
    auto parts = generation::ScenarioParts::of(golden.scenario);
    for_each_time(golden.scenario_json, [&](formats::OrderedJson const& text, UtcTime time) {
        if (text != time.text()) parts.time_spellings[time] = text.get<std::string>();
    });
    return generation::convention_of(parts);
}

formats::OrderedJson request_json(generation::ScenarioParts const& parts) {
    auto json = formats::write_scenario(parts.built());
    spell_times(json, parts);
    return json;
}

}  // namespace ssbroute::conformance
