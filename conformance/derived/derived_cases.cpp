// Chooses the base cases of each probe, and applies the probe to them. README.md has an overview.
#include "conformance/derived/derived_cases.hpp"

#include <bitset>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>

#include "conformance/derived/base_cases.hpp"
#include "conformance/derived/contexts.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/edition.hpp"
#include "conformance/derived/probes.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/derived/value_probes.hpp"
#include "conformance/fingerprint.hpp"
#include "conformance/generation/conventions.hpp"
#include "formats/json/scenario_json.hpp"
#include "model/hashing.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using formats::GoldenCase;

// ---- Choosing base cases

// A base case that a probe uses.
struct ChosenBase {
    Probe const* probe;
    BaseCase const* base;
    // Whether it is used only because the best base case of its group is optional.
    bool is_substitute;
};

class BaseChooser {
public:
    BaseChooser(std::span<BaseCase const> bases, std::span<GoldenCase const> originals)
        : bases_(bases), is_required_(bases.size()) {
        for (auto const& base : bases) features_.push_back(features_of(base, originals));
    }

    // The best base case of each group. If that base case is optional, the best required one is added as a
    // substitute.
    void choose(Probe const& probe, std::vector<ChosenBase>& chosen) {
        // Maps the index of each chosen base case to `is_substitute`.
        std::map<std::size_t, bool> picks;
        for (auto const& grouping : probe.groupings)
            for (auto const& group : groups(grouping)) {
                auto const applies = [&](std::size_t i) {
                    return probe.variants.empty() || probe.variants.front().applies(bases_[i].test_case);
                };
                auto const best = std::find_if(group.begin(), group.end(), applies);
                if (best == group.end()) continue;
                picks[*best] = false;
                if (is_required(*best)) continue;
                auto const required = std::find_if(
                    best + 1, group.end(), [&](std::size_t i) { return applies(i) && is_required(i); });
                if (required != group.end()) picks.emplace(*required, true);
            }
        for (auto const& [i, is_substitute] : picks) chosen.push_back({&probe, &bases_[i], is_substitute});
    }

private:
    // The indexes of the base cases that have the same features, best first.
    using Group = std::vector<std::size_t>;

    // Many probes share a grouping.
    std::vector<Group> const& groups(Grouping const& grouping) {
        auto const [entry, is_new] = groups_.try_emplace(grouping);
        auto& all = entry->second;
        if (!is_new) return all;
        std::unordered_map<std::string, std::size_t> numbers;
        for (std::size_t i = 0; i < bases_.size(); ++i) {
            std::string key;
            for (auto const feature : grouping) key += std::to_string(features_[i][feature]) + ' ';
            auto const number = numbers.try_emplace(std::move(key), all.size()).first->second;
            if (number == all.size()) all.emplace_back();
            all[number].push_back(i);
        }
        return all;
    }

    bool is_required(std::size_t i) {
        auto& known = is_required_[i];
        if (!known) known = generation::convention_of(bases_[i].test_case.scenario).empty();
        return *known;
    }

    std::span<BaseCase const> bases_;
    std::vector<Features> features_;
    std::vector<std::optional<bool>> is_required_;
    std::map<Grouping, std::vector<Group>> groups_;
};

// ---- Building cases

// A case whose id is known. Its last transformation, which can be expensive, is listed in its id but has not
// been applied.
struct PendingCase {
    BaseCase base;
    Transformation const* last = nullptr;

    void end_with(Transformation const& transformation) {
        last = &transformation;
        base.transformations.push_back(last);
    }
};

GoldenCase case_of(PendingCase pending) {
    auto& base = pending.base;
    if (pending.last != nullptr) pending.last->apply(base.test_case);
    std::vector<std::string_view> changes;
    for (auto const* one : base.transformations) {
        changes.emplace_back(one->description);
        if (one->tested_rule) base.test_case.rules.insert(*one->tested_rule);
    }
    auto result = finished(std::move(base.test_case));
    result.id = base.id();
    result.title = fmt::format("Like {}, but {}", base.original->id, fmt::join(changes, "; "));
    result.source = base.original->source;
    return result;
}

// Returns the two cases of a base case. Each neutral dimension is changed in exactly one of them. A hash of
// the ids splits the dimensions, so that their combinations vary from base case to base case but not from run
// to run.
std::vector<PendingCase> pending_cases(ChosenBase const& chosen) {
    // Substitutes are newer than their golden cases, and an edition is read from the id.
    static Transformation const stand_in{"stand-in", "it stands in for an optional case", {}, {}, {}};
    auto const& probe = *chosen.probe;
    auto base = *chosen.base;
    if (chosen.is_substitute) base.transformations.push_back(&stand_in);
    auto const hash = fingerprint_of(base.id() + (probe.variants.empty() ? "" : probe.variants.front().id));
    std::bitset<32> const split(std::stoul(hash.substr(4, 8), nullptr, 16));
    std::vector<PendingCase> results;
    for (bool const is_first : {true, false}) {
        PendingCase pending{base};
        auto& result = pending.base;
        for (std::size_t i = 0; i < probe.neutral_count; ++i) {
            if (split[i] != is_first) continue;
            auto const& dimension = neutral_dimensions()[i];
            auto const change = std::ranges::find_if(
                dimension, [&](auto const& one) { return one.applies(result.test_case); });
            if (change != dimension.end()) result.apply(*change);
        }
        if (probe.preparation && probe.preparation->applies(result.test_case))
            result.apply(*probe.preparation);
        if (!probe.variants.empty()) {
            auto const& variant = is_first ? probe.variants.front() : probe.variants.back();
            if (!variant.applies(result.test_case)) continue;
            pending.end_with(variant);
        }
        if (!result.transformations.empty()) results.push_back(std::move(pending));
    }
    return results;
}

