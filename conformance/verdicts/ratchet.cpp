#include "conformance/verdicts/ratchet.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <string_view>

#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/edition.hpp"
#include "text/phrases.hpp"
#include "text/wildcard.hpp"

namespace ssbroute::conformance {
namespace {

// Whether the implementation replied, and the reply was accepted or tolerated.
bool is_accepted(Verdict verdict) { return !is_failure(verdict) && verdict != Verdict::unsupported; }

bool is_wrong_outcome(Verdict verdict) {
    return verdict == Verdict::violates || verdict == Verdict::incomplete;
}

// A tolerated reply also matches the failing verdict that it gets with --optional, so one list serves both
// runs.
bool matches_line(CaseStatus const& one, Verdict listed) {
    if (one.verdict == listed) return true;
    if (!one.is_tolerated()) return false;
    return one.has_error ? listed == Verdict::error : is_wrong_outcome(listed);
}

// The lines of a list, indexed because both the lines and the cases can number thousands.
class Entries {
public:
    void add(KnownFailure const& failure) {
        if (failure.has_wildcards())
            unsupported_patterns_.push_back(failure.cases);
        else
            verdicts_.emplace(failure.cases, failure.verdict);
    }
    void add(CaseStatus const& one) { verdicts_.emplace(one.id, one.verdict); }

    [[nodiscard]] bool names(std::string_view case_id) const { return verdicts_.contains(case_id); }

    // Whether a line gives the case's verdict, for the case or for the golden case that it was derived from.
    [[nodiscard]] bool cover(CaseStatus const& one) const {
        return list(one.id, one) || (is_derived(one.id) && list(original_of(one.id), one));
    }

private:
    [[nodiscard]] bool list(std::string_view case_id, CaseStatus const& one) const {
        if (auto const found = verdicts_.find(case_id);
            found != verdicts_.end() && matches_line(one, found->second))
            return true;
        return one.verdict == Verdict::unsupported &&
               std::any_of(unsupported_patterns_.begin(), unsupported_patterns_.end(),
                           [&](std::string const& pattern) { return matches_glob(pattern, case_id); });
    }

    ListedVerdicts verdicts_;
    std::vector<std::string> unsupported_patterns_;
};

// Checks the existing lines of a list against a run.
class LineChecker {
public:
    // `is_described` selects the cases that the list must describe.
    LineChecker(RunStatus const& run, NamesExistingCase const& exists, bool lists_tolerated,
                std::function<bool(CaseStatus const&)> const& is_described)
        : run_(run), exists_(exists), lists_tolerated_(lists_tolerated) {
        for (std::size_t i = 0; i < run.cases.size(); ++i)
            if (is_described(run.cases[i])) places_.emplace(run.cases[i].id, i);
    }

    // The change that a line needs. Empty if it holds.
    [[nodiscard]] std::string change_to(KnownFailure const& failure) const {
        auto const line = [&] { return fmt::format("`{} {}`", id(failure.verdict), failure.cases); };
        if (failure.section.value_or(run_.suite) == run_.suite && !exists_(failure))
            return fmt::format("remove {}: there is no such case", line());
        if (failure.has_wildcards()) {
            // What fails can be listed beside the pattern.
            for (auto const& one : run_.cases)
                if (places_.contains(one.id) && one.verdict != failure.verdict && !needs_line(one) &&
                    matches_glob(failure.cases, one.id))
                    return fmt::format("narrow {}: {} is answered now", line(), one.id);
            return "";
        }
        auto const found = places_.find(failure.cases);
        if (found == places_.end()) return "";
        auto const& one = run_.cases[found->second];
        if (matches_line(one, failure.verdict) || may_hold_in_another_run(one, failure.verdict)) return "";
        return needs_line(one) ? fmt::format("change {} to `{} {}`", line(), id(one.verdict), one.id)
                               : fmt::format("remove {}: the verdict is {} now", line(), id(one.verdict));
    }

private:
    [[nodiscard]] bool needs_line(CaseStatus const& one) const {
        return fails_unless_known(one.verdict, run_.is_strict, true) ||
               (lists_tolerated_ && one.is_tolerated());
    }

    [[nodiscard]] bool may_hold_in_another_run(CaseStatus const& one, Verdict listed) const {
        // A run with --optional needs the line.
        if (one.verdict == Verdict::differs) return is_failure(listed) && one.is_optional;
        if (one.verdict != Verdict::contested) return false;
        // A run without --optional can tolerate the reply.
        if (listed == Verdict::differs) return run_.requires_optional;
        // The answers that overrule this one may be in the rest of the suite.
        return listed == Verdict::violates && run_.is_partial;
    }

