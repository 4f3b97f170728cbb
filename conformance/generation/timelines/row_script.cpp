#include "conformance/generation/timelines/row_script.hpp"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <fmt/format.h>
#include <functional>
#include <limits>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/generation/timelines/row_network.hpp"

namespace ssbroute::generation::rows {
namespace {

using namespace delivery;
using enum Condition::Kind;

// Seconds of the script. The load comes a prime number of seconds after the first waiting message, so that
// hardly any backoff retries that message in the same second.
constexpr Seconds warm_up_at = 30;
constexpr Seconds idle_day_at = 40;
constexpr Seconds state_at = 55;
constexpr Seconds load_at = 92;

struct Period {
    Seconds from;
    Seconds until;
};

// The seconds of the script that depend on the row.
struct Schedule {
    Schedule(Row const& row, Seconds longest_wait) : patience(longest_wait + 136) {
        if (row.overlaps()) {
            // A lifetime and a request end during the first fault, and one fault outlasts the state.
            bool const is_within = row.overlap == Overlap::within;
            first_fault = {{first_fault_at, is_within ? 210 : 122}};
            second_fault = {112, is_within ? 122 : 210};
            lifetime_ends = 108;
            request_fails = 118;
            released = 130;
            repaired = 210;
            // Without a second fault, the state itself outlasts the first.
            if (!is_within && row.second.kind == FaultKind::none) released = repaired = 120 + patience;
        } else {
            auto const length = row.length == Length::prolonged ? 20 * (longest_wait + 1) : 10;
            first_fault = {{first_fault_at, first_fault_at + length}};
            if (row.length == Length::twice) first_fault.push_back({120, 130});
            auto const end = first_fault.back().until;
            request_fails = end + 3;
            lifetime_ends = end + 6;
            released = repaired = end + (row.state == State::requesting ? patience : 10);
        }
        calm = repaired + (row.waits_in_transit() || row.peers == Peers::fan_out ? 2 : 1) * patience;
        if (row.overlap == Overlap::afterwards) {
            second_fault = {calm, calm + 10};
            calm += 20;
        }
    }

    // Longer than the deadline of a retry.
    Seconds patience;
    std::vector<Period> first_fault;
    Period second_fault = {};
    Seconds lifetime_ends = 0;
    Seconds request_fails = 0;
    // The condition that causes the state ends.
    Seconds released = 0;
    // The state and the faults are over.
    Seconds repaired = 0;
    // Every waiting message is overdue.
    Seconds calm = 0;
};

// The story, each fault, the activity and the fan-out schedule their own actions, which then run by time.
class Script {
public:
    Script(Row const& row, Pace pace)
        : row_(row), pace_(std::move(pace)), times_(row, pace_.longest_wait), network_(row) {
        if (row.pause == Pause::idle_day) pace_.pauses[idle_day_at] += 90'000;
    }

    Timeline run() && {
        parts_.parameters = pace_.parameters;
        if (row_.fault.kind == FaultKind::loop) parts_.parameters.forward_limit = 4;
        if (row_.fault.kind == FaultKind::route_expired)
            network_.expiry.emplace(table_at(row_.fault.place), clock(first_fault_at));
        parts_.instances = network_.start();
        schedule_state();
        schedule_last_messages();
        for (auto const period : times_.first_fault)
            schedule_fault(row_.fault, period, row_.load != Load::one);
        if (row_.second.kind != FaultKind::none)
            schedule_fault(row_.second, times_.second_fault, row_.load != Load::one && row_.overlaps());
        if (row_.trap == Trap::msdb_disabled)
            schedule_disabled(receiver().site->host, times_.first_fault.front());
        if (row_.activity != Activity::quiet) schedule_activity();
        if (row_.peers == Peers::fan_out) schedule_fan_out();
        for (auto const& [second, action] : actions_) {
            now_ = second;
            action();
        }
        return Timeline::create(std::move(parts_)).value();
    }

private:
    [[nodiscard]] UtcTime clock(Seconds second) const {
        auto time = parts_.start.after_seconds(second);
        for (auto const& [before, length] : pace_.pauses)
            if (before <= second) time = time.after_seconds(length);
        return time;
    }

    // Actions of the same second run in the order of these calls.
    void at(Seconds second, std::function<void()> action) { actions_.emplace(second, std::move(action)); }
    void emit(EventKind event) { parts_.events.push_back({clock(now_), std::move(event)}); }

    void change(Conditions const& added, Conditions const& removed = {}) {
        network_.add(added);
        network_.remove(removed);
        for (auto& event : network_.changes()) emit(std::move(event));
    }

    void during(Period period, Conditions const& conditions) {
        at(period.from, [this, conditions] { change(conditions); });
        at(period.until, [this, conditions] { change({}, conditions); });
    }

