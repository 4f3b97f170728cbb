#include "diagnosis/import/tsql/dialogs.hpp"

#include <fmt/format.h>

#include "diagnosis/import/tsql/executor.hpp"
#include "diagnosis/import/tsql/fact_recorder.hpp"
#include "diagnosis/lookup.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {

BrokerIdentifier identifier_of(Servers& servers, Server& server, std::string const& database,
                               Place const& place, Remarks& remarks) {
    if (auto identifier = server.identifier(database)) return *identifier;
    auto stand_in = servers.stand_in();
    server.set_identifier(database, stand_in);
    remarks.add({place, Severity::note,
                 fmt::format("the broker GUID of database '{}' was not given so far; using a placeholder",
                             shortened(server.spelled(database)))});
    return stand_in;
}

void Dialogs::add(BeginDialog const& statement, Context context) {
    auto const from = context.evaluation.value(statement.from_service);
    DialogFacts dialog{.source = MessageSource::dialog, .is_encrypted = statement.is_encrypted};
    if (statement.is_timer_only) dialog.doubt = Doubt{context.place, "", DoubtReason::timer_without_send};
    auto const contract = statement.contract ? context.evaluation.value(*statement.contract)
                                             : Value{Value::Kind::text, "DEFAULT"};
    if (contract.kind == Value::Kind::text) dialog.contract = spelled_contract(contract.text);
    add(statement.target, context.server.spelled(context.database),
        from.kind == Value::Kind::text ? std::optional(ServiceName(from.text)) : std::nullopt,
        std::move(dialog), context);
}

// A notification ON SERVER sends its messages from msdb, whichever database is current (Configure Dialog
// Security for Event Notifications, step 3).
void Dialogs::add(CreateEventNotification const& statement, Context context) {
    bool const is_of_server = statement.scope == CreateEventNotification::Scope::server;
    add(statement.target, is_of_server ? "msdb" : context.server.spelled(context.database),
        ServiceName("http://schemas.microsoft.com/SQL/Notifications/EventNotificationService"),
        {.source = MessageSource::event_notification,
         .contract = "http://schemas.microsoft.com/SQL/Notifications/PostEventNotification",
         .notification = shown(statement.notification.text),
         .doubt = context.doubt},
        context);
}

// It is normal for a procedure to take its target as a parameter.
void Dialogs::report_unknown(std::string_view what, Place const& place, Context const& context) {
    auto remark = omission(place, context.sender ? Severity::note : Severity::warning,
                           fmt::format("dialog not evaluated: {} is only known at run time", what));
    remark.kind = RemarkKind::dialog_not_evaluated;
    remarks_.add(std::move(remark));
}

void Dialogs::add(Target const& target, std::string const& origin, std::optional<ServiceName> from_service,
                  DialogFacts dialog, Context& context) {
    auto& server = context.server;
    if (context.database.empty()) return report_unknown("its database", context.place, context);
    auto const service = context.evaluation.value(target.service);
    if (service.kind == Value::Kind::not_known)
        return report_unknown("the target service " + shortened(shown(target.service.text)),
                              target.service.place, context);
    if (service.kind == Value::Kind::null)
        return remarks_.add(
            omission(target.service.place, Severity::note, "the target service is NULL; dialog skipped"));
    auto const broker =
        target.broker_instance ? context.evaluation.value(*target.broker_instance) : Value{Value::Kind::null};
    if (broker.kind == Value::Kind::not_known)
        return report_unknown("the broker GUID " + shortened(shown(target.broker_instance->text)),
                              target.broker_instance->place, context);

    if (has_lost_characters(service.text + broker.text + (from_service ? from_service->text() : "") +
                            dialog.contract.value_or("")))
        return remarks_.add(undecodable(context.place));

    bool const is_current = ascii::equal_without_case(broker.text, "CURRENT DATABASE");
    if (context.database == unnamed_database && (is_current || origin == unnamed_database))
        for (auto const& complaint : require_database(server, context.database))
            remarks_.add(complaint.at(context.place));
    std::optional<BrokerIdentifier> identifier;
    if (is_current)
        identifier = identifier_of(servers_, server, context.database, context.place, remarks_);
    else if (broker.kind != Value::Kind::null)
        identifier = server.identifier_from(broker.text);
    if (ascii::equal_without_case(origin, "master")) server.show_master();

    if (context.sender && dialog.source == MessageSource::dialog)
        dialog.identifier_database =
            is_current ? origin : diagnosis::values_of(queried_databases_, broker.text);
    auto const canonical = identifier ? std::optional(identifier->canonical()) : std::nullopt;
    auto const sender = from_service ? std::optional(from_service->text()) : std::nullopt;
    auto const* encryption = dialog.is_encrypted.value_or(false) ? "ON" : "OFF";
    auto const [position, is_new] = positions_.try_emplace(
        {server.name(), origin, service.text, dialog.identifier_database.empty() ? canonical : std::nullopt,
         dialog.identifier_database, sender, dialog.contract, encryption},
        messages_.size());
    Message const message{origin, SentBy::initiator, ServiceName(service.text), std::move(identifier)};
    bool const lacks_service =
        sender && server.has_database(origin) &&
        server.facts(origin).doubts.has(Object::service, *sender, DoubtReason::service_dropped);
    auto const* drop = server.last_drop(origin);
    auto const earlier_drops = drop != nullptr ? drop->times : 0;
    if (is_new) messages_.push_back({server.name(), message, context.place, std::move(from_service), dialog});
    auto& senders = messages_[position->second].senders;
    if (senders.empty() || senders.back().definition != context.sender ||
        senders.back().lacks_service != lacks_service || senders.back().earlier_drops != earlier_drops ||
        senders.back().doubt.has_value() != dialog.doubt.has_value())
        senders.push_back({context.sender, context.place, std::move(dialog.notification),
                           std::move(dialog.doubt), script_, lacks_service, earlier_drops});
}

}  // namespace ssbroute::formats
