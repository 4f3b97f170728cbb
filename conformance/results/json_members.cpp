#include "conformance/results/json_members.hpp"

#include <utility>

#include "formats/json/answer_json.hpp"
#include "model/outcome_words.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

OrderedJson const& member_or(OrderedJson const& value, char const* name, OrderedJson const& empty) {
    auto const found = value.find(name);
    return found != value.end() && found->type() == empty.type() ? *found : empty;
}

}  // namespace

std::optional<std::string> member(OrderedJson const& value, char const* name) {
    auto const found = value.find(name);
    if (found == value.end() || found->is_null()) return std::nullopt;
    return found->is_string() ? found->get<std::string>() : found->dump();
}

OrderedJson const& list(OrderedJson const& value, char const* name) {
    static auto const empty = OrderedJson::array();
    return member_or(value, name, empty);
}

OrderedJson const& object(OrderedJson const& value, char const* name) {
    static auto const empty = OrderedJson::object();
    return member_or(value, name, empty);
}

std::string joined(OrderedJson const& values) {
    std::string text;
    for (auto const& value : values)
        text += (text.empty() ? "" : ", ") + (value.is_string() ? value.get<std::string>() : value.dump());
    return text;
}

std::optional<Outcome> outcome_in(OrderedJson const& value) {
    auto bare = formats::Json::object();
    for (auto const* name : {"outcome", "database", "address", "mirror_address", "route_requested"})
        if (value.contains(name)) bare[name] = formats::Json(value[name]);
    auto outcome = formats::read_outcome(bare);
    return outcome ? std::optional(std::move(*outcome)) : std::nullopt;
}

std::string outcome_text(OrderedJson const& value) {
    auto const outcome = outcome_in(value);
    return outcome ? by_members(*outcome) : formats::to_line(value);
}

}  // namespace ssbroute::conformance
