#include "diagnosis/cli/commands/lint.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>
#include <utility>

#include "cli/options/numbers.hpp"
#include "cli/text/output.hpp"
#include "cli/text/progress.hpp"
#include "diagnosis/api/findings_json.hpp"
#include "diagnosis/cli/options/fix_file.hpp"
#include "diagnosis/cli/text/diagnostic_text.hpp"
#include "diagnosis/preview.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

// Problems in the input files, such as a statement that the server would reject, fail the check like
// findings. Notes on the input only record assumptions.
std::vector<Severity> input_failures(std::vector<formats::Reported> const& reported, Severity least) {
    std::vector<Severity> failures;
    for (auto const& one : reported)
        if (one.can_fail_check() && one.weight() >= least) failures.push_back(one.weight());
    return failures;
}

std::string summary(std::vector<diagnosis::Diagnostic> const& findings,
                    std::vector<Severity> const& in_input) {
    if (findings.empty() && in_input.empty()) return "no findings\n";
    std::array<std::size_t, 3> counts{};
    for (auto const& one : findings) ++counts.at(static_cast<std::size_t>(one.severity));
    for (auto const severity : in_input) ++counts.at(static_cast<std::size_t>(severity));
    return fmt::format("{}, {}, {}{}\n", counted(counts[2], "error"), counted(counts[1], "warning"),
                       counted(counts[0], "note"),
                       in_input.empty() ? ""
                                        : fmt::format(" ({} in the input files, printed on standard error)",
                                                      in_input.size()));
}

void print_list(Output& output) {
    std::size_t widest = 0;
    for (auto const& one : diagnosis::kinds()) widest = std::max(widest, one.id.size());
    for (auto const& one : diagnosis::kinds()) {
        auto const behind = diagnosis::rules_of(one.kind);
        output.line(fmt::format("{:<{}}  {:<7}  {}{}", one.id, widest, name(one.severity), one.sentence,
                                behind.empty() ? "" : fmt::format(" ({})", fmt::join(behind, ", "))));
    }
}

// An assumption about a database without services or named routes cannot hide a finding, unless the
// input is about that database alone.
bool may_hide_finding(diagnosis::Estate const& estate, Doubt const& assumption) {
    if (assumption_id(assumption) == diagnosis::id(diagnosis::Kind::server_not_given) ||
        assumption.reason == DoubtReason::script_not_run || assumption.database.empty())
        return true;
    auto const& instance = estate.server(estate.index().servers.at(assumption.server)).instance;
    auto const* database = instance.database(assumption.database);
    return database != nullptr &&
           (instance.databases().size() <= 2 || !diagnosis::user_services(*database).empty() ||
            database->routes.size() > 1);
}

void print_findings(Output& output, diagnosis::Estate const& estate, diagnosis::LintReport const& report,
                    std::vector<formats::Reported> const& reported, std::vector<Severity> const& in_input,
                    bool lists_assumptions) {
    auto shown = report.unseen;
    constexpr std::size_t most_statements = 3;
    std::size_t statements = 0;
    std::erase_if(shown, [&](auto const& one) {
        return !lists_assumptions && (!may_hide_finding(estate, one) ||
                                      (one.is_about_statement() && ++statements > most_statements));
    });
    auto const closing = summary(report.findings, in_input) + labeled_line("waiting", report.waiting) +
                         assumptions_text(estate, shown);
    for (auto const& finding : report.findings) {
        output.write(finding_text(estate, finding));
        shown.insert(shown.end(), finding.assumptions.begin(), finding.assumptions.end());
    }
    output.write(closing + other_assumptions_text(estate, shown, {}, lists_assumptions) +
                 omissions_line(reported));
    if (report.findings.empty()) output.write(labeled_line("note", diagnosis::not_checked));
}

diagnosis::LintReport lint_with_progress(diagnosis::Estate const& estate, diagnosis::LintOptions options) {
    Progress progress("checking routes");
    options.progress = [&](std::size_t done, std::size_t total) { progress.update(done, total); };
    return diagnosis::lint(estate, options);
}

