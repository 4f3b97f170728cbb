#include "diagnosis/cli/options/network_input.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <string_view>
#include <utility>

#include "cli/text/output.hpp"
#include "diagnosis/api/imported_estate.hpp"
#include "diagnosis/estate/simulated_network.hpp"
#include "diagnosis/import/recognizer.hpp"
#include "diagnosis/trace/unknown_paths.hpp"
#include "formats/json/own_formats.hpp"
#include "text/trim.hpp"

namespace ssbroute::cli {
namespace {

// Skips leading comments, so that the JSON reader can report them.
bool starts_with_json_object(std::string_view text) {
    text = trim_start(text);
    while (text.starts_with("/*") || text.starts_with("//") || text.starts_with("--") ||
           text.starts_with('#')) {
        std::string_view const closing = text.starts_with("/*") ? "*/" : "\n";
        auto const end = text.find(closing);
        if (end == std::string_view::npos) return false;
        text = trim_start(text.substr(end + closing.size()));
    }
    return text.starts_with('{');
}

bool is_export(formats::Source const& source) {
    auto const recognized = formats::recognize(source);
    return recognized && std::holds_alternative<formats::Tables>(recognized->content);
}

// Unrecognized JSON counts as a timeline, whose reader then reports the mistake in it.
bool is_timeline(formats::Source const& source) {
    using formats::OwnFormat;
    auto const format = formats::own_format(source.text);
    if (!format) return starts_with_json_object(source.text) && !is_export(source);
    return format != OwnFormat::scenario && format != OwnFormat::instance && format != OwnFormat::import &&
           format != OwnFormat::server_export;
}

// These options have no effect on a timeline. A pipeline may pass them with every input, so they are not
// errors.
void report_unused_options(EstateOptions const& estate) {
    auto const& options = estate.import;
    for (auto const& [name, is_given] :
         {std::pair("-v", !options.variables.empty()), std::pair("--database", options.database.has_value()),
          std::pair("--database-for", !options.scoped_databases.empty()),
          std::pair("--now", options.now.has_value()), std::pair("--lenient", options.lenient),
          std::pair("--alias", !estate.aliases.empty())})
        if (is_given) complain({name, "ignored: this option applies only to scripts and exports"});
}

}  // namespace

void NetworkInput::add_to(CLI::App& command, std::string const& what) {
    command.add_option("TIMELINE", estate_.import.files,
                       what + ", or scripts, exports, database projects and folders; - is standard input");
    estate_.import.add_assignments_to(command);
    estate_.add_aliases_to(command);
    estate_.import.add_reading_to(command);
}

Expected<std::vector<NamedTimeline>> NetworkInput::timelines() const {
    auto input = read(GroupPart::cases);
    if (!input) return tl::unexpected(input.error());
    if (auto* given = std::get_if<std::vector<NamedTimeline>>(&*input)) return std::move(*given);
    auto const& estate = std::get<diagnosis::Estate>(*input);
    bool has_unknown_path = false;
    auto network = diagnosis::simulated_network(estate, [&](diagnosis::Conversation const& one) {
        auto reason = why_untraceable(estate, one, assess(estate, one, diagnosis::routing_checks));
        has_unknown_path |= !reason.empty();
        return reason;
    });
    for (auto const& remark : network.remarks) complain({"", remark});
    if (has_unknown_path && network.conversations.empty())
        return tl::unexpected(Error{"", "nothing to simulate, because every conversation was left out"});
    return delivery::Timeline::create(std::move(network.parts)).map([](delivery::Timeline timeline) {
        return std::vector{NamedTimeline{"", "", std::move(timeline)}};
    });
}

Expected<Network> NetworkInput::network(std::string& origin) const {
    auto input = read(GroupPart::base);
    if (!input) return tl::unexpected(input.error());
    if (auto* given = std::get_if<std::vector<NamedTimeline>>(&*input))
        return Network{std::move(given->front().timeline)};
    auto const& estate = std::get<diagnosis::Estate>(*input);
    origin = api::imported_origin(estate, origin);
    auto network = diagnosis::simulated_network(estate);
    for (auto const& remark : network.remarks) complain({"", remark});
    return delivery::Timeline::create(std::move(network.parts)).map([&](delivery::Timeline timeline) {
        return Network{std::move(timeline), estate, std::move(network.conversations)};
    });
}

Expected<NetworkInput::Input> NetworkInput::read(GroupPart part) const {
    auto const& import = estate_.import;
    if (!is_given())
        return tl::unexpected(Error{"TIMELINE", "no input; give a file or --instance NAME=FILE"});
    auto const all = import.sources();
    if (!all) return tl::unexpected(all.error());
    auto const& sources = all->front().sources;
    if (sources.size() == 1 && import.files_of_instances.empty() && is_timeline(sources.front())) {
        report_unused_options(estate_);
        return timelines_in(sources.front(), part);
    }
    auto input = estate_.read(*all);
    if (!input) return tl::unexpected(input.error());
    tell_important(input->reported);
    return std::move(input->estate);
}

}  // namespace ssbroute::cli
