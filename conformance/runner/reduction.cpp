#include "conformance/runner/reduction.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "conformance/delta_debugging.hpp"
#include "conformance/reports/scenario_text.hpp"
#include "model/address.hpp"
#include "model/broker_identifier.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;
using Deadline = std::chrono::steady_clock::time_point;
using JsonPointer = OrderedJson::json_pointer;

// A server rejects a route that has an identifier but no service name, or a mirror but no identifier.
bool is_required_by_route(OrderedJson const& route, std::string const& name) {
    auto const has = [&](char const* other) { return route.contains(other) && !route[other].is_null(); };
    return (name == "remote_service_name" && (has("broker_instance") || has("mirror_address"))) ||
           (name == "broker_instance" && has("mirror_address"));
}

class Reducer {
public:
    Reducer(OrderedJson scenario, std::function<bool(OrderedJson const&)> const& still_fails,
            Deadline deadline)
        : scenario_(std::move(scenario)), still_fails_(still_fails), deadline_(deadline) {}

    OrderedJson run() && {
        // One removal can enable another. For example, `now` is required until the last lifetime is gone.
        for (OrderedJson before; before != scenario_;) {
            before = scenario_;
            reduce(JsonPointer());
        }
        return std::move(scenario_);
    }

private:
    void reduce(JsonPointer const& place) {
        if (scenario_[place].is_array()) reduce_list(place);
        if (scenario_[place].is_object()) reduce_object(place);
    }

    void reduce_list(JsonPointer const& place) {
        remove_unneeded(scenario_[place].get_ref<OrderedJson::array_t&>(),
                        [&] { return has_time() && still_fails_(scenario_); });
        if (scenario_[place].size() > max_listed_elements) return;
        for (std::size_t i = 0; i < scenario_[place].size(); ++i) reduce(place / i);
    }

    void reduce_object(JsonPointer const& place) {
        std::vector<std::string> names;
        for (auto const& item : scenario_[place].items()) names.push_back(item.key());
        for (auto const& name : names) {
            if (!has_time() || is_required_by_route(scenario_[place], name)) continue;
            auto candidate = scenario_;
            candidate[place].erase(name);
            if (still_fails_(candidate))
                scenario_ = std::move(candidate);
            else
                reduce(place / name);
        }
    }

    [[nodiscard]] bool has_time() const { return std::chrono::steady_clock::now() < deadline_; }

    OrderedJson scenario_;
    std::function<bool(OrderedJson const&)> const& still_fails_;
    Deadline deadline_;
};

enum class ValueKind : std::uint8_t { service, identifier, address, name, time };

std::optional<ValueKind> kind_of_member(std::string_view name) {
    if (name.ends_with("service_name") || name == "services" || name == "pending_route_requests")
        return ValueKind::service;
    if (name.ends_with("broker_instance") || name == "service_broker_guid") return ValueKind::identifier;
    if (name.ends_with("address") || name == "addresses") return ValueKind::address;
    if (name == "name" || name == "origin_database") return ValueKind::name;
    if (name == "now" || name == "lifetime" || name == "conversation_begun_at") return ValueKind::time;
    return std::nullopt;
}

void for_each_value(OrderedJson& value, std::function<void(ValueKind, std::string&)> const& visit,
                    std::optional<ValueKind> kind = std::nullopt) {
    if (value.is_string() && kind) visit(*kind, value.get_ref<std::string&>());
    if (!value.is_structured()) return;
    for (auto const& item : value.items())
        for_each_value(item.value(), visit, value.is_object() ? kind_of_member(item.key()) : kind);
}

// Values with the same key are replaced together.
std::string substitution_key(ValueKind kind, std::string const& value) {
    if (kind == ValueKind::identifier) return BrokerIdentifier(value).canonical();
    if (kind == ValueKind::address) return Address(value).canonical();
    return kind == ValueKind::time ? "" : value;
}

std::string ordinary_value(ValueKind kind, std::string const& value, std::set<std::string> const& group) {
    switch (kind) {
        case ValueKind::service: return Address::that_begins(value) ? "TCP://plain:4022/Plain" : "Plain";
        case ValueKind::identifier: return "3f2504e0-4f89-41d3-9a0c-0305e82c3301";
        case ValueKind::name: return "Plain";
        case ValueKind::address:
            if (Address(value).is_network()) return "TCP://plain:4022";
            return Address(value).is_local() ? "LOCAL" : "TRANSPORT";
        case ValueKind::time: break;
    }
    auto const earlier = std::count_if(group.begin(), group.end(), [&](std::string const& other) {
        return UtcTime::parse(other) < UtcTime::parse(value);
    });
    return fmt::format("2026-06-{}T10:00:00Z", 11 + earlier);
}

}  // namespace

OrderedJson reduced(OrderedJson scenario, std::function<bool(OrderedJson const&)> const& still_fails,
                    Deadline deadline) {
    return Reducer(std::move(scenario), still_fails, deadline).run();
}

std::vector<Substitution> substitutions(OrderedJson const& scenario) {
    std::map<std::pair<ValueKind, std::string>, std::set<std::string>> groups;
    auto copy = scenario;
    for_each_value(copy, [&](ValueKind kind, std::string const& value) {
        groups[{kind, substitution_key(kind, value)}].insert(value);
    });
    std::vector<Substitution> result;
    for (auto const& group : groups) {
        auto const kind = group.first.first;
        auto const& spellings = group.second;
        auto changed = scenario;
        for_each_value(changed, [&](ValueKind other, std::string& value) {
            if (other == kind && spellings.contains(value)) value = ordinary_value(kind, value, spellings);
        });
        if (changed == scenario) continue;
        std::vector<std::string> quoted;
        // Escapes tell apart values that look the same.
        for (auto const& spelling : spellings) quoted.push_back(OrderedJson(spelling).dump(-1, ' ', true));
        auto const replacement = kind == ValueKind::time
                                     ? "ordinary times"
                                     : formats::to_line(ordinary_value(kind, *spellings.begin(), spellings));
        result.push_back(
            {fmt::format("{} in place of {}", replacement, fmt::join(quoted, " and ")), std::move(changed)});
    }
    return result;
}

}  // namespace ssbroute::conformance
