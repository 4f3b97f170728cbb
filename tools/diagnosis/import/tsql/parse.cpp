#include "diagnosis/import/tsql/parse.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <span>
#include <string>
#include <utility>

#include "diagnosis/import/tsql/broker_text.hpp"
#include "diagnosis/import/tsql/excerpt.hpp"
#include "diagnosis/import/tsql/outline.hpp"
#include "diagnosis/import/tsql/source_text.hpp"
#include "diagnosis/import/tsql/statement_builder.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace tsql {
namespace {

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

// The following searches only add remarks on text that has no statements.

bool mentions_dialog(std::string_view text) {
    return has_any_phrase(text, {"begin dialog", "create event notification"});
}

// A body extends to the end of its batch, even beyond the END that seems to close it.
void report_missing_go(SourceText const& source, Node const& module, std::vector<Finding>& findings) {
    auto const begin = children(module).find(Kind::module_header)->end;
    auto const body = source.text().substr(begin, module.end - begin);
    auto const definition = first_words(source.text(), module.begin);
    auto const end = has_broker_statement(body) ? closing_end(body) : std::nullopt;
    if (end && has_broker_statement(body.substr(*end)))
        findings.push_back({begin + static_cast<std::uint32_t>(*end), Severity::warning,
                            fmt::format("the Service Broker statements after this END are still in the "
                                        "body of the preceding {}, so they do not run; add GO after END",
                                        definition)});
    else if (auto const* const hidden = children(module).find(Kind::hidden_statement))
        findings.push_back(
            {hidden->begin, Severity::note,
             fmt::format("{} is in the body of the preceding {} and does not run; add GO to end the body",
                         first_words(source.text(), hidden->begin), definition)});
}

void report_unread_text(SourceText const& source, Node const& node, std::vector<Finding>& findings) {
    if (node.kind != Kind::malformed && node.kind != Kind::module_body) return;
    auto const text = source.text(node);
    // The syntax error is not reported if an unknown piece may have caused it.
    if (node.kind == Kind::malformed && has_unknown_text(text) && mentions_dialog(text))
        findings.push_back(omitted_dialog(node.begin, "a part of its statement is only known at run time"));
    if (node.kind == Kind::malformed) return;
    if (source.batch().split != Batch::Split::at_semicolons || statements_after_first(text).empty())
        report_missing_go(source, node, findings);
    if (!mentions_dialog(text)) return;
    auto const outline = syntax_tree(text, Syntax::outline);
    for (auto const& part : outline.roots())
        if (part.kind == Kind::string && mentions_dialog(text.substr(part.begin, part.end - part.begin)))
            findings.push_back(omitted_dialog(node.begin + part.begin,
                                              "it is in the dynamic SQL of a procedure or trigger"));
}

// Names that lost characters cannot be told apart. That matters for the names and strings of Service Broker
// statements, except for their owners, and for the name of a module that has such statements.
std::optional<std::uint32_t> first_lost_character(SourceText const& source, SyntaxTree const& tree) {
    auto first = tree.lost_code;
    if (!has_lost_characters(source.text())) return first;
    for (auto const& node : tree.all()) {
        bool const is_module = node.kind == Kind::module_body && mentions_broker(source.text(node));
        if (!is_module && !is_broker_statement(node.kind)) continue;
        for (auto const& part : children(node)) {
            if (is_module ? part.kind != Kind::qualified_name : part.kind == Kind::authorization) continue;
            for (auto const& token : subtree(part))
                if ((token.kind == Kind::name || token.kind == Kind::string) &&
                    has_lost_characters(source.text(token)))
                    return std::min(token.begin, first.value_or(token.begin));
        }
    }
    return first;
}

// Dynamic SQL may have a line break in a name, because fix scripts write such a name that way.
bool is_unclosed(SourceText const& source, Node const& token) {
    constexpr auto nowhere = std::string_view::npos;
    if (token.kind != Kind::name && token.kind != Kind::string) return false;
    // A string's value has no line continuations.
    auto const text = token.kind == Kind::string ? source.string(token) : std::string(source.text(token));
    auto const line_break = text.find_first_of("\r\n", text.find_first_not_of("[\" \t\r\n"));
    if (!source.batch().is_dynamic_sql && text.find_first_not_of("]'\" \t\r\n", line_break) != nowhere)
        return true;
    // Unlike [O'Brien's], a swallowed string follows `=` or a comma, or precedes the next name's bracket.
    auto const first = text.find('\'');
    if (token.kind == Kind::string || first == text.rfind('\'')) return false;
    return text.find_first_of("=,") < first || text.find('[', first) != nowhere;
}

// A qualified name counts in any statement, because it can name a database.
std::optional<std::uint32_t> first_unclosed_name(SourceText const& source, SyntaxTree const& tree) {
    std::optional<std::uint32_t> first;
    auto const examine = [&](std::span<Node const> tokens) {
        for (auto const& token : tokens)
            if (is_unclosed(source, token)) first = std::min(token.begin, first.value_or(token.begin));
    };
    examine(tree.abandoned);
    for (auto const& node : tree.all())
        if (is_broker_statement(node.kind) || node.kind == Kind::qualified_name ||
            node.kind == Kind::linked_server || node.kind == Kind::hidden_service)
            examine(subtree(node));
    return first;
}

}  // namespace
}  // namespace tsql

