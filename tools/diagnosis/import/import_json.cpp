#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <set>
#include <unordered_map>
#include <utility>

#include "diagnosis/import/facts_json.hpp"
#include "diagnosis/import/import.hpp"
#include "diagnosis/import/migration.hpp"
#include "diagnosis/model/instance_parts.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/json/scenario_json.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

constexpr int import_format = 1;

Expected<DoubtReason> read_assumption_id(Json const& value) {
    auto const reason = value.is_string() ? reason_with_id(value.get<std::string>()) : std::nullopt;
    if (reason == DoubtReason::statement_not_evaluated ||
        (reason && reason_entry(*reason).effect == Effect::listed))
        return *reason;
    return tl::unexpected(Error{"", expected_but_found("the id of an assumption", value)});
}

Expected<Doubt> read_assumption(Json const& value) {
    ObjectReader reader(value, {"id", "database", "message"});
    auto const reason = reader.made("id", reader.require("id"), read_assumption_id);
    auto database = reader.text("database").value_or("");
    auto text = reader.required_text("message");
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return Doubt{
        .subject = std::move(text), .reason = *reason, .database = std::move(database), .is_verbatim = true};
}

Expected<ServiceOfDatabase> read_service_of_database(Json const& value) {
    ObjectReader reader(value, {"database", "service"});
    ServiceOfDatabase result{reader.required_text("database"), reader.required_text("service")};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return result;
}

Expected<ImportedInstance> read_imported_instance(Json const& value) {
    ObjectReader reader(value, {"name", "instance", "assumptions", "services_without_contract", "facts"});
    auto name = reader.required_text("name");
    auto instance = reader.made("instance", reader.require("instance"), read_instance);
    Background background{
        reader.list("assumptions", reader.find("assumptions"), read_assumption),
        reader.list("services_without_contract", reader.find("services_without_contract"),
                    read_service_of_database),
        reader.made("facts", reader.find("facts"), read_server_facts).value_or(ServerFacts{})};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return ImportedInstance{std::move(name), std::move(*instance), std::move(background)};
}

OrderedJson write_imported_instance(ImportedInstance const& one) {
    OrderedJson value = {{"name", one.name}, {"instance", write_instance(one.instance)}};
    for (auto const& assumption : one.background.assumptions)
        value["assumptions"].push_back(write_assumption(assumption));
    for (auto const& [database, service] : one.background.services_without_contract)
        value["services_without_contract"].push_back(
            OrderedJson{{"database", database}, {"service", service}});
    if (auto facts = write_facts(one.background.facts); !facts.empty()) value["facts"] = std::move(facts);
    return value;
}

// A message, and the instance that it says it is in.
struct PlacedMessage {
    std::optional<std::string> instance;
    ImportedMessage message;
};

Expected<PlacedMessage> read_imported_message(Json const& value) {
    ObjectReader reader(value,
                        {"instance", "origin_database", "sent_by", "to_service_name", "to_broker_instance",
                         "conversation_begun_at", "transmission_status", "from_service_name", "dialog"});
    auto instance = reader.text("instance");
    auto from = reader.text("from_service_name");
    auto status = reader.text("transmission_status");
    auto dialog = reader.made("dialog", reader.find("dialog"), read_dialog_facts);
    if (reader.fault()) return tl::unexpected(*reader.fault());

    auto its_own = value;
    its_own.erase("instance");
    its_own.erase("dialog");
    its_own.erase("transmission_status");
    its_own.erase("from_service_name");
    auto message = read_message(its_own);
    if (!message) return tl::unexpected(std::move(message.error()));
    ImportedMessage imported{"", std::move(*message), std::move(status)};
    if (from) imported.from_service_name = ServiceName(std::move(*from));
    if (dialog) imported.dialog = std::move(*dialog);
    return PlacedMessage{std::move(instance), std::move(imported)};
}

Expected<Severity> read_severity(Json const& value) {
    for (auto const severity : {Severity::note, Severity::warning, Severity::error})
        if (value == std::string(name(severity))) return severity;
    return tl::unexpected(Error{"", expected_but_found("note, warning or error", value)});
}

Expected<Reported> read_reported(Json const& value) {
    ObjectReader reader(value, {"file", "line", "column", "severity", "message", "is_certain", "is_omission",
                                "is_advisory", "is_dialog"});
    Reported reported;
    reported.place.file = reader.required_text("file");
    reported.place.line = reader.made("line", reader.require("line"), read_count_from_one).value_or(1);
    reported.place.column = reader.made("column", reader.require("column"), read_count_from_one).value_or(1);
    reported.severity =
        reader.made("severity", reader.require("severity"), read_severity).value_or(Severity::error);
    reported.message = reader.required_text("message");
    if (!reader.flag("is_certain", true)) reported.certainty = Certainty::assumed;
    reported.is_advisory = reader.flag("is_advisory", false);
    reported.is_omission = reader.flag("is_omission", false);
    if (reader.flag("is_dialog", false)) reported.kind = RemarkKind::dialog_not_evaluated;
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return reported;
}

