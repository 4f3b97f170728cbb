#include "cli/commands/conform_laws.hpp"

#include <fmt/format.h>

#include "cli/text/output.hpp"
#include "conformance/fuzz/law_check.hpp"
#include "json/scenario_json.hpp"

namespace ssbroute::cli {

ExitStatus check_laws(std::vector<std::string> const& implementations,
                      conformance::Implementation::Limits limits, conformance::Stop const& stop) {
    constexpr std::size_t enough_scenarios = 25;
    auto status = ExitStatus::done;
    Output output;
    for (auto const& command : implementations) {
        conformance::Implementation implementation(command, limits, stop);
        auto const broken = conformance::check_laws(implementation, enough_scenarios);
        if (!broken) return complain({command, broken.error().message});
        for (auto const& [law, scenario] : *broken)
            output.line(fmt::format("{}: {}; not so in\n{}", law.name, law.sentence,
                                    formats::to_line(formats::write_scenario(scenario.built()))));
        output.line(fmt::format("{} laws passed, {} failed", conformance::laws.size() - broken->size(),
                                broken->size()));
        if (!broken->empty()) status = ExitStatus::failure;
    }
    auto const written = output.finish();
    return written == ExitStatus::done ? status : written;
}

}  // namespace ssbroute::cli
