#include "diagnosis/import/tsql/parse.hpp"

#include <algorithm>
#include <cassert>
#include <fmt/format.h>
#include <limits>
#include <string>
#include <utility>

#include "diagnosis/import/tsql/excerpt.hpp"
#include "diagnosis/import/tsql/grammar.hpp"
#include "diagnosis/import/tsql/statement_builder.hpp"

namespace ssbroute::formats {
namespace tsql {
namespace {

/// What a rule that must match says is expected; the first thing in a node, if the node itself says nothing.
template <typename Rule>
struct Expectation {
    static constexpr std::string_view text = Rule::expected;
};
template <Kind K, typename First, typename... Rules>
struct Expectation<node<K, First, Rules...>> : Expectation<First> {};

template <typename Rule>
concept has_kind = requires {
    Rule::kind;
};
template <typename Rule>
concept complains = requires {
    Rule::complaint;
};
template <typename Rule>
concept swallows_the_rest = requires {
    Rule::swallows_the_rest;
};

/// Keeps the tree: nodes of rules that match, none of those that do not. Every rule that fails goes back to
/// where it began, so that errors are told there; the rules in it do not have to.
template <typename Rule>
struct control : pegtl::normal<Rule> {
    template <pegtl::apply_mode A, pegtl::rewind_mode, template <typename...> class Action,
              template <typename...> class Control, typename Input>
    static bool match(Input& in, SyntaxTree& tree) {
        auto const* const begin = in.current();
        auto const size = tree.size();
        if constexpr (has_kind<Rule>) tree.open(Rule::kind, begin);
        if (!pegtl::normal<Rule>::template match<A, pegtl::rewind_mode::dontcare, Action, Control>(in,
                                                                                                   tree)) {
            tree.cut(size);
            in.iterator() = begin;
            return false;
        }
        if constexpr (has_kind<Rule>) tree.close(size, in.current());
        return true;
    }

