// Container helpers. The std::ranges algorithms are not available in all of our toolchains.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

namespace ssbroute::diagnosis {

template <typename Range, typename Predicate>
bool any_of(Range const& range, Predicate const& predicate) {
    return std::any_of(range.begin(), range.end(), predicate);
}

template <typename Range, typename Value>
bool is_one_of(Value const& value, Range const& range) {
    return std::find(range.begin(), range.end(), value) != range.end();
}

template <typename Value>
void add_once(std::vector<Value>& values, Value value) {
    if (!is_one_of(value, values)) values.push_back(std::move(value));
}

/// The container that a map has for a key, or an empty one.
template <typename Map>
typename Map::mapped_type const& values_of(Map const& map, typename Map::key_type const& key) {
    static typename Map::mapped_type const none = {};
    auto const found = map.find(key);
    return found == map.end() ? none : found->second;
}

}  // namespace ssbroute::diagnosis
