#include "diagnosis/import/exports/enqueue_times.hpp"

#include <fmt/format.h>
#include <set>

#include "diagnosis/import/exports/times.hpp"
#include "diagnosis/model/message_age.hpp"

namespace ssbroute::formats {

std::vector<Reported> settle_enqueue_times(std::vector<ExportedMessage>& messages, UtcTime end) {
    std::vector<Reported> reported;
    std::set<Severity> seen;
    for (auto& one : messages) {
        if (auto& sent = one.dialog.enqueue_time;
            one.may_be_shifted &&
            message_age(sent->after_seconds(widest_zone_seconds), end) != MessageAge::backlog) {
            sent.reset();
            if (seen.insert(Severity::warning).second)
                reported.push_back(
                    omission(one.place, Severity::warning,
                             "sys.transmission_queue: /Date(...)/ may be off by a time zone, so the age of "
                             "recent messages is unknown; use Export-Csv instead of ConvertTo-Json"));
        }
        if (!one.ambiguous_time) continue;
        auto const [earlier, later] = *one.ambiguous_time;
        auto const later_age = message_age(later, end);
        if (!later_age) {
            one.dialog.enqueue_time = earlier;
            continue;
        }
        bool const is_same_verdict = message_age(earlier, end) == later_age;
        if (is_same_verdict) one.dialog.enqueue_time = later;
        auto const severity = is_same_verdict ? Severity::note : Severity::warning;
        if (!seen.insert(severity).second) continue;
        reported.push_back(omission(
            one.place, severity,
            fmt::format("sys.transmission_queue: enqueue_time may be {} or {}; {}; export times in that form",
                        earlier.text(), later.text(),
                        is_same_verdict ? "both are a backlog, and the later one is used"
                                        : "only one of them is a backlog, so the age is unknown")));
    }
    return reported;
}

}  // namespace ssbroute::formats
