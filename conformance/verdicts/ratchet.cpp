#include "conformance/verdicts/ratchet.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/edition.hpp"
#include "conformance/verdicts/recorded_answers.hpp"
#include "text/phrases.hpp"
#include "text/wildcard.hpp"

namespace ssbroute::conformance {
namespace {

bool is_wrong_outcome(Verdict verdict) {
    return verdict == Verdict::violates || verdict == Verdict::incomplete;
}

// A tolerated reply also matches the failing verdict that it gets with --optional, so one list serves both
// runs.
bool matches_line(CaseStatus const& one, ListedVerdict listed, std::size_t edition) {
    if (one.listed() == listed) return true;
    if (edition < first_edition_listing_deliveries && listed == ListedVerdict{one.verdict}) return true;
    if (!one.is_tolerated()) return false;
    return one.has_error ? listed.verdict == Verdict::error : is_wrong_outcome(listed.verdict);
}

// The lines of a list, indexed because both the lines and the cases can number thousands.
class Entries {
public:
    Entries() = default;
    Entries(std::vector<KnownFailure> const& failures, Suite suite, std::size_t edition) : edition_(edition) {
        for (auto const& failure : failures) {
            if (!failure.has_wildcards())
                verdicts_.emplace(failure.cases, failure.listed());
            else if (failure.section.value_or(suite) == suite)
                unsupported_patterns_.push_back(failure.cases);
        }
    }
    void add(CaseStatus const& one) { verdicts_.emplace(one.id, one.listed()); }

    [[nodiscard]] bool names(std::string_view case_id) const { return verdicts_.contains(case_id); }

    // Whether a line gives the case's verdict, for the case or for the golden case that it was derived from.
    [[nodiscard]] bool cover(CaseStatus const& one) const {
        return list(one.id, one) || (is_derived(one.id) && list(original_of(one.id), one));
    }

    // The verdict of the case's line, or else of its original's.
    [[nodiscard]] ListedVerdict verdict_of(CaseStatus const& one) const {
        auto found = verdicts_.find(one.id);
        if (found == verdicts_.end()) found = verdicts_.find(original_of(one.id));
        return found == verdicts_.end() ? ListedVerdict() : found->second;
    }

private:
    [[nodiscard]] bool list(std::string_view case_id, CaseStatus const& one) const {
        if (auto const found = verdicts_.find(case_id);
            found != verdicts_.end() && matches_line(one, found->second, edition_))
            return true;
        return one.verdict == Verdict::unsupported &&
               std::any_of(unsupported_patterns_.begin(), unsupported_patterns_.end(),
                           [&](std::string const& pattern) { return matches_glob(pattern, case_id); });
    }

    std::size_t edition_ = current_edition;
    ListedVerdicts verdicts_;
    std::vector<std::string> unsupported_patterns_;
};

// Decides whether a case needs a line that the list lacks.
struct Unlisted {
    RunStatus const& run;
    KnownFailures const& known;
    EditionOf edition;
    Entries entries{known.failures, run.suite, known.edition(run.suite)};

    [[nodiscard]] bool is_new(CaseStatus const& one) const {
        return known.complete.contains(run.suite) && !entries.names(one.id) &&
               edition(std::string(one.id)) > known.edition(run.suite);
    }
    [[nodiscard]] bool is_excused_as_new(CaseStatus const& one) const {
        return one.verdict == Verdict::unsupported && run.is_required(one) && is_new(one);
    }
    [[nodiscard]] bool fails(CaseStatus const& one) const {
        if (entries.cover(one)) return false;
        if (one.is_tolerated())
            return known.edition(run.suite) >= first_edition_listing_tolerated && !is_new(one);
        return !is_excused_as_new(one) && run.tallied(one).fails(run.is_strict);
    }
};

AnswerComparison compare_listed_answers(RunStatus const& run, KnownFailures const& known,
                                        Entries const& entries, NamesMissingCase const& is_missing) {
    return compare_answers(
        run, known, [&](CaseStatus const& one) { return is_failure(entries.verdict_of(one).verdict); },
        is_missing);
}

// Whether answers in the part of the suite that was not run could turn the verdict into a listed `violates`.
bool may_be_overruled(RunStatus const& run, CaseStatus const& one, ListedVerdict listed,
                      AnswerComparison const& answers) {
    return run.is_partial && listed == ListedVerdict{Verdict::violates} &&
           (one.verdict == Verdict::contested ||
            (one.verdict == Verdict::conforms && answers.conflicts_with(one)));
}

std::string case_line(CaseStatus const& one) { return fmt::format("{} {}", one.listed().word(), one.id); }

struct LineChange {
    std::string advice;
    // The case, if the line needs its verdict. Otherwise the line is removed.
    CaseStatus const* replacement = nullptr;
};

// Checks the existing lines of a list against a run.
class LineChecker {
public:
    // `is_described` selects the cases that the list must describe.
    LineChecker(RunStatus const& run, AnswerComparison const& answers, NamesMissingCase const& is_missing,
                std::size_t edition, bool lists_unsupported,
                std::function<bool(CaseStatus const&)> const& is_described)
        : run_(run),
          answers_(answers),
          is_missing_(is_missing),
          edition_(edition),
          lists_unsupported_(lists_unsupported) {
        for (std::size_t i = 0; i < run.cases.size(); ++i)
            if (run.cases[i].was_asked && is_described(run.cases[i])) places_.emplace(run.cases[i].id, i);
    }

