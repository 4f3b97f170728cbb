#include "formats/json/timelines/timeline_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "formats/json/object_reader.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::formats {
namespace {

using namespace delivery;

tl::unexpected<Error> expected(std::string_view what, Json const& found) {
    return tl::unexpected(Error{"", expected_but_found(what, found)});
}

Expected<std::int64_t> read_integer(Json const& value, std::int64_t least, std::int64_t most) {
    bool const fits =
        value.is_number_integer() && !(value.is_number_unsigned() && value.get<std::uint64_t>() > INT64_MAX);
    if (fits && value.get<std::int64_t>() >= least && value.get<std::int64_t>() <= most)
        return value.get<std::int64_t>();
    return expected(fmt::format("an integer from {} to {}", least, most), value);
}

constexpr std::int64_t longest = 2147483647;  // BEGIN DIALOG, LIFETIME: an int

Expected<Seconds> read_seconds(Json const& value) { return read_integer(value, 1, longest); }

Expected<Acknowledgements> read_acknowledgements(Json const& value) {
    if (value == "at-once") return Acknowledgements::at_once;
    if (value == "by-event") return Acknowledgements::by_event;
    return expected("at-once or by-event", value);
}

Expected<MirrorRole> read_role(Json const& value) {
    if (value == "principal") return MirrorRole::principal;
    if (value == "mirror") return MirrorRole::mirror;
    return expected("principal or mirror", value);
}

Expected<SentBy> read_side(Json const& value) {
    if (value == "initiator") return SentBy::initiator;
    if (value == "target") return SentBy::target;
    return expected("initiator or target", value);
}

// The name of a database, or what is to be said of it beside that.
Expected<MirroredDatabase> read_mirrored_database(Json const& value) {
    if (value.is_string()) return MirroredDatabase{value.get<std::string>()};
    ObjectReader reader(value, {"name", "mirror_role", "listener"});
    MirroredDatabase database{reader.required_text("name")};
    database.role = reader.made("mirror_role", reader.find("mirror_role"), read_role);
    if (auto listener = reader.text("listener")) {
        database.listener = Address(std::move(*listener));
        if (!database.listener->is_network() || !database.listener->is_well_formed())
            reader.fail({"/listener", "expected an address like TCP://listener.example:4022"});
    }
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return database;
}

Expected<InstanceSetup> read_setup(Json const& value) {
    ObjectReader reader(value, {"name", "instance", "mirror_role", "mirrored_databases"});
    auto name = reader.required_text("name");
    auto instance = reader.made("instance", reader.require("instance"), read_instance);
    auto const role =
        reader.made("mirror_role", reader.find("mirror_role"), read_role).value_or(MirrorRole::none);
    auto mirrored =
        reader.list("mirrored_databases", reader.find("mirrored_databases"), read_mirrored_database);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return InstanceSetup{std::move(name), std::move(*instance), role, std::move(mirrored)};
}

// The names that events and conversations use, with their places.
struct Names {
    std::unordered_map<std::string, std::size_t> instances;
    std::unordered_map<std::string, std::size_t> conversations;

    [[nodiscard]] Expected<InstanceNumber> instance(Json const& value) const {
        return find(value, instances, "the name of an instance of the timeline");
    }
    [[nodiscard]] Expected<std::size_t> conversation(Json const& value) const {
        return find(value, conversations, "the id of a conversation of the timeline");
    }

private:
    static Expected<std::size_t> find(Json const& value,
                                      std::unordered_map<std::string, std::size_t> const& places,
                                      std::string_view what) {
        if (value.is_string())
            if (auto const found = places.find(value.get_ref<std::string const&>()); found != places.end())
                return found->second;
        return expected(what, value);
    }
};

// Reads the members of one event or conversation.
class NamesReader : public ObjectReader {
public:
    NamesReader(Json const& value, std::initializer_list<std::string_view> known, Names const& names)
        : ObjectReader(value, known), names_(names) {}

