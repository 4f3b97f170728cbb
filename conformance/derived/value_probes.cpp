#include "conformance/derived/value_probes.hpp"

#include <iterator>
#include <utility>

namespace ssbroute::conformance::derivation {

void ValueProbe::add(std::string id, std::string description, std::function<void(MutableCase&)> apply,
                     std::optional<Rule> tested_rule) {
    transformations.push_back({std::move(id), std::move(description), tested_rule,
                               [](MutableCase const& /*test_case*/) { return true; }, std::move(apply)});
}

ValueProbes const& value_probes() {
    static auto const all = [] {
        ValueProbes probes;
        for (auto const make : {catalog_probes, size_probes, json_probes, sequence_probes})
            std::ranges::move(make(), std::back_inserter(probes));
        return probes;
    }();
    return all;
}

}  // namespace ssbroute::conformance::derivation
