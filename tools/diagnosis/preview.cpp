#include "diagnosis/preview.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/planner/planner.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/export_time.hpp"
#include "formats/status/known_status.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"

namespace ssbroute::diagnosis {
namespace {

// The addresses to which the sending server connects.
struct SenderConnections {
    SenderConnections(Estate const& estate, Conversation const& waiting) {
        auto const trip = trip_at_export(estate, waiting);
        for (auto const& hop : trip.outward().hops) {
            auto const& looped = hop.decision.looped;
            if (hop.previous || (!hop.link && !looped)) continue;
            auto const& address = hop.link ? hop.link->address : looped->route->address;
            all.insert(address);
            auto [host, port] = host_and_port(address.text());
            if (!hop.link || hop.link->to) {
                auto const& server = estate.server(hop.link ? hop.link->to->server : hop.server);
                host = server.name;
                if (hop.link && hop.link->to->has_port && server.port()) port = server.port();
            }
            endpoints.emplace(ascii::lower(host), port.value_or(usual_broker_port));
            if (hop.ending == Ending::bad_address || hop.ending == Ending::wrong_port ||
                hop.ending == Ending::no_endpoint_here || hop.ending == Ending::no_endpoint_there)
                broken.insert(address);
        }
    }

    std::set<Address> all;
    std::set<Address> broken;
    // By server and port, so that the names and port mappings of one endpoint are equal.
    std::set<std::pair<std::string, int>> endpoints;
};

// The status names no address, so any may have failed, unless the configuration shows which one did.
bool is_failed_connection_gone(SenderConnections const& before, SenderConnections const& after) {
    auto const& failed = before.broken.empty() ? before.all : before.broken;
    auto const& remaining = before.broken.empty() ? after.all : after.broken;
    return !failed.empty() && !any_of(failed, [&](Address const& one) { return remaining.contains(one); });
}

bool configuration_blocks(Estate const& estate, Conversation const& waiting) {
    auto const trip = trip_at_export(estate, waiting);
    return trip.is_blocked() || assess(estate, waiting, trip, first_message_checks).has_error();
}

// Like `where`, this looks for the fault on the path that the message takes after the verified fixes.
bool is_master_key_repaired(Estate const& baseline, Estate const& estate, Conversation const& waiting,
                            FixedBaselines& fixed) {
    auto const& routed = round_trip(baseline, waiting).is_blocked() ? fixed.of(baseline) : baseline;
    return any_of(assess(routed, waiting, first_message_checks).problems, [&](Diagnostic const& one) {
        auto const& facts = estate.server(estate.index().servers.at(one.server)).facts(one.database);
        return (one.kind == Kind::master_key_missing || one.kind == Kind::master_key_not_openable) &&
               one.severity == Severity::error && is_known_to_be(facts.has_master_key, true) &&
               !is_known_to_be(facts.can_open_master_key, false);
    });
}

Doubt not_run(std::vector<std::string> const& scripts, std::uint64_t messages) {
    constexpr std::size_t most_named = 3;
    return doubt_about(
        DoubtReason::script_not_run,
        {scripts.size() > most_named
             ? fmt::format("{} scripts, starting with {},", scripts.size(), scripts.front())
             : fmt::to_string(fmt::join(scripts, " and ")),
         counted(messages, "message was", "messages were"), scripts.size() == 1 ? "it" : "one"});
}

}  // namespace

Estate const* repaired_baseline(Estate const& estate, Conversation const& waiting) {
    auto const* preview = estate.preview();
    if (preview == nullptr || !waiting.is_waiting()) return nullptr;
    auto const is_repaired = [&](Estate const& before) {
        if (symptom_of(estate, waiting) == Symptom::failed_connection)
            return is_failed_connection_gone({before, waiting}, {estate, waiting});
        return configuration_blocks(before, waiting) && !configuration_blocks(estate, waiting);
    };
    if (is_repaired(preview->baseline) &&
        (!preview->before_folder_scripts || is_repaired(*preview->before_folder_scripts)))
        return &preview->baseline;
    // A fix gets no credit for the scripts after it, which may be part of the server's setup.
    for (auto const& fix : preview->fixes)
        if (is_repaired(fix.before) && !(fix.after && is_repaired(*fix.after))) return &fix.before;
    return nullptr;
}

Estate const& FixedBaselines::of(Estate const& baseline) {
    if (!fixed_.contains(&baseline)) {
        auto waiting = baseline.index().conversations;
        std::erase_if(waiting, [](Conversation const& one) { return !one.is_waiting(); });
        fixed_.emplace(&baseline, plan_fixes(baseline, waiting, {}).fixed);
    }
    return fixed_.at(&baseline);
}

bool security_fault_remains(Estate const& baseline, Estate const& estate, Conversation const& waiting,
                            FixedBaselines& fixed) {
    auto const fault = security_fault(waiting.transmission_status.value_or(""));
    if (fault == SecurityFault::none) return false;
    if (symptom_of(estate, waiting) != Symptom::failed_connection)
        return fault != SecurityFault::master_key ||
               !is_master_key_repaired(baseline, estate, waiting, fixed);
    auto const used = SenderConnections(estate, waiting).endpoints;
    return fault != SecurityFault::handshake || any_of(SenderConnections(baseline, waiting).endpoints,
                                                       [&](auto const& one) { return used.contains(one); });
}

std::map<ServerId, Doubt> preview_assumptions(Estate const& estate) {
    if (estate.preview() == nullptr || estate.preview()->scripts.empty()) return {};
    std::map<ServerId, std::uint64_t> counts;
    for (auto const& one : estate.index().conversations)
        if (symptom_of(estate, one) >= Symptom::unknown && status_predates_script(estate, one))
            counts[one.server] += one.dialog.count;
    std::map<ServerId, Doubt> found;
    for (auto const& [server, count] : counts)
        found[server] = not_run(estate.preview()->scripts, count).in(estate.server(server).name);
    return found;
}

Doubt discard_assumption(Server const& server, std::string const& database) {
    auto const& discarded = server.discarded.at(database);
    return not_run({discarded.script}, discarded.count).in(server.name, database);
}

}  // namespace ssbroute::diagnosis