    RunStatus const& run_;
    NamesExistingCase const& exists_;
    bool lists_tolerated_;
    std::map<std::string_view, std::size_t> places_;
};

// The number of the last line of the suite's section, or of the file if there is no such section.
std::size_t end_of_section(KnownFailures const& known, Suite suite) {
    auto end = known.lines.size();
    if (auto const own = known.complete.find(suite); own != known.complete.end())
        for (auto const& [other, line] : known.complete)
            if (line > own->second) end = std::min(end, line - 1);
    return end;
}

}  // namespace

ListComparison compare_with_list(RunStatus const& run, KnownFailures const& known,
                                 NamesExistingCase const& exists, EditionOf const& edition) {
    Entries entries;
    for (auto const& failure : known.failures) entries.add(failure);
    auto const listed_edition = known.edition(run.suite);
    bool const lists_tolerated = listed_edition >= first_edition_listing_tolerated;
    auto const is_new = [&](CaseStatus const& one) {
        return known.complete.contains(run.suite) && !entries.names(one.id) &&
               edition(std::string(one.id)) > listed_edition;
    };
    LineChecker const checker(run, exists, lists_tolerated,
                              [&](CaseStatus const& one) { return !is_new(one) && run.is_required(one); });

    ListComparison result;
    for (auto const& failure : known.failures)
        if (auto const change = checker.change_to(failure); !change.empty())
            result.changes.push_back(fmt::format("{}:{}: {}", known.file, failure.line, change));

    // One new line for a golden case is enough for the cases derived from it.
    Entries proposed;
    auto const propose = [&](CaseStatus const& one, std::string_view problem) {
        // A case that is listed with another verdict is reported above.
        if (entries.names(one.id) || proposed.cover(one)) return;
        proposed.add(one);
        result.changes.push_back(
            fmt::format("{}: add `{} {}`, or fix the {}", known.file, id(one.verdict), one.id, problem));
    };
    std::vector<std::string_view> unchecked;
    for (auto const& one : run.cases) {
        bool const is_covered = entries.cover(one);
        result.is_known.push_back(is_covered);
        if (is_covered) continue;
        if (one.is_tolerated()) {
            if (lists_tolerated && !is_new(one))
                propose(one, one.has_error ? "tolerated error" : "tolerated drop");
            else
                unchecked.push_back(one.id);
        } else if (one.verdict == Verdict::unsupported && run.is_required(one) && is_new(one)) {
            result.is_known.back() = true;
            ++result.newer_than_list;
        } else if (fails_unless_known(one.verdict, run.is_strict, run.is_required(one))) {
            propose(one, "failure");
        }
    }
    if (!unchecked.empty())
        result.notes.push_back(fmt::format(
            "{} does not list {}, such as that of {}; run --update-known, so that a new one fails the run",
            known.file, counted(unchecked.size(), "tolerated reply", "tolerated replies"),
            unchecked.front()));
    return result;
}

std::string updated_list(RunStatus const& run, KnownFailures const& known, NamesExistingCase const& exists) {
    auto const listed_edition = known.edition(run.suite);
    LineChecker const checker(run, exists, true, [](CaseStatus const&) { return true; });
    // Indexed by line number, so that new lines can also go before the first one.
    std::vector<std::string> lines(1);
    for (auto const& line : known.lines) lines.push_back(line + "\n");
    Entries entries;
    for (auto const& failure : known.failures) {
        if (checker.change_to(failure).empty())
            entries.add(failure);
        else
            lines[failure.line].clear();
    }
    auto const header = section_header(run.suite, current_edition);
    auto& end = lines[end_of_section(known, run.suite)];
    if (auto const old = known.complete.find(run.suite); old == known.complete.end()) {
        end += header + "\n";
    } else if (listed_edition < current_edition) {
        auto& line = lines[old->second];
        auto const comment_or_end = line.find_first_of("#\r\n");
        line.replace(0, line.find_last_not_of(" \t", comment_or_end - 1) + 1, header);
    }
    for (auto const& one : run.cases) {
        if ((is_accepted(one.verdict) && !one.is_tolerated()) || entries.cover(one)) continue;
        entries.add(one);
        end += fmt::format("{} {}\n", id(one.verdict), one.id);
    }
    return fmt::format("{}", fmt::join(lines, ""));
}

}  // namespace ssbroute::conformance
