#include "conformance/derived/built_in_cases.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <string>

#include "conformance/derived/derived_cases.hpp"
#include "conformance/derived/derived_id.hpp"
#include "formats/json/corpus.hpp"

namespace ssbroute::conformance {

std::vector<formats::Source> golden_corpus() {
    std::istringstream lines(embedded::golden_corpus());
    std::vector<formats::Source> sources;
    for (std::string name, text; std::getline(lines, name) && std::getline(lines, text);)
        sources.push_back({name, text});
    return sources;
}

Expected<std::vector<formats::GoldenCase>> built_in_decisions(bool with_derived,
                                                              std::vector<std::string> const& globs) {
    auto cases = formats::decisions_of(golden_corpus());
    bool const may_select_derived =
        globs.empty() || std::any_of(globs.begin(), globs.end(), may_match_derived);
    if (!cases || !with_derived || !may_select_derived) return cases;
    auto derived = derive_cases(*cases);
    std::move(derived.begin(), derived.end(), std::back_inserter(*cases));
    return cases;
}

std::optional<formats::GoldenCase> built_in_decision(std::string const& id) {
    auto cases = built_in_decisions(is_derived(id)).value();
    auto const found =
        std::find_if(cases.begin(), cases.end(), [&](auto const& one) { return one.id == id; });
    return found == cases.end() ? std::nullopt : std::optional(std::move(*found));
}

}  // namespace ssbroute::conformance
