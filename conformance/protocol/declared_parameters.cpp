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

std::string parameters_text(DeclaredParameters const& parameters) {
    return formats::to_line(formats::OrderedJson(formats::Json(parameters)));
}

}  // namespace ssbroute::conformance
