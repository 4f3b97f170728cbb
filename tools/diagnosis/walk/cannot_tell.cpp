#include "diagnosis/walk/cannot_tell.hpp"

#include <fmt/format.h>
#include <utility>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/walk/doubts.hpp"
#include "diagnosis/walk/gaps.hpp"

namespace ssbroute::diagnosis {
namespace {

Diagnostic note_of(Server const& server, Gap gap) {
    return {gap.kind, Severity::note, server.name, {}, {}, std::move(gap.sentence), std::move(gap.advice)};
}

Gap server_not_given(TripHop const& at) {
    auto const& address = at.hop.link->address.text();
    Gap gap{fmt::format("The server at {} was not given.", address), "", Kind::server_not_given};
    auto sites = at.destinations().sites;
    auto const addressee = at.walk.addressee(at.hop);
    bool const is_service_given = !sites.empty();
    std::erase_if(sites, [&](Site const& site) { return has_other_identifier(at.estate, site, addressee); });
    if (is_service_given && sites.empty())
        gap.advice = fmt::format(
            "Add an export of that server. The given databases with service '{}' have other broker "
            "identifiers.",
            at.service().text());
    if (sites.empty() || sites.front().server == at.hop.server) return gap;
    auto const& server = at.estate.server(sites.front().server);
    auto const [host, port] = host_and_port(address);
    // The port keeps the alias from claiming other instances on that host, but would hide a wrong port.
    bool const is_its_port = port && server.port().value_or(*port) == *port;
    auto const condition =
        is_loopback_host(host)
            ? fmt::format("{} leads there only if both servers are on one computer. If they are", host)
            : fmt::format("If {} is another name for that server", host);
    gap.advice =
        fmt::format("Service '{}' is on {}. {}, add --alias {}{}={}. Otherwise check route {}.",
                    at.service().text(), server.name, condition, host,
                    is_its_port ? fmt::format(":{}", *port) : "", server.name, at.lookup.route->name);
    return gap;
}

// Whether one script creates both services over one connection, which shows that they share a server.
bool are_created_together(TripHop const& at, std::string const& origin) {
    auto const file_of = [&](std::string const& database, ServiceName const& service) {
        auto const& services = at.server().facts(database).services;
        auto const found = services.find(service.text());
        return found == services.end() ? std::string() : found->second.place.file;
    };
    auto const& facts = at.server().background.facts;
    auto const file = file_of(at.hop.database, at.service());
    auto const replies_to_same_file = [&](Walk const& walk) {
        return walk.is_return() && file_of(origin, walk.message.to_service_name) == file;
    };
    return any_of(at.trip.walks, replies_to_same_file) && is_one_of(file, facts.unnamed_scripts) &&
           !is_one_of(file, facts.reconnecting_scripts);
}

// The file that creates or exports the database. If an export lists the server's databases without this one,
// it is the script that uses it.
std::string describing_file(TripHop const& at, std::string const& database, std::string const& peer) {
    auto const& facts = at.server().facts(database);
    auto const& unnamed = at.server().background.facts.unnamed_scripts;
    auto const is_exported = [&](std::string_view name) {
        auto const& file = at.server().facts(name).place.file;
        return !file.empty() && !is_one_of(file, unnamed);
    };
    if (!facts.place.file.empty() || is_system_database(database) ||
        (!is_exported(peer) && !is_exported("msdb")))
        return facts.place.file;
    return facts.services.empty() ? at.conversation.place.file : facts.services.begin()->second.place.file;
}

// Scripts that name no server are read into one, which makes every service look local, and that server's
// address look like the sender's own. The first message settles that for the replies and later messages.
std::optional<Gap> merged_scripts(TripHop const& at) {
    if (at.hop.ending != Ending::delivered || at.hop.server != at.conversation.server ||
        !at.walk.message.origin_database || at.walk.intended)
        return std::nullopt;
    auto const& origin = *at.walk.message.origin_database;
    auto const& unnamed = at.server().background.facts.unnamed_scripts;
    auto const from = describing_file(at, origin, at.hop.database);
    auto const to = describing_file(at, at.hop.database, origin);
    if (from == to || from.empty() || to.empty() || (!is_one_of(from, unnamed) && !is_one_of(to, unnamed)))
        return std::nullopt;
    if (are_created_together(at, origin)) return std::nullopt;
    return Gap{fmt::format("Delivery assumes that {} and {} describe the same server.", from, to),
               "Name the server of each file to confirm that, or to keep them apart."};
}

}  // namespace

std::optional<Diagnostic> cannot_tell_reason(TripHop const& at) {
    bool const leaves = at.hop.ending == Ending::unknown_server;
    auto gap = leaves ? server_not_given(at) : at.hop.gap;
    if (!gap) gap = merged_scripts(at);
    if (!gap) return std::nullopt;
    auto found = note_of(at.server(), std::move(*gap));
    found.leg = at.walk.leg;
    if (leaves) found.unknown_address = at.hop.link->address.text();
    return found;
}

std::vector<Diagnostic> cannot_tell_reasons(Estate const& estate, Conversation const& conversation,
                                            RoundTrip const& trip) {
    std::vector<Diagnostic> found;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops)
            if (auto reason = cannot_tell_reason({estate, conversation, trip, walk, hop}))
                found.push_back(std::move(*reason));
    if (trip.is_blocked()) return found;

    auto doubts = doubts_on_dialog(estate, conversation, trip);
    auto const on_path = doubt_on_path(trip);
    auto const names_it = [&](Diagnostic const& one) {
        return one.message == gap_of(estate, *on_path).sentence;
    };
    std::erase(doubts, on_path);
    if (on_path && !any_of(found, names_it)) doubts.insert(doubts.begin(), *on_path);
    auto const& sender = estate.server(conversation.server);
    for (auto const& doubt : doubts) {
        auto& reason = found.emplace_back(note_of(sender, gap_of(estate, doubt)));
        if (doubt != on_path) reason.assumptions.push_back(assumed_about(sender, "", doubt));
    }

    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            auto const& server = estate.server(hop.server);
            if (auto gap = namesake_gap(server)) found.push_back(note_of(server, std::move(*gap)));
            if ((hop.previous || hop.ending == Ending::passed_on) && !server.endpoint().state && !hop.doubt)
                found.push_back(note_of(
                    server,
                    {"The state of the Service Broker endpoint was not given.",
                     "Add the script that creates it, or an export of sys.service_broker_endpoints."}));
            if (!hop.gap && is_known_to_be(server.background.facts.login_sees_everything, false))
                found.push_back(note_of(server, {"The export may lack routes that its login cannot see.",
                                                 "Export the server as a sysadmin."}));
        }
    if (trip.is_sender_unknown)
        found.push_back(note_of(estate.server(conversation.server),
                                {"The sending service was not given, so its return route was not checked."}));
    return found;
}

}  // namespace ssbroute::diagnosis
