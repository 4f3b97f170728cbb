#include "conformance/protocol/declared_parameters.hpp"

#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {

Expected<DeclaredParameters> read_declared_parameters(formats::Json const& value) {
    if (auto const valid = formats::read_parameters(value); !valid) return tl::unexpected(valid.error());
    DeclaredParameters result;
    for (auto const& member : value.items())
        if (!member.value().is_null()) result.emplace(member.key(), member.value());
    return result;
}

std::string disabled_rule_text(DeclaredParameters const& parameters) {
    auto const declares = [&](char const* name, formats::Json const& value) {
        return parameters.contains(name) && parameters.at(name) == value;
    };
    std::string const remedy = "; remove it from the handshake, and list the failures with --update-known";
    if (declares("resend_after", formats::Json::array()))
        return "an empty resend_after turns resending off" + remedy;
    if (declares("forward_limit", 0)) return "a forward_limit of 0 turns forwarding off" + remedy;
    if (declares("acknowledgements", "by-event"))
        return "by-event turns automatic acknowledgements off" + remedy;
    return "";
}

std::string parameters_text(DeclaredParameters const& parameters) {
    return formats::to_line(formats::OrderedJson(formats::Json(parameters)));
}

}  // namespace ssbroute::conformance
