#include "diagnosis/causes/cause.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/causes/suspects.hpp"
#include "diagnosis/checks/checks.hpp"
#include "diagnosis/status/known_status.hpp"
#include "diagnosis/walk/failure.hpp"
#include "model/tsql_text.hpp"

namespace ssbroute::diagnosis {
namespace {

// Mended one behind the other; what needs more is no matter of one sentence.
constexpr std::size_t most_causes = 4;

// Where no change helps by itself, the likeliest is the first of several to be made.
Cause first_that_helps(Scenario const& scenario, Known const& known, std::vector<Cause> suspects) {
    auto const helps = [&](Cause const& cause) {
        if (!cause.change) return true;
        auto const mended = after(scenario, *cause.change);
        return mended && !first_failure(*mended, known);
    };
    auto const found = std::find_if(suspects.begin(), suspects.end(), helps);
    return std::move(found == suspects.end() ? suspects.front() : *found);
}

}  // namespace

std::string_view id(CauseKind kind) {
    switch (kind) {
        case CauseKind::broker_disabled: return "broker-disabled";
        case CauseKind::forwarding_disabled: return "forwarding-disabled";
        case CauseKind::route_for_another_service: return "route-for-another-service";
        case CauseKind::route_for_another_identifier: return "route-for-another-identifier";
        case CauseKind::route_expired: return "route-expired";
        case CauseKind::route_in_another_database: return "route-in-another-database";
        case CauseKind::route_with_wrong_address: return "route-with-wrong-address";
        case CauseKind::route_missing: return "route-missing";
        case CauseKind::service_missing: return "service-missing";
        case CauseKind::message_to_another_service: return "message-to-another-service";
        case CauseKind::message_to_another_identifier: return "message-to-another-identifier";
        case CauseKind::service_without_contract: return "service-without-contract";
        case CauseKind::reported_by_the_server: return "reported-by-the-server";
    }
    return "";
}

std::vector<Cause> causes(Scenario scenario, Surroundings const& surroundings) {
    Known const known(scenario.message().to_service_name, surroundings);
    std::vector<Cause> result;
    while (result.size() < most_causes) {
        auto const failure = first_failure(scenario, known);
        if (!failure) break;
        auto cause = first_that_helps(scenario, known, suspects(scenario, known, *failure));
        bool const is_told = !result.empty() && result.back().sentence == cause.sentence;
        if (is_told) break;
        result.push_back(std::move(cause));
        if (!result.back().change) break;
        auto mended = after(scenario, *result.back().change);
        if (!mended) break;
        scenario = std::move(*mended);
    }
    return result;
}

Cause service_without_contract(ServiceOfDatabase const& service) {
    return {CauseKind::service_without_contract,
            fmt::format("Service '{}' of {} has no contract, so it refuses every conversation.",
                        service.service, service.database),
            std::nullopt,
            fmt::format("Give it the contract that the sender names: ALTER SERVICE {} (ADD CONTRACT ...).",
                        tsql_name(service.service))};
}

Cause cause_by_status(std::string_view transmission_status) {
    Cause cause{CauseKind::reported_by_the_server, {}};
    if (transmission_status.find_first_not_of(" \t\r\n") == std::string_view::npos) {
        cause.sentence = "The message was not sent yet, or the other side has not acknowledged it.";
        cause.advice =
            "If it stays so, look at the way back: the target's database needs a route to the sender's "
            "service.";
    } else if (auto const* status = known_status(transmission_status)) {
        auto const number = status->number ? fmt::format(" (message {})", *status->number) : "";
        cause.sentence = fmt::format("The server says that {}{}.", status->meaning, number);
        cause.advice = status->advice;
    } else {
        cause.sentence = fmt::format("The server says: {}", in_quotes(transmission_status));
    }
    return cause;
}

}  // namespace ssbroute::diagnosis
