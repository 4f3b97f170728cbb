// Whatever was given is used, or reported as unused.
#include <algorithm>
#include <gtest/gtest.h>
#include <optional>
#include <rapidcheck.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/grids.hpp"
#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::omissions {
namespace {

constexpr auto own_guid = "0F0E0D0C-0B0A-0908-0706-050403020100";

// Every column affects the import.
std::vector<Grid> intact_export() {
    return {
        {{"name", "service_broker_guid", "is_broker_enabled"}, {"Sales", own_guid, "0"}},
        {{"database_name", "name", "service_id", "is_enqueue_enabled"}, {"Sales", "Orders", "65536", "0"}},
        {{"name", "is_message_forwarding_enabled", "state_desc", "port"}, {"Gate", "1", "STARTED", "4031"}},
        {{"database_name", "name", "remote_service_name", "broker_instance", "lifetime", "address",
          "mirror_address"},
         {"Sales", "Out", "Stock", own_guid, "2025-06-30T00:00:00", "TCP://a:4022", "TCP://b:4022"},
         {"Sales", "Here", "Orders", "NULL", "NULL", "LOCAL", "NULL"}},
        {{"database_name", "to_service_name", "to_broker_instance", "from_service_name",
          "transmission_status", "message_count", "enqueue_time"},
         {"Sales", "Stock", own_guid, "Orders", "Refused", "41", "2025-12-24T06:00:00"}},
    };
}

// The tables as JSON, or nothing if the import fails or has a remark that `where` and `lint` print.
std::optional<std::string> silent_import(std::vector<Grid> const& grids, Layout layout,
                                         formats::Strictness strictness) {
    std::string text;
    for (auto const& grid : grids) text += table_text(grid, layout);
    RC_LOG() << text;
    auto const import =
        formats::import({{"", {{"export.txt", text}}}}, {.now = script_time(), .strictness = strictness});
    if (!import || std::any_of(import->reported.begin(), import->reported.end(),
                               [](auto const& one) { return one.is_always_shown(); }))
        return std::nullopt;
    return formats::write_import(*import).dump();
}

template <typename Container>
std::size_t any_index(Container const& container, std::size_t first = 0) {
    return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(first, container.size()));
}

// Returns a text that the import has if it uses the changed part. Empty if it cannot be used.
std::string damage(Grid& grid) {
    auto const column = any_index(grid.front());
    auto& header = grid.front()[column];
    auto& cell = grid[any_index(grid, 1)][column];
    if (header == "database_name" && *rc::gen::arbitrary<bool>()) return cell = "master";
    // These only identify the view, or name the endpoint in a fix.
    RC_PRE(header != "service_id" && !(header == "name" && grid[1].front() == "Gate"));
    if (*rc::gen::arbitrary<bool>())
        return cell = *rc::gen::element<std::string>("Garbled", "40:12.0", "########");
    header = "renamed";
    return "";
}

TEST(Omissions, ADamagedOrRelabeledPartOfAnExportIsUsedOrReported) {
    EXPECT_TRUE(rc::check([] {
        auto const layout = *rc::gen::element(Layout::csv, Layout::ruled, Layout::listed, Layout::json);
        auto const strictness =
            *rc::gen::element(formats::Strictness::lenient, formats::Strictness::as_the_server);
        auto grids = intact_export();
        std::swap(grids.front(), grids[any_index(grids)]);
        RC_ASSERT(silent_import(grids, layout, strictness).has_value());
        auto const trace = damage(grids[any_index(grids)]);
        if (auto const import = silent_import(grids, layout, strictness))
            RC_ASSERT(!trace.empty() && import->find('"' + trace + '"') != std::string::npos);
    }));
}

}  // namespace
}  // namespace ssbroute::scripts::omissions
