#include "conformance/derived/built_in_cases.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <string>
#include <utility>

#include "conformance/derived/derived_cases.hpp"
#include "conformance/derived/derived_id.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::conformance {
namespace {

DerivedCases const& built_in_derivation() {
    static DerivedCases const cases(golden_decisions());
    return cases;
}

template <typename Value>
void append_all(std::vector<Value>& values, std::vector<Value> more) {
    std::move(more.begin(), more.end(), std::back_inserter(values));
}

std::optional<formats::GoldenCase> golden_decision(std::string const& id) {
    auto const& cases = golden_decisions();
    auto const found =
        std::find_if(cases.begin(), cases.end(), [&](auto const& one) { return one.id == id; });
    return found == cases.end() ? std::nullopt : std::optional(*found);
}

}  // namespace

std::vector<formats::Source> golden_corpus() {
    std::istringstream lines(embedded::golden_corpus());
    std::vector<formats::Source> sources;
    for (std::string name, text; std::getline(lines, name) && std::getline(lines, text);)
        sources.push_back({name, text});
    return sources;
}

std::vector<formats::GoldenCase> const& golden_decisions() {
    static auto const all = [] {
        std::vector<formats::GoldenCase> cases;
        for (auto const& source : golden_corpus())
            if (!source.name.starts_with("timelines/"))
                append_all(cases,
                           formats::parse_json(source.text).and_then(formats::read_golden_group).value());
        return cases;
    }();
    return all;
}

std::vector<formats::GoldenCase> derived_decisions(CaseFilter const& filter) {
    if (!filter.may_select_under(derived_prefix)) return {};
    return built_in_derivation().build(filter);
}

std::vector<formats::GoldenCase> built_in_decisions(bool with_derived, CaseFilter const& filter) {
    auto cases = golden_decisions();
    if (with_derived) append_all(cases, derived_decisions(filter));
    return cases;
}

std::vector<std::string> built_in_decision_ids(bool with_derived) {
    std::vector<std::string> ids;
    for (auto const& golden : golden_decisions()) ids.push_back(golden.id);
    if (with_derived) append_all(ids, built_in_derivation().ids());
    return ids;
}

std::vector<formats::GoldenCase> built_in_family(std::string const& golden_id) {
    std::vector<formats::GoldenCase> family;
    if (auto golden = golden_decision(golden_id)) {
        family.push_back(std::move(*golden));
        append_all(family,
                   derived_decisions({{std::string(derived_prefix) + golden_id + "/"},
                                      [&](std::string const& id) { return original_of(id) == golden_id; }}));
    }
    return family;
}

std::optional<formats::GoldenCase> built_in_decision(std::string const& id) {
    if (!is_derived(id)) return golden_decision(id);
    auto cases = derived_decisions({{id}, [&](std::string const& other) { return other == id; }});
    return cases.empty() ? std::nullopt : std::optional(std::move(cases.front()));
}

}  // namespace ssbroute::conformance
