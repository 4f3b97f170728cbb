#include "diagnosis/status/transmission_status.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <variant>
#include <vector>

#include "formats/status/known_status.hpp"
#include "model/outcome_words.hpp"

namespace ssbroute::diagnosis {
namespace {

// The address that a message is sent to and its mirror address.
struct NetworkAddresses {
    Address const& address;
    std::optional<Address> const& mirror_address;
};

std::optional<NetworkAddresses> network_addresses(Outcome const& outcome) {
    if (auto const* send = std::get_if<Send>(&outcome))
        return NetworkAddresses{send->address, send->mirror_address};
    if (auto const* forward = std::get_if<Forward>(&outcome))
        return NetworkAddresses{forward->address, forward->mirror_address};
    return std::nullopt;
}

bool ends_with(ExplainedOutcome const& found, Rule rule) {
    auto const& trace = found.explanation.trace;
    return !trace.empty() && trace.back().rule == rule;
}

bool has_this_reason(int number, ExplainedOutcome const& found) {
    if (auto const& status = found.explanation.transmission_status) return status->number == number;
    // A message that comes back to this instance and is dropped as one from outside stays in the queue all
    // the same.
    switch (number) {
        case 9750: return ends_with(found, Rule::match_7);
        case 9789: return ends_with(found, Rule::enabled_3);
        case 9792: return ends_with(found, Rule::forward_1);
        case 9795:
        case 9796: return ends_with(found, Rule::choose_5);
        case 9785: {
            auto const to = network_addresses(found.outcome);
            return ends_with(found, Rule::choose_5) || (to && !to->address.is_well_formed());
        }
        default: return false;
    }
}

bool goes_with(KnownStatus const& status, ExplainedOutcome const& found) {
    auto const to = network_addresses(found.outcome);
    switch (status.goes_with) {
        case GoesWith::its_own_reason: return has_this_reason(*status.number, found);
        case GoesWith::nothing_found:
            return ends_with(found, Rule::match_7) || ends_with(found, Rule::choose_5);
        case GoesWith::network: return to.has_value();
        case GoesWith::mirrored: return to && to->mirror_address;
        case GoesWith::local: return std::holds_alternative<Deliver>(found.outcome);
        case GoesWith::any: return true;
    }
    return true;
}

enum class Permission : std::uint8_t { permitted, contested };

Permission permission_of(ExplainedOutcome const& found) {
    return found.readings.empty() ? Permission::permitted : Permission::contested;
}

std::vector<Outcome> permitted(std::span<ExplainedOutcome const> answer) {
    std::vector<Outcome> outcomes;
    for (auto const& found : answer)
        if (permission_of(found) == Permission::permitted) outcomes.push_back(found.outcome);
    return outcomes;
}

std::string readings_in(Deviations deviations) {
    std::string names;
    for (auto const& reading : readings)
        if (deviations.contains(reading.reading))
            names += (names.empty() ? "" : ", ") + std::string(reading.id);
    return names;
}

StatusComparison of_blank(std::span<ExplainedOutcome const> answer) {
    bool const is_sender_disabled =
        std::any_of(answer.begin(), answer.end(), [](ExplainedOutcome const& found) {
            return permission_of(found) == Permission::permitted && ends_with(found, Rule::enabled_2);
        });
    return {Agreement::says_nothing, std::nullopt,
            is_sender_disabled
                ? "transmission_status is blank, which can happen when Service Broker is disabled in the "
                  "sending database"
                : "transmission_status is blank: the message has not been sent or acknowledged yet"};
}

}  // namespace

StatusComparison compare_status(std::string_view transmission_status,
                                std::span<ExplainedOutcome const> answer) {
    if (is_blank_status(transmission_status)) return of_blank(answer);
    auto const* status = known_status(transmission_status);
    if (status == nullptr)
        return {Agreement::says_nothing, std::nullopt,
                fmt::format("transmission_status is not a recognized English status: \"{}\"",
                            transmission_status)};
    auto const says = "transmission_status reports that " + summarize_status(transmission_status);
    if (status->goes_with == GoesWith::any)
        return {Agreement::says_nothing, status->number, says + "; this does not depend on the route"};

    auto const matching = [&](Permission permission) {
        return std::find_if(answer.begin(), answer.end(), [&](ExplainedOutcome const& found) {
            return permission_of(found) == permission && goes_with(*status, found);
        });
    };
    if (auto const found = matching(Permission::permitted); found != answer.end())
        return {Agreement::agrees, status->number,
                fmt::format("{}; this agrees with the routes ({})", says, as_done(found->outcome))};
    auto const against =
        fmt::format("{}; this does not agree with the routes ({})", says, as_done(permitted(answer)));
    if (auto const found = matching(Permission::contested); found != answer.end())
        return {Agreement::disagrees, status->number,
                fmt::format("{}, but the message would be {} under another reading of {}", against,
                            as_done(found->outcome), readings_in(found->readings))};
    return {Agreement::disagrees, status->number,
            against + ", but a status can be out of date until the next retry"};
}

}  // namespace ssbroute::diagnosis
