// How much of a history an implementation reports.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "delivery/judge/judge.hpp"
#include "formats/json/json_text.hpp"
#include "formats/json/object_reader.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

using delivery::Level;

constexpr std::string_view level_id(Level level) { return level == Level::steps ? "steps" : "deliveries"; }

constexpr std::string_view level_in_words(Level level) {
    return level == Level::steps ? "steps (every step of each history)"
                                 : "deliveries (only what applications receive)";
}

inline Expected<Level> read_level(formats::Json const& value) {
    for (auto const level : {Level::steps, Level::deliveries})
        if (value == level_id(level)) return level;
    return tl::unexpected(Error{"", formats::expected_but_found("steps or deliveries", value)});
}

/// The level that the first process of each command declared. Thread-safe, because the jobs of a run share
/// it.
class FirstLevels {
public:
    /// Records `declared` if it is the first.
    Level of(std::string const& command, Level declared) {
        std::lock_guard const lock(mutex_);
        return levels_.emplace(command, declared).first->second;
    }

private:
    std::mutex mutex_;
    std::map<std::string, Level> levels_;
};

}  // namespace ssbroute::conformance
