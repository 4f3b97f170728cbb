#include "conformance/verdicts/settled_readings.hpp"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>
#include <vector>

#include "conformance/verdicts/profile.hpp"

namespace ssbroute::conformance {
namespace {

struct SettledReading {
    Reading reading;
    std::string_view passage;
};

constexpr std::array settled_readings = {
    SettledReading{Reading::expired_route_existing_conversation,
                   R"(Microsoft's "Routing process description" ignores expired routes)"},
    SettledReading{Reading::absent_service_outgoing,
                   "Microsoft's examples 2, 3, 5, 6 and 7 say delay, and only example 1 says drop (C-1)"},
    SettledReading{Reading::absent_service_incoming,
                   "Microsoft's examples 1 to 6 say drop, and only the introduction of 6 says delay (C-23)"},
    SettledReading{Reading::no_match_incoming,
                   R"(step 7 of Microsoft's "Finding matching routes" says delay (C-5))"},
    SettledReading{Reading::dynamic_routing_order,
                   R"(step 4 of Microsoft's "Finding matching routes" precedes step 5)"},
    SettledReading{Reading::forwarding_inactive,
                   R"(Microsoft's "Choosing a route" and examples 6 and 7 say drop)"},
};

}  // namespace

PartialProfile default_profile() {
    PartialProfile profile;
    for (auto const& one : settled_readings) profile.fixed |= bit(one.reading);
    return profile;
}

PartialProfile over_default_profile(PartialProfile declared) {
    declared.fixed |= default_profile().fixed;
    return declared;
}

std::string objection_to(PartialProfile const& needed) {
    std::vector<std::string_view> passages;
    for (auto const& one : settled_readings)
        if ((needed.answers & bit(one.reading)) != 0) passages.push_back(one.passage);
    if (passages.empty()) return "";
    return fmt::format(R"({}; to keep your answer, give --profile a file with {{"readings":{}}})",
                       fmt::join(passages, ", and "), formats::to_line(write_profile(needed)));
}

}  // namespace ssbroute::conformance
