// The finite set of scenarios to which the laws reduce all others (spec/two-routes.md).
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::conformance {

/// Scenarios are numbered from 0 and built on demand. There are three groups:
/// - `pairs`: every table of up to two routes, in every instance state that the laws do not eliminate
/// - `front`: disabled brokers and replies, which are decided before a table is searched
/// - `sets`: every set of 15 kinds of matching routes
class Scope {
public:
    struct Range {
        std::size_t first = 0;
        std::size_t end = 0;
    };

    Scope();

    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] generation::ScenarioParts scenario(std::size_t number) const;
    /// The group and the number: `pairs/4711`.
    [[nodiscard]] std::string id(std::size_t number) const;
    /// A deterministic sample: one number from each run of `every` consecutive numbers.
    [[nodiscard]] std::vector<std::size_t> slice(std::size_t every) const;
    /// The scope in consecutive parts. In `pairs`, each part has one table and one message.
    [[nodiscard]] std::vector<Range> ranges() const;

private:
    using Build = std::function<generation::ScenarioParts(std::size_t)>;
    struct Block {
        std::string_view group;
        std::size_t first;
        Build build;
    };

    void add(std::string_view group, std::size_t count, Build build);
    [[nodiscard]] Block const& block_of(std::size_t number) const;

    std::vector<Block> blocks_;
    std::size_t size_ = 0;
};

}  // namespace ssbroute::conformance
