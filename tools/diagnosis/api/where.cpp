#include "diagnosis/api/where.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

#include "api/options.hpp"
#include "conformance/verdicts/profile.hpp"
#include "diagnosis/api/diagnosis_json.hpp"
#include "diagnosis/api/hop_decision.hpp"
#include "diagnosis/api/imported_estate.hpp"
#include "diagnosis/diagnose.hpp"
#include "diagnosis/map/map_formats.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "formats/json/scenario_json.hpp"
#include "formats/picture/format.hpp"

namespace ssbroute::api {
namespace {

using formats::Json;
using formats::ObjectReader;
using formats::OrderedJson;

// --- options ---

struct HopIndex {
    std::uint32_t answer = 0;
    std::uint32_t hop = 0;
};

struct WhereOptions {
    formats::ImportOptions import;
    std::vector<diagnosis::Alias> aliases;
    diagnosis::Question question;
    Profile profile;
    bool is_distinct = false;
    bool asks_for_servers = false;
    std::optional<picture::Format> map;
    std::optional<std::size_t> map_group;
    std::optional<HopIndex> decision;
};

Expected<HopIndex> read_hop_index(Json const& value) {
    ObjectReader reader(value, {"answer", "hop"});
    HopIndex const index{reader.made("answer", reader.require("answer"), read_index).value_or(0),
                         reader.made("hop", reader.require("hop"), read_index).value_or(0)};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return index;
}

Expected<SentBy> read_sender(Json const& value) {
    if (value == "initiator") return SentBy::initiator;
    if (value == "target") return SentBy::target;
    return tl::unexpected(Error{"", formats::expected_but_found("initiator or target", value)});
}

diagnosis::Question read_question(ObjectReader& reader) {
    diagnosis::Question question{.prefers_known_senders = reader.flag("known_senders", false),
                                 .after_fixes = reader.flag("after_fixes", false)};
    auto const to = reader.text("to");
    Message message{.origin_database = reader.text("from"), .to_service_name = ServiceName(to.value_or(""))};
    if (auto const identifier = reader.text("identifier"))
        message.to_broker_instance = BrokerIdentifier(*identifier);
    message.sent_by = reader.made("sent_by", reader.find("sent_by"), read_sender).value_or(SentBy::initiator);
    if (auto const service = reader.text("from_service")) question.from_service = ServiceName(*service);
    if (to) question.message = std::move(message);
    return question;
}

Profile read_readings(ObjectReader& reader) {
    auto const chosen = reader.made("readings", reader.find("readings"), conformance::read_profile_answers);
    return chosen ? conformance::profile_of(chosen->answers) : Profile();
}

Expected<WhereOptions> read_where_options(std::string_view text) {
    auto const value = parse_options(text);
    if (!value) return tl::unexpected(value.error());
    ObjectReader reader(
        *value, {"now", "database", "variables", "lenient", "database_for", "aliases", "to", "from",
                 "from_service", "identifier", "sent_by", "after_fixes", "distinct", "map", "map_group",
                 "decision", "readings", "ask_for_servers", "known_senders"});
    WhereOptions options{read_diagnosis_options(reader),
                         read_aliases(reader),
                         read_question(reader),
                         read_readings(reader),
                         reader.flag("distinct", false),
                         reader.flag("ask_for_servers", false),
                         reader.made("map", reader.find("map"), read_picture_format),
                         reader.made("map_group", reader.find("map_group"), read_index),
                         reader.made("decision", reader.find("decision"), read_hop_index)};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return options;
}

// --- the result ---

// Lists the known services, each with a default sender: a database that has a route to the service, or else
// the database that hosts it.
OrderedJson write_services(formats::Import const& import) {
    std::map<std::string, std::string> senders;
    for (auto const& server : import.instances)
        for (auto const& database : server.instance.databases()) {
            for (auto const& service : database.services)
                if (!is_built_in(service)) senders.try_emplace(service.text(), database.name);
            for (auto const* route : database.routes.as_given())
                if (route->remote_service_name && database.name != "msdb")
                    senders[route->remote_service_name->text()] = database.name;
        }
    auto services = OrderedJson::array();
    for (auto const& [service, database] : senders)
        services.push_back({{"name", service}, {"database", database}});
    return services;
}

OrderedJson write_inventory(formats::Import const& import) {
    OrderedJson value = {{"files", write_files(import)},
                         {"reported", OrderedJson::array()},
                         {"services", write_services(import)}};
    for (auto const& one : import.reported) value["reported"].push_back(formats::write_reported(one));
    if (!import.server_question.files.empty())
        value["server_question"] = write_server_question(import.server_question);
    return value;
}

OrderedJson write_servers(diagnosis::Estate const& estate) {
    auto servers = OrderedJson::array();
    for (diagnosis::ServerId id = 0; id < estate.size(); ++id) {
        auto const& server = estate.server(id);
        servers.push_back({{"name", server.name}, {"connection_name", server.connection_name()}});
    }
    return servers;
}

OrderedJson write_unknown_hosts(diagnosis::Diagnosis const& found) {
    std::map<std::string, std::string> hosts;
    auto const add = [&](std::string const& address) {
        hosts[address] = diagnosis::host_and_port(address).host;
    };
    for (auto const& answer : found.answers)
        for (auto const& one : answer.diagnostics)
            if (!one.unknown_address.empty()) add(one.unknown_address);
    // A message that is blocked before it leaves can have a fix that depends on such a route.
    auto const& estate = found.estate;
    for (diagnosis::ServerId id = 0; id < estate.size(); ++id)
        for (auto const& database : estate.server(id).instance.databases())
            for (auto const* route : database.routes.as_given())
                if (auto const& address = route->address; address.is_network() && address.is_well_formed() &&
                                                          estate.index().hosts.resolve(id, address).empty())
                    add(address.text());
    return hosts;
}

Expected<OrderedJson> write_decision(diagnosis::Diagnosis const& found, HopIndex index) {
    if (index.answer >= found.answers.size() || index.hop >= found.answers[index.answer].path.size())
        return tl::unexpected(Error{"/decision", "there is no such hop"});
    auto const& hop = found.answers[index.answer].path[index.hop];
    return decision_at(found.estate, hop).map([&](HopDecision const& decision) {
        return OrderedJson{{"server", hop.server},
                           {"scenario", formats::write_scenario(decision.scenario)},
                           {"picks", decision.picks}};
    });
}

Expected<OrderedJson> write_where(diagnosis::Diagnosis found, WhereOptions const& options) {
    for (auto const& answer : found.answers)
        if (answer.error) return tl::unexpected(*answer.error);
    if (options.map_group && *options.map_group >= found.groups.size())
        return tl::unexpected(Error{"/map_group", "there is no such group"});
    if (options.is_distinct) {
        found.order.resize(found.answers.size());
        std::iota(found.order.begin(), found.order.end(), std::size_t{0});
    }
    auto value = write_diagnosis(found);
    value["now"] = found.estate.now().text();
    value["servers"] = write_servers(found.estate);
    value["unknown_hosts"] = write_unknown_hosts(found);
    if (options.map) value["map"] = picture::render(picture::map_of(found, options.map_group), *options.map);
    if (options.decision) {
        auto decision = write_decision(found, *options.decision);
        if (!decision) return decision;
        value["decision"] = std::move(*decision);
    }
    return value;
}

}  // namespace

Expected<std::string> where(Input const& input, std::string_view options) {
    auto const read = read_where_options(options);
    if (!read) return tl::unexpected(read.error());
    auto import = import_input(input, with_aliases(read->import, read->aliases));
    if (!import && read->asks_for_servers && !import.error().question.files.empty())
        return formats::to_line(
            OrderedJson{{"server_question", write_server_question(import.error().question)}});
    if (!import) return tl::unexpected<Error>(std::move(import.error()));
    auto const inventory = write_inventory(*import);
    return estate_of(std::move(*import), read->aliases, read->import.now, {}, read->profile)
        .and_then([&](diagnosis::Estate const& estate) {
            auto question = read->question;
            if (question.message && question.message->origin_database)
                question.message->origin_database =
                    imported_origin(estate, *question.message->origin_database);
            return diagnosis::diagnose(estate, question);
        })
        .and_then([&](diagnosis::Diagnosis found) { return write_where(std::move(found), *read); })
        .map([&](OrderedJson value) {
            value.update(inventory);
            return formats::to_line(value);
        });
}

}  // namespace ssbroute::api