Severity severity_named(std::string_view wanted) {
    for (auto const severity : {Severity::note, Severity::warning})
        if (name(severity) == wanted) return severity;
    return Severity::error;
}

}  // namespace

Lint::Lint(CLI::App& program)
    : command_(program.add_subcommand("lint", "Check routes and known conversations for problems")) {
    command_->add_option("--format", format_, "text (default), json or sarif")
        ->type_name("FORMAT")
        ->check(CLI::IsMember({"text", "json", "sarif"}));
    command_
        ->add_flag_callback(
            "--json", [this] { format_ = "json"; }, "Same as --format json")
        ->excludes("--format");
    command_
        ->add_option("--fail-on", fail_on_,
                     "Lowest severity that gives exit status 1: note, warning or error (default)")
        ->type_name("SEVERITY")
        ->check(CLI::IsMember({"note", "warning", "error"}));
    command_->add_option("--ignore", ignored_, "Do not report or fix findings with this id (repeatable)")
        ->type_name("ID")
        ->take_all()
        ->expected(1);
    command_->add_option("--soon", soon_days_, "Report routes that expire within this many days (default 7)")
        ->type_name("DAYS")
        ->transform(whole_number_between(0, std::numeric_limits<std::uint32_t>::max()));
    command_
        ->add_option("--fix", fix_file_, "Write the fixes to FILE as a T-SQL script; - is standard output")
        ->type_name("FILE");
    command_->add_flag("--assumptions", lists_assumptions_, "List every assumption about the input");
    command_->add_flag("--list", list_, "List all diagnostics");
    options_.add_to(*command_);
}

Expected<diagnosis::LintOptions> Lint::lint_options() const {
    diagnosis::LintOptions options;
    options.soon = std::int64_t{soon_days_} * 86400;
    for (auto const& text : ignored_) {
        if (text == api::input_rule)
            return tl::unexpected(
                Error{"--ignore " + text,
                      "problems in the input cannot be ignored; correct the file or leave it out"});
        auto const kind = diagnosis::kind_with_id(text);
        if (!kind)
            return tl::unexpected(
                Error{"--ignore " + text, "no diagnostic has this id; `ssbroute lint --list` lists them"});
        options.ignored.push_back(*kind);
    }
    return options;
}

ExitStatus Lint::run() const {
    Output output;
    if (list_) {
        if (format_ == "json")
            output.line(formats::to_line(api::write_kinds()));
        else
            print_list(output);
        return output.finish();
    }
    auto const lint_options = this->lint_options();
    if (!lint_options) return complain(lint_options.error());
    auto const input = options_.read();
    if (!input) return complain(input.error());
    auto const report = lint_with_progress(input->estate, *lint_options);
    auto const& findings = report.findings;
    auto const now = input->estate.now();
    if (fix_file_)
        if (auto const status = write_fix_file(*fix_file_, report.plan, now, options_.import.live.user);
            status != ExitStatus::done)
            return status;

    auto const least = severity_named(fail_on_);
    auto const in_input = input_failures(input->reported, least);
    if (fix_file_ == "-" || format_ == "text") {
        if (fix_file_ != "-")
            print_findings(output, input->estate, report, input->reported, in_input, lists_assumptions_);
        output.flush();
        tell_important(input->reported);
    } else {
        output.line(formats::to_line(format_ == "json"
                                         ? api::write_findings(report, input->reported, now)
                                         : api::write_sarif(report, input->reported, input->first_file)));
    }

    bool const fails = std::any_of(findings.begin(), findings.end(),
                                   [&](diagnosis::Diagnostic const& one) { return one.severity >= least; }) ||
                       !in_input.empty();
    auto const written = output.finish();
    return written == ExitStatus::done && fails ? ExitStatus::failure : written;
}

}  // namespace ssbroute::cli
