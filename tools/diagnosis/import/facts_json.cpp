#include "diagnosis/import/facts_json.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "diagnosis/import/migration.hpp"
#include "formats/json/object_reader.hpp"

namespace ssbroute::formats {
namespace {

// The JSON members of each struct. Reading and writing both use these tables.

template <typename Struct, typename Value>
constexpr auto json_member(char const* name, Value Struct::*pointer) {
    return std::pair(name, pointer);
}

auto json_members(Place const&) {
    return std::tuple(json_member("file", &Place::file), json_member("line", &Place::line),
                      json_member("column", &Place::column));
}

// The members that hold a database's ObjectDoubts. One whose reason is only listed has just the places.
struct DoubtMember {
    std::string_view name;
    Object object;
    DoubtReason reason = ObjectDoubts::affects_results;
};

constexpr std::array doubt_members = {
    DoubtMember{"doubted_identifier", Object::identifier},
    DoubtMember{"doubted_services", Object::service},
    DoubtMember{"doubted_routes", Object::route},
    DoubtMember{"doubted_routing", Object::routing},
    DoubtMember{"dropped_services", Object::service, DoubtReason::service_dropped},
    DoubtMember{"dropped_routing", Object::routing, DoubtReason::route_dropped},
    DoubtMember{"torn_down_services", Object::service, DoubtReason::teardown_before_question},
    DoubtMember{"torn_down_routing", Object::routing, DoubtReason::teardown_before_question},
    DoubtMember{"procedure_services", Object::service, DoubtReason::procedure_not_called},
};

DoubtMember const& doubt_member(std::string_view name) {
    return *std::find_if(doubt_members.begin(), doubt_members.end(),
                         [&](DoubtMember const& one) { return one.name == name; });
}

auto json_members(EndpointFacts const&) {
    return std::tuple(json_member("exists", &EndpointFacts::exists),
                      json_member("name", &EndpointFacts::name), json_member("port", &EndpointFacts::port),
                      json_member("state", &EndpointFacts::state),
                      json_member("forwarding", &EndpointFacts::forwarding),
                      json_member("is_dropped", &EndpointFacts::is_dropped));
}

auto json_members(ServiceFacts const&) {
    return std::tuple(
        json_member("place", &ServiceFacts::place), json_member("contracts", &ServiceFacts::contracts),
        json_member("queue_schema", &ServiceFacts::queue_schema), json_member("queue", &ServiceFacts::queue),
        json_member("is_queue_enabled", &ServiceFacts::is_queue_enabled));
}

auto json_members(DatabaseFacts const&) {
    auto const doubts = std::apply(
        [](auto... one) { return std::tuple(json_member(one.name.data(), &DatabaseFacts::doubts)...); },
        doubt_members);
    auto const facts = std::tuple(
        json_member("place", &DatabaseFacts::place),
        json_member("is_unreadable", &DatabaseFacts::is_unreadable),
        json_member("broker", &DatabaseFacts::broker), json_member("role", &DatabaseFacts::role),
        json_member("has_master_key", &DatabaseFacts::has_master_key),
        json_member("can_open_master_key", &DatabaseFacts::can_open_master_key),
        json_member("has_service_list", &DatabaseFacts::has_service_list),
        json_member("group_id", &DatabaseFacts::group_id),
        json_member("is_offline", &DatabaseFacts::is_offline),
        json_member("is_restoring", &DatabaseFacts::is_restoring),
        json_member("lacks_lifetimes", &DatabaseFacts::lacks_lifetimes),
        json_member("is_read_only", &DatabaseFacts::is_read_only),
        json_member("is_single_user", &DatabaseFacts::is_single_user),
        json_member("is_trustworthy", &DatabaseFacts::is_trustworthy),
        json_member("has_valid_owner", &DatabaseFacts::has_valid_owner),
        json_member("bound_services", &DatabaseFacts::bound_services),
        json_member("routes", &DatabaseFacts::routes), json_member("services", &DatabaseFacts::services));
    return std::tuple_cat(facts, doubts);
}

auto json_members(ServerFacts const&) {
    return std::tuple(
        json_member("server_name", &ServerFacts::server_name), json_member("hosts", &ServerFacts::hosts),
        json_member("listeners", &ServerFacts::listeners), json_member("version", &ServerFacts::version),
        json_member("is_managed_instance", &ServerFacts::is_managed_instance),
        json_member("login_sees_everything", &ServerFacts::login_sees_everything),
        json_member("unnamed_scripts", &ServerFacts::unnamed_scripts),
        json_member("reconnecting_scripts", &ServerFacts::reconnecting_scripts),
        json_member("describing_files", &ServerFacts::describing_files),
        json_member("merged_names", &ServerFacts::merged_names),
        json_member("namesakes", &ServerFacts::namesakes),
        json_member("is_provisional", &ServerFacts::is_provisional),
        json_member("listener_groups", &ServerFacts::listener_groups),
        json_member("exported_at", &ServerFacts::exported_at),
        json_member("has_older_parts", &ServerFacts::has_older_parts),
        json_member("are_queues_empty", &ServerFacts::are_queues_empty),
        json_member("describes_services", &ServerFacts::describes_services),
        json_member("endpoint", &ServerFacts::endpoint), json_member("databases", &ServerFacts::databases));
}

auto json_members(DialogFacts const&) {
    return std::tuple(json_member("source", &DialogFacts::source), json_member("count", &DialogFacts::count),
                      json_member("contract", &DialogFacts::contract),
                      json_member("is_encrypted", &DialogFacts::is_encrypted),
                      json_member("notification", &DialogFacts::notification),
                      json_member("enqueue_time", &DialogFacts::enqueue_time),
                      json_member("newest_enqueue_time", &DialogFacts::newest_enqueue_time),
                      json_member("exported_at", &DialogFacts::exported_at),
                      json_member("is_after_export", &DialogFacts::is_after_export),
                      json_member("doubt", &DialogFacts::doubt),
                      json_member("identifier_database", &DialogFacts::identifier_database));
}

// The JSON names of enumerators, in declaration order.

auto json_names(EndpointState) { return std::array{"started", "stopped", "disabled"}; }
auto json_names(MessageForwarding) { return std::array{"disabled", "enabled"}; }
auto json_names(Broker) { return std::array{"disabled", "enabled"}; }
auto json_names(ReplicaRole) {
    return std::array{"principal", "mirror", "primary", "secondary", "resolving"};
}
auto json_names(MessageSource) {
    return std::array{"question", "dialog", "event_notification", "transmission_queue"};
}

// A fact in doubt is absent from its own member, so that every fact that is present has a value. Its
// statement goes under the same name in this member.
constexpr auto doubts_member = "doubts";

template <typename T>
constexpr bool can_be_doubted =
    std::is_same_v<T, EndpointFacts> || std::is_same_v<T, ServiceFacts> || std::is_same_v<T, DatabaseFacts>;

struct FactWriter {
    template <typename T>
    static OrderedJson write(T const& value) {
        if constexpr (std::is_enum_v<T>)
            return json_names(value)[static_cast<std::size_t>(value)];
        else if constexpr (std::is_aggregate_v<T>)
            return write_struct(value);
        else
            return value;
    }

