#include "cli/commands/rules.hpp"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/catalogue.hpp"
#include "api/embedded.hpp"
#include "cli/bundled.hpp"
#include "cli/text/impact_text.hpp"
#include "cli/text/output.hpp"
#include "cli/text/suggestion.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/review/passages.hpp"
#include "conformance/review/reading_impact.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "formats/json/json_text.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"
#include "model/ascii.hpp"

namespace ssbroute::cli {
namespace {

using api::CatalogueEntry;
using api::parse_catalogue;

struct CatalogSection {
    std::string heading;
    std::vector<CatalogueEntry> entries;
};

// The sections of the specification that have rules, readings or conflicts.
std::vector<CatalogSection> catalog_sections() {
    constexpr std::string_view marker = "\n## ";
    std::vector<CatalogSection> sections;
    for (auto const& page :
         {embedded::routing(), embedded::readings(), embedded::errata(), embedded::sources()})
        for (auto start = page.find(marker); start != std::string::npos;) {
            start += marker.size();
            auto const end = page.find(marker, start);
            auto const text = std::string_view(page).substr(start, end - start);
            if (auto entries = parse_catalogue(text); !entries.empty())
                sections.push_back(
                    {std::string(text.substr(0, text.find_first_of("\r\n"))), std::move(entries)});
            start = end;
        }
    return sections;
}

std::vector<CatalogueEntry> rules_readings_and_conflicts() {
    std::vector<CatalogueEntry> entries;
    for (auto const& section : catalog_sections())
        entries.insert(entries.end(), section.entries.begin(), section.entries.end());
    return entries;
}

// Whether a word of the entry starts with `word`, ignoring case, so that `expire` also finds "expired".
bool mentions(CatalogueEntry const& entry, std::string_view word) {
    auto const text = ascii::lower(fmt::format(" {} {} {}", entry.id, entry.text, entry.details));
    auto const wanted = ascii::lower(word);
    for (auto at = text.find(wanted, 1); at != std::string::npos; at = text.find(wanted, at + 1))
        if (std::isalnum(static_cast<unsigned char>(text[at - 1])) == 0) return true;
    return false;
}

// The entries that mention the word, under their headings. An empty word selects all entries.
std::string catalog_text(std::string_view word) {
    std::string text;
    for (auto& section : catalog_sections()) {
        std::erase_if(section.entries, [&](CatalogueEntry const& one) { return !mentions(one, word); });
        if (section.entries.empty()) continue;
        text += fmt::format("{}{}:\n", text.empty() ? "" : "\n", section.heading);
        for (auto const& entry : section.entries)
            text += fmt::format("{}  {}\n", styled(fmt::format("{:<12}", entry.id), Style::bold), entry.text);
    }
    return text;
}

// Whether the decision applies the rule, or has an outcome that the reading contests.
bool depends_on(formats::GoldenCase const& golden, std::string_view wanted) {
    auto const reading = reading_with_id(wanted);
    return std::any_of(golden.rules.begin(), golden.rules.end(),
                       [&](Rule rule) { return id(rule) == wanted; }) ||
           std::any_of(golden.contested.begin(), golden.contested.end(),
                       [&](auto const& one) { return reading && one.readings.contains(*reading); });
}

bool depends_on(formats::GoldenTimeline const& golden, std::string_view wanted) {
    auto const has_wanted = [&](auto const& values) {
        return std::any_of(values.begin(), values.end(), [&](auto one) { return id(one) == wanted; });
    };
    return has_wanted(golden.rules) ||
           std::any_of(golden.otherwise.begin(), golden.otherwise.end(),
                       [&](auto const& other) { return has_wanted(other.readings); });
}

// `changed` has the cases that a reading changes, which need not name it.
template <typename Case>
std::vector<std::string> cases_for(std::string_view wanted, std::vector<Case> const& corpus,
                                   std::set<std::string> const& changed) {
    std::vector<std::string> ids;
    for (auto const& golden : corpus)
        if (depends_on(golden, wanted) || changed.contains(golden.id)) ids.push_back(golden.id);
    return ids;
}

std::vector<std::string> transcriptions_for(std::string_view rule) {
    std::vector<std::string> lines;
    for (auto const& golden : conformance::golden_decisions()) {
        if (golden.transcribes.empty() || !depends_on(golden, rule)) continue;
        auto const departure = conformance::departure_from_passage(golden, golden.permitted);
        lines.push_back(
            fmt::format("{} ({})", golden.id, departure.empty() ? golden.transcribes : departure));
    }
    return lines;
}

std::vector<std::string> bundled_for(std::string const& wanted, std::string const& json) {
    return formats::parse_json(json).value().value(wanted, std::vector<std::string>());
}

// Reads only the groups whose text contains `mention`.
std::vector<formats::GoldenTimeline> golden_timelines(std::string_view mention = "") {
    auto sources = conformance::golden_corpus();
    std::erase_if(sources, [&](formats::Source const& one) {
        return !one.name.starts_with("timelines/") || one.text.find(mention) == std::string::npos;
    });
    return formats::timelines_of(sources).value();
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

std::string listed(std::string_view title, std::vector<std::string> const& values, bool all = true) {
    if (values.empty()) return "";
    auto text = fmt::format("\n{} ({}):\n", title, values.size());
    auto const shown = all ? values : samples_of(values);
    for (auto const& value : shown) text += fmt::format("  {}\n", value);
    if (shown.size() < values.size())
        text += fmt::format("  and {} more; --all lists them\n", values.size() - shown.size());
    return text;
}

std::string text_of(CatalogueEntry const& entry, bool all) {
    auto text = fmt::format("{}\n{}\n\n{}\n", styled(entry.id, Style::bold), entry.text, entry.details);
    text += listed("Code", bundled_for(entry.id, embedded::code_of_rules()));
    text += listed("Helper functions", bundled_for("Part of " + entry.id, embedded::code_of_rules()));

    auto const& decisions = conformance::golden_decisions();
    // A reading over time can also change timelines that do not name it.
    auto const timelines =
        delivery::reading_over_time_with_id(entry.id) ? golden_timelines() : golden_timelines(entry.id);
    std::set<std::string> changed;
    auto const reading = std::find_if(conformance::all_readings.begin(), conformance::all_readings.end(),
                                      [&](auto const& one) { return one.id == entry.id; });
    if (reading == conformance::all_readings.end()) {
        text += listed("Transcribed from Microsoft's examples", transcriptions_for(entry.id));
    } else {
        auto const impact = conformance::impact_of({reading, 1}, decisions, timelines).front();
        for (auto const& one : impact.changed) changed.insert(one.id);
        text += impact_text(impact);
    }
    text += listed("Properties", bundled_for(entry.id, embedded::properties_of_rules()));
    text += listed("Golden cases", cases_for(entry.id, decisions, changed), all);
    text += listed("Golden timelines", cases_for(entry.id, timelines, changed), all);
    if (entry.id.starts_with("DEFINE-"))
        text += listed("Golden definitions", {fmt::format("golden/definitions/{}.sql", entry.id)});
    return text;
}

// The readings whose entry in spec/readings.md has this item.
std::set<std::string_view> reported_to_differ(std::vector<CatalogueEntry> const& entries) {
    std::set<std::string_view> ids;
    for (auto const& entry : entries)
        if (entry.details.find("Reported to differ (second-hand):") != std::string::npos)
            ids.insert(entry.id);
    return ids;
}

bool is_convention(std::string const& typed) {
    std::string const page(embedded::routing());
    auto const table = page.find("\n| convention |");
    return page.find("\n| `" + ascii::lower(typed) + "`", table) < page.find("\n\n", table);
}

Error unknown_id(std::string const& typed, std::vector<CatalogueEntry> const& entries) {
    std::vector<std::string> ids;
    ids.reserve(entries.size());
    for (auto const& entry : entries) ids.push_back(entry.id);
    auto const advice = suggestion(typed, ids);
    return {typed, "unknown id" + (advice.empty() ? "; no rule, reading or conflict mentions it either. "
                                                    "`ssbroute rules` lists them all"
                                                  : advice)};
}

}  // namespace

Rules::Rules(CLI::App& program, std::vector<CatalogueEntry> (*findings)())
    : command_(program.add_subcommand("rules",
                                      "List the rules, readings and documentation conflicts, or show one")),
      findings_(findings) {
    auto* entry = command_->add_option(
        "ID", id_,
        "The id of a rule, reading, conflict or finding, such as MATCH-2, or a word to search for");
    command_->add_flag("--all", all_, "List every golden case of the rule or reading, instead of a sample")
        ->needs(entry);
    command_->add_flag("--impact", impact_, "Group the readings by what their other answer would change")
        ->excludes(entry);
}

ExitStatus Rules::run() const {
    Output output;
    if (id_.empty() && !impact_) {
        output.write(catalog_text(""));
        return output.finish();
    }
    auto entries = rules_readings_and_conflicts();
    if (impact_) {
        output.write(impact_table(conformance::impact_of(conformance::all_readings,
                                                         conformance::golden_decisions(), golden_timelines()),
                                  reported_to_differ(entries)));
        return output.finish();
    }

    if (findings_ != nullptr)
        for (auto& finding : findings_()) entries.push_back(std::move(finding));
    auto const entry = std::find_if(entries.begin(), entries.end(), [&](CatalogueEntry const& one) {
        return ascii::equal_without_case(one.id, id_);
    });
    if (entry == entries.end() && is_convention(id_))
        return complain(Error{
            id_,
            "this is a convention, which makes a case optional; see \"Conventions\" in spec/routing.md"});
    auto const text = entry == entries.end() ? catalog_text(id_) : text_of(*entry, all_);
    if (text.empty()) return complain(unknown_id(id_, entries));
    output.write(text);
    return output.finish();
}

}  // namespace ssbroute::cli