// What only the whole shows: instances that are given twice, messages that are nowhere.
std::optional<Error> put_together(Import& import, std::vector<PlacedMessage> messages) {
    if (import.instances.empty()) return Error{"/instances", "expected at least one instance, found none"};
    std::unordered_map<std::string, ImportedInstance const*> instances;
    for (std::size_t i = 0; i < import.instances.size(); ++i) {
        auto const& one = import.instances[i];
        if (!instances.emplace(ascii::lower(one.name), &one).second)
            return Error{fmt::format("/instances/{}/name", i),
                         fmt::format("duplicate instance name '{}'", one.name)};
    }
    for (std::size_t i = 0; i < messages.size(); ++i) {
        auto& [wanted, message] = messages[i];
        auto const found = instances.find(ascii::lower(wanted.value_or(import.instances.front().name)));
        if (found == instances.end())
            return Error{fmt::format("/messages/{}/instance", i),
                         fmt::format("expected the name of an instance, found '{}'", *wanted)};
        message.instance = found->second->name;
        auto const& origin = message.message.origin_database;
        if (origin && found->second->instance.database(*origin) == nullptr)
            return Error{fmt::format("/messages/{}/origin_database", i),
                         fmt::format("expected the name of a database of '{}', found '{}'", message.instance,
                                     *origin)};
        import.messages.push_back(std::move(message));
    }
    return std::nullopt;
}

OrderedJson write_imported_message(ImportedMessage const& message) {
    OrderedJson value = {{"instance", message.instance}};
    value.update(write_message(message.message));
    if (message.from_service_name) value["from_service_name"] = message.from_service_name->text();
    if (message.transmission_status) value["transmission_status"] = *message.transmission_status;
    if (auto dialog = write_facts(message.dialog); !dialog.empty()) value["dialog"] = std::move(dialog);
    return value;
}

void mark_placeholders(std::set<std::string> const& placeholders, Import& import) {
    if (placeholders.empty()) return;
    auto const mark = [&](std::optional<BrokerIdentifier>& one) {
        if (one && one->is_guid() && placeholders.contains(one->text()))
            one = BrokerIdentifier::placeholder(one->text());
    };
    for (auto& one : import.instances) one.instance = *Instance::create(with_identifiers(one.instance, mark));
    for (auto& one : import.messages) mark(one.message.to_broker_instance);
}

std::set<std::string> placeholders_in(Import const& import) {
    std::set<std::string> found;
    auto const add = [&](std::optional<BrokerIdentifier> const& one) {
        if (one && one->is_placeholder()) found.insert(one->text());
    };
    for (auto const& one : import.instances)
        for (auto const& database : one.instance.databases()) {
            add(database.service_broker_guid);
            for (auto const* route : database.routes.as_given()) add(route->broker_instance);
        }
    for (auto const& one : import.messages) add(one.message.to_broker_instance);
    return found;
}

}  // namespace

OrderedJson write_reported(Reported const& reported) {
    OrderedJson value = {{"file", reported.place.file},
                         {"line", reported.place.line},
                         {"column", reported.place.column},
                         {"severity", std::string(name(reported.severity))},
                         {"message", reported.message}};
    if (reported.certainty == Certainty::assumed) value["is_certain"] = false;
    if (reported.is_advisory && reported.weight() >= Severity::warning) value["is_advisory"] = true;
    if (reported.is_omission) value["is_omission"] = true;
    return value;
}

OrderedJson write_assumption(Doubt const& assumption) {
    OrderedJson value = {{"id", assumption_id(assumption)}};
    if (!assumption.database.empty()) value["database"] = assumption.database;
    value["message"] = assumption_text(assumption);
    return value;
}

bool has_later_format(Json const& import) {
    return has_format_number(import) && import[format_member].is_number() &&
           import[format_member] > import_format;
}

Expected<Import> read_import(Json const& value) {
    // This comes first, because a later format may have members that are unknown here.
    if (has_format_number(value) && value[format_member] != import_format)
        return tl::unexpected(Error{
            pointer_token(format_member),
            expected_but_found(fmt::format("format {}", import_format), value[format_member]) +
                (has_later_format(value)
                     ? ", which needs a newer release; upgrade ssbroute, or import the original files again"
                     : "")});
    ObjectReader reader(value, {format_member, "instances", "messages", "reported", "placeholders"});
    Import import;
    import.instances = reader.list("instances", reader.require("instances"), read_imported_instance);
    auto messages = reader.list("messages", reader.find("messages"), read_imported_message);
    import.reported = reader.list("reported", reader.find("reported"), read_reported);
    reader.list("placeholders", reader.find("placeholders"), read_string);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    if (auto fault = put_together(import, std::move(messages))) return tl::unexpected(std::move(*fault));
    mark_placeholders(saved_placeholders(value), import);
    if (!has_format_number(value)) migrate(import);
    return import;
}

OrderedJson write_import(Import const& import) {
    OrderedJson value = {{format_member, import_format},
                         {"instances", OrderedJson::array()},
                         {"messages", OrderedJson::array()},
                         {"reported", OrderedJson::array()}};
    for (auto const& one : import.instances) value["instances"].push_back(write_imported_instance(one));
    for (auto const& message : import.messages) value["messages"].push_back(write_imported_message(message));
    for (auto const& reported : import.reported) {
        auto& written = value["reported"].emplace_back(write_reported(reported));
        if (reported.kind == RemarkKind::dialog_not_evaluated) written["is_dialog"] = true;
    }
    if (auto const placeholders = placeholders_in(import); !placeholders.empty())
        value["placeholders"] = placeholders;
    return value;
}

}  // namespace ssbroute::formats