    std::size_t declare(std::string id, Party const& from, Party const& to) {
        auto const& site = *from.site;
        Conversation made{std::move(id),
                          {network_.number(site.hosts.front()), site.database},
                          ServiceName(from.service),
                          ServiceName(to.service)};
        if (row_.dialog == Dialog::longest_lifetime) made.lifetime = std::numeric_limits<std::int32_t>::max();
        bool const shares_service = to.label != to.service && row_.routes == Routes::by_identifier;
        if (shares_service || (row_.dialog == Dialog::named_target && &to != &network_.neighbor_target)) {
            auto text = numbered_identifier(to.site->identifier).text();
            for (auto& letter : text) letter = static_cast<char>(std::toupper(letter));
            made.to_broker_instance = BrokerIdentifier(std::move(text));
        }
        parts_.conversations.push_back(std::move(made));
        return parts_.conversations.size() - 1;
    }
    std::size_t declare(std::string id) {
        return declare(std::move(id), network_.initiator, network_.target);
    }

    void send(std::size_t conversation, Party const& from, std::uint64_t count = 1) {
        auto const& declared = parts_.conversations[conversation];
        bool const is_reply = declared.from_service_name.text() != from.service;
        SendMessage event{fmt::format("{}-{}{}", declared.id, is_reply ? 'r' : 'm', now_), conversation,
                          is_reply ? SentBy::target : SentBy::initiator};
        if (count > 1) event.count = count;
        emit(std::move(event));
    }

    void send_at(Seconds second, std::size_t conversation, Party const& from, std::uint64_t count = 1) {
        at(second, [this, conversation, &from, count] { send(conversation, from, count); });
    }

    // During an overlap, the request can be at either partner.
    void end_requests_at(Seconds second, std::set<std::string> const& services) {
        if (row_.state != State::requesting) return;
        at(second, [this, services] {
            auto const& site = *sender().site;
            for (auto const& host : row_.overlaps() ? site.hosts : std::vector{site.host})
                for (auto const& service : services)
                    emit(RequestEnded{network_.number(host), ServiceName(service)});
        });
    }

    [[nodiscard]] Party const& sender() const { return network_.sender(); }
    [[nodiscard]] Party const& receiver() const { return network_.receiver(); }
    [[nodiscard]] std::string table_at(Place place) const {
        return place == Place::forwarder ? network_.last_forwarder() : network_.party(place).site->database;
    }

    // Keeps the sender from repairing a loss with a resend. Unlike a broken link, it lets acknowledgements
    // in.
    [[nodiscard]] Conditions seal() const { return {{dead_end, table_at(Place::sender), receiver().label}}; }

    // What puts the messages for a peer of the sender into the row's state.
    [[nodiscard]] Conditions obstacle(Party const& peer) const {
        bool const is_receiver = &peer == &receiver();
        if (row_.waits_for_route()) return {{dropped, table_at(Place::sender), peer.label}};
        if (row_.state == State::unacknowledged) return {{dead_end, peer.site->database, sender().label}};
        if (row_.state == State::delayed_in_transit && (is_receiver || row_.is_forwarded()))
            return {{dropped, row_.is_forwarded() ? network_.last_forwarder() : peer.site->host, peer.label}};
        if (!is_receiver) {
            // The branches share their standby, which stays reachable.
            auto links = network_.cut(peer, sender());
            std::erase_if(links, [&](Condition const& one) { return one.place != peer.site->host; });
            return links;
        }
        if (row_.waits_in_transit()) return network_.cut(peer, sender());
        if (row_.state == State::idle) return {};
        return row_.state == State::unreachable && !row_.is_local() ? network_.cut(sender(), peer) : seal();
    }

    // Declares the conversations that carry the load: one, or a crowd.
    std::vector<std::size_t> declare_loaded() {
        std::vector<std::size_t> loaded;
        for (int i = 1; i <= (row_.load == Load::crowd ? 70 : 1); ++i) {
            loaded.push_back(declare(i == 1 ? "c" : fmt::format("c{}", i)));
            auto const begun = row_.traffic != Traffic::first_messages ? warm_up_at
                               : i == 1                                ? state_at
                                                                       : load_at;
            if (row_.lifetime == Lifetime::ends)
                parts_.conversations.back().lifetime =
                    clock(times_.lifetime_ends).unix_seconds() - clock(begun).unix_seconds();
        }
        return loaded;
    }

