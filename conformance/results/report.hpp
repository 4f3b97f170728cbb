// What a run has found: the one value that every report is made from.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/protocol/reply.hpp"
#include "conformance/verdicts/evidence.hpp"
#include "conformance/verdicts/profile.hpp"
#include "conformance/verdicts/suite.hpp"
#include "conformance/verdicts/tally.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::conformance {

/// What the implementation is asked.
constexpr Subject subject_of(Suite suite) {
    return suite == Suite::timelines ? Subject::timeline : Subject::scenario;
}

/// An answer to a case, and how often it came.
struct AnswerSeen {
    formats::OrderedJson response;
    std::size_t times;
    std::optional<WrongStep> wrong_step = std::nullopt;
};

// NOLINTNEXTLINE(bugprone-exception-escape): an empty JSON value, which begins it, throws nothing.
struct CaseReport {
    std::size_t position = 0;  // in the corpus
    std::string id;
    std::string title;
    std::string source;
    std::vector<std::string_view> rules;  // their ids
    formats::OrderedJson question;        // a scenario or timeline; the text of an input that is an error
    /// Outcomes, with the trace of each if the run was asked for traces; or histories.
    formats::OrderedJson permitted;
    formats::OrderedJson contested;
    Verdict verdict = Verdict::error;
    std::string explanation;
    /// The end of standard error, where the implementation failed.
    std::string error_tail;
    std::vector<AnswerSeen> seen;
    std::vector<Evidence> evidence;
    Known known = Known::no;
    /// How long the answers took.
    double seconds = 0;
    /// False if the implementation had been abandoned, or did not restart. The answer seen says why.
    bool was_asked = true;
    /// The id of the rule that a history breaks.
    std::string_view violated_rule = {};
    /// The convention that makes the case optional. Empty if it is required.
    std::string convention = {};
    /// The passage of `source` that the case transcribes, if any.
    std::string transcribes = {};
    /// Why the verdict does not follow from that passage. Empty if it does.
    std::string departure = {};
    /// Whether the failure in `explanation` would pass under other readings.
    bool some_reading_permits = false;
    /// Whether the case fails only because a permitted outcome contradicts the other answers.
    bool is_only_inconsistent = false;
    /// Whether an answer to a user's case passes only because the profile replaces the listed outcomes.
    bool needs_profile = false;
    /// The rules that the case's group tests, even if they do not apply to this case.
    std::vector<std::string_view> tested_rules = {};
    /// Whether the failure in `explanation` includes wrong deliveries, as in Judgement.
    bool fails_deliveries = false;
};

enum class Held : std::uint8_t { no, yes };

/// A check of the run itself.
struct Check {
    std::string id;
    Held held;
    std::string text;
};

enum class Ending : std::uint8_t { complete, interrupted };

/// Part `number` of `of` parts.
struct Shard {
    std::size_t number = 1;
    std::size_t of = 1;
};
/// From `K/N`; nothing unless K is from 1 to N.
std::optional<Shard> shard_from(std::string_view text);

/// What has chosen the cases of a run, beside the shard.
struct Selection {
    std::vector<std::string> filters;
    /// Differs for corpora that differ in any case.
    std::string corpus;

    friend bool operator==(Selection const&, Selection const&) = default;
};

struct Report {
    Suite suite = Suite::decisions;
    std::string suite_version;
    std::string platform;
    Identity implementation;
    std::string command;
    /// The command line that does the same again.
    std::string reproduce;
    std::size_t repeat = 1;
    Shard shard;
    Ending ending = Ending::complete;
    /// How many cases were to be run.
    std::size_t selected = 0;
    /// Nothing: ssbroute 0.1.0 did not say.
    std::optional<Selection> selection;
    /// An unsupported case fails the run, unless it is known.
    bool is_strict = false;
    bool requires_optional = false;
    PartialProfile declared;
    /// For timelines only.
    delivery::Timing timing;
    std::vector<Check> checks;
    std::vector<CaseReport> cases;
    /// Lines to change in the file of known failures.
    std::vector<std::string> ratchet;
    /// That file's answers to readings. A merge compares them with the answers of all shards.
    PartialProfile recorded_answers;
    /// Whether a filter or shard left out cases that could contradict an answer.
    bool is_partial = false;
    /// Observations that do not fail the run.
    std::vector<std::string> warnings;
    /// One line for each kind of warning or note that qualifies a pass (caveats.hpp).
    std::vector<std::string> caveats;
    /// Remarks on known failures. They do not fail the run.
    std::vector<std::string> notes;
    /// How the processes failed to exit cleanly, if they did. The terminal shows this on standard error, and
    /// a report file lists it with the other warnings.
    std::string exit_warning;
};

/// False if the run stopped before it could report any case.
bool has_results(Report const& report);

/// How an incomplete run ended, such as "the run did not start" or "interrupted after 3 of 8 cases".
std::string early_ending_text(Report const& report);

/// `warnings` and `exit_warning`.
std::vector<std::string> all_warnings(Report const& report);

/// Rules of decisions, then those over time that are not also among them.
std::vector<std::string_view> rule_ids();
/// The id of a rule of decisions or over time, as long as the program lives; nothing: there is no such rule.
std::optional<std::string_view> rule_id(std::string_view wanted);

struct RuleScore {
    std::string_view rule;
    std::size_t cases = 0;
    std::size_t conform = 0;
};

