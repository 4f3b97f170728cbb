#include "diagnosis/import/sets/moved_scripts.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace ssbroute::formats {
namespace {

Reported replay_warning(InputFile const& script, InputFile const& exported) {
    auto message = fmt::format(
        "this script follows a generated fix, so it is applied after the export {}; if the scripts have "
        "already run, list all exports after them, and use no --instance",
        exported.source->name);
    if (std::holds_alternative<Json>(exported.content))
        message += " (replace a saved import with its exports)";
    return {.place = {script.source->name},
            .severity = Severity::warning,
            .message = std::move(message),
            .is_advisory = true};
}

}  // namespace

void move_fixes_last(std::vector<InputGroup>& groups) {
    auto const unnamed =
        std::find_if(groups.begin(), groups.end(), [](auto const& one) { return one.server.empty(); });
    if (groups.end() - unnamed < 2) return;
    std::size_t position = 0;
    for (auto& group : groups)
        for (auto& input : group.inputs) input.original_position = position++;
    std::set<std::string> export_folders;
    auto const is_export = [](InputFile const& one) {
        return std::holds_alternative<Export>(one.content) || std::holds_alternative<Json>(one.content);
    };
    for (auto const& input : unnamed->inputs)
        if (is_export(input) && !input.source->folder.empty()) export_folders.insert(input.source->folder);
    InputGroup last;
    for (auto& input : std::exchange(unnamed->inputs, {})) {
        auto const& folder = input.source->folder;
        bool const moves = last.inputs.empty() ? input.is_fix && folder.empty()
                                               : !is_export(input) && !export_folders.contains(folder);
        (moves ? last : *unnamed).inputs.push_back(std::move(input));
    }
    if (!last.inputs.empty()) groups.push_back(std::move(last));
}

std::optional<Reported> moved_script_warning(std::vector<InputGroup> const& groups,
                                             std::vector<ImportedSource> const& sources) {
    ByName<InputFile const*> last_exports;  // by server
    auto next_source = sources.begin();
    for (auto const& group : groups)
        for (auto const& input : group.inputs) {
            auto const& source = *next_source++;
            for (auto const& server : source.servers) {
                auto& exported = last_exports[server];
                if (!source.is_script)
                    exported = &input;
                else if (!input.is_fix && exported != nullptr &&
                         exported->original_position > input.original_position)
                    return replay_warning(input, *exported);
            }
        }
    return std::nullopt;
}

}  // namespace ssbroute::formats