    void schedule_state() {
        auto const loaded = declare_loaded();
        twin_ = declare("twin");
        neighbor_ = declare("neighbor", network_.neighbor_initiator, network_.neighbor_target);
        send_at(0, neighbor_, network_.neighbor_initiator);
        if (row_.traffic != Traffic::first_messages) {
            for (auto const one : loaded) send_at(warm_up_at, one, network_.initiator);
            send_at(warm_up_at, twin_, network_.initiator);
            send_at(warm_up_at + 5, main_, network_.target);
        }
        during({state_at - 5, times_.released}, obstacle(receiver()));
        for (auto const one : {main_, twin_}) send_at(state_at, one, sender());

        // The load overtakes the first message, or goes to the rival.
        if (row_.state == State::out_of_order) {
            at(load_at, [this] { change({}, seal()); });
            at(load_at + 1, [this] { change(seal()); });
        }
        if (row_.waits_in_transit()) during({load_at + 1, times_.repaired + times_.patience}, seal());
        at(row_.state == State::outrun ? load_at : load_at + 1, [this] { change({{rival_route}}); });
        std::map<Load, std::uint64_t> const counts = {
            {Load::few, 2}, {Load::dozen, 12}, {Load::crowd, 1}, {Load::burst, 300}};
        if (row_.load != Load::one)
            for (auto const one : loaded) send_at(load_at, one, sender(), counts.at(row_.load));
        send_at(load_at + 4, neighbor_, network_.neighbor_initiator);

        for (auto const second : {times_.request_fails, times_.released + 3})
            end_requests_at(second, {receiver().service});
        // The remaining fault must still have its effect.
        if (times_.released < times_.repaired && row_.load != Load::one)
            for (auto const* from : {&receiver(), &sender()}) send_at(times_.released + 6, twin_, *from);
    }

    // These come only when the retries are overdue, because a new message can restart a lost timer.
    void schedule_last_messages() {
        for (auto const one : {main_, twin_, declare("later")}) send_at(times_.calm, one, network_.initiator);
        send_at(times_.calm, neighbor_, network_.neighbor_initiator);
        send_at(times_.calm + 5, main_, network_.target);
        at(times_.calm + 310, [this] { emit(Advance{}); });
    }

    void schedule_fault(Fault fault, Period period, bool is_probed) {
        auto const table = table_at(fault.place);
        auto const& party = network_.party(fault.place);
        switch (fault.kind) {
            case FaultKind::none:
            case FaultKind::count: break;
            case FaultKind::restart:
            case FaultKind::crash_failover: schedule_outage(table, period); break;
            case FaultKind::failover:
                at(period.from, [this, &party] { set_role(*party.site, MirrorRole::mirror); });
                break;
            case FaultKind::link_down:
                during(period, network_.cut(party, fault.place == Place::sender ? receiver() : sender()));
                break;
            case FaultKind::move: schedule_move(*party.site, period); break;
            case FaultKind::disable:
            case FaultKind::new_broker: schedule_broker_change(fault, period); break;
            case FaultKind::route_dropped: during(period, {{dropped, table}}); break;
            case FaultKind::route_expired: schedule_renewal(table, period); break;
            case FaultKind::misrouted:
            case FaultKind::loop: during(period, {{detour, table}}); break;
        }
        if (fault.kind == FaultKind::failover || fault.kind == FaultKind::crash_failover)
            at(period.until - 3, [this, &party] {
                party.site->host = party.site->other_host();
                set_role(*party.site, MirrorRole::principal);
            });
        if (!is_probed) return;
        for (auto const* from : {&sender(), &receiver()}) send_at(period.from + 4, main_, *from);
        send_at(period.from + 4, neighbor_, network_.neighbor_initiator);
    }

    void set_role(Site const& site, MirrorRole role) {
        emit(RoleChanged{network_.number(site.host), role, site.database});
    }

    // The instance is known only when the outage begins, because an earlier fault can move the database.
    void schedule_outage(std::string const& table, Period period) {
        at(period.from, [this, table, period] {
            auto const instance = network_.endpoint(table).instance;
            emit(InstanceReach{instance, Reach::down});
            at(period.until, [this, instance] { emit(InstanceReach{instance, Reach::up}); });
        });
    }

    void schedule_move(Site& site, Period period) {
        at(period.from, [this, &site] {
            emit(DatabaseMoved{network_.endpoint(site.database), network_.number(site.other_host())});
            site.host = site.other_host();
        });
        at(period.until, [this, &site] {
            site.routed_host = site.host;
            change({});
        });
    }

    void schedule_disabled(std::string const& table, Period period) {
        at(period.from, [this, table] { emit(BrokerChanged{network_.endpoint(table), Broker::disabled}); });
        at(period.until, [this, table] { emit(BrokerChanged{network_.endpoint(table), Broker::enabled}); });
    }

