#include "support/generators.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace ssbroute::testing {
namespace {

class RandomDice final : public Dice {
public:
    explicit RandomDice(rc::Random random) : random_(random) {}
    std::size_t below(std::size_t count) override { return static_cast<std::size_t>(random_.next() % count); }

private:
    rc::Random random_;
};

// A generator of what `draw` draws; `simpler` says what a value shrinks to.
template <typename Draw, typename Simpler>
auto drawn(Draw draw, Simpler simpler) {
    using Value = std::invoke_result_t<Draw, Dice&>;
    return rc::Gen<Value>([=](rc::Random const& random, int /*size*/) {
        RandomDice dice(random);
        return rc::shrinkable::shrinkRecur(
            draw(dice), [=](Value const& value) { return rc::seq::fromContainer(simpler(value)); });
    });
}

}  // namespace

rc::Gen<ScenarioParts> scenario_parts(Shape const& shape) {
    return scenarios_from([shape](Dice& dice) { return draw_scenario(dice, shape); }, shape);
}

rc::Gen<ScenarioParts> scenarios_from(std::function<ScenarioParts(Dice&)> const& draw, Shape const& shape) {
    return drawn(draw, [shape](ScenarioParts const& parts) { return simpler(parts, shape); });
}

rc::Gen<Route> routes(Message const& message, Definitions definitions) {
    return drawn([=](Dice& dice) { return draw_route(dice, message, definitions); },
                 [=](Route const& route) {
                     auto candidates = simpler(route);
                     if (definitions == Definitions::well_formed)
                         std::erase_if(candidates, [](Route const& one) { return !is_well_formed(one); });
                     return candidates;
                 });
}

rc::Gen<Message> messages(Shape const& shape) {
    return rc::gen::map(scenario_parts(shape), [](ScenarioParts const& parts) { return parts.message; });
}

}  // namespace ssbroute::testing
