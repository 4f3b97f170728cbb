#include "cli/options/case_input.hpp"

#include "cli/text/output.hpp"
#include "formats/json/decision_log.hpp"
#include "io/files.hpp"

namespace ssbroute::cli {

Expected<std::vector<formats::Source>> read_case_sources(std::vector<std::string> const& paths) {
    auto const hint_if_log = [](formats::Source const& source) {
        if (formats::is_decision_log(source.text))
            complain({formats::known_as(source.name), std::string(decision_log_hint)});
    };
    auto sources = formats::read_sources(paths);
    if (sources)
        for (auto const& source : *sources) hint_if_log(source);
    else
        hint_if_log(formats::read_beginning(sources.error().where, formats::log_sample_bytes));
    return sources;
}

}  // namespace ssbroute::cli
