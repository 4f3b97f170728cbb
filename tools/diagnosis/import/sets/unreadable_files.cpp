#include "diagnosis/import/sets/unreadable_files.hpp"

#include <fmt/format.h>
#include <utility>

#include "diagnosis/import/files/folders.hpp"
#include "io/text_encoding.hpp"
#include "text/phrases.hpp"

namespace ssbroute::formats {

void UnreadableFiles::add(std::vector<InputGroup> const& groups) {
    for (auto const& group : groups) {
        has_other_input_ = has_other_input_ || groups.size() > 1 || group.inputs.size() > 1;
        for (auto const& input : group.inputs) {
            for (auto const& error : input.errors) add(*input.source, error);
            if (auto const* skipped = std::get_if<Skipped>(&input.content);
                input.errors.empty() && skipped != nullptr && skipped->kind == Skipped::Kind::unreadable)
                add(*input.source, {input.source->name, skipped->reason});
        }
    }
}

bool UnreadableFiles::add(Source const& source, ScriptResult const& script, FileSet const& files) {
    bool is_damaged = false;
    for (auto const& one : script.reported) {
        if (one.kind != RemarkKind::undecodable && one.kind != RemarkKind::unclosed) continue;
        is_damaged = true;
        suggests_exclusion_ = suggests_exclusion_ || has_other_input_ || one.place.file != source.name;
        add(source,
            one.kind == RemarkKind::undecodable
                ? files.lost_character_error(one.place)
                : Error{known_as(one.place.file), fmt::format("line {}: {}", one.place.line, one.message)});
    }
    if (script.refusal) add(source, in_source(source, *script.refusal));
    return is_damaged || script.refusal;
}

void UnreadableFiles::add(Source const& source, Error error) {
    suggests_exclusion_ = suggests_exclusion_ || !source.folder.empty() || is_project_file(source.name) ||
                          (has_other_input_ && (has_lost_characters(source.text) || not_text_error(source)));
    if (files_.insert(error.where).second) errors_.push_back(std::move(error));
}

std::optional<ImportError> UnreadableFiles::refusal(OptionNames const& option_names) const {
    if (errors_.empty()) return std::nullopt;
    auto error = errors_.front();
    if (suggests_exclusion_)
        error.message += fmt::format(" (if it does not matter, {})", option_names.exclusion);
    std::vector<std::string> others;
    for (auto other = errors_.begin() + 1; other != errors_.end(); ++other) others.push_back(other->where);
    if (!others.empty())
        error.message += fmt::format("; {} cannot be read either: {}", counted(others.size(), "other file"),
                                     short_list(others));
    return ImportError{std::move(error), {}, errors_};
}

}  // namespace ssbroute::formats
