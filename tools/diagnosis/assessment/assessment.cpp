#include "diagnosis/assessment/assessment.hpp"

#include <fmt/format.h>
#include <string>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/doubt_advice.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/gaps.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

bool reports_missing_service(Conversation const& conversation) {
    auto const* status =
        conversation.transmission_status ? known_status(*conversation.transmission_status) : nullptr;
    return status != nullptr && status->goes_with == GoesWith::nothing_found;
}

Doubt server_not_given(TripHop const& at) {
    auto const& address = at.hop.link->address.text();
    auto sites = at.destinations().sites;
    auto const addressee = at.walk.addressee(at.hop);
    bool const is_service_given = !sites.empty();
    std::erase_if(sites, [&](Site const& site) { return has_other_identifier(at.estate, site, addressee); });
    if (is_service_given && sites.empty())
        return doubt_about(DoubtReason::server_has_other_identifier, {address, at.service().text()});
    if (sites.empty() || sites.front().server == at.hop.server)
        return doubt_about(DoubtReason::server_not_given, {address});
    auto const& server = at.estate.server(sites.front().server);
    auto const [host, port] = host_and_port(address);
    // The port keeps the alias from claiming other instances on that host, but would hide a wrong port.
    bool const is_its_port = port && server.port().value_or(*port) == *port;
    auto const condition =
        is_loopback_host(host)
            ? fmt::format("{} leads there only if both servers are on one computer. If they are", host)
            : fmt::format("If {} is another name for that server", host);
    return doubt_about(DoubtReason::server_may_have_alias,
                       {address, at.service().text(), server.name, condition,
                        is_its_port ? fmt::format("{}:{}", host, *port) : host, at.lookup.route->name});
}

// Files that name no server are read into one, which makes every service look local, and that server's
// address look like the sender's own. The first message settles that for the replies and later messages.
std::optional<Doubt> merged_files(TripHop const& at) {
    if (at.hop.ending != Ending::delivered || at.hop.server != at.conversation.server ||
        !at.walk.message.origin_database || at.walk.intended)
        return std::nullopt;
    auto const& files = at.server().background.facts.describing_files;
    auto const& from = values_of(files, *at.walk.message.origin_database);
    auto const& to = values_of(files, at.hop.database);
    if (from.empty() || to.empty() ||
        any_of(from, [&](std::string const& one) { return is_one_of(one, to); }))
        return std::nullopt;
    return doubt_about(DoubtReason::files_may_be_for_two_servers, {from.front(), to.front()});
}

// These doubts change no ending, so a walk does not need them.
void explain_unknown_hops(Estate const& estate, Conversation const& conversation, RoundTrip& trip) {
    for (auto& walk : trip.walks)
        for (auto& hop : walk.hops)
            if (hop.why_unknown() == nullptr) {
                TripHop const at{estate, conversation, trip, walk, hop};
                if (auto doubt =
                        hop.ending == Ending::unknown_server ? server_not_given(at) : merged_files(at))
                    hop.doubts.push_back(std::move(*doubt));
            }
}

// What the input lacks about the server of a hop, whatever its outcome is.
std::vector<Doubt> doubts_about_server(Server const& server, Hop const& hop) {
    std::vector<Doubt> found;
    if (auto gap = namesake_gap(server)) found.push_back(std::move(*gap));
    if ((hop.previous || hop.ending == Ending::passed_on) && !server.endpoint().state &&
        hop.doubt(Effect::uncertain) == nullptr)
        found.push_back(doubt_about(DoubtReason::endpoint_state_not_given, {server.name}));
    for (auto const* database : {&hop.decision.lookup.table, &hop.database})
        if (auto gap = export_gap(server, *database); gap && hop.ending != Ending::undecided)
            found.push_back(std::move(*gap));
    return found;
}

}  // namespace

Doubt const* Assessment::doubt(Effect least) const {
    for (auto const& one : doubts)
        if (one.effect() >= least) return &one;
    return nullptr;
}

bool Assessment::has_error() const {
    return any_of(problems, [](Diagnostic const& one) { return one.severity == Severity::error; });
}

