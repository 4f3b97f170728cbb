#include "diagnosis/import/sets/repeated_messages.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

namespace ssbroute::formats {
namespace {

using WaitingRows = std::vector<ImportedMessage*>;
using RowDetails = std::tuple<SentBy, std::string, std::string, std::string, std::string, bool>;

// What a row shows besides its count. `omitted` has a bit for each column that an export may lack.
RowDetails details_of(ImportedMessage const& row, unsigned omitted = 0) {
    auto const unless = [&](unsigned bit, std::string const& text) {
        return (omitted & bit) == 0 ? text : "";
    };
    auto const& identifier = row.message.to_broker_instance;
    return {row.message.sent_by,
            identifier ? identifier->canonical() : "",
            unless(1, row.transmission_status.value_or("")),
            unless(2, row.from_service_name ? row.from_service_name->text() : ""),
            unless(4, row.dialog.contract.value_or("")),
            (omitted & 8U) == 0 && row.dialog.enqueue_time};
}

// The rows with a status come first, then the oldest, then those of the largest file. The order of
// the files has no effect.
void sort_by_importance(WaitingRows& rows, std::string_view largest) {
    auto const rank = [&](ImportedMessage const* row) {
        auto const& time = row->dialog.enqueue_time;
        return std::tuple(row->transmission_status.value_or("").empty(), !time, time,
                          row->place.file != largest, std::string_view(row->place.file));
    };
    std::stable_sort(rows.begin(), rows.end(),
                     [&](auto const* a, auto const* b) { return rank(a) < rank(b); });
}

// Shares out the largest file's count. A row that gets none of it ends with a count of zero.
void share_largest_count(WaitingRows& rows) {
    std::map<std::string_view, std::uint64_t> totals;
    for (auto const* row : rows) totals[row->place.file] += row->dialog.count;
    if (totals.size() < 2) return;
    auto const largest = *std::max_element(totals.begin(), totals.end(),
                                           [](auto const& a, auto const& b) { return a.second < b.second; });
    sort_by_importance(rows, largest.first);

    // The first row with new details is kept, and its file supplies the count for those details.
    constexpr unsigned all_omissions = 16;
    std::set<RowDetails> shown;
    std::map<RowDetails, std::string_view> suppliers;
    std::vector<std::uint64_t> unshared;
    auto left = largest.second;
    for (auto* row : rows) {
        bool const is_new = !shown.contains(details_of(*row));
        for (unsigned omitted = 0; is_new && omitted < all_omissions; ++omitted)
            shown.insert(details_of(*row, omitted));
        if (is_new) suppliers.emplace(details_of(*row), row->place.file);
        unshared.push_back(std::exchange(row->dialog.count, is_new ? 1 : 0) - (is_new ? 1 : 0));
        left -= std::min(left, row->dialog.count);
    }
    auto const share = [&](auto const& takes) {
        for (std::size_t i = 0; i < rows.size(); ++i) {
            auto const count = takes(*rows[i]) ? std::min(left, unshared[i]) : 0;
            rows[i]->dialog.count += count;
            unshared[i] -= count;
            left -= count;
        }
    };
    // The newest message can show that a failure is current.
    std::optional<UtcTime> newest;
    auto const latest_of = [](ImportedMessage const& row) {
        return std::max(row.dialog.enqueue_time, row.dialog.newest_enqueue_time);
    };
    for (auto const* row : rows)
        if (row->place.file == largest.first) newest = std::max(newest, latest_of(*row));
    share([&](ImportedMessage const& row) { return newest && latest_of(row) > newest; });
    share([&](ImportedMessage const& row) {
        auto const supplier = suppliers.find(details_of(row));
        return supplier != suppliers.end() && supplier->second == row.place.file;
    });
    share([&](ImportedMessage const& row) { return row.place.file == largest.first; });
}

}  // namespace

void remove_repeated_messages(std::vector<ImportedMessage>& messages) {
    // There can be millions of rows, but usually only one file for each server.
    std::map<std::string_view, std::set<std::string_view>> files;
    for (auto const& one : messages)
        if (one.is_waiting()) files[one.instance].insert(one.place.file);
    std::map<std::tuple<std::string_view, std::string, std::string>, WaitingRows> queues;
    for (auto& one : messages)
        if (one.is_waiting() && files[one.instance].size() > 1)
            queues[{one.instance, one.message.origin_database.value_or(""),
                    one.message.to_service_name.text()}]
                .push_back(&one);
    for (auto& queue : queues) share_largest_count(queue.second);
    std::erase_if(messages, [](ImportedMessage const& one) { return one.dialog.count == 0; });
}

}  // namespace ssbroute::formats
