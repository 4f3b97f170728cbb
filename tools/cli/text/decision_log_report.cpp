#include "cli/text/decision_log_report.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <sstream>
#include <string_view>
#include <utility>

#include "io/files.hpp"
#include "io/line_reader.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::cli {
namespace {

// Each kind of failure has its own limits, so that none hides another.
constexpr std::uint64_t max_explained_records = 5;
constexpr std::uint64_t max_listed_records = 100;

std::string record_heading(JudgedRecord const& judged, std::string_view verdict) {
    auto place = fmt::format("{}: line {}", formats::known_as(judged.path), judged.line);
    if (judged.record.id) place += ", id " + shortened(judged.record.id->dump());
    return visible(place) + ": " + styled(verdict, Style::bad);
}

std::string indented_explanation(std::string explanation, JudgedRecord const& judged) {
    constexpr std::size_t max_length = 2000;
    // A truncated scenario would be useless.
    if (auto const scenario = explanation.rfind('\n') + 1; explanation.size() - scenario > max_length) {
        explanation.resize(scenario);
        explanation += fmt::format("(too long to show; it is the member `scenario` on line {})", judged.line);
    }
    std::string text;
    std::istringstream lines(explanation);
    for (std::string line; std::getline(lines, line);)
        text += "  " + visible(shortened(line, max_length)) + "\n";
    return text;
}

}  // namespace

void DecisionLogReport::count(JudgedRecord const& judged) {
    using Kind = conformance::OutcomeVerdict::Kind;
    if (!judged.verdict) {
        ++(judged.is_fragment ? fragments_ : invalid_);
    } else if (judged.verdict->kind == Kind::contested) {
        ++contested_;
    } else {
        ++(judged.verdict->passed() ? passed_ : not_permitted_);
        if (judged.verdict->kind == Kind::tolerated) ++tolerated_;
    }
    // Only the text has a summary.
    if (as_json_ || !judged.verdict) return;
    auto const& decision = *judged.record.decision;
    if (contested_ > 0 || !judged.can_be_read_again)
        advice_.add(decision.scenario, decision.outcome, *judged.verdict);
    else if (judged.verdict->passed())
        postponed_[judged.path] = std::max(postponed_[judged.path], judged.line);
    if (!judged.verdict->passed() && !conformance::convention_in(decision.scenario).empty())
        ++optional_failures_;
}

void DecisionLogReport::add_postponed_records(std::string const& path, std::uint64_t last_line) {
    auto const stream = formats::open_input(path);
    if (!stream) return advice_.add_unknown_record();
    formats::LineReader lines(**stream);
    while (auto const* line = lines.next()) {
        if (auto const decision = formats::read_decision_record(*line).decision)
            if (auto const verdict = judge_.verdict(decision->scenario, decision->outcome);
                verdict && verdict->passed())
                advice_.add(decision->scenario, decision->outcome, *verdict);
        if (line->number >= last_line) return;
    }
    // The file has been truncated since.
    advice_.add_unknown_record();
}

void DecisionLogReport::print_advice() {
    if (contested_ == 0) return;
    for (auto const& [path, last_line] : postponed_) add_postponed_records(path, last_line);
    auto const advised = advice_.best();
    if (advised.records > 0)
        output_.line(fmt::format("{} would pass with {}", counted(advised.records, "contested record"),
                                 conformance::as_reading_options(advised.changes)));
    if (advised.records < contested_)
        output_.line(
            counted(contested_ - advised.records, "contested record needs", "contested records need") +
            " a reading under which other records may fail");
}

void DecisionLogReport::note_zero_values(JudgedRecord const& judged) {
    for (auto const& value : judged.record.zero_values)
        if (noted_zero_values_.insert(value.kind).second)
            print_diagnostic({fmt::format("{}: line {}", formats::known_as(judged.path), judged.line),
                              fmt::format("note: {} is {}, which counts as a value and can change verdicts; "
                                          "if it means \"not set\", write null",
                                          shortened(value.member), value.kind)});
}

void DecisionLogReport::print_diagnostic(Error const& diagnostic) {
    progress_.reset();
    output_.flush();
    complain(diagnostic);
}

void DecisionLogReport::add(JudgedRecord const& judged) {
    count(judged);
    note_zero_values(judged);
    if (auto const text = as_json_ ? json_line(judged) : text_lines(judged); !text.empty()) {
        if (is_on_terminal_) progress_.reset();
        output_.write(text);
        // The log may still be growing, as with `tail -f`.
        if (judged.path == "-") output_.flush();
    }
    if (!progress_) progress_.emplace("Records checked");
    progress_->update(total(), 0);
}

void DecisionLogReport::add_file_error(Error const& error, ExitStatus status) {
    print_diagnostic(error);
    status_ = std::max(status_, status);
}

ExitStatus DecisionLogReport::finish() {
    progress_.reset();
    if (!as_json_ && total() > 0) {
        if (std::max(not_permitted_, contested_) > max_explained_records || invalid_ > max_listed_records)
            output_.line(
                "Only the first failures of each kind are shown in full; --json explains all of them.");
        print_advice();
        if (optional_failures_ > 0)
            output_.line(counted(optional_failures_, "failed record falls", "failed records fall") +
                         " under a convention; `conform` excuses such failures unless it has --optional");
        output_.line(fmt::format("{}: {} passed ({} tolerated), {} failed ({} contested), {} invalid{}",
                                 counted(total(), "record"), passed_, tolerated_, not_permitted_ + contested_,
                                 contested_, invalid_,
                                 fragments_ == 0 ? "" : "; " + counted(fragments_, "line") + " skipped"));
    }
    return std::max({status_, passed_ == total() ? ExitStatus::done : ExitStatus::failure, output_.finish()});
}

std::string DecisionLogReport::json_line(JudgedRecord const& judged) const {
    formats::OrderedJson::object_t members;
    members.reserve(6);  // enough for a record that passes
    formats::OrderedJson line = std::move(members);
    line["file"] = judged.path;
    line["line"] = judged.line;
    if (judged.record.id) line["id"] = *judged.record.id;
    if (judged.verdict) {
        judge_.write(line, *judged.verdict, judged.record.decision->scenario,
                     judged.record.decision->outcome);
    } else {
        line["passed"] = false;
        line["verdict"] = "invalid";
        line["error"] = formats::place_and_message(judged.verdict.error());
    }
    return formats::to_line(line) + "\n";
}

std::string DecisionLogReport::text_lines(JudgedRecord const& judged) const {
    auto const& verdict = judged.verdict;
    if (!verdict) {
        if (judged.is_fragment || invalid_ > max_listed_records) return "";
        return record_heading(judged, "invalid") + ": " +
               visible(formats::place_and_message(verdict.error())) + "\n";
    }
    auto const of_this_kind =
        verdict->kind == conformance::OutcomeVerdict::Kind::contested ? contested_ : not_permitted_;
    if (verdict->passed() || of_this_kind > max_listed_records) return "";
    auto heading = record_heading(judged, conformance::verdict_name(verdict->kind));
    if (verdict->permitted_under.fixed != 0)
        heading += " (needs " + conformance::text(verdict->permitted_under) + ")";
    if (of_this_kind > max_explained_records) return heading + "\n";
    auto const& decision = *judged.record.decision;
    return heading + "\n" +
           indented_explanation(judge_.explanation(decision.scenario, decision.outcome), judged) + "\n";
}

}  // namespace ssbroute::cli
