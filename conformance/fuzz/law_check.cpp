#include "conformance/fuzz/law_check.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>
#include <variant>

#include "json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

// Nothing if the scenario is unsupported.
Expected<std::optional<Outcomes>> whole_set(Implementation& implementation,
                                            generation::ScenarioParts const& parts) {
    auto const response = implementation.ask(formats::to_line(formats::write_scenario(parts.built())));
    if (!response) return tl::unexpected(Error{"", "the implementation " + response.error().why});
    if (!*response) return tl::unexpected(Error{"", "interrupted"});
    if (std::holds_alternative<Unsupported>(**response)) return std::nullopt;
    if (auto const* whole = std::get_if<WholeSet>(&**response)) return outcomes_of(whole->outcomes);
    return tl::unexpected(Error{"", "--laws needs answers that list all permitted outcomes, but got " +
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

enum class LawTest : std::uint8_t { held, broken, skipped };

Expected<LawTest> test_law(Law const& law, generation::ScenarioParts const& parts,
                           Implementation& implementation) {
    bool is_unsupported = false;
    auto const is_obeyed =
        holds(law, parts, [&](generation::ScenarioParts const& scenario) -> Expected<Outcomes> {
            auto outcomes = whole_set(implementation, scenario);
            if (!outcomes) return tl::unexpected(outcomes.error());
            if (*outcomes) return std::move(**outcomes);
            is_unsupported = true;
            return tl::unexpected(Error{"", "unsupported"});
        });
    if (is_unsupported) return LawTest::skipped;
    return is_obeyed.map([](bool held) { return held ? LawTest::held : LawTest::broken; });
}

generation::ScenarioParts shrunk(Law const& law, generation::ScenarioParts parts,
                                 Implementation& implementation) {
    auto const is_broken = [&] {
        return parts.build() && test_law(law, parts, implementation) == LawTest::broken;
    };
    for (auto& database : parts.databases) leave_out(database.routes, is_broken);
    leave_out(parts.databases, is_broken);
    return parts;
}

// `Parts` has the target service, and the searched table has one route.
generation::ScenarioParts with_one_route(std::optional<std::string> origin, Address const& address) {
    ServiceName const service("OrderParts");
    generation::ScenarioParts parts{
        .message_forwarding = MessageForwarding::enabled,
        .databases = {{.name = "msdb"}, {.name = "Parts", .services = {service}}},
        .message = {.origin_database = std::move(origin), .to_service_name = service}};
    parts.searched().routes = {Route{.name = "R", .remote_service_name = service, .address = address}};
    return parts;
}

std::vector<Control> controls() {
    Address const local("LOCAL");
    Address const remote("TCP://parts.example:4022");
    return {{with_one_route("Sales", local), Deliver{"Parts"}},
            {with_one_route("Sales", remote), Send{remote}},
            {with_one_route(std::nullopt, local), Deliver{"Parts"}},
            {with_one_route(std::nullopt, remote), Forward{remote}}};
}

}  // namespace

Expected<std::vector<Control>> failed_controls(Implementation& implementation) {
    std::vector<Control> failed;
    for (auto& control : controls()) {
        auto const outcomes = whole_set(implementation, control.scenario);
        if (!outcomes) return tl::unexpected(outcomes.error());
        if (*outcomes && **outcomes != outcomes_of({control.outcome})) failed.push_back(std::move(control));
    }
    return failed;
}

Expected<std::vector<LawResult>> check_laws(Implementation& implementation, std::size_t scenarios) {
    std::vector<LawResult> results;
    results.reserve(laws.size());
    for (auto const& law : laws) results.push_back({law});
    for (std::size_t seed = 0; seed < scenarios; ++seed) {
        generation::SeededDice dice(seed);
        auto parts = generation::draw_scenario(dice);
        enlarge(dice, parts);
        leave_out_exceptions(parts);
        for (auto& result : results) {
            if (result.counterexample) continue;
            auto const test = test_law(result.law, parts, implementation);
            if (!test) return tl::unexpected(test.error());
            switch (*test) {
                case LawTest::held: ++result.held; break;
                case LawTest::skipped: ++result.skipped; break;
                case LawTest::broken:
                    result.counterexample = shrunk(result.law, parts, implementation);
                    break;
            }
        }
    }
    return results;
}

}  // namespace ssbroute::conformance
