#include "support/counterexample.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace ssbroute::testing {
namespace {

constexpr std::size_t most_printed_inputs = 4;
constexpr std::size_t short_line = 100;

// Keeps a short value, or a flat one such as a route, on one line.
std::string indented_json(formats::OrderedJson const& value, std::string const& indent) {
    auto text = formats::to_line(value);
    auto const is_primitive = [](formats::OrderedJson const& member) { return member.is_primitive(); };
    if (text.size() <= short_line || std::all_of(value.begin(), value.end(), is_primitive)) return text;
    text.clear();
    for (auto member = value.begin(); member != value.end(); ++member) {
        text += (text.empty() ? "" : ",\n") + indent + "  ";
        if (value.is_object()) text += '"' + member.key() + "\": ";
        text += indented_json(*member, indent + "  ");
    }
    return value.is_object() ? "{\n" + text + "}" : "[\n" + text + "]";
}

}  // namespace

void Counterexample::add_input(std::function<std::string()> describe) {
    inputs_.push_back(std::move(describe));
}

void Counterexample::add_event(std::string event) { events_.push_back(std::move(event)); }

std::string Counterexample::text() const {
    std::string result = events_.empty() ? "" : "\nEvents:\n";
    for (auto const& event : events_) result += "  " + event + '\n';

    std::set<std::string> printed;
    // An assertion with two inputs compares them. Otherwise, its values can come from earlier ones.
    bool is_comparison = false;
    for (auto i = inputs_.size(); i-- > 0 && !(is_comparison && i < first_blamed_);) {
        auto const input = inputs_[i]();
        if (!printed.insert(input).second) continue;
        if (printed.size() > most_printed_inputs) return result + "\nEarlier inputs are omitted.\n";
        is_comparison = printed.size() > 1 && i >= first_blamed_;
        result += (printed.size() == 1 ? "\nTested last:\n" : "\nTested before that:\n") + input;
    }
    return result;
}

Counterexample& current_run() {
    static Counterexample run;
    return run;
}

std::string replay_command(std::string const& arguments, delivery::ProfileOverTime const& profile,
                           formats::OrderedJson const& input) {
    auto command = "ssbroute " + arguments;
    for (auto const& [reading, answer] : delivery::other_answers(profile))
        command += " --reading " + std::string(reading) + '=' + std::string(answer);
    return command + " - <<'JSON'\n" + indented_json(input, "") + "\nJSON\n";
}

}  // namespace ssbroute::testing
