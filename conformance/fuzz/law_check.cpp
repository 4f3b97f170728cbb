#include "conformance/fuzz/law_check.hpp"

#include <algorithm>
#include <iterator>
#include <variant>

#include "json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

Expected<Outcomes> whole_set(Implementation& implementation, generation::ScenarioParts const& parts) {
    auto const response = implementation.ask(formats::to_line(formats::write_scenario(parts.built())));
    if (!response) return tl::unexpected(Error{"", "the implementation " + response.error().why});
    if (!*response) return tl::unexpected(Error{"", "interrupted"});
    if (auto const* whole = std::get_if<WholeSet>(&**response)) return outcomes_of(whole->outcomes);
    return tl::unexpected(Error{"", "expected an answer with all permitted outcomes, got " +
                                        formats::to_line(write_response(**response))});
}

// Leaves out elements, half of them at first and single ones at last, for as long as the scenario still shows
// the fault.
template <typename T, typename ShowsFault>
void leave_out(std::vector<T>& elements, ShowsFault const& shows_fault) {
    for (auto size = (elements.size() + 1) / 2; size > 0; size /= 2)
        for (std::size_t at = 0; at < elements.size();) {
            auto const all = elements;
            auto const begin = std::next(elements.begin(), static_cast<std::ptrdiff_t>(at));
            elements.erase(
                begin, std::next(begin, static_cast<std::ptrdiff_t>(std::min(size, elements.size() - at))));
            if (shows_fault()) continue;
            elements = all;
            at += size;
        }
}

}  // namespace

Expected<std::vector<BrokenLaw>> check_laws(Implementation& implementation, std::size_t scenarios) {
    auto const ask = [&](generation::ScenarioParts const& parts) { return whole_set(implementation, parts); };
    std::vector<BrokenLaw> broken;
    std::vector<Law> unbroken(laws.begin(), laws.end());
    for (std::size_t seed = 0; seed < scenarios; ++seed) {
        generation::SeededDice dice(seed);
        auto parts = generation::draw_scenario(dice);
        enlarge(dice, parts);
        leave_out_exceptions(parts);
        for (auto law = unbroken.begin(); law != unbroken.end();) {
            auto const is_obeyed = holds(*law, parts, ask);
            if (!is_obeyed) return tl::unexpected(is_obeyed.error());
            if (*is_obeyed) {
                ++law;
                continue;
            }
            auto smaller = parts;
            auto const is_broken = [&] {
                return smaller.build() && !holds(*law, smaller, ask).value_or(true);
            };
            for (auto& database : smaller.databases) leave_out(database.routes, is_broken);
            leave_out(smaller.databases, is_broken);
            broken.push_back({*law, std::move(smaller)});
            law = unbroken.erase(law);
        }
    }
    return broken;
}

}  // namespace ssbroute::conformance