namespace {

Parsed parse_within(Batch const& batch, tsql::Syntax syntax, std::size_t most) try {
    auto const& text = batch.text();
    if (text.size() > std::numeric_limits<std::uint32_t>::max())
        return {{}, {{batch.place_of(0), Severity::error, "the batch exceeds the limit of 4 GB"}}};

    auto const tree = tsql::syntax_tree(text, syntax, most);
    tsql::SourceText const source(batch, tree);
    auto built = tsql::build_statements(batch, tree, most);
    auto& findings = built.findings;
    for (auto const& node : tree.all()) tsql::report_unread_text(source, node, findings);
    for (auto const& error : tree.errors) {
        if (tsql::is_known(batch, tree, error)) continue;
        auto& finding = findings.emplace_back(tsql::finding(error, text));
        // Text without an end, or nested too deep, can hide any statement.
        bool const hides_text = error.says == tsql::SyntaxError::Text::all;
        if (!hides_text && !tsql::is_within(built.damaged, error.statement))
            finding.certainty = Certainty::assumed;
    }
    Parsed parsed{.statements = std::move(built.statements),
                  .reported = {},
                  .precedes_data = tree.roots().find(tsql::Kind::precedes_data) != nullptr,
                  .parameters = std::move(built.parameters),
                  .elements = built.elements};
    bool const is_sent_whole = batch.split == Batch::Split::nowhere;
    if (tree.late_definition && is_sent_whole) parsed.late_definition = batch.place_of(*tree.late_definition);
    if (auto const lost = tsql::first_lost_character(source, tree))
        parsed.lost_character = batch.place_of(*lost);
    if (auto const unclosed = tsql::first_unclosed_name(source, tree))
        parsed.unclosed_name = batch.place_of(*unclosed);
    for (auto const offset : batch.refused()) {
        bool const is_bad_character =
            text[offset] == '\xE2' || text[offset] == '\\';  // a curly quote or an escape
        if (text[offset] != '$' && !tsql::is_within(built.damaged, offset))
            parsed.harmless_refusals.push_back(batch.place_of(offset));
        else if (is_bad_character && is_sent_whole && !parsed.syntax_error)
            parsed.syntax_error = batch.place_of(offset);
    }

    std::stable_sort(findings.begin(), findings.end(),
                     [](auto const& a, auto const& b) { return a.offset < b.offset; });
    auto const fatal =
        std::find_if(findings.begin(), findings.end(), [](auto const& one) { return one.rejects_batch; });
    if (fatal != findings.end()) parsed.rejected_at = batch.place_of(fatal->offset);
    auto const error = std::find_if(findings.begin(), findings.end(), [](auto const& one) {
        return one.severity == Severity::error && one.certainty == Certainty::certain;
    });
    if (error != findings.end() && is_sent_whole) parsed.syntax_error = batch.place_of(error->offset);
    parsed.reported.reserve(findings.size());
    for (auto& finding : findings)
        parsed.reported.push_back({.place = batch.place_of(finding.offset),
                                   .severity = finding.severity,
                                   .message = std::move(finding.message),
                                   .certainty = finding.certainty,
                                   .is_omission = finding.is_omission,
                                   .kind = finding.kind});
    return parsed;
} catch (tsql::TooLarge const&) {
    return {.statements = {}, .reported = {}, .elements = most + 1};
}

}  // namespace

Parsed parse(Batch const& batch, std::size_t most) { return parse_within(batch, tsql::Syntax::batch, most); }

Parsed parse_procedure(Batch const& definition) {
    return parse_within(definition, tsql::Syntax::procedure, most_elements);
}

}  // namespace ssbroute::formats
