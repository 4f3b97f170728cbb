#include "cli/options/network_input.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <utility>

#include "cli/text/output.hpp"
#include "diagnosis/estate/simulated_network.hpp"
#include "import/recognizer.hpp"
#include "json/golden_timeline_json.hpp"
#include "json/object_reader.hpp"
#include "json/timeline_json.hpp"

namespace ssbroute::cli {
namespace {

using formats::Json;

bool starts_with_json_object(std::string const& text) {
    auto const first = text.find_first_not_of(" \t\r\n\xEF\xBB\xBF");
    return first != std::string::npos && text[first] == '{';
}

bool is_export(formats::Source const& source) {
    auto const recognized = formats::recognize(source);
    return recognized && std::holds_alternative<formats::Tables>(recognized->content);
}

// The output of `import` also has `instances`, so look for members that only a timeline has.
bool is_timeline(Json const& document, formats::Source const& source) {
    if (!document.is_object()) return false;
    auto const has = [&](char const* member) { return document.contains(member); };
    if (has("timeline") || has("start") || has("events") || has("conversations")) return true;
    return !has("instances") && !has("instance") && !has("databases") && !is_export(source);
}

Expected<std::vector<NamedTimeline>> timelines_in(Json const& document, formats::Source const& source,
                                                  bool expands_cases) {
    if (!expands_cases || !formats::is_timeline_group(document)) {
        bool const is_nested = document.contains("timeline");
        auto timeline = formats::read_timeline(is_nested ? document["timeline"] : document);
        if (timeline) return std::vector{NamedTimeline{"", "", std::move(*timeline)}};
        auto error = is_nested ? formats::below("/timeline", std::move(timeline.error()))
                               : std::move(timeline.error());
        return tl::unexpected(formats::in_source(source, std::move(error)));
    }
    auto cases = formats::read_timeline_group(document);
    if (!cases) return tl::unexpected(formats::in_source(source, std::move(cases.error())));
    std::vector<NamedTimeline> timelines;
    timelines.reserve(cases->size());
    for (auto& golden : *cases)
        timelines.push_back({std::move(golden.id), std::move(golden.title), std::move(golden.timeline)});
    return timelines;
}

}  // namespace

void NetworkInput::add_to(CLI::App& command, std::string const& what) {
    command.add_option("TIMELINE", estate_.import.files,
                       what + ", or scripts, exports, database projects and folders; - is standard input");
    estate_.import.add_assignments_to(command);
    estate_.add_aliases_to(command);
    estate_.import.add_reading_to(command);
}

Expected<std::vector<NamedTimeline>> NetworkInput::timelines() const { return read(true); }

Expected<delivery::Timeline> NetworkInput::timeline() const {
    return read(false).map([](std::vector<NamedTimeline> one) { return std::move(one.front().timeline); });
}

Expected<std::vector<NamedTimeline>> NetworkInput::read(bool expands_cases) const {
    auto const& import = estate_.import;
    if (import.files.empty() && import.files_of_instances.empty())
        return tl::unexpected(Error{"TIMELINE", "no input; give a file or --instance NAME=FILE"});
    auto const all = import.sources();
    if (!all) return tl::unexpected(all.error());
    auto const& sources = all->front().sources;
    if (sources.size() == 1 && import.files_of_instances.empty() &&
        starts_with_json_object(sources.front().text)) {
        auto const document = formats::parse_json(sources.front().text);
        // sqlcmd breaks an export into lines, so it need not be valid JSON.
        if (!document && !is_export(sources.front()))
            return tl::unexpected(formats::in_source(sources.front(), document.error()));
        if (document && is_timeline(*document, sources.front()))
            return timelines_in(*document, {sources.front().name, ""}, expands_cases);
    }
    return network(*all).map([](delivery::Timeline timeline) {
        return std::vector{NamedTimeline{"", "", std::move(timeline)}};
    });
}

Expected<delivery::Timeline> NetworkInput::network(
    std::vector<formats::InstanceSources> const& sources) const {
    auto const input = estate_.read(sources);
    if (!input) return tl::unexpected(input.error());
    auto network = diagnosis::simulated_network(input->estate);
    tell(input->reported, Severity::warning);
    for (auto const& remark : network.remarks) complain({"", remark});
    return delivery::Timeline::create(std::move(network.parts));
}

}  // namespace ssbroute::cli
