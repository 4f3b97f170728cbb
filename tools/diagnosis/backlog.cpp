#include "diagnosis/backlog.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <map>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {

namespace {

constexpr std::int64_t one_day = 86'400;

std::int64_t days_waited(Estate const& estate, ServerId server, UtcTime since) {
    auto const end = estate.server(server).background.facts.exported_at.value_or(estate.now());
    return (end.unix_seconds() - since.unix_seconds()) / one_day;
}

// A standby's queue is a delayed copy of the active database's.
bool is_replicated_queue(Estate const& estate, Conversation const& conversation) {
    auto const site = origin_of(conversation);
    if (!estate.server(site.server).is_standby(site.database)) return false;
    auto const* active = active_copy_of(estate, site);
    return active != nullptr && is_same_database(estate, *active, site);
}

}  // namespace

std::optional<UtcTime> backlog_since(Estate const& estate, Conversation const& conversation) {
    auto const& sent = conversation.dialog.enqueue_time;
    return sent && days_waited(estate, conversation.server, *sent) >= 1 &&
                   !is_replicated_queue(estate, conversation)
               ? sent
               : std::nullopt;
}

std::optional<Diagnostic> backlog_warning(Estate const& estate, Conversation const& conversation) {
    auto const since = backlog_since(estate, conversation);
    if (!since) return std::nullopt;
    auto const& server = estate.server(conversation.server);
    auto const count = conversation.dialog.count;
    auto const days = days_waited(estate, conversation.server, *since);
    auto message = fmt::format("{} {} for '{}' {} waited for {}{} {}, since {}.", count,
                               count == 1 ? "message" : "messages",
                               conversation.message.to_service_name.text(), count == 1 ? "has" : "have",
                               count == 1 ? "" : "up to ", days, days == 1 ? "day" : "days", since->text());
    if (!server.background.facts.exported_at)
        message += " The export has no time of its own, so the age is measured from --now or the clock.";
    return Diagnostic{.kind = Kind::message_backlog,
                      .severity = Severity::warning,
                      .server = server.name,
                      .database = conversation.message.origin_database.value_or(""),
                      .message = std::move(message),
                      .place = conversation.place};
}

std::string backlog_note(std::optional<UtcTime> const& oldest) {
    if (!oldest) return "";
    auto const time = oldest->text();
    return fmt::format(
        "This releases messages that have waited since {}. End any unwanted conversations first.",
        time.substr(0, time.find('T')));
}

void note_backlogs(Plan& plan, std::span<Conversation const> conversations) {
    auto const now = plan.fixed.now();
    auto const key = [&](std::string const& server, sql::Fix const& fix) {
        return fmt::format("{}\n{}\n{}", server, sql::database_of(fix.change),
                           sql::statement(fix.change, now));
    };
    std::map<std::string, std::optional<UtcTime>> oldest;
    for (std::size_t index = 0; index < conversations.size(); ++index) {
        auto const sent = backlog_since(plan.fixed, conversations[index]);
        for (auto const& cause : plan.causes[index]) {
            if (!sent || !cause.fix) continue;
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
