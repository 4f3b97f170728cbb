#include "delivery/judge/chronology.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <variant>

#include "model/match.hpp"

namespace ssbroute::delivery::judge {
namespace {

constexpr std::size_t work_per_event = 5;

template <typename Key>
std::span<std::size_t const> events_under(std::map<Key, std::vector<std::size_t>> const& index,
                                          Key const& key) {
    auto const found = index.find(key);
    if (found == index.end()) return {};
    return {found->second.data(), found->second.size()};
}

std::size_t count_before(std::span<std::size_t const> events, std::size_t version) {
    return static_cast<std::size_t>(std::lower_bound(events.begin(), events.end(), version) - events.begin());
}

template <typename Predicate>
std::size_t last_phase(std::vector<Phase> const& phases, Predicate const& has_begun) {
    auto const later = phases.begin() + 1;
    return static_cast<std::size_t>(std::partition_point(later, phases.end(), has_begun) - later);
}

}  // namespace

std::string send_window_note() {
    return fmt::format(
        "; a send window must admit at least {} unacknowledged messages (that bound is ours, and not "
        "documented by Microsoft)",
        send_window);
}

UtcTime start_of_quiet_period(Timeline const& timeline) {
    auto const& events = timeline.events();
    auto const last = std::find_if(events.rbegin(), events.rend(), [](Event const& one) {
        return !std::holds_alternative<Advance>(one.kind);
    });
    return last == events.rend() ? timeline.start() : last->at;
}

Seconds longest_wait_of(Parameters const& parameters) {
    auto longest = parameters.match_again_after;
    for (auto const wait : parameters.resend_after) longest = std::max(longest, wait);
    return longest;
}

Chronology::Chronology(Timeline const& timeline, Timing timing)
    : timeline_(timeline),
      timing_(timing),
      longest_wait_(longest_wait_of(timeline.parameters())),
      messages_(timeline),
      phases_by_link_(timeline.instances().size()),
      outages_(timeline.instances().size()),
      dialogs_(timeline.conversations().size()) {
    for (auto const& setup : timeline.instances()) {
        instances_.emplace(setup.name, instances_.size());
        if (!setup.instance.pending_route_requests().empty()) has_dynamic_routing_ = true;
        for (auto const& database : setup.instance.databases())
            for (auto const* route : database.routes.as_given()) index_route(*route);
    }
    for (std::size_t i = 0; i < timeline.events().size(); ++i) index(i);
    std::sort(lifetimes_.begin(), lifetimes_.end());
    lifetimes_.erase(std::unique(lifetimes_.begin(), lifetimes_.end()), lifetimes_.end());
    add_phases();
    add_mirrored_identifiers();
    count_work(work_per_event * timeline.events().size());
}

void Chronology::add_mirrored_identifiers() {
    auto const& network = timeline_.after(0);
    for (InstanceNumber i = 0; i < timeline_.instances().size(); ++i)
        for (auto const& mirrored : timeline_.instances()[i].mirrored_databases) {
            auto const database = network.database({i, mirrored.name}).value_or(0);
            auto const& identifier = network.identifier(database, i);
            if (identifier && !restores_.contains(database)) mirrored_.insert(*identifier);
        }
}

void Chronology::index(std::size_t number) {
    auto const& event = timeline_.events()[number];
    auto const database = [&](Endpoint const& place) {
        return timeline_.after(number).database(place).value_or(0);
    };
    if (changes_network(event.kind)) changes_.push_back(number);
    std::visit(
        Match{[&](SendMessage const& one) { index_send(number, one); },
              [&](Acknowledge const& one) { acknowledgements_[one.message].push_back(number); },
              [&](RequestEnded const& one) {
                  request_ends_[{one.instance, one.service}].push_back(number);
              },
              [&](InstanceReach const& one) { index_reach(event.at, one); },
              [&](IdentifierChanged const& one) { restores_[database(one.database)].push_back(number); },
              [&](RouteCreated const& one) { index_route(one.route); },
              [&](RouteAltered const& one) {
                  index_route(one.route);
                  route_resets_[{database(one.table), one.route.name}].push_back(number);
              },
              [&](RouteDropped const& one) {
                  route_resets_[{database(one.table), one.route}].push_back(number);
              },
              [](auto const&) {}},
        event.kind);
}

void Chronology::index_route(Route const& route) {
    if (route.lifetime) lifetimes_.push_back(*route.lifetime);
    if (route.remote_service_name == ServiceName(dynamic_routing_service)) has_dynamic_routing_ = true;
}

void Chronology::index_send(std::size_t number, SendMessage const& event) {
    if (event.count == 0U) return;
    auto& dialog = dialogs_[event.conversation];
    if (event.sent_by == SentBy::target) {
        dialog.target_sends.push_back(number);
        dialog.repliers.insert(event.from ? timeline_.after(number).database(*event.from) : std::nullopt);
        return;
    }
    dialog.initiator_sends.push_back(number);
    if (dialog.initiator_sends.size() > 1) return;
    auto const& conversation = timeline_.conversations()[event.conversation];
    auto const database = timeline_.after(0).database(conversation.initiator).value_or(0);
    dialog.begun = time_of(number);
    dialog.initiator = incarnation(database, {number, dialog.begun});
    dialog.initiator_identifier =
        timeline_.after(number).identifier(database, conversation.initiator.instance);
    if (conversation.lifetime) dialog.expires = dialog.begun.after_seconds(*conversation.lifetime);
}

void Chronology::index_reach(UtcTime at, InstanceReach const& event) {
    auto& outages = outages_[event.instance];
    bool const is_down = !outages.empty() && outages.back().up == never();
    if (event.reach == Reach::down && !is_down) outages.push_back({at, never()});
    if (event.reach == Reach::up && is_down) outages.back().up = at;
}

void Chronology::add_phases() {
    auto const start = timeline_.start();
    phases_.push_back({start, {0, start}});
    for (auto const change : changes_) phases_.push_back({time_of(change), {change + 1, time_of(change)}});
    // A second later, the route has expired under either answer to expiry-instant.
    for (auto const lifetime : lifetimes_)
        if (start <= lifetime)
            phases_.push_back({lifetime, {view_at(lifetime).version, lifetime.after_seconds(1)}});
    std::stable_sort(phases_.begin(), phases_.end(),
                     [](Phase const& one, Phase const& other) { return one.begin < other.begin; });
    for (std::size_t i = 1; i < phases_.size(); ++i) {
        auto const& [begin, view] = phases_[i];
        auto const* event = begin == view.now ? &timeline_.events()[view.version - 1].kind : nullptr;
        if (auto const* link = std::get_if<LinkReach>(event)) {
            phases_by_link_[link->one][link->other].push_back(i);
            phases_by_link_[link->other][link->one].push_back(i);
        } else {
            auto const* reach = std::get_if<InstanceReach>(event);
            phases_by_instance_[reach == nullptr ? std::nullopt : std::optional(reach->instance)].push_back(
                i);
        }
    }
}

std::optional<InstanceNumber> Chronology::instance(std::string const& name) const {
    auto const found = instances_.find(name);
    return found == instances_.end() ? std::nullopt : std::optional(found->second);
}

NetworkView Chronology::view_at(UtcTime at) const {
    auto const& events = timeline_.events();
    auto const next = std::partition_point(events.begin(), events.end(),
                                           [&](Event const& event) { return event.at <= at; });
    return {static_cast<std::size_t>(next - events.begin()), at};
}

std::vector<NetworkView> Chronology::views(UtcTime at, std::size_t preceding_events) const {
    return views_since(earliest(at), at, preceding_events);
}

std::vector<NetworkView> Chronology::views_within_timeout(UtcTime at, std::size_t preceding_events) const {
    if (network_timeout() == 0) return {};
    return views_since(earliest(at).after_seconds(-network_timeout()), at, preceding_events);
}

std::vector<NetworkView> Chronology::views_since(UtcTime since, UtcTime at,
                                                 std::size_t preceding_events) const {
    auto change = std::partition_point(changes_.begin(), changes_.end(), [&](std::size_t event) {
        return event < preceding_events || time_of(event) < since;
    });
    std::vector<NetworkView> result = {{change == changes_.begin() ? 0 : *(change - 1) + 1, at}};
    for (; change != changes_.end() && time_of(*change) <= latest(at); ++change)
        result.push_back({*change + 1, at});
    auto const from = preceding_events == 0 ? since : std::max(since, time_of(preceding_events - 1));
    auto const versions = result.size();
    for (auto const now : {from, latest(at)})
        if (expiry_epoch(now) != expiry_epoch(at))
            for (std::size_t i = 0; i < versions; ++i) result.push_back({result[i].version, now});
    return result;
}

std::size_t Chronology::phase_at(UtcTime at) const {
    return last_phase(phases_, [&](Phase const& one) { return one.begin <= at; });
}

std::size_t Chronology::phase_before(UtcTime at) const {
    return last_phase(phases_, [&](Phase const& one) { return one.begin < at; });
}

std::size_t Chronology::phase_of(std::size_t event) const {
    return last_phase(
        phases_, [&](Phase const& one) { return one.begin <= time_of(event) && one.view.version <= event; });
}

std::size_t Chronology::next_phase(std::size_t phase, std::set<InstanceNumber> const& instances) const {
    auto next = phases_.size();
    auto const consider = [&](std::span<std::size_t const> all) {
        if (auto const later = count_before(all, phase + 1); later < all.size())
            next = std::min(next, all[later]);
    };
    consider(events_under(phases_by_instance_, std::optional<InstanceNumber>()));
    for (auto const instance : instances) {
        consider(events_under(phases_by_instance_, std::optional(instance)));
        // Scans the shorter list, because a hub has many links and a search can visit many stores.
        auto const& links = phases_by_link_[instance];
        if (instances.size() < links.size())
            for (auto const other : instances) consider(events_under(links, other));
        else
            for (auto const& [other, all] : links)
                if (instances.contains(other)) consider(all);
    }
    return next;
}

std::size_t Chronology::expiry_epoch(UtcTime now) const {
    auto const [first, last] = std::equal_range(lifetimes_.begin(), lifetimes_.end(), now);
    return static_cast<std::size_t>((first - lifetimes_.begin()) + (last - lifetimes_.begin()));
}

Outage Chronology::next_outage(InstanceNumber instance, UtcTime from) const {
    auto const& outages = outages_[instance];
    auto const found = std::partition_point(outages.begin(), outages.end(),
                                            [&](Outage const& one) { return one.up < from; });
    return found == outages.end() ? Outage{never(), never()} : *found;
}

UtcTime Chronology::next_crash(InstanceNumber instance, UtcTime from) const {
    auto const& outages = outages_[instance];
    auto const found = std::partition_point(outages.begin(), outages.end(),
                                            [&](Outage const& one) { return one.down < earliest(from); });
    return found == outages.end() ? never() : found->down;
}

std::set<InstanceNumber> Chronology::hosts(DatabaseNumber database, NetworkView view) const {
    return network(view).hosts(database);
}

bool Chronology::may_lack_principal(DatabaseNumber database, UtcTime from, UtcTime to) const {
    auto const all = views_since(earliest(from), to, 0);
    return std::any_of(all.begin(), all.end(),
                       [&](NetworkView view) { return network(view).lacks_principal(database); });
}

bool Chronology::may_leave(DatabaseNumber database, InstanceNumber host, UtcTime from, UtcTime to) const {
    auto const is_there = [&](NetworkView view) { return hosts(database, view).contains(host); };
    auto const all = views_since(earliest(from), to, 0);
    return !std::all_of(std::find_if(all.begin(), all.end(), is_there), all.end(), is_there);
}

UtcTime Chronology::after_grace(DatabaseNumber database, UtcTime from) const {
    auto result = from.after_seconds(grace);
    auto phase = std::partition_point(phases_.begin(), phases_.end(),
                                      [&](Phase const& one) { return one.begin < earliest(from); });
    for (; phase != phases_.end() && phase->begin <= result; ++phase) {
        if (result == never()) result = std::max(from, phase->begin).after_seconds(grace);
        for (auto const host : hosts(database, phase->view))
            if (network(phase->view).instance(host).reach == Reach::down) result = never();
    }
    return result;
}

UtcTime Chronology::end_of(Incarnation incarnation) const {
    auto const restores = events_under(restores_, incarnation.database);
    return incarnation.restores < restores.size() ? time_of(restores[incarnation.restores]) : never();
}

std::size_t Chronology::generation(DatabaseNumber table, std::string const& route, NetworkView view) const {
    return count_before(events_under(route_resets_, std::pair(table, route)), view.version);
}

bool Chronology::ends_by_alter(DatabaseNumber table, std::string const& route, std::size_t generation) const {
    auto const event = events_under(route_resets_, std::pair(table, route))[generation];
    return std::holds_alternative<RouteAltered>(timeline_.events()[event].kind);
}

std::span<std::size_t const> Chronology::request_ends(InstanceNumber instance,
                                                      ServiceName const& service) const {
    return events_under(request_ends_, std::pair(instance, service));
}

std::optional<MessageKey> Chronology::message(std::string const& id) const {
    auto const event = messages_.event(id);
    if (!event) return std::nullopt;
    return MessageKey{*event, messages_.send(*event).count ? number_in(id) : 1};
}

std::string Chronology::id_of(MessageKey message) const {
    auto const& event = send(message);
    return event.count ? fmt::format("{}-{}", event.message, message.number) : event.message;
}

std::span<std::size_t const> Chronology::acknowledge_events(std::string const& message) const {
    return events_under(acknowledgements_, message);
}

}  // namespace ssbroute::delivery::judge
