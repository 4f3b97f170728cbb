#include "cli/commands/rules.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "api/catalogue.hpp"
#include "api/embedded.hpp"
#include "cli/bundled.hpp"
#include "cli/text/output.hpp"
#include "cli/text/suggestion.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "formats/json/corpus.hpp"
#include "formats/json/json_text.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"
#include "model/ascii.hpp"

namespace ssbroute::cli {
namespace {

using api::CatalogueEntry;
using api::parse_catalogue;

std::vector<CatalogueEntry> rules_readings_and_conflicts() {
    std::vector<CatalogueEntry> entries;
    for (auto const& page :
         {embedded::routing(), embedded::readings(), embedded::errata(), embedded::sources()}) {
        auto const of_page = parse_catalogue(page);
        entries.insert(entries.end(), of_page.begin(), of_page.end());
    }
    return entries;
}

// For each rule and reading the ids of the cases that show it.
using Cases = std::map<std::string_view, std::vector<std::string>>;

// The decisions that pass a rule, or that another answer to a reading changes.
Cases decisions(std::vector<formats::GoldenCase> const& corpus) {
    Cases cases;
    for (auto const& golden : corpus) {
        for (auto const rule : golden.rules) cases[id(rule)].push_back(golden.id);
        for (auto const& reading : readings)
            if (std::any_of(golden.contested.begin(), golden.contested.end(),
                            [&](auto const& one) { return one.readings.contains(reading.reading); }))
                cases[reading.id].push_back(golden.id);
    }
    return cases;
}

Cases timelines(std::vector<formats::GoldenTimeline> const& corpus) {
    Cases cases;
    for (auto const& golden : corpus) {
        for (auto const rule : golden.rules) cases[id(rule)].push_back(golden.id);
        for (auto const& otherwise : golden.otherwise)
            for (auto const reading : otherwise.readings) cases[id(reading)].push_back(golden.id);
    }
    return cases;
}

// All of a short list. Of a long one, the first case of each of the groups that have the most cases.
std::vector<std::string> samples_of(std::vector<std::string> const& ids) {
    constexpr std::size_t most_shown = 6;
    if (ids.size() <= most_shown) return ids;
    std::map<std::string, std::vector<std::string>> by_group;
    for (auto const& id : ids) by_group[id.substr(0, id.rfind('/'))].push_back(id);
    std::multimap<std::size_t, std::string, std::greater<>> by_size;
    for (auto const& [group, members] : by_group) by_size.emplace(members.size(), members.front());
    std::vector<std::string> samples;
    for (auto const& [size, id] : by_size)
        if (samples.size() < most_shown) samples.push_back(id);
    return samples;
}

std::string listed(std::string_view title, std::vector<std::string> const& values) {
    if (values.empty()) return "";
    auto text = fmt::format("\n{} ({}):\n", title, values.size());
    auto const shown = samples_of(values);
    for (auto const& value : shown) text += fmt::format("  {}\n", value);
    if (shown.size() < values.size()) text += fmt::format("  and {} more\n", values.size() - shown.size());
    return text;
}

Expected<std::string> text_of(CatalogueEntry const& entry) {
    auto text = fmt::format("{}\n{}\n\n{}\n", styled(entry.id, Style::bold), entry.text, entry.details);
    auto const code = formats::parse_json(embedded::code_of_rules()).value();
    text += listed("Code", code.value(entry.id, std::vector<std::string>()));

    auto const sources = conformance::golden_corpus();
    auto const decided = formats::decisions_of(sources).map(decisions);
    if (!decided) return tl::unexpected(decided.error());
    auto const over_time = formats::timelines_of(sources).map(timelines);
    if (!over_time) return tl::unexpected(over_time.error());
    auto const of_entry = [&](Cases const& cases) {
        auto const found = cases.find(entry.id);
        return found == cases.end() ? std::vector<std::string>() : found->second;
    };
    text += listed("Golden cases", of_entry(*decided));
    text += listed("Golden timelines", of_entry(*over_time));
    if (entry.id.starts_with("DEFINE-"))
        text += listed("Golden definitions", {fmt::format("golden/definitions/{}.sql", entry.id)});
    return text;
}

Error unknown_id(std::string const& typed, std::vector<CatalogueEntry> const& entries) {
    std::vector<std::string> ids;
    ids.reserve(entries.size());
    for (auto const& entry : entries) ids.push_back(entry.id);
    auto const advice = suggestion(typed, ids);
    return {typed,
            "unknown id" +
                (advice.empty() ? "; `ssbroute rules` lists the rules, readings and conflicts" : advice)};
}

}  // namespace

Rules::Rules(CLI::App& program, std::vector<CatalogueEntry> (*findings)())
    : command_(program.add_subcommand("rules",
                                      "List the rules, readings and documentation conflicts, or show one")),
      findings_(findings) {
    command_->add_option(
        "ID", id_, "The id of a rule, reading, conflict or finding, such as MATCH-2, expiry-instant or C-1");
}

ExitStatus Rules::run() const {
    auto entries = rules_readings_and_conflicts();
    Output output;
    if (id_.empty()) {
        for (auto const& entry : entries)
            output.line(
                fmt::format("{}  {}", styled(fmt::format("{:<12}", entry.id), Style::bold), entry.text));
        return output.finish();
    }

    if (findings_ != nullptr)
        for (auto& finding : findings_()) entries.push_back(std::move(finding));
    auto const entry = std::find_if(entries.begin(), entries.end(), [&](CatalogueEntry const& one) {
        return ascii::equal_without_case(one.id, id_);
    });
    if (entry == entries.end()) return complain(unknown_id(id_, entries));
    auto const text = text_of(*entry);
    if (!text) return complain(text.error());
    output.write(*text);
    return output.finish();
}

}  // namespace ssbroute::cli
