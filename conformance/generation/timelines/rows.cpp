#include "conformance/generation/timelines/rows.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <map>
#include <set>
#include <sstream>
#include <utility>

namespace ssbroute::generation::rows {
namespace {

constexpr std::string_view id_prefix = "derived/timelines/";

struct Value {
    std::string word;
    std::function<void(Row&)> set;
    std::function<bool(Row const&)> is_in;
};

struct Table {
    std::string_view name;
    std::vector<Value> values;

    [[nodiscard]] Value const& value_in(Row const& row) const {
        return *std::find_if(values.begin(), values.end(), [&](Value const& one) { return one.is_in(row); });
    }
    [[nodiscard]] bool is_plain_in(Row const& row) const { return values.front().is_in(row); }
};

template <typename T>
Value value_of(T Row::*member, T value, std::string word) {
    return {std::move(word), [=](Row& row) { row.*member = value; },
            [=](Row const& row) { return row.*member == value; }};
}

template <typename Enum>
constexpr auto count_of = static_cast<std::size_t>(Enum::count);

// The words are in the order of the enumerators.
template <typename Enum, typename... Words>
Table table(std::string_view name, Enum Row::*member, Words const&... words) {
    static_assert(sizeof...(words) == count_of<Enum>, "each enumerator needs a word");
    Table made{name, {}};
    for (auto const* word : {std::data(words)...})
        made.values.push_back(value_of(member, static_cast<Enum>(made.values.size()), word));
    return made;
}

// Has each kind of fault that is not `omitted`, at each place where it can occur.
Table fault_table(std::string_view name, Fault Row::*member, char const* plain, char const* prefix,
                  std::set<FaultKind> const& omitted = {}) {
    using enum Place;
    struct Entry {
        FaultKind kind = FaultKind::none;
        char const* word = nullptr;
        std::vector<Place> places;
    };
    auto const entries = std::to_array<Entry>({
        {FaultKind::restart, "restart", {sender, receiver, forwarder}},
        {FaultKind::link_down, "link-down", {sender, receiver}},
        {FaultKind::failover, "failover", {sender, receiver}},
        {FaultKind::crash_failover, "crash-failover", {sender, receiver}},
        {FaultKind::move, "move", {sender, receiver}},
        {FaultKind::disable, "disable", {sender, receiver, forwarder, neighbors}},
        {FaultKind::new_broker, "new-broker", {sender, receiver, neighbors}},
        {FaultKind::route_dropped, "route-dropped", {sender, receiver, forwarder}},
        {FaultKind::route_expired, "route-expired", {sender, receiver, forwarder}},
        {FaultKind::misrouted, "misrouted", {sender, receiver}},
        {FaultKind::loop, "loop", {sender, receiver, forwarder}},
    });
    static_assert(1 + std::tuple_size_v<decltype(entries)> == count_of<FaultKind>,
                  "each kind needs an entry");
    constexpr std::array place_words = {"sender", "receiver", "forwarder", "neighbors"};
    static_assert(place_words.size() == count_of<Place>, "each place needs a word");
    Table made{name, {value_of(member, Fault(), plain)}};
    for (auto const& entry : entries)
        for (auto const place : entry.places)
            if (!omitted.contains(entry.kind))
                made.values.push_back(value_of(member, Fault{entry.kind, place},
                                               fmt::format("{}{}-at-{}", prefix, entry.word,
                                                           place_words.at(static_cast<std::size_t>(place)))));
    return made;
}

std::vector<Table> const& tables() {
    static std::vector<Table> const all = {
        table("state", &Row::state, "idle", "delayed", "requesting", "unreachable", "unacknowledged",
              "out-of-order", "held-at-forwarder", "delayed-in-transit", "outrun"),
        fault_table("fault", &Row::fault, "no-fault", ""),
        table("traffic", &Row::traffic, "established", "first-messages", "replies"),
        table("path", &Row::path, "direct", "one-database", "one-instance", "forwarder", "two-forwarders"),
        table("initiator", &Row::initiator, "single-initiator", "mirrored-initiator", "listener-initiator"),
        table("target", &Row::target, "single-target", "mirrored-target", "listener-target"),
        table("routes", &Row::routes, "by-name", "by-identifier", "rival-target"),
        table("lifetime", &Row::lifetime, "no-lifetime", "lifetime-ends"),
        table("length", &Row::length, "brief", "twice", "long"),
        table("load", &Row::load, "one", "few", "dozen", "crowd", "burst"),
        // These faults need a network that is set up for them from the start.
        fault_table("second fault", &Row::second, "no-second", "then-",
                    {FaultKind::route_expired, FaultKind::misrouted, FaultKind::loop}),
        table("overlap", &Row::overlap, "apart", "within", "across", "afterwards"),
        table("activity", &Row::activity, "quiet", "trickle", "twin-trickle", "new-conversations",
              "reverse-trickle", "neighbor-trickle", "route-churn", "route-renewals", "flapping",
              "route-extension"),
        table("peers", &Row::peers, "one-peer", "fan-out"),
        table("addresses", &Row::addresses, "own-hosts", "shared-host", "similar-hosts"),
        table("dialog", &Row::dialog, "open-dialog", "named-target", "longest-lifetime"),
        table("pause", &Row::pause, "no-pause", "idle-day"),
        table("trap", &Row::trap, "no-trap", "local-route", "msdb-disabled", "same-route-names"),
    };
    return all;
}

bool is_failover(FaultKind kind) { return kind == FaultKind::failover || kind == FaultKind::crash_failover; }
bool stops_instance(FaultKind kind) {
    return kind == FaultKind::restart || kind == FaultKind::crash_failover;
}

bool can_occur(Fault fault, Row const& row) {
    if (fault.place == Place::forwarder) return row.is_forwarded();
    if (is_failover(fault.kind)) return row.replicas(fault.place) != Replicas::single;
    if (fault.kind == FaultKind::move) return row.replicas(fault.place) == Replicas::single;
    return fault.kind != FaultKind::link_down || !row.is_local();
}

bool can_reach_state(Row const& row) {
    // Without a route, MATCH-6 and REPLY-1 still deliver a message that has an identifier.
    bool const lacks_identifier = row.traffic == Traffic::first_messages && row.dialog == Dialog::open;
    switch (row.state) {
        case State::delayed:
        case State::requesting: return !row.is_local() || lacks_identifier;
        case State::out_of_order: return row.load != Load::one;
        case State::held_at_forwarder: return row.is_forwarded();
        case State::delayed_in_transit:
            return row.is_forwarded() || (!row.is_local() && lacks_identifier &&
                                          row.routes == Routes::by_name && row.target != Replicas::mirrored);
        case State::outrun:
            return row.is_forwarded() && lacks_identifier && row.routes == Routes::rival_target &&
                   row.load != Load::one;
        default: return true;
    }
}

// Two faults at once must not change the same setting, or the first repair would end both.
bool are_independent(Row const& row) {
    auto const first = row.fault;
    auto const second = row.second;
    bool const share_setting = first.kind == second.kind ||
                               (stops_instance(first.kind) && stops_instance(second.kind)) ||
                               (is_failover(first.kind) && is_failover(second.kind));
    return !share_setting || (first.place != second.place && !row.is_local());
}

// With `within` or `across` and no second fault, the end of a lifetime, request or state takes its place.
bool has_valid_overlap(Row const& row) {
    bool const has_second = row.second.kind != FaultKind::none;
    if (row.overlap == Overlap::none) return !has_second;
    return row.length == Length::brief && (row.overlaps() ? are_independent(row) : has_second);
}

bool is_affordable(Row const& row) {
    bool const loops = row.fault.kind == FaultKind::loop;
    if (row.length == Length::prolonged) return !loops && row.load <= Load::few;
    return !row.is_heavy() || (row.length == Length::brief && !loops && row.path != Path::two_forwarders &&
                               (!row.is_forwarded() || row.waits_in_transit()));
}

}  // namespace

std::vector<std::string_view> words_of(Row const& row) {
    std::vector<std::string_view> words;
    for (auto const& one : tables()) words.emplace_back(one.value_in(row).word);
    return words;
}

bool set_value(Row& row, std::string_view word) {
    static auto const by_word = [] {
        std::map<std::string_view, Value const*> values;
        for (auto const& one : tables())
            for (auto const& value : one.values) values.emplace(value.word, &value);
        return values;
    }();
    auto const found = by_word.find(word);
    if (found != by_word.end()) found->second->set(row);
    return found != by_word.end();
}

std::vector<std::vector<std::string_view>> table_words() {
    std::vector<std::vector<std::string_view>> all;
    for (auto const& one : tables()) {
        auto& words = all.emplace_back();
        for (auto const& value : one.values) words.emplace_back(value.word);
    }
    return all;
}

bool is_valid(Row const& row) {
    bool const needs_other_instances =
        row.initiator != Replicas::single || row.target != Replicas::single || row.peers == Peers::fan_out;
    if (row.is_local() && needs_other_instances) return false;
    // The target cannot send before the first message has reached it.
    if (row.activity == Activity::reverse_trickle && row.traffic == Traffic::first_messages) return false;
    // A decoy or a mirror would give the sender's instance the service, and a rival would add a choice.
    if (row.trap == Trap::local_route && (row.routes != Routes::by_name || needs_other_instances))
        return false;
    // A named target would hide a lost pin, and would no longer exist after a new identifier.
    if (row.dialog == Dialog::named_target &&
        (row.routes == Routes::rival_target || row.fault.kind == FaultKind::new_broker ||
         row.second.kind == FaultKind::new_broker))
        return false;
    return can_occur(row.fault, row) && can_occur(row.second, row) && can_reach_state(row) &&
           has_valid_overlap(row) && is_affordable(row);
}

std::string id_of(Row const& row) {
    auto const words = words_of(row);
    auto id = fmt::format("{}{}/{}", id_prefix, words[0], words[1]);
    for (std::size_t i = 2; i < words.size(); ++i)
        if (!tables()[i].is_plain_in(row)) id += fmt::format("+{}", words[i]);
    return id;
}

std::optional<Row> row_with_id(std::string_view id) {
    if (!id.starts_with(id_prefix)) return std::nullopt;
    Row row;
    for (auto start = id_prefix.size(); start < id.size();) {
        auto const end = std::min(id.find_first_of("/+", start), id.size());
        if (!set_value(row, id.substr(start, end - start))) return std::nullopt;
        start = end + 1;
    }
    return is_valid(row) && id_of(row) == id ? std::optional(row) : std::nullopt;
}

std::string title_of(Row const& row) {
    std::vector<std::string> parts;
    for (auto const& one : tables())
        if (parts.empty() || !one.is_plain_in(row))
            parts.push_back(fmt::format("{}: {}", one.name, one.value_in(row).word));
    return fmt::format("{}", fmt::join(parts, "; "));
}

std::vector<delivery::RuleOverTime> rules_of(Row const& row) {
    using enum delivery::RuleOverTime;
    std::vector rules = {order_1, ack_1};
    auto const add_if = [&](bool applies, std::initializer_list<delivery::RuleOverTime> more) {
        if (applies) rules.insert(rules.end(), more);
    };
    auto const fails_over = [&](Fault fault) {
        return is_failover(fault.kind) && row.replicas(fault.place) == Replicas::mirrored;
    };
    add_if(row.is_forwarded(), {forward_2});
    add_if(row.lifetime == Lifetime::ends || row.fault.kind == FaultKind::loop, {loop_2});
    add_if(row.waits_for_route() || row.state == State::delayed_in_transit, {delay_1});
    add_if(row.state == State::requesting, {dynamic_1});
    add_if(row.initiator == Replicas::mirrored || row.target == Replicas::mirrored, {mirror_2, mirror_3});
    add_if(fails_over(row.fault) || fails_over(row.second), {mirror_4, mirror_5, mirror_6});
    std::sort(rules.begin(), rules.end());
    return rules;
}

std::vector<std::string> listed_ids() {
    std::istringstream lines(embedded::timeline_rows());
    std::vector<std::string> ids;
    for (std::string id; lines >> id;) ids.push_back(id);
    return ids;
}

Row draw_row(Dice& dice, Size size) {
    for (;;) {
        Row row;
        for (auto const& one : tables()) one.values[dice.below(one.values.size())].set(row);
        if (!dice.percent(40)) {
            row.second = {};
            row.overlap = Overlap::none;
        }
        auto const is_rare = [&] { return size == Size::any && dice.percent(10); };
        if (row.load > Load::few && !(is_rare() && (!row.is_heavy() || is_rare()))) row.load = Load::few;
        if (row.length == Length::prolonged && !is_rare()) row.length = Length::brief;
        if (!is_rare()) row.activity = Activity::quiet;
        if (!is_rare()) row.peers = Peers::one;
        if (!is_rare()) row.pause = Pause::none;
        if (!is_rare()) row.trap = Trap::none;
        if (is_valid(row)) return row;
    }
}

std::vector<Row> simpler(Row const& row) {
    std::vector<Row> found;
    auto const add = [&](Row const& one) {
        if (one != row && is_valid(one) && std::find(found.begin(), found.end(), one) == found.end())
            found.push_back(one);
    };
    // The later tables go first, because their values cost the most.
    for (auto first = tables().rbegin(); first != tables().rend(); ++first) {
        auto reset = row;
        first->values.front().set(reset);
        add(reset);
        if (is_valid(reset)) continue;
        // Another value needs this one, as a failover needs a mirror.
        for (auto const& second : tables()) {
            auto both = reset;
            second.values.front().set(both);
            add(both);
        }
    }
    for (auto const load : {Load::few, Load::dozen}) {
        auto lighter = row;
        lighter.load = std::min(row.load, load);
        add(lighter);
    }
    return found;
}

}  // namespace ssbroute::generation::rows