    // Returns nullopt if the line holds.
    [[nodiscard]] std::optional<LineChange> change_to(KnownFailure const& failure) const {
        auto const line = [&] { return fmt::format("`{} {}`", failure.listed().word(), failure.cases); };
        bool const is_for_suite = failure.section.value_or(run_.suite) == run_.suite;
        if (is_for_suite && is_missing_(failure))
            return LineChange{fmt::format("remove {}: there is no such case", line())};
        if (is_for_suite && failure.has_wildcards()) {
            // What fails can be listed beside the pattern.
            for (auto const& one : run_.cases)
                if (places_.contains(one.id) && one.verdict != failure.verdict && !needs_line(one) &&
                    matches_glob(failure.cases, one.id))
                    return LineChange{fmt::format("narrow {}: {} is answered now", line(), one.id)};
            return std::nullopt;
        }
        auto const found = places_.find(failure.cases);
        if (found == places_.end()) return std::nullopt;
        auto const& one = run_.cases[found->second];
        if (matches_line(one, failure.listed(), edition_) || may_hold_in_another_run(one, failure.listed()))
            return std::nullopt;
        if (needs_line(one))
            return LineChange{fmt::format("change {} to `{}`", line(), case_line(one)), &one};
        return LineChange{fmt::format("remove {}: the verdict is {} now", line(), id(one.verdict))};
    }

private:
    [[nodiscard]] bool needs_line(CaseStatus const& one) const {
        return TalliedCase{one.verdict}.fails(lists_unsupported_) ||
               (edition_ >= first_edition_listing_tolerated && one.is_tolerated());
    }

    [[nodiscard]] bool may_hold_in_another_run(CaseStatus const& one, ListedVerdict listed) const {
        // A run with --optional needs the line.
        if (one.verdict == Verdict::differs) return is_failure(listed.verdict) && one.is_optional;
        // A run without --optional can tolerate the reply.
        if (listed.verdict == Verdict::differs)
            return one.verdict == Verdict::contested && run_.requires_optional;
        return may_be_overruled(run_, one, listed, answers_);
    }

    RunStatus const& run_;
    AnswerComparison const& answers_;
    NamesMissingCase const& is_missing_;
    std::size_t edition_;
    bool lists_unsupported_;
    std::map<std::string_view, std::size_t> places_;
};

// Edits the text of a list. New lines get the line ending of its first line.
class ListEditor {
public:
    ListEditor(KnownFailures const& known, Suite suite) : lines_(known.lines), section_end_(lines_.size()) {
        if (!lines_.empty() && lines_.front().ends_with('\r')) line_ending_ = "\r\n";
        for (auto& line : lines_) line += '\n';
        // The last line may have had no ending.
        if (!lines_.empty() && !lines_.back().ends_with("\r\n"))
            lines_.back().replace(lines_.back().size() - 1, 1, line_ending_);
        if (auto const own = known.complete.find(suite); own != known.complete.end())
            for (auto const& [other, line] : known.complete)
                if (line > own->second) section_end_ = std::min(section_end_, line - 1);
    }

    // Keeps the line's comment. An empty entry removes the line.
    void replace(std::size_t number, std::string const& entry) {
        auto& line = lines_[number - 1];
        auto const entry_end = line.find_last_not_of(" \t", line.find_first_of("#\r\n") - 1) + 1;
        line.replace(0, entry.empty() ? line.size() : entry_end, entry);
    }
    // Adds a line at the end of the suite's section, or of the file if there is no such section.
    void append(std::string const& entry) { appended_ += entry + line_ending_; }

