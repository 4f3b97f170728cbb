#include "formats/json/timelines/history_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <string>
#include <utility>

#include "formats/json/object_reader.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::formats {
namespace {

using namespace delivery;

constexpr std::string_view part_names[] = {"message", "acknowledgement", "error"};

Expected<Part> read_part(Json const& value) {
    for (std::size_t i = 0; i < std::size(part_names); ++i)
        if (value == part_names[i]) return static_cast<Part>(i);
    return tl::unexpected(Error{"", expected_but_found("message, acknowledgement or error", value)});
}

Expected<ObservationKind> read_what(Json const& value) {
    for (auto const& one : observation_kinds)
        if (value == one.word) return one.kind;
    return tl::unexpected(Error{"", expected_but_found("an action such as send or delay", value)});
}

std::string canonical_object(ObservationKind kind, std::string text) {
    auto const& member = entry(kind).object;
    if (member == "address") return Address(std::move(text)).canonical();
    if (member == "identifier") return BrokerIdentifier(std::move(text)).canonical();
    return text;
}

}  // namespace

Expected<Observation> read_observation(Json const& value) {
    ObjectReader reader(
        value, {"at", "instance", "message", "part", "what", "address", "database", "service", "identifier",
                "because", "table", "rules", "again_at", "transmission_status"});
    auto const at = reader.made("at", reader.require("at"), read_time);
    auto instance = reader.required_text("instance");
    auto message = reader.required_text("message");
    auto const part = reader.made("part", reader.find("part"), read_part).value_or(Part::message);
    auto const what = reader.made("what", reader.require("what"), read_what);
    if (reader.fault()) return tl::unexpected(*reader.fault());

    auto const member = entry(*what).object;
    for (std::string_view const one : {"address", "database", "service", "identifier", "because"})
        if (one != member && reader.find(one) != nullptr)
            reader.fail({pointer_token(one), fmt::format("not allowed in {}", entry(*what).word)});
    std::string object;
    if (member == "because")
        object = reader.text(member).value_or("");
    else if (!member.empty())
        object = reader.required_text(member);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    auto canonical = canonical_object(*what, object);
    return Observation{*at,   std::move(instance),  std::move(message), part,
                       *what, std::move(canonical), std::move(object)};
}

Expected<History> read_history(Json const& value) {
    if (!value.is_array()) return tl::unexpected(Error{"", expected_but_found("an array", value)});
    History history;
    for (std::size_t i = 0; i < value.size(); ++i) {
        auto one = read_observation(value[i]);
        if (!one) return tl::unexpected(below("/" + std::to_string(i), std::move(one.error())));
        history.push_back(std::move(*one));
    }
    return history;
}

OrderedJson write_observation(Observation const& observation, Account account) {
    OrderedJson value = {
        {"at", observation.at.text()}, {"instance", observation.instance}, {"message", observation.message}};
    if (observation.part != Part::message)
        value["part"] = part_names[static_cast<std::size_t>(observation.part)];
    auto const& kind = entry(observation.kind);
    value["what"] = kind.word;
    if (!kind.object.empty()) value[std::string(kind.object)] = shown_object(observation);
    if (account == Account::observable) return value;

    if (!observation.table.empty()) value["table"] = observation.table;
    value["rules"] = OrderedJson::array();
    for (auto const& one : rules)
        if (observation.rules.contains(one.rule)) value["rules"].push_back(one.id);
    for (auto const& one : rules_over_time)
        if (observation.rules_over_time.contains(one.rule) &&
            std::find(value["rules"].begin(), value["rules"].end(), one.id) == value["rules"].end())
            value["rules"].push_back(one.id);
    if (observation.again_at) value["again_at"] = observation.again_at->text();
    if (observation.status)
        value["transmission_status"] = {{"number", observation.status->number},
                                        {"meaning", observation.status->meaning}};
    return value;
}

OrderedJson write_history(History const& history, Account account) {
    auto value = OrderedJson::array();
    for (auto const& one : history) value.push_back(write_observation(one, account));
    return value;
}

}  // namespace ssbroute::formats
