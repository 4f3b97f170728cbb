// Records the inputs that a property gives to the code under test, and prints them if it fails.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "delivery/rules/reading_over_time.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::testing {

class Counterexample {
public:
    /// Adds a scenario or a timeline. `describe` is called only if the counterexample is printed.
    void add_input(std::function<std::string()> describe);
    /// Adds a direct call of a rule's class or function.
    void add_event(std::string event);

    [[nodiscard]] std::size_t input_count() const { return inputs_.size(); }
    /// Marks the inputs from this one on as those of the failed assertion.
    void blame_inputs_from(std::size_t first) { first_blamed_ = first; }

    /// The events in order, and then the inputs, starting with the latest.
    [[nodiscard]] std::string text() const;

private:
    std::vector<std::function<std::string()>> inputs_;
    std::vector<std::string> events_;
    std::size_t first_blamed_ = 0;
};

/// The record of the property's current run.
Counterexample& current_run();

/// A shell command that runs `ssbroute` with these arguments and readings on the input.
std::string replay_command(std::string const& arguments, delivery::ProfileOverTime const& profile,
                           formats::OrderedJson const& input);

}  // namespace ssbroute::testing