    [[nodiscard]] std::string text() const {
        auto const end = lines_.begin() + static_cast<std::ptrdiff_t>(section_end_);
        return fmt::format("{}{}{}", fmt::join(lines_.begin(), end, ""), appended_,
                           fmt::join(end, lines_.end(), ""));
    }

private:
    std::vector<std::string> lines_;
    std::size_t section_end_;
    std::string line_ending_ = "\n";
    std::string appended_;
};

void report_answers(AnswerComparison const& answers, std::string const& file, ListComparison& result) {
    result.recorded_answers = answers.unambiguous();
    for (auto const& one : answers.contradicted) {
        auto const line = reading_line(one.recorded.answer, one.recorded.shown_by);
        result.changes.push_back(
            fmt::format("{}:{}: {}", file, one.recorded.line,
                        one.replacement.empty() ? fmt::format("remove `{}`: the answer has changed", line)
                                                : fmt::format("change `{}` to `{}`", line, one.replacement)));
    }
    for (auto const& line : answers.required)
        result.changes.push_back(
            fmt::format("{}: add `{}`: the answer is not the preferred one", file, line));
    if (answers.unrecorded.size() > answers.required.size() && answers.standing.empty() &&
        answers.contradicted.empty())
        result.notes.push_back(file +
                               " records no answers to readings; run --update-known, so that a changed "
                               "answer fails the run");
}

}  // namespace

ListComparison compare_with_list(RunStatus const& run, KnownFailures const& known,
                                 NamesMissingCase const& is_missing, EditionOf const& edition) {
    Unlisted const unlisted{run, known, edition};
    auto const& entries = unlisted.entries;
    auto const answers = compare_listed_answers(run, known, entries, is_missing);
    LineChecker const checker(
        run, answers, is_missing, known.edition(run.suite), run.is_strict,
        [&](CaseStatus const& one) { return !unlisted.is_new(one) && run.is_required(one); });

    ListComparison result;
    report_answers(answers, known.file, result);
    for (auto const& failure : known.failures)
        if (auto const change = checker.change_to(failure))
            result.changes.push_back(fmt::format("{}:{}: {}", known.file, failure.line, change->advice));

    // One new line for a golden case is enough for the cases derived from it.
    Entries proposed;
    auto const propose = [&](CaseStatus const& one) {
        // A case that is listed with another verdict is reported above.
        if (entries.names(one.id) || proposed.cover(one)) return;
        proposed.add(one);
        std::string_view problem = "failure";
        if (one.is_tolerated()) problem = one.has_error ? "tolerated error" : "tolerated drop";
        result.changes.push_back(
            fmt::format("{}: add `{}`, or fix the {}", known.file, case_line(one), problem));
    };
    std::vector<std::string_view> unchecked;
    for (auto const& one : run.cases) {
        auto& excuse = result.known.emplace_back(Known::no);
        if (!one.was_asked) continue;
        // A merge of shards can overrule the case.
        if (entries.cover(one) || may_be_overruled(run, one, entries.verdict_of(one), answers))
            excuse = Known::yes;
        else if (unlisted.fails(one))
            propose(one);
        else if (one.is_tolerated())
            unchecked.push_back(one.id);
        else if (unlisted.is_excused_as_new(one))
            excuse = Known::newer_than_list;
    }
    if (!unchecked.empty())
        result.notes.push_back(fmt::format(
            "{} does not list {}, such as that of {}; run --update-known, so that a new one fails the run",
            known.file, counted(unchecked.size(), "tolerated reply", "tolerated replies"),
            unchecked.front()));
    return result;
}

FailsList fails_list(RunStatus const& run, KnownFailures const& known, EditionOf const& edition) {
    return [unlisted = Unlisted{run, known, edition}](CaseStatus const& one) {
        return unlisted.fails(one) && !(one.listed() < unlisted.entries.verdict_of(one));
    };
}

std::string updated_list(RunStatus const& run, KnownFailures const& known,
                         NamesMissingCase const& is_missing) {
    ListEditor editor(known, run.suite);
    auto const header = section_header(run.suite, current_edition);
    if (auto const old = known.complete.find(run.suite); old == known.complete.end())
        editor.append(header);
    else if (known.edition(run.suite) < current_edition)
        editor.replace(old->second, header);

    auto const earlier_answers =
        compare_listed_answers(run, known, {known.failures, run.suite, current_edition}, is_missing);
    LineChecker const checker(run, earlier_answers, is_missing, current_edition, true,
                              [](CaseStatus const&) { return true; });
    std::vector<KnownFailure> kept;
    for (auto failure : known.failures) {
        if (auto const change = checker.change_to(failure)) {
            editor.replace(failure.line,
                           change->replacement == nullptr ? "" : case_line(*change->replacement));
            if (change->replacement == nullptr) continue;
            failure.verdict = change->replacement->verdict;
            failure.fails_deliveries = change->replacement->listed().fails_deliveries;
        }
        kept.push_back(std::move(failure));
    }
    Entries entries(kept, run.suite, current_edition);
    for (auto const& one : run.cases) {
        if ((one.verdict < Verdict::unsupported && !one.is_tolerated()) || entries.cover(one)) continue;
        entries.add(one);
        editor.append(case_line(one));
    }

    auto const answers = compare_listed_answers(run, known, entries, is_missing);
    for (auto const& one : answers.contradicted) {
        if (one.is_refuted)
            editor.replace(one.recorded.line, one.replacement);
        else
            editor.append(one.replacement);
    }
    for (auto const& line : answers.unrecorded) editor.append(line);
    return editor.text();
}

}  // namespace ssbroute::conformance
