// Several exports of one server, taken at different times.
#include <algorithm>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <random>
#include <rapidcheck.h>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/export_testing.hpp"

namespace ssbroute::scripts::export_order {
namespace {

using diagnosis::Verdict;
using testing::ElementsAre;
using testing::HasSubstr;

// The count and age of each group of waiting messages.
std::multiset<std::string> waiting_in(std::vector<Source> const& files, bool with_verdicts = false) {
    std::multiset<std::string> rows;
    auto const found = diagnosis_of(files);
    for (auto const& one : found.answers) {
        auto const& waiting = one.waiting.value();
        rows.insert(fmt::format("{} for {} h{}", waiting.count, waiting.seconds.value_or(0) / 3600,
                                with_verdicts ? fmt::format(": {}", static_cast<int>(one.verdict)) : ""));
    }
    return rows;
}

std::string remarks_on(std::vector<Source> const& files) {
    std::string text;
    auto const import = import_of(files);
    for (auto const& one : import.reported) text += one.place.file + ": " + one.message + "\n";
    return text;
}

Source saved(std::vector<Source> const& files) {
    return {"saved.json", formats::write_import(import_of(files)).dump()};
}

Source any_export(int hour) {
    auto const maybe = [] { return *rc::gen::arbitrary<bool>(); };
    bool const is_shop = maybe();
    auto made = is_shop ? shop_at(hour) : depot_at(hour);
    if (*rc::gen::element(false, false, true)) made.complete();
    if (maybe()) made.views.erase("sys.transmission_queue");
    if (maybe()) made.routes_to(*rc::gen::element("", "depot:4022", "shop:4022"));
    if (maybe()) made.endpoint(maybe() ? "STARTED" : "STOPPED");
    if (is_shop && maybe()) {
        made.waiting(hour, maybe() ? hour : 0, maybe() ? "" : "Connection attempt failed");
        if (maybe()) made.last_row().erase(maybe() ? "enqueue_time" : "transmission_status");
    }
    return made;
}

TEST(ExportOrder, DoesNotChangeVerdictsCountsOrAges) {
    EXPECT_TRUE(rc::check([](unsigned seed) {
        std::vector<Source> files = {shop_at(5).complete().waiting(500, 5), depot_at(6).complete()};
        for (int const hour : {2, 8, 11, 14}) files.push_back(any_export(hour));
        auto shuffled = files;
        std::shuffle(shuffled.begin(), shuffled.end(), std::mt19937(seed));
        RC_ASSERT(waiting_in(shuffled, true) == waiting_in(files, true));
        RC_ASSERT(new_dialog_verdict(shuffled) == new_dialog_verdict(files));
    }));
}

TEST(ExportOrder, TheNewestRoutesWin) {
    Source const shop = shop_at(9).complete();
    EXPECT_EQ(new_dialog_verdict({shop, depot_at(14).routes_to(""), depot_at(9).complete()}),
              Verdict::blocked);
    EXPECT_EQ(new_dialog_verdict({shop, depot_at(14).complete(), depot_at(9).routes_to("")}),
              Verdict::arrives);
}

TEST(ExportOrder, AnExportWithoutATimeAndAScriptKeepTheirPlace) {
    auto untimed = depot_at(0).routes_to("");
    untimed.views["server_properties"][0].erase("utc_time");
    Source const shop = shop_at(9).complete();
    Source const depot = depot_at(9).complete();
    for (auto const& change :
         std::vector<Source>{untimed, {"drop.sql", ":connect depot\nUSE Parts DROP ROUTE Out"}}) {
        EXPECT_EQ(new_dialog_verdict({shop, depot_at(14).routes_to("shop:4022"), depot, change}),
                  Verdict::blocked);
        EXPECT_EQ(new_dialog_verdict({shop, change, depot}), Verdict::arrives);
    }
}

TEST(ExportOrder, AMessageIsAgedByItsOwnExportEvenInASavedImport) {
    std::vector<Source> const files = {shop_at(9).complete().waiting(500, 8),
                                       shop_at(14).endpoint("STARTED")};
    EXPECT_THAT(waiting_in(files), ElementsAre("500 for 1 h"));
    EXPECT_THAT(waiting_in({saved(files)}), ElementsAre("500 for 1 h"));
    EXPECT_THAT(waiting_in({saved({files[0]}), files[1]}), ElementsAre("500 for 1 h"));
}

TEST(ExportOrder, ASavedImportReplacesNoneOfItsOwnMessages) {
    auto untimed = shop_at(0).waiting(7, 12);
    untimed.views["server_properties"][0].erase("utc_time");
    std::vector<Source> const files = {shop_at(9).complete().waiting(500, 8), shop_at(14).endpoint("STARTED"),
                                       untimed};
    EXPECT_THAT(waiting_in({saved(files)}), ElementsAre("493 for 1 h", "7 for 2 h"));
}

TEST(ExportOrder, NewerQueueRowsReplaceOnlyThoseOfTheirDatabase) {
    auto older = shop_at(9).complete().waiting(500, 3).waiting(7, 3);
    older.last_row()["database_name"] = "msdb";
    auto newer = shop_at(14).waiting(600, 3);
    newer.last_row()["database_name"] = "SALES";
    EXPECT_THAT(waiting_in({newer, older}), ElementsAre("600 for 11 h", "7 for 6 h"));
    EXPECT_THAT(waiting_in({saved({older}), newer}), ElementsAre("600 for 11 h", "7 for 6 h"));
    EXPECT_THAT(remarks_on({newer, older}), HasSubstr("shop-14.json has a newer"));
}

TEST(ExportOrder, RowsWithoutStatusesOrTimesReplaceNothing) {
    auto const without = [](std::string const& column) {
        auto newer = shop_at(14).waiting(1, 14);
        newer.last_row().erase(column);
        return waiting_in({shop_at(9).complete().waiting(500, 3), newer});
    };
    EXPECT_THAT(without("transmission_status"), ElementsAre("1 for 0 h", "499 for 6 h"));
    EXPECT_THAT(without("enqueue_time"), ElementsAre("500 for 6 h"));
}

TEST(ExportOrder, ACompleteExportReplacesAnOlderQueueOnlyIfItHasThatView) {
    Source const queue = shop_at(9).waiting(500, 3);
    for (auto const& older : {queue, saved({queue})}) {
        auto newer = shop_at(14).complete();
        EXPECT_THAT(waiting_in({older, newer}), ElementsAre());
        EXPECT_TRUE(diagnosis::are_queues_empty(diagnosis_of({older, newer}).estate));
        newer.views.erase("sys.transmission_queue");
        EXPECT_THAT(waiting_in({older, newer}), ElementsAre("500 for 6 h"));
    }
}

TEST(ExportOrder, ACompleteExportRemovesTheDatabasesThatOnlyAnOlderOneHas) {
    Source const services = shop_at(9).service("Retired", "Archive");
    for (auto const& older : {services, saved({services})})
        EXPECT_EQ(new_dialog_verdict({older, shop_at(14).complete()}, "Archive"), Verdict::blocked);
}

TEST(ExportOrder, AnOlderExportDoesNotOverwriteASavedImport) {
    std::vector<Source> const files = {saved({shop_at(14).complete(), depot_at(14).complete().routes_to("")}),
                                       depot_at(9).routes_to("shop:4022")};
    EXPECT_EQ(new_dialog_verdict(files), Verdict::blocked);
    EXPECT_THAT(remarks_on(files), HasSubstr("depot-9.json: this export is skipped"));
}

TEST(ExportOrder, AnExportIsRefusedIfItWouldOverwriteANewerPartialSavedImport) {
    auto const partial = saved({shop_at(14).routes_to("").waiting(600, 3)});
    auto const refused = formats::import({{"", {partial, shop_at(9).complete()}}}, {.now = script_time()});
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("shop-9.json is older than part of a saved import"));
    EXPECT_THAT(waiting_in({partial, shop_at(9).waiting(500, 3)}), ElementsAre("600 for 11 h"));
    EXPECT_THAT(waiting_in({partial, shop_at(15).complete()}), ElementsAre());
}

TEST(ExportOrder, AnErrorNamesTheFileThatHasIt) {
    Source const damaged = shop_at(9).complete().route("Out", "Stock", "other:4022");
    auto const import =
        formats::import({{"", {shop_at(14).waiting(1, 14), damaged}}}, {.now = script_time()});
    ASSERT_FALSE(import);
    EXPECT_THAT(import.error().where, HasSubstr("shop-9.json"));
}

}  // namespace
}  // namespace ssbroute::scripts::export_order