    void schedule_broker_change(Fault fault, Period period) {
        auto const sites = fault.place == Place::neighbors
                               ? std::vector{network_.neighbor_initiator.site, network_.neighbor_target.site}
                               : std::vector{network_.party(fault.place).site};
        for (auto* site : sites) {
            auto const table = fault.place == Place::forwarder ? table_at(fault.place) : site->database;
            if (fault.kind == FaultKind::disable) {
                schedule_disabled(table, period);
                continue;
            }
            at(period.from, [this, table, site] {
                site->identifier += 0x10000;
                emit(IdentifierChanged{network_.endpoint(table), numbered_identifier(site->identifier)});
            });
            at(period.until, [this, site] {
                site->routed_identifier = site->identifier;
                change({});
            });
        }
    }

    // The routes have expired at the start of the period. If another one follows, they expire again.
    void schedule_renewal(std::string const& table, Period period) {
        at(period.until, [this, table, period] {
            network_.expiry.erase(table);
            if (auto const last = times_.first_fault.back().from; period.from < last)
                network_.expiry.emplace(table, clock(last));
            change({});
        });
    }

    // Recurs faster than the shortest default timer, from before the repair until after a retry's deadline.
    void schedule_activity() {
        auto const end = times_.repaired + times_.patience - 35;
        for (Seconds beat = 0, second = times_.repaired - 13; second < end; ++beat, second += 3)
            at(second, [this, beat] { act(beat); });
    }

    void act(Seconds beat) {
        bool const is_even = beat % 2 == 0;
        auto const toggle = [&](Conditions const& some) { is_even ? change(some) : change({}, some); };
        // The seal opens only for the new message. Retries come after the events of their instant.
        auto const send_past_seal = [&](std::size_t conversation, Party const& from) {
            if (row_.waits_in_transit()) change({}, seal());
            send(conversation, from);
            if (row_.waits_in_transit()) change(seal());
        };
        switch (row_.activity) {
            case Activity::quiet:
            case Activity::count: return;
            case Activity::trickle: return send_past_seal(main_, sender());
            case Activity::twin_trickle: return send_past_seal(twin_, sender());
            case Activity::new_conversations:
                return send_past_seal(declare(fmt::format("new{}", beat)), network_.initiator);
            case Activity::reverse_trickle: return send(main_, receiver());
            case Activity::neighbor_trickle: return send(neighbor_, network_.neighbor_initiator);
            case Activity::route_churn: return toggle({{unused_routes}});
            case Activity::route_renewals:
                network_.lease = clock(times_.calm + 3600 + beat);
                return change({});
            case Activity::route_extension:
                network_.lease = clock(beat == 0 ? times_.calm - 10 : times_.calm + 3600);
                return change({});
            case Activity::flapping: {
                Conditions links = {{link_down, RowNetwork::bystander, sender().site->hosts.front()}};
                for (auto const& host : network_.forwarders_to(receiver()))
                    links.push_back({link_down, RowNetwork::bystander, host});
                toggle(links);
                return emit(
                    InstanceReach{network_.number(RowNetwork::bystander), is_even ? Reach::down : Reach::up});
            }
        }
    }

    // Of every eight branches, one stays reachable, one returns with the receiver, and six return much later.
    void schedule_fan_out() {
        bool const are_initiators = row_.traffic == Traffic::replies;
        std::map<Seconds, std::pair<Conditions, std::set<std::string>>> by_return;
        for (std::size_t i = 0; i < network_.branches.size(); ++i) {
            auto const& branch = network_.branches[i];
            auto const& from = are_initiators ? branch : sender();
            auto const conversation = declare(branch.label, from, are_initiators ? sender() : branch);
            if (row_.traffic != Traffic::first_messages) send_at(20, conversation, from);
            for (auto const second : {state_at - 8, times_.calm + 10})
                send_at(second, conversation, sender());
            if (i % 8 == 3) continue;
            auto& [conditions, services] =
                by_return[1 + (i % 8 == 7 ? times_.released : times_.repaired + times_.patience)];
            for (auto& one : obstacle(branch)) conditions.push_back(std::move(one));
            services.insert(branch.service);
        }
        for (auto const& [second, group] : by_return) {
            during({state_at - 10, second}, group.first);
            end_requests_at(second, group.second);
        }
    }

    static constexpr std::size_t main_ = 0;

    Row row_;
    Pace pace_;
    Schedule times_;
    RowNetwork network_;
    TimelineParts parts_{UtcTime::from_unix_seconds(1'767'225'600)};  // 2026-01-01
    std::multimap<Seconds, std::function<void()>> actions_;
    Seconds now_ = 0;
    // Two bystanders: a conversation like the main one, and one between the neighbors.
    std::size_t twin_ = 0;
    std::size_t neighbor_ = 0;
};

}  // namespace

Timeline timeline_of(Row const& row, Pace const& pace) { return Script(row, pace).run(); }

}  // namespace ssbroute::generation::rows
