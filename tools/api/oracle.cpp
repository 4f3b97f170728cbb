#include "api/oracle.hpp"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <utility>
#include <vector>

#include "api/options.hpp"
#include "api/path_search.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
#include "conformance/verdicts/profile.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/explanation_json.hpp"
#include "formats/json/follow_json.hpp"
#include "formats/json/json_text.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/json/scenario_json.hpp"
#include "formats/picture/decision_picture.hpp"
#include "formats/picture/format.hpp"
#include "oracle/answer.hpp"
#include "oracle/explanation.hpp"
#include "oracle/follow.hpp"

namespace ssbroute::api {
namespace {

using formats::Json;
using formats::ObjectReader;

Expected<Scenario> scenario_in(std::string_view text) {
    return formats::parse_json(text).and_then(formats::read_scenario);
}

// --- one way of the process ---

struct WayOptions {
    Picks picks;
    std::optional<Outcome> outcome;
    picture::Format format = picture::Format::svg;
};

Expected<WayOptions> read_way_options(std::string_view text, std::initializer_list<std::string_view> known) {
    auto const value = parse_options(text);
    if (!value) return tl::unexpected(value.error());
    ObjectReader reader(*value, known);
    WayOptions options{
        reader.list("picks", reader.find("picks"), read_index),
        reader.made("outcome", reader.find("outcome"), formats::read_outcome),
        reader.made("format", reader.find("format"), read_picture_format).value_or(picture::Format::svg)};
    if (options.outcome && !options.picks.empty())
        reader.fail({"/outcome", "give either picks or an outcome"});
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return options;
}

Expected<FollowedWay> follow_in(Scenario const& scenario, WayOptions const& options, Oracle const& oracle) {
    auto const picks = options.outcome ? picks_for(oracle, scenario, *options.outcome) : options.picks;
    if (!picks) return tl::unexpected(formats::below("/outcome", picks.error()));
    RoutingProcess process(scenario);
    return ssbroute::follow(process, *picks, oracle.profile).map_error([](Error error) {
        return formats::below("/picks", std::move(error));
    });
}

Expected<std::uint64_t> read_limit(Json const& value) {
    if (!value.is_number_unsigned())
        return tl::unexpected(Error{"", formats::expected_but_found("a whole number from 0", value)});
    return value.get<std::uint64_t>();
}

}  // namespace

Expected<Oracle> read_oracle(std::string_view options) {
    auto const value = parse_options(options);
    if (!value) return tl::unexpected(value.error());
    ObjectReader reader(*value, {"readings", "contested", "ways", "explanations", "optional"});
    auto const profile = reader.made("readings", reader.find("readings"), conformance::read_profile_answers)
                             .value_or(conformance::PartialProfile());
    bool const requires_conventions = reader.flag("optional", false);
    auto const other_readings =
        reader.flag("contested", true) ? OtherReadings::explored : OtherReadings::left_out;
    Limits limits;
    limits.ways = reader.made("ways", reader.find("ways"), read_limit).value_or(limits.ways);
    limits.explanations =
        reader.made("explanations", reader.find("explanations"), read_limit).value_or(limits.explanations);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return Oracle{conformance::profile_of(profile.answers), other_readings, limits, requires_conventions};
}

Expected<std::string> decide(Oracle const& oracle, std::string_view scenario) {
    return scenario_in(scenario)
        .and_then([&](Scenario const& read) {
            RoutingProcess process(read);
            return answer_within(oracle.limits, process, oracle.profile, oracle.other_readings);
        })
        .map([&](Answer const& found) {
            return formats::to_line(formats::write_answer(found, oracle.profile));
        });
}

Expected<std::string> explain(Oracle const& oracle, std::string_view scenario) {
    return scenario_in(scenario)
        .and_then([&](Scenario const& read) {
            RoutingProcess process(read);
            return explained_answer_within(oracle.limits, process, oracle.profile, oracle.other_readings);
        })
        .map([&](std::vector<ExplainedOutcome> const& found) {
            auto line = formats::OrderedJson::object();
            formats::write_answer(line, found, oracle.profile);
            return formats::to_line(line);
        });
}

Expected<std::string> check_decision(Oracle const& oracle, std::string_view scenario,
                                     std::string_view outcome) {
    auto const asked = scenario_in(scenario);
    if (!asked) return tl::unexpected(asked.error());
    auto const given = formats::parse_json(outcome).and_then(formats::read_outcome);
    if (!given) return tl::unexpected(formats::below("/outcome", given.error()));
    conformance::OutcomeJudge const judge{
        oracle.profile, conformance::conventions_required_if(oracle.requires_conventions), oracle.limits};
    return judge.verdict(*asked, *given).map([&](conformance::OutcomeVerdict const& verdict) {
        auto line = formats::OrderedJson::object();
        judge.write(line, verdict, *asked, *given);
        return formats::to_line(line);
    });
}

Expected<std::string> follow(Oracle const& oracle, std::string_view scenario, std::string_view options) {
    auto const read = read_way_options(options, {"picks", "outcome"});
    if (!read) return tl::unexpected(read.error());
    return scenario_in(scenario)
        .and_then([&](Scenario const& one) { return follow_in(one, *read, oracle); })
        .map([](FollowedWay const& way) { return formats::to_line(formats::write_followed_way(way)); });
}

Expected<std::string> picture(Oracle const& oracle, std::string_view scenario, std::string_view options) {
    auto const read = read_way_options(options, {"picks", "outcome", "format"});
    if (!read) return tl::unexpected(read.error());
    return scenario_in(scenario).and_then([&](Scenario const& one) {
        return follow_in(one, *read, oracle).map([&](FollowedWay const& way) {
            return picture::render(picture::draw(one, way), read->format);
        });
    });
}

}  // namespace ssbroute::api
