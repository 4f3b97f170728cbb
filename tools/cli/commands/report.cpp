#include "cli/commands/report.hpp"

#include <utility>

#include "cli/text/output.hpp"
#include "conformance/reports/report_json.hpp"
#include "conformance/runner/runner.hpp"
#include "formats/json/own_formats.hpp"
#include "io/files.hpp"

namespace ssbroute::cli {
namespace {

Expected<std::vector<conformance::Report>> read_reports(std::vector<std::string> const& files) {
    auto const sources = formats::read_sources(files);
    if (!sources) return tl::unexpected(sources.error());
    std::vector<conformance::Report> reports;
    for (auto const& source : *sources) {
        auto report = formats::parse_json(source.text).and_then([](formats::Json const& value) {
            return conformance::read_report(value);
        });
        if (!report) {
            auto const other = formats::other_format(source.text, {formats::OwnFormat::report});
            return tl::unexpected(formats::in_source(source, other.value_or(report.error())));
        }
        reports.push_back(std::move(*report));
    }
    return reports;
}

}  // namespace

ReportCommand::ReportCommand(CLI::App& program)
    : command_(program.add_subcommand("report", "Work with conformance reports")),
      merge_(command_->add_subcommand("merge", "Merge the JSON reports of a sharded run")) {
    command_->require_subcommand(1);
    merge_->add_option("FILE", files_, "JSON reports")->required();
    reports_.add_to(*merge_);
}

ExitStatus ReportCommand::run() const {
    formats::record_inputs(files_);
    if (auto const sound = reports_.check(); !sound) return complain(sound.error());
    reports_.replace_existing(conformance::stopped_report("merge", "the merge has not finished"));
    auto const report = read_reports(files_).and_then(conformance::merge);
    if (!report) {
        complain(report.error());
        return reports_.write_stopped(
            conformance::stopped_report("merge", formats::place_and_message(report.error())));
    }
    return conclude(*report, summarize(*report), reports_);
}

}  // namespace ssbroute::cli
