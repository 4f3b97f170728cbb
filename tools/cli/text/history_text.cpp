#include "cli/text/history_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "delivery/timeline/event_words.hpp"
#include "delivery/timeline/observation_words.hpp"

namespace ssbroute::cli {
namespace {

using namespace delivery;

Style style_of(ObservationKind kind) {
    switch (kind) {
        case ObservationKind::deliver:
        case ObservationKind::pin:
        case ObservationKind::acknowledge: return Style::good;
        case ObservationKind::delay:
        case ObservationKind::drop:
        case ObservationKind::discard:
        case ObservationKind::go_round:
        case ObservationKind::unreachable:
        case ObservationKind::stray:
        case ObservationKind::refuse:
        case ObservationKind::error:
        case ObservationKind::expire: return Style::bad;
        default: return Style::plain;
    }
}

std::string rules_of(Observation const& one) {
    std::vector<std::string_view> ids;
    for (auto const& entry : rules)
        if (one.rules.contains(entry.rule)) ids.push_back(entry.id);
    for (auto const& entry : rules_over_time)
        if (one.rules_over_time.contains(entry.rule) &&
            std::find(ids.begin(), ids.end(), entry.id) == ids.end())
            ids.push_back(entry.id);
    return fmt::format("{}", fmt::join(ids, " "));
}

}  // namespace

std::string observation_line(Observation const& one) {
    auto text = fmt::format("  {}  {}  ", one.at.text(), visible(one.instance));
    text += styled(visible(step_in_words(one)), style_of(one.kind));
    if (one.again_at) text += fmt::format(", next retry at {}", one.again_at->text());
    auto const by = rules_of(one);
    if (!by.empty()) {
        auto const table = one.table.empty() ? "" : fmt::format("sys.routes of {}: ", one.table);
        text += "\n      " + styled(visible(table + by), Style::dim);
    }
    if (one.status)
        text += fmt::format("\n      transmission_status, {}: {}", one.status->number, one.status->meaning);
    return text + "\n";
}

std::string message_line(Observation const& one) {
    auto text = observation_line(one);
    // Behind the time.
    return text.insert(text.find("  ", 2) + 2, styled(visible(one.message), Style::bold) + "  ");
}

void HistoryPrinter::hear(Observation const& one) {
    print_changes(one.events);
    output_.write(message_line(one));
    summary_.record(one);
}

void HistoryPrinter::print_changes(std::size_t until) {
    auto const& events = timeline_.events();
    for (; printed_ < std::min(until, events.size()); ++printed_)
        if (auto const words = change_in_words(timeline_, events[printed_].kind); !words.empty())
            output_.write(fmt::format("  {}  {}\n", events[printed_].at.text(), visible(words)));
}

void HistoryPrinter::finish(Backlog const& backlog) {
    print_changes(timeline_.events().size());
    summary_.print(backlog, output_);
}

}  // namespace ssbroute::cli