    template <typename Input>
    [[noreturn]] static void raise(Input const& in, SyntaxTree& tree) {
        if constexpr (swallows_the_rest<Rule>) {
            tree.swallowed = true;
            throw Malformed{in.current(), SyntaxError::Text::all, Rule::complaint, in.end()};
        } else if constexpr (complains<Rule>) {
            throw Malformed{in.current(), SyntaxError::Text::all, Rule::complaint, in.current()};
        } else {
            throw Malformed{in.current(), SyntaxError::Text::what_was_expected, Expectation<Rule>::text,
                            in.current()};
        }
    }
};

using Input = pegtl::memory_input<pegtl::tracking_mode::lazy, pegtl::eol::lf, char const*>;

// The tree of a batch, and its errors. What is complete before the batch cannot be read any further stays.
SyntaxTree syntax_tree(std::string_view text, std::size_t most) {
    SyntaxTree tree(text, most);
    Input in(text.data(), text.size(), "");
    try {
        [[maybe_unused]] bool const is_read =
            pegtl::parse<batch, pegtl::nothing, control, pegtl::apply_mode::nothing>(in, tree);
        assert(is_read);
    } catch (Malformed const& error) {
        auto const offset = tree.offset(error.at);
        tree.errors.push_back({offset, offset, error.says, error.text});
    } catch (NestedTooDeep const& error) {
        auto const offset = tree.offset(error.at);
        tree.errors.push_back({offset, offset, SyntaxError::Text::all,
                               "statements are nested more than 64 deep: the rest of the batch is not read"});
        std::uint32_t read = 0;
        for (auto const& node : tree.roots()) read = node.end;
        tree.open(Kind::malformed, text.data() + read);
        tree.close(tree.size() - 1, text.data() + text.size());
    }
    return tree;
}

std::string hint(std::string_view expected, std::string_view token) {
    auto const is_expected = [&](std::string_view what) {
        return expected.find(what) != std::string_view::npos;
    };
    if (token.empty() || (!is_expected("a string") && !is_expected("a whole number"))) return "";
    if (token.front() == '"') return " (double quotes delimit identifiers; use single quotes for a string)";
    if (token.front() == '@' && !is_expected("a variable"))
        return " (a variable is not allowed here; use dynamic SQL)";
    return "";
}

Finding finding(SyntaxError const& error, std::string_view text) {
    if (error.says == SyntaxError::Text::all) return {error.offset, Severity::error, std::string(error.text)};
    auto const label = first_words(text, error.statement);
    // At the end of the batch, what is not complete is the place that helps.
    auto const place = error.offset < text.size() ? error.offset : error.statement;
    return {place, Severity::error,
            fmt::format("{}{}expected {}, found {}{}", label, label.empty() ? "" : ": ", error.text,
                        found_at(text, error.offset), hint(error.text, token_at(text, error.offset)))};
}

bool is_within(std::vector<Span> const& spans, std::size_t offset) {
    auto const span =
        std::partition_point(spans.begin(), spans.end(), [&](Span const& one) { return one.end <= offset; });
    return span != spans.end() && span->begin <= offset;
}

// Whether an error only follows from what is told anyway.
bool is_known(Batch const& batch, SyntaxTree const& tree, SyntaxError const& error) {
    if (tree.swallowed && error.offset == batch.text().size()) return true;
    auto const token = token_at(batch.text(), error.offset);
    return batch.is_refused(error.statement, error.offset + std::max<std::size_t>(token.size(), 1));
}

}  // namespace
}  // namespace tsql

namespace {

Parsed parse_within(Batch const& batch, std::size_t most) {
    auto const& text = batch.text();
    if (text.size() > std::numeric_limits<std::uint32_t>::max())
        return {{}, {{batch.place_of(0), Severity::error, "the batch exceeds the limit of 4 GB"}}};

    auto const tree = tsql::syntax_tree(text, most);
    auto built = tsql::build_statements(batch, tree, most);
    auto& findings = built.findings;
    for (auto const& error : tree.errors) {
        if (tsql::is_known(batch, tree, error)) continue;
        auto& finding = findings.emplace_back(tsql::finding(error, text));
        // Text without an end, or nested too deep, can hide any statement.
        bool const hides_text = error.says == tsql::SyntaxError::Text::all;
        if (!hides_text && !tsql::is_within(built.damaged, error.statement))
            finding.certainty = Certainty::assumed;
    }
    Parsed parsed{.statements = std::move(built.statements), .reported = {}, .elements = built.elements};
    for (auto const offset : batch.refused())
        if (text[offset] != '$' && !tsql::is_within(built.damaged, offset))
            parsed.harmless_refusals.push_back(batch.place_of(offset));

    std::stable_sort(findings.begin(), findings.end(),
                     [](auto const& a, auto const& b) { return a.offset < b.offset; });
    auto const fatal =
        std::find_if(findings.begin(), findings.end(), [](auto const& one) { return one.rejects_batch; });
    if (fatal != findings.end()) parsed.rejected_at = batch.place_of(fatal->offset);
    parsed.reported.reserve(findings.size());
    for (auto& finding : findings)
        parsed.reported.push_back({.place = batch.place_of(finding.offset),
                                   .severity = finding.severity,
                                   .message = std::move(finding.message),
                                   .certainty = finding.certainty,
                                   .is_omission = finding.is_omission});
    return parsed;
}

}  // namespace

Parsed parse(Batch const& batch, std::size_t most) {
    try {
        return parse_within(batch, most);
    } catch (tsql::TooLarge const&) {
        return {.statements = {}, .reported = {}, .elements = most + 1};
    }
}

std::vector<std::string_view> split_into_tokens(std::string_view text) {
    using namespace tsql;
    SyntaxTree tree(text, 0);
    Input in(text.data(), text.size(), "");
    std::vector<std::string_view> tokens;
    try {
        while (pegtl::parse<_, pegtl::nothing, control, pegtl::apply_mode::nothing>(in, tree) &&
               !in.empty()) {
            auto const* const begin = in.current();
            pegtl::parse<token_text, pegtl::nothing, control, pegtl::apply_mode::nothing>(in, tree);
            tokens.emplace_back(begin, static_cast<std::size_t>(in.current() - begin));
        }
    } catch (Malformed const&) {
        return tokens;
    }
    return tokens;
}

}  // namespace ssbroute::formats
