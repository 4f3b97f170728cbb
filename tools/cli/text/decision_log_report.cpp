#include "cli/text/decision_log_report.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <sstream>
#include <string_view>
#include <utility>

#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::cli {
namespace {

constexpr std::uint64_t max_explained_records = 5;
// Failures and invalid lines each have this limit, so that neither hides the other.
constexpr std::uint64_t max_listed_records = 100;

std::string record_heading(JudgedRecord const& judged, std::string_view verdict) {
    auto place = fmt::format("{}: line {}", formats::known_as(judged.path), judged.line);
    if (judged.record.id) place += ", id " + shortened(judged.record.id->dump());
    return visible(place) + ": " + styled(verdict, Style::bad);
}

std::string indented_explanation(std::string const& explanation) {
    constexpr std::size_t max_length = 2000;
    std::string text;
    std::istringstream lines(explanation);
    for (std::string line; std::getline(lines, line);)
        text += "  " + visible(shortened(line, max_length)) + "\n";
    return text;
}

}  // namespace

void DecisionLogReport::add(JudgedRecord const& judged) {
    if (judged.verdict) {
        ++(judged.verdict->passed() ? passed_ : failed_);
        if (judged.verdict->kind == conformance::OutcomeVerdict::Kind::tolerated) ++tolerated_;
        if (judged.verdict->kind == conformance::OutcomeVerdict::Kind::contested) ++contested_;
    } else {
        ++invalid_;
    }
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
    progress_.reset();
    output_.flush();
    complain(error);
    status_ = std::max(status_, status);
}

ExitStatus DecisionLogReport::finish() {
    progress_.reset();
    if (!as_json_ && total() > 0) {
        if (failed_ > max_explained_records || invalid_ > max_listed_records)
            output_.line("Only the first failures are shown in full; --json explains all of them.");
        output_.line(fmt::format("{}: {} passed ({} tolerated), {} failed ({} contested), {} invalid",
                                 counted(total(), "record"), passed_, tolerated_, failed_, contested_,
                                 invalid_));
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
        if (invalid_ > max_listed_records) return "";
        return record_heading(judged, "invalid") + ": " +
               visible(formats::place_and_message(verdict.error())) + "\n";
    }
    if (verdict->passed() || failed_ > max_listed_records) return "";
    auto heading = record_heading(judged, conformance::verdict_name(verdict->kind));
    if (verdict->permitted_under.fixed != 0)
        heading += " (needs " + conformance::text(verdict->permitted_under) + ")";
    if (failed_ > max_explained_records) return heading + "\n";
    auto const& decision = *judged.record.decision;
    return heading + "\n" + indented_explanation(judge_.explanation(decision.scenario, decision.outcome)) +
           "\n";
}

}  // namespace ssbroute::cli