    static OrderedJson write(UtcTime const& time) { return time.text(); }

    static OrderedJson write(Doubt const& doubt) {
        if (doubt.effect() == Effect::listed) return write(doubt.place);
        OrderedJson result = {{"reason", reason_entry(doubt.reason).id}};
        if (doubt.place != Place{}) result["place"] = write(doubt.place);
        result["statement"] = summary(doubt);
        return result;
    }

    static void write_member(OrderedJson& object, char const* name, ObjectDoubts const& doubts) {
        auto const& member = doubt_member(name);
        if (auto const& named = doubts.of(member.object, member.reason); !named.empty())
            object[name] = member.object == Object::identifier ? write(named.begin()->second) : write(named);
    }

    template <typename T>
    static OrderedJson write(std::optional<T> const& value) {
        return write(*value);
    }

    template <typename T>
    static OrderedJson write(Known<T> const& known) {
        OrderedJson result;
        result["value"] = write(known.value);
        if (known.place != Place{}) result["place"] = write(known.place);
        return result;
    }

    // Appends, because inserting into an ordered object takes linear time.
    template <typename T>
    static OrderedJson write(ByName<T> const& values) {
        OrderedJson::object_t result;
        result.reserve(values.size());
        for (auto const& [name, value] : values) result.emplace_back(name, write(value));
        return result;
    }