/// A rule in which failures concentrate. The counts leave out the derived cases, unless only those fail.
struct FailingRule {
    std::string_view rule;
    /// The cases that exercise or test the rule.
    std::size_t cases = 0;
    /// Those that fail the run with a wrong answer.
    std::size_t failing = 0;
};

/// A rule that the answers show to be broken.
struct Cause {
    std::string_view rule;
    /// The evidence, as a sentence.
    std::string evidence;
    /// The id of the simplest failing case.
    std::string simplest;
    /// The cases that exercise the rule, and how many of them fail.
    std::size_t cases = 0;
    std::size_t failing = 0;
    /// The known mistake, which completes "It answers as if". Empty for timelines.
    std::string_view as_if = {};
};

/// A failing scenario to start debugging with.
// NOLINTNEXTLINE(bugprone-exception-escape): the default constructor of a JSON value does not throw.
struct SmallestFailure {
    std::string case_id;
    formats::OrderedJson scenario;
    std::string explanation;
    /// Whether the scenario is smaller than that of the case.
    bool is_reduced = false;
    /// Sentences about what the failure depends on.
    std::vector<std::string> notes = {};
    /// The implementation's outcomes for this scenario, unless the failure is only an inconsistency.
    std::vector<Outcome> replied = {};
    /// As in CaseReport. The expected steps would lead to the rejected answer.
    bool is_only_inconsistent = false;
    /// For a replay, several lines on the routing decision that went wrong.
    std::string decision = {};
};

/// Why cases are unsupported.
struct UnsupportedReason {
    std::string why;
    std::vector<std::string> cases;
};

struct Summary {
    Tally tally;
    /// Of the rules that a case passes, in the order of the specification.
    std::vector<RuleScore> by_rule;
    /// The rules in which the failures concentrate, which need not be their cause.
    std::vector<FailingRule> failing_rules;
    /// Inferred from the required cases. The answer to an optional one may only reflect how a value is
    /// parsed.
    ReadingProfile profile;
    std::vector<Cause> causes;
    /// For timelines, only `find_smallest_timeline` finds one.
    std::optional<SmallestFailure> smallest_failure;
    /// Paragraphs about the first failure of a run on timelines. They are shown before the causes.
    std::vector<std::string> hints;
    /// The wording of each rule, by id. The caller adds it, because the kit does not embed the specification.
    std::map<std::string, std::string, std::less<>> rule_texts;
    /// The paragraphs that open the terminal's report, as plain text. The caller adds them too.
    std::string opening;
    /// The command that explains each failing decision, by case id. Also from the caller.
    std::map<std::string, std::string> explain_commands;
    /// The most frequent first.
    std::vector<UnsupportedReason> unsupported;

    /// Without Markdown. Empty if the caller added no texts.
    [[nodiscard]] std::string rule_text(std::string_view rule) const;
};

/// The tally of the cases and checks. That of a summary also covers the readings and the lines to change.
Tally tally_of(Report const& report);

Summary summarize(Report const& report);

/// For example, "EXPIRY-1: 53 of 69 cases fail".
std::string failures_text(FailingRule const& score);

/// The declared parameters as JSON on one line. Empty if there are none, or the run had no timelines.
std::string parameters_text(Report const& report);

/// For example, "tolerance 1 s, network timeout 0 s".
std::string timing_text(delivery::Timing timing);

/// Whether the case can fail the run.
bool is_required(Report const& report, CaseReport const& one);

/// Gives the verdict `differs` to the wrong answers to cases that are not required. A fault needs more
/// evidence (runner/isolation.hpp).
void excuse_optional_failures(Report& report);

/// Whether the case fails the run.
bool fails(Report const& report, CaseReport const& one);

/// Whether it does so with a wrong answer. Unsupported cases and protocol mistakes say nothing about a rule.
bool fails_a_rule(Report const& report, CaseReport const& one);

/// How well a case shows a bug. Every choice of cases for a reader starts with the lowest value.
enum class Rank : std::uint8_t {
    /// A new failure that no reading permits.
    always_wrong,
    /// A new failure that only contradicts the profile or the other answers.
    wrong_reading,
    known_always_wrong,
    known_wrong_reading,
    no_failure,
};
Rank rank_of(CaseReport const& one);

/// Sorts by rank. Within a rank, Microsoft's examples come first, and the order is otherwise kept.
void sort_by_rank(std::vector<CaseReport const*>& cases);

/// The cases worth listing for a reader, sorted by rank: all golden cases, and the derived cases that fail
/// with another verdict than their original, or outrank it.
std::vector<CaseReport const*> informative_cases(Report const& report);

/// The readings that the report's cases can show.
std::span<AnyReading const> readings_of(Report const& report);

inline constexpr auto untested_text = "nothing was tested: no case got an answer that conforms or fails";

/// How often a permitted outcome or history came.
enum class Frequency : std::uint8_t { never, sometimes, always };
struct OutcomeFrequency {
    formats::OrderedJson outcome;
    Frequency frequency;
    std::size_t times;
};
/// For each permitted outcome or history of a case that was asked several times.
std::vector<OutcomeFrequency> frequencies(CaseReport const& report);
std::string_view id(Frequency frequency);
/// The permitted outcomes that the implementation gave. Empty for a timeline.
std::vector<Outcome> permitted_answers(CaseReport const& report);
/// The number of answers to a case.
std::size_t times_asked(CaseReport const& report);

/// The shards of one run as if they had been one. An Error if they are not from one run, overlap, or one is
/// missing.
Expected<Report> merge(std::vector<Report> shards);

}  // namespace ssbroute::conformance
