#include "diagnosis/import/sets/moved_scripts.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace ssbroute::formats {
namespace {

Error replay_error(InputFile const& script, InputFile const& exported) {
    auto message = fmt::format(
        "this script follows a generated fix, so it would move past the export {}; give all files as "
        "arguments or all with --instance, and list the exports last if the scripts have already run, or "
        "first to preview them",
        exported.source->name);
    if (std::holds_alternative<Json>(exported.content))
        message += " (to list a saved import last, replace it with its exports)";
    return {script.source->name, std::move(message)};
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

std::optional<Error> check_moved_scripts(std::vector<InputGroup> const& groups,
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
                    return replay_error(input, *exported);
            }
        }
    return std::nullopt;
}

}  // namespace ssbroute::formats