    template <typename T>
    static void write_member(OrderedJson& object, char const* name, T const& value) {
        object[name] = write(value);
    }

    template <typename T>
    static void write_member(OrderedJson& object, char const* name, Fact<T> const& fact) {
        if (fact)
            object[name] = write(*fact);
        else
            object[doubts_member][name] = write(*fact.doubt());
    }

    template <typename T>
    static OrderedJson write_struct(T const& value) {
        T const defaults{};
        auto result = OrderedJson::object();
        auto const add = [&](auto member) {
            if (value.*member.second != defaults.*member.second)
                write_member(result, member.first, value.*member.second);
        };
        std::apply([&](auto... members) { (add(members), ...); }, json_members(value));
        return result;
    }
};

struct FactReader {
    template <typename T>
    using As = std::type_identity<T>;

    template <typename T>
    static Expected<T> read(Json const& json) {
        return read_as(As<T>(), json);
    }

    static tl::unexpected<Error> mismatch(std::string_view expected, Json const& json) {
        return tl::unexpected(Error{"", expected_but_found(expected, json)});
    }

    static Expected<std::string> read_as(As<std::string>, Json const& json) { return read_string(json); }
    static Expected<std::uint64_t> read_as(As<std::uint64_t>, Json const& json) {
        return read_count_from_one(json);
    }

    static Expected<bool> read_as(As<bool>, Json const& json) {
        if (!json.is_boolean()) return mismatch("true or false", json);
        return json.get<bool>();
    }

    static Expected<UtcTime> read_as(As<UtcTime>, Json const& json) {
        auto const time = json.is_string() ? UtcTime::parse(json.get<std::string>()) : std::nullopt;
        if (!time) return mismatch("a time like 2026-01-01T00:00:00Z", json);
        return *time;
    }

    static Expected<int> read_as(As<int>, Json const& json) {
        if (!json.is_number_integer() || json.get<std::uint64_t>() > 65535)
            return mismatch("a port number", json);
        return json.get<int>();
    }

    static Expected<std::vector<std::string>> read_as(As<std::vector<std::string>>, Json const& json) {
        if (!json.is_array()) return mismatch("an array", json);
        std::vector<std::string> result;
        for (auto const& element : json) {
            auto text = read_string(element);
            if (!text) return tl::unexpected(below(fmt::format("/{}", result.size()), text.error()));
            result.push_back(std::move(*text));
        }
        return result;
    }

    static Expected<DoubtReason> read_as(As<DoubtReason>, Json const& json) {
        auto const reason = json.is_string() ? reason_with_id(json.get<std::string>()) : std::nullopt;
        if (!reason || !Doubt{.reason = *reason}.is_about_statement())
            return mismatch("the id of a reason", json);
        return *reason;
    }

    static Expected<Doubt> read_as(As<Doubt>, Json const& json) {
        ObjectReader reader(json, {"reason", "place", "statement"});
        Doubt result;
        read_member(reader, "reason", result.reason);
        read_member(reader, "place", result.place);
        read_member(reader, "statement", result.subject);
        if (reader.fault()) return tl::unexpected(*reader.fault());
        if (result.reason != DoubtReason::statement_not_evaluated) result.subject.clear();
        if (reader.find("reason") == nullptr) restore_reason(result);
        return result;
    }

    static void read_member(ObjectReader& reader, std::string_view name, ObjectDoubts& target) {
        auto const& member = doubt_member(name);
        ByName<Place> places;
        ByName<Doubt> doubts;
        if (member.reason != ObjectDoubts::affects_results)
            read_member(reader, name, places);
        else if (member.object != Object::identifier)
            read_member(reader, name, doubts);
        else if (auto const doubt = reader.made(name, reader.find(name), read<Doubt>))
            doubts.emplace(any_name, *doubt);
        for (auto const& [key, place] : places) target.add(member.object, key, {place, key, member.reason});
        for (auto const& [key, doubt] : doubts) target.add(member.object, key, doubt);
    }

