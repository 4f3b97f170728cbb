#include "diagnosis/cli/options/estate_options.hpp"

#include <set>
#include <utility>

#include "diagnosis/api/imported_estate.hpp"

namespace ssbroute::cli {

void EstateOptions::add_to(CLI::App& command) {
    add_aliases_to(command);
    import.add_to(command);
}

void EstateOptions::add_aliases_to(CLI::App& command) {
    command
        .add_option("--alias", aliases,
                    "Treat HOST or HOST:PORT, such as a listener, as the server NAME (repeatable)")
        ->type_name("HOST=NAME")
        ->take_all()
        ->expected(1);
}

Expected<EstateInput> EstateOptions::read() const {
    auto const sources = import.sources();
    if (!sources) return tl::unexpected(sources.error());
    return read(*sources);
}

Expected<EstateInput> EstateOptions::read(std::vector<formats::InstanceSources> const& sources) const {
    auto reading = import.reading();
    if (!reading) return tl::unexpected(reading.error());
    reading->prefers_scenario_time = !import.now;
    std::vector<diagnosis::Alias> parsed;
    for (auto const& text : aliases) {
        auto const alias = name_and_value("--alias", text, "HOST=NAME");
        if (!alias) return tl::unexpected(alias.error());
        parsed.push_back({alias->name, alias->value});
    }
    auto imported = import_sources(sources, api::with_aliases(*reading, parsed));
    if (!imported) return tl::unexpected(imported.error());
    auto reported = std::exchange(imported->reported, {});
    auto first_file = imported->sources.empty() ? "" : imported->sources.front().file;
    std::set<std::string> live_servers;
    for (auto const& group : sources)
        if (group.is_live) live_servers.insert(group.name);
    auto estate = api::estate_of(std::move(*imported), parsed, reading->now, live_servers);
    if (!estate) return tl::unexpected(Error{"--alias " + estate.error().where, estate.error().message});
    reported = api::excusing_standbys(*estate, std::move(reported));
    return EstateInput{std::move(*estate), std::move(reported), std::move(first_file)};
}

}  // namespace ssbroute::cli
