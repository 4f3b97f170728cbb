#include "diagnosis/estate/doubt_advice.hpp"

namespace ssbroute::diagnosis {

std::string advice(Estate const& estate, Doubt const& doubt) {
    auto const& texts = reason_entry(doubt.reason);
    if (!texts.script_advice.empty() &&
        estate.server(estate.index().servers.at(doubt.server)).has_only_scripts)
        return filled(texts.script_advice, doubt);
    for (ServerId id = 0; id < estate.size() && !texts.exclude_advice.empty(); ++id)
        if (estate.server(id).dispensable_scripts.contains(doubt.place.file))
            return filled(texts.exclude_advice, doubt);
    return filled(texts.advice, doubt);
}

std::string explanation(Estate const& estate, Doubt const& doubt) {
    auto const text = advice(estate, doubt);
    return sentence(doubt) + (text.empty() ? "" : " " + text);
}

Diagnostic note_about(Estate const& estate, Doubt const& doubt) {
    Diagnostic note{.kind = kind_with_id(reason_entry(doubt.reason).id).value_or(Kind::not_given),
                    .server = doubt.server,
                    .message = sentence(doubt),
                    .advice = advice(estate, doubt)};
    if (note.kind == Kind::server_not_given) note.unknown_address = doubt.subject;
    return note;
}

}  // namespace ssbroute::diagnosis
