#include "diagnosis/backlog.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <utility>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/export_time.hpp"

namespace ssbroute::diagnosis {

std::optional<UtcTime> backlog_since(Estate const& estate, Conversation const& conversation) {
    auto const waiting = waiting_of(estate, conversation);
    return waiting && waiting->state == Waiting::State::backlog && can_be_released(waiting->symptom)
               ? waiting->since
               : std::nullopt;
}

Diagnostic backlog_warning(Estate const& estate, Conversation const& conversation, std::string message) {
    return {.kind = Kind::message_backlog,
            .severity = Severity::warning,
            .server = estate.server(conversation.server).name,
            .database = conversation.message.origin_database.value_or(""),
            .message = std::move(message),
            .place = conversation.place};
}

std::string backlog_sentence(Estate const& estate, Conversation const& conversation) {
    return describe(*waiting_of(estate, conversation), conversation.message.to_service_name.text());
}

Diagnostic unexplained_backlog(Estate const& estate, Conversation const& conversation) {
    auto const trip = trip_at_export(estate, conversation);
    return backlog_warning(estate, conversation,
                           backlog_sentence(estate, conversation) + destination_sentence(trip));
}

std::string backlog_note(std::optional<UtcTime> const& oldest) {
    if (!oldest) return "";
    auto const time = oldest->text();
    return fmt::format(
        "This releases messages that have waited since {}. End any unwanted conversations first.",
        time.substr(0, time.find('T')));
}

void note_backlogs(Estate const& given, Plan& plan, std::span<Conversation const> conversations) {
    auto const now = plan.fixed.now();
    auto const key = [&](std::string const& server, sql::Fix const& fix) {
        return fmt::format("{}\n{}\n{}", server, sql::database_of(fix.change),
                           sql::statement(fix.change, now));
    };
    std::map<std::string, std::optional<UtcTime>> oldest;
    for (std::size_t index = 0; index < conversations.size(); ++index) {
        auto const sent = backlog_since(plan.fixed, conversations[index]);
        if (!sent || is_blocked_only_since_export(given, conversations[index])) continue;
        for (auto const& cause : plan.causes[index]) {
            if (!cause.fix) continue;
            auto& known = oldest[key(cause.fix_server, *cause.fix)];
            known = std::min(known.value_or(*sent), *sent);
        }
    }
    if (oldest.empty()) return;
    auto const note = [&](std::string const& server, sql::Fix& fix) {
        // NEW_BROKER discards the messages instead of releasing them.
        if (std::holds_alternative<sql::NewBroker>(fix.change)) return;
        add_note(fix, backlog_note(values_of(oldest, key(server, fix))));
    };
    for (auto& causes : plan.causes)
        for (auto& cause : causes)
            if (cause.fix) note(cause.fix_server, *cause.fix);
    for (auto& one : plan.verified) note(plan.fixed.server(one.server).name, one.fix);
}

}  // namespace ssbroute::diagnosis