    template <typename T>
    static Expected<Known<T>> read_as(As<Known<T>>, Json const& json) {
        ObjectReader reader(json, {"value", "place"});
        Known<T> result;
        reader.require("value");
        read_member(reader, "value", result.value);
        read_member(reader, "place", result.place);
        if (reader.fault()) return tl::unexpected(*reader.fault());
        return result;
    }

    template <typename T>
    static Expected<ByName<T>> read_as(As<ByName<T>>, Json const& json) {
        if (!json.is_object()) return mismatch("an object", json);
        ByName<T> result;
        for (auto const& item : json.items()) {
            auto value = read<T>(item.value());
            if (!value) return tl::unexpected(below(pointer_token(item.key()), value.error()));
            result.emplace(item.key(), std::move(*value));
        }
        return result;
    }

    template <typename T>
    static Expected<T> read_as(As<T>, Json const& json) {
        if constexpr (std::is_enum_v<T>)
            return read_enum<T>(json);
        else
            return std::apply([&](auto... members) { return read_struct<T>(json, members...); },
                              json_members(T{}));
    }

    template <typename T>
    static Expected<T> read_enum(Json const& json) {
        auto const names = json_names(T{});
        for (std::size_t i = 0; i < names.size(); ++i)
            if (json == names[i]) return static_cast<T>(i);
        return mismatch(fmt::format("one of {}", fmt::join(names, ", ")), json);
    }

    template <typename T, typename... Members>
    static Expected<T> read_struct(Json const& json, Members... members) {
        auto reader = can_be_doubted<T> ? ObjectReader(json, {members.first..., doubts_member})
                                        : ObjectReader(json, {members.first...});
        T result;
        (read_member(reader, members.first, result.*members.second), ...);
        ByName<Doubt> doubts;
        if constexpr (can_be_doubted<T>) {
            read_member(reader, doubts_member, doubts);
            (take_doubt(doubts, members.first, result.*members.second), ...);
        }
        if (!doubts.empty())
            reader.fail(
                {pointer_token(doubts_member) + pointer_token(doubts.begin()->first), "no such fact"});
        if (reader.fault()) return tl::unexpected(*reader.fault());
        return result;
    }

    template <typename T>
    static void read_member(ObjectReader& reader, std::string_view name, T& target) {
        if (auto value = reader.made(name, reader.find(name), read<T>)) target = std::move(*value);
    }

    template <typename T>
    static void read_member(ObjectReader& reader, std::string_view name, std::optional<T>& target) {
        target = reader.made(name, reader.find(name), read<T>);
    }

    template <typename T>
    static void read_member(ObjectReader& reader, std::string_view name, Fact<T>& target) {
        target = reader.made(name, reader.find(name), read<Known<T>>);
    }

    template <typename T>
    static void take_doubt(ByName<Doubt>& doubts, char const* name, Fact<T>& fact) {
        if (auto const found = doubts.extract(name)) fact.put_in_doubt(found.mapped());
    }

    template <typename T>
    static void take_doubt(ByName<Doubt>&, char const*, T&) {}
};

}  // namespace

OrderedJson write_facts(ServerFacts const& facts) { return FactWriter::write(facts); }
OrderedJson write_facts(DialogFacts const& facts) { return FactWriter::write(facts); }
Expected<ServerFacts> read_server_facts(Json const& value) { return FactReader::read<ServerFacts>(value); }
Expected<DialogFacts> read_dialog_facts(Json const& value) { return FactReader::read<DialogFacts>(value); }

Expected<std::uint64_t> read_count_from_one(Json const& value) {
    constexpr std::uint64_t greatest = 9007199254740991;  // the largest that every JSON parser keeps exact
    if (value.is_number_unsigned()) {
        auto const count = value.get<std::uint64_t>();
        if (count >= 1 && count <= greatest) return count;
    }
    return FactReader::mismatch("a whole number from 1", value);
}

}  // namespace ssbroute::formats