// The best base case of each context. Later editions are left out, because a new context would move released
// cases.
std::vector<BaseCase const*> bases_on(RulePath const& path, std::span<BaseCase const> bases) {
    std::map<std::pair<bool, bool>, BaseCase const*> by_context;
    for (auto const& base : bases)
        if (path.contains(base.test_case) && edition_of(base.original->id) <= first_derived_edition)
            by_context.emplace(
                std::pair(!base.test_case.is_outgoing(), base.test_case.identifier().has_value()), &base);
    std::vector<BaseCase const*> best;
    for (auto const& [context, base] : by_context) best.push_back(base);
    return best;
}

struct ValueCase {
    BaseCase const* base;
    Transformation const* transformation;
};

// With `Contexts::one`, a hash of the id spreads the values over the contexts.
void add_value_cases(ValueProbe const& probe, std::span<BaseCase const* const> bases,
                     std::vector<ValueCase>& cases) {
    for (std::size_t i = 0; i < bases.size(); ++i)
        for (auto const& transformation : probe.transformations)
            if (probe.contexts == Contexts::all ||
                fnv_1a<std::uint32_t>(transformation.id) % bases.size() == i)
                cases.push_back({bases[i], &transformation});
}

}  // namespace

std::vector<Transformation> all_transformations() {
    std::vector<Transformation> all;
    for (auto const* dimensions : {&main_dimensions(), &neutral_dimensions()})
        for (auto const& dimension : *dimensions) all.insert(all.end(), dimension.begin(), dimension.end());
    for (auto const& probe : probes()) all.insert(all.end(), probe.variants.begin(), probe.variants.end());
    return all;
}

GoldenCase finished(MutableCase test_case) {
    std::ranges::sort(test_case.permitted, is_printed_before);
    std::ranges::sort(test_case.contested, is_printed_before, &formats::ContestedOutcomeRead::outcome);
    auto scenario = test_case.scenario.built();
    auto json = formats::write_scenario(scenario, formats::RouteNulls::omitted);
    spell_times(json, test_case.scenario);
    if (test_case.rewrite_json != nullptr) test_case.rewrite_json(json);
    return {"",
            "",
            "",
            std::move(scenario),
            std::move(json),
            {test_case.rules.begin(), test_case.rules.end()},
            std::move(test_case.permitted),
            std::move(test_case.contested)};
}

// The base cases, and what is derived from each.
class Plan {
public:
    explicit Plan(std::span<GoldenCase const> originals)
        : originals_(originals), bases_(base_cases_of(originals)) {
        BaseChooser chooser(bases_, originals);
        for (auto const& probe : probes()) chooser.choose(probe, chosen_);
        std::map<RulePath const*, std::vector<BaseCase const*>> bases_by_path;
        for (auto const& probe : value_probes())
            for (auto const* path : probe.paths) {
                if (!bases_by_path.contains(path)) bases_by_path[path] = bases_on(*path, bases_);
                add_value_cases(probe, bases_by_path[path], value_cases_);
            }
    }

    // Calls `visit(id, pending_case)` for each case that the filter selects.
    template <typename Visit>
    void for_each_case(CaseFilter const& filter, Visit const& visit) const {
        std::set<GoldenCase const*> families;
        for (auto const& original : originals_)
            if (filter.may_select_under(fmt::format("{}{}/", derived_prefix, original.id)))
                families.insert(&original);
        // Two probes can lead to the same case.
        std::set<std::string> ids;
        auto const offer = [&](PendingCase pending) {
            auto const [case_id, is_new] = ids.insert(pending.base.id());
            if (is_new && filter.selects(*case_id)) visit(*case_id, std::move(pending));
        };
        for (auto const& chosen : chosen_)
            if (families.contains(chosen.base->original))
                for (auto& pending : pending_cases(chosen)) offer(std::move(pending));
        for (auto const& [base, transformation] : value_cases_) {
            if (!families.contains(base->original)) continue;
            PendingCase pending{*base};
            pending.end_with(*transformation);
            offer(std::move(pending));
        }
    }

private:
    std::span<GoldenCase const> originals_;
    std::vector<BaseCase> bases_;
    std::vector<ChosenBase> chosen_;
    std::vector<ValueCase> value_cases_;
};

}  // namespace ssbroute::conformance::derivation

namespace ssbroute::conformance {

DerivedCases::DerivedCases(std::span<formats::GoldenCase const> originals)
    : plan_(std::make_shared<derivation::Plan>(originals)) {}

std::vector<std::string> DerivedCases::ids() const {
    std::vector<std::string> all;
    plan_->for_each_case(
        {}, [&](std::string const& case_id, auto const& /*pending*/) { all.push_back(case_id); });
    return all;
}

std::vector<formats::GoldenCase> DerivedCases::build(CaseFilter const& filter) const {
    std::vector<formats::GoldenCase> cases;
    plan_->for_each_case(filter, [&](std::string const& /*case_id*/, derivation::PendingCase pending) {
        cases.push_back(derivation::case_of(std::move(pending)));
    });
    return cases;
}

}  // namespace ssbroute::conformance
