#include "conformance/reports/scenario_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

std::string indented_json(OrderedJson const& value, std::size_t indent, std::size_t most_listed) {
    constexpr std::size_t kept_at_each_end = 2;
    if (!value.is_structured() || value.empty()) return formats::to_line(value);
    std::vector<std::string> parts;
    if (value.is_object()) {
        for (auto const& item : value.items())
            parts.push_back(formats::to_line(item.key()) + ": " +
                            indented_json(item.value(), indent + 1, most_listed));
        std::stable_partition(parts.begin(), parts.end(),
                              [](std::string const& part) { return part.find('\n') == std::string::npos; });
        return fmt::format("{{{}}}", fmt::join(parts, indent == 0 ? ",\n " : ", "));
    }
    for (std::size_t i = 0; i < value.size(); ++i)
        if (value.size() <= most_listed || i < kept_at_each_end || i + kept_at_each_end >= value.size())
            parts.push_back(indented_json(value[i], indent + 1, most_listed));
        else if (i == kept_at_each_end)
            parts.push_back(fmt::format("... {} more ...", value.size() - 2 * kept_at_each_end));
    if (!value.front().is_object()) return fmt::format("[{}]", fmt::join(parts, ", "));
    auto const new_line = "\n" + std::string(indent + 1, ' ');
    return fmt::format("[{}{}]", new_line, fmt::join(parts, "," + new_line));
}

}  // namespace

std::string scenario_text(OrderedJson const& scenario) {
    // Each event of a reduced timeline is needed for its failure.
    return indented_json(scenario, 0,
                         scenario.contains("events") ? 3 * max_listed_elements : max_listed_elements);
}

}  // namespace ssbroute::conformance