    InstanceNumber instance(std::string_view name = "instance") {
        return made(name, require(name), [&](Json const& one) { return names_.instance(one); }).value_or(0);
    }
    std::size_t conversation() {
        return made("conversation", require("conversation"),
                    [&](Json const& one) { return names_.conversation(one); })
            .value_or(0);
    }
    Endpoint endpoint() { return {instance(), required_text("database")}; }
    std::optional<Endpoint> endpoint_at(std::string_view name) {
        return made(name, find(name), [&](Json const& one) -> Expected<Endpoint> {
            NamesReader reader(one, {"instance", "database"}, names_);
            auto place = reader.endpoint();
            if (reader.fault()) return tl::unexpected(*reader.fault());
            return place;
        });
    }

private:
    Names const& names_;
};

Expected<Conversation> read_conversation(Json const& value, Names const& names) {
    NamesReader reader(value,
                       {"id", "instance", "database", "from_service_name", "to_service_name",
                        "to_broker_instance", "lifetime_seconds"},
                       names);
    Conversation conversation{reader.required_text("id"), reader.endpoint(),
                              ServiceName(reader.required_text("from_service_name")),
                              ServiceName(reader.required_text("to_service_name"))};
    if (auto identifier = reader.text("to_broker_instance"))
        conversation.to_broker_instance = BrokerIdentifier(std::move(*identifier));
    conversation.lifetime = reader.made("lifetime_seconds", reader.find("lifetime_seconds"), read_seconds);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return conversation;
}

// One kind of event: its word, its members beside `at` and `event`, and how it is made of them.
struct EventReader {
    std::string_view word;
    std::initializer_list<std::string_view> members;
    EventKind (*make)(NamesReader& reader);
};

EventKind make_send(NamesReader& reader) {
    SendMessage send{reader.required_text("message"), reader.conversation()};
    send.sent_by = reader.made("sent_by", reader.find("sent_by"), read_side).value_or(SentBy::initiator);
    send.from = reader.endpoint_at("from");
    auto const many = [](Json const& one) { return read_integer(one, 1, 1'000'000'000); };
    if (auto const count = reader.made("count", reader.find("count"), many))
        send.count = static_cast<std::uint64_t>(*count);
    if (send.from && send.sent_by == SentBy::initiator && !reader.fault())
        reader.fail({"/from", "not allowed when the initiator sends"});
    return send;
}

template <typename Kind>
EventKind make_with_route(NamesReader& reader) {
    auto table = reader.endpoint();
    auto route = reader.made("route", reader.require("route"), read_route);
    if (!route) return Advance{};
    return Kind{std::move(table), std::move(*route)};
}

template <Reach reach>
EventKind make_instance_reach(NamesReader& reader) {
    return InstanceReach{reader.instance(), reach};
}

template <Reach reach>
EventKind make_link_reach(NamesReader& reader) {
    return LinkReach{reader.instance("from"), reader.instance("to"), reach};
}

template <Broker broker>
EventKind make_broker(NamesReader& reader) {
    return BrokerChanged{reader.endpoint(), broker};
}

EventReader const event_readers[] = {
    {"send", {"message", "conversation", "sent_by", "from", "count"}, make_send},
    {"advance", {}, [](NamesReader&) -> EventKind { return Advance{}; }},
    {"route-created", {"instance", "database", "route"}, make_with_route<RouteCreated>},
    {"route-altered", {"instance", "database", "route"}, make_with_route<RouteAltered>},
    {"route-dropped",
     {"instance", "database", "name"},
     [](NamesReader& reader) -> EventKind {
         return RouteDropped{reader.endpoint(), reader.required_text("name")};
     }},
    {"acknowledge",
     {"message", "by"},
     [](NamesReader& reader) -> EventKind {
         return Acknowledge{reader.required_text("message"), reader.endpoint_at("by")};
     }},
    {"request-ended",
     {"instance", "service"},
     [](NamesReader& reader) -> EventKind {
         return RequestEnded{reader.instance(), ServiceName(reader.required_text("service"))};
     }},
    {"instance-down", {"instance"}, make_instance_reach<Reach::down>},
    {"instance-up", {"instance"}, make_instance_reach<Reach::up>},
    {"link-down", {"from", "to"}, make_link_reach<Reach::down>},
    {"link-up", {"from", "to"}, make_link_reach<Reach::up>},
    {"mirror-role",
     {"instance", "role", "database"},
     [](NamesReader& reader) -> EventKind {
         return RoleChanged{reader.instance(),
                            reader.made("role", reader.require("role"), read_role).value_or(MirrorRole::none),
                            reader.text("database")};
     }},
    {"broker-disabled", {"instance", "database"}, make_broker<Broker::disabled>},
    {"broker-enabled", {"instance", "database"}, make_broker<Broker::enabled>},
    {"identifier-changed",
     {"instance", "database", "service_broker_guid"},
     [](NamesReader& reader) -> EventKind {
         auto place = reader.endpoint();
         auto guid = reader.made("service_broker_guid", reader.require("service_broker_guid"), read_guid);
         if (!guid) return Advance{};
         return IdentifierChanged{std::move(place), std::move(*guid)};
     }},
    {"database-moved",
     {"instance", "database", "to"},
     [](NamesReader& reader) -> EventKind {
         return DatabaseMoved{reader.endpoint(), reader.instance("to")};
     }},
};

Expected<EventReader const*> read_event_word(Json const& value) {
    for (auto const& one : event_readers)
        if (value == one.word) return &one;
    return expected("an event type such as send or route-created", value);
}

// Every member that some event has. Which of them this event may have is looked at once its word is known.
std::initializer_list<std::string_view> const any_member = {
    "at",       "event", "message", "conversation", "sent_by", "from", "count", "instance",
    "database", "name",  "by",      "service",      "route",   "to",   "role",  "service_broker_guid"};

Expected<Event> read_event(Json const& value, Names const& names) {
    NamesReader reader(value, any_member, names);
    auto const* at_member = reader.require("at");
    auto const at = reader.made("at", at_member, read_time);
    auto const word = reader.made("event", reader.require("event"), read_event_word);
    if (reader.fault()) return tl::unexpected(*reader.fault());

    auto const& kind = **word;
    for (auto const& [name, member] : value.items()) {
        bool const belongs = name == "at" || name == "event" ||
                             std::find(kind.members.begin(), kind.members.end(), name) != kind.members.end();
        if (!belongs)
            return tl::unexpected(
                Error{pointer_token(name), fmt::format("not allowed in the event {}", kind.word)});
    }
    auto made = kind.make(reader);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return Event{*at, std::move(made)};
}

}  // namespace

Expected<Parameters> read_parameters(Json const& value) {
    ObjectReader reader(value, {"match_again_after", "resend_after", "forward_limit", "acknowledgements"});
    Parameters parameters;
    parameters.match_again_after =
        reader.made("match_again_after", reader.find("match_again_after"), read_seconds)
            .value_or(parameters.match_again_after);
    if (auto const* resend = reader.find("resend_after"))
        parameters.resend_after = reader.list("resend_after", resend, read_seconds);
    auto const limit = [](Json const& one) { return read_integer(one, 0, 255); };
    if (auto const found = reader.made("forward_limit", reader.find("forward_limit"), limit))
        parameters.forward_limit = static_cast<std::uint32_t>(*found);
    parameters.acknowledgements =
        reader.made("acknowledgements", reader.find("acknowledgements"), read_acknowledgements)
            .value_or(parameters.acknowledgements);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return parameters;
}

Expected<Timeline> read_timeline(Json const& value) {
    ObjectReader reader(value, {"start", "parameters", "instances", "conversations", "events"});
    auto const start = reader.made("start", reader.require("start"), read_time);
    auto parameters = reader.made("parameters", reader.find("parameters"), read_parameters);
    auto instances = reader.list("instances", reader.require("instances"), read_setup);
    if (!reader.fault() && instances.empty())
        reader.fail({"/instances", "expected at least one instance, found none"});
    Names names;
    for (std::size_t i = 0; i < instances.size(); ++i) names.instances.emplace(instances[i].name, i);
    std::vector<Conversation> conversations;
    if (!reader.fault())
        conversations = reader.list("conversations", reader.find("conversations"),
                                    [&](Json const& one) { return read_conversation(one, names); });
    for (std::size_t i = 0; i < conversations.size(); ++i)
        names.conversations.emplace(conversations[i].id, i);
    std::vector<Event> events;
    auto const* events_member = reader.require("events");
    if (!reader.fault())
        events =
            reader.list("events", events_member, [&](Json const& one) { return read_event(one, names); });
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return Timeline::create({*start, parameters.value_or(Parameters{}), std::move(instances),
                             std::move(conversations), std::move(events)});
}

}  // namespace ssbroute::formats
