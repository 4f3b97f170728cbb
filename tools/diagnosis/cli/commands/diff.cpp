#include "diagnosis/cli/commands/diff.hpp"

#include <algorithm>
#include <cstddef>

#include "cli/options/question_options.hpp"
#include "cli/text/output.hpp"
#include "cli/text/progress.hpp"
#include "diagnosis/api/differences.hpp"
#include "diagnosis/cli/text/diff_text.hpp"
#include "diagnosis/import/import.hpp"

namespace ssbroute::cli {
namespace {

Expected<diagnosis::EstateComparison> compare_with_progress(formats::Import const& first,
                                                            formats::Import const& second, UtcTime now,
                                                            diagnosis::ComparisonOptions options) {
    Progress progress("Comparing databases");
    options.progress = [&](std::size_t done, std::size_t total) { progress.update(done, total); };
    return api::compare_imports(first, second, now, options);
}

}  // namespace

Diff::Diff(CLI::App& program)
    : command_(program.add_subcommand("diff", "Show which messages two configurations route differently")) {
    command_
        ->add_option(
            "A", first_,
            "The old configuration: a script, export, database project or folder; - is standard input")
        ->required();
    command_->add_option("B", second_, "The new configuration")->required();
    command_->add_flag("--json", json_, "Print JSON, with one entry per broker identifier");
    command_->add_flag("--contested", contested_,
                       "Also compare contested outcomes, which need the other answer to a reading");
    add_limit_of_ways(*command_, limits_);
    options_.add_reading_to(*command_);
}

ExitStatus Diff::run() const {
    auto const reading = options_.reading();
    if (!reading) return complain(reading.error());
    auto const read = [&](std::string const& path) -> Expected<formats::Import> {
        auto file = options_;
        file.checks_exclusions = false;  // a pattern may be meant for the other side
        file.files = {path};
        auto const sources = file.sources();
        if (!sources) return tl::unexpected(sources.error());
        auto import = import_sources(*sources, *reading);
        if (import) tell_important(import->reported);
        return import;
    };
    auto const first = read(first_);
    if (!first) return complain(first.error());
    auto const second = read(second_);
    if (!second) return complain(second.error());

    auto const what =
        contested_ ? diagnosis::Compared::permitted_and_contested : diagnosis::Compared::permitted;
    auto const listed = json_ ? diagnosis::Listed::every_identifier : diagnosis::Listed::relevant_identifiers;
    auto const compared = compare_with_progress(*first, *second, reading->now, {what, listed, limits_});
    if (!compared) return complain(compared.error());
    auto const& result = *compared;
    if (!json_ && std::any_of(result.servers.begin(), result.servers.end(),
                              [](auto const& one) { return one.has_endpoint; }))
        complain({"note", "endpoint security and LISTENER_IP are not compared"});
    Output output;
    output.write(json_ ? formats::to_line(api::write_differences(result)) + "\n"
                       : diff_text(result, first_, second_));
    auto const written = output.finish();
    return written == ExitStatus::done && !result.is_same() ? ExitStatus::failure : written;
}

}  // namespace ssbroute::cli