RoundTrip follow(Estate const& estate, Conversation const& conversation, Limits const& limits) {
    auto trip = round_trip(estate, conversation, limits);
    for (auto& walk : trip.walks)
        for (auto& hop : walk.hops) {
            auto const& service = walk.message.to_service_name;
            if (hop.ending == Ending::not_routed &&
                estate.index().servers_without_services.contains(hop.server) &&
                !reports_missing_service(conversation) &&
                cause_of({estate, conversation, trip, walk, hop}).kind == Kind::service_missing)
                hop.leave_undecided(
                    service_gap_or(estate, hop.server, service,
                                   doubt_about(DoubtReason::no_service_given, {service.text()})));
        }
    return trip;
}

Assessment assess(Estate const& estate, Conversation const& conversation, RoundTrip trip,
                  std::span<DialogCheck const> checks) {
    explain_unknown_hops(estate, conversation, trip);
    Assessment found{std::move(trip)};
    auto const add = [&](Doubt const& doubt, ServerId server) {
        add_once(found.doubts, doubt.in(estate.server(server).name));
    };
    for (auto const& walk : found.trip.walks)
        for (auto const& hop : walk.hops)
            if (auto const* doubt = hop.why_unknown()) add(*doubt, hop.server);

    FactReader facts(estate);
    facts.record(found.trip.doubt_on_path());
    found.problems = run_checks({estate, conversation, found.trip, facts}, checks);
    // The message will not be routed again, so nothing can block it.
    if (symptom_of(estate, conversation) == Symptom::ended) found.problems.clear();
    for (auto const& read : facts.take())
        if (!any_of(found.doubts, [&](Doubt const& one) { return one.in("") == read.in(""); }))
            add(read, conversation.server);

    for (auto const& walk : found.trip.walks)
        for (auto const& hop : walk.hops)
            for (auto const& doubt : doubts_about_server(estate.server(hop.server), hop))
                add(doubt, hop.server);
    if (found.trip.is_sender_unknown) add(doubt_about(DoubtReason::sender_not_given), conversation.server);
    return found;
}

std::optional<Diagnostic> cannot_tell_reason(Estate const& estate, Walk const& walk, Hop const& hop) {
    auto const* doubt = hop.why_unknown();
    if (doubt == nullptr) return std::nullopt;
    auto note = note_about(estate, doubt->in(estate.server(hop.server).name));
    note.leg = walk.leg;
    return note;
}

std::vector<Diagnostic> cannot_tell_reasons(Estate const& estate, Assessment const& assessment) {
    std::vector<Diagnostic> found;
    std::vector<Doubt> of_hops;
    for (auto const& walk : assessment.trip.walks)
        for (auto const& hop : walk.hops)
            if (auto reason = cannot_tell_reason(estate, walk, hop)) {
                found.push_back(std::move(*reason));
                of_hops.push_back(hop.why_unknown()->in(estate.server(hop.server).name));
            }
    if (assessment.trip.is_blocked()) return found;
    // The hops list the doubt on the path among their own assumptions.
    auto const* on_path = assessment.trip.doubt_on_path();
    for (auto const& doubt : assessment.doubts) {
        if (is_one_of(doubt, of_hops)) continue;
        auto& reason = found.emplace_back(note_about(estate, doubt));
        if (doubt.is_about_statement() && (on_path == nullptr || on_path->in(doubt.server) != doubt))
            reason.assumptions.push_back(doubt);
    }
    return found;
}

std::vector<Diagnostic> later_message_reasons(Estate const& estate, Conversation const& conversation,
                                              RoundTrip const& trip) {
    std::vector<Diagnostic> found;
    if (trip.is_blocked()) return found;
    for (auto const& target : receiving_databases(trip)) {
        auto walk = walk_of_later_messages(estate, conversation, target);
        if (!walk) continue;
        // The return path is the same as for the first message.
        auto const later = assess(estate, conversation, RoundTrip{{std::move(*walk)}}, routing_checks);
        for (auto& one : cannot_tell_reasons(estate, later)) {
            one.notes.push_back(affects_later_messages + destination_sentence(later.trip));
            found.push_back(std::move(one));
        }
    }
    return found;
}

}  // namespace ssbroute::diagnosis
