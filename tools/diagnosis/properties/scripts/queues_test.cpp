// Exports of waiting messages, from the files to the verdict.
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <string>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/properties/scripts/grids.hpp"
#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::queues {
namespace {

Grid queue_of(Grid rows) {
    rows.insert(rows.begin(), {"server_name", "database_name", "to_service_name", "from_service_name",
                               "transmission_status", "enqueue_time"});
    return rows;
}

Source queue_file(std::string const& name, std::string const& sent) {
    return {name, table_text(queue_of({{"store", "Store", "Depot", "Till", "", sent}}), Layout::csv)};
}

// The verdicts of `where`, then the findings of `lint`.
std::string results_of(Grid const& routes, Grid const& queue, Layout layout) {
    auto const estate = api::estate_of(import_of({{"s.sql", working_setup},
                                                  {"routes.txt", table_text(routes, layout)},
                                                  {"queue.txt", table_text(queue, layout)}}),
                                       {}, script_time())
                            .value();
    auto const found = diagnosis::diagnose(estate).value();
    auto const report = diagnosis::lint(estate);
    std::string text;
    for (auto const& answer : found.answers) text += fmt::format("{} ", static_cast<int>(answer.verdict));
    for (auto const& one : report.findings)
        text += fmt::format("\n{} {}", static_cast<int>(one.severity), one.message);
    return text;
}

template <typename... Texts>
std::string any_text(Texts... texts) {
    return *rc::gen::element<std::string>(texts...);
}

TEST(Queues, GetTheSameVerdictsInEveryFormat) {
    EXPECT_TRUE(rc::check([] {
        Grid const routes = {
            {"name", "server_name", "database_name", "remote_service_name", "broker_instance", "address"},
            {"AutoCreatedLocal", "store", "Store", "", "NULL", "LOCAL"},
            {any_text("Out", "# 1"), "store", "Store", any_text("Depot", "depot", ""), "",
             "TCP://depot:4022"}};
        auto const any_row = [] {
            return Cells{"store",
                         "Store",
                         any_text("Depot", "Stock"),
                         "Till",
                         any_text("", "NULL", "The broker manager is initializing.",
                                  "Fallo: '10061(rechazada)'.", "Broker received an error message."),
                         any_text("", "2025-12-31T23:59:30", "2025-12-31T23:55:00", "2025-12-20T00:00:00")};
        };
        auto const queue = queue_of({any_row(), any_row()});
        auto const layout = *rc::gen::element(Layout::csv, Layout::quoted, Layout::tabs, Layout::ruled,
                                              Layout::listed, Layout::xml);
        RC_ASSERT(results_of(routes, queue, layout) == results_of(routes, queue, Layout::json));
    }));
}

TEST(Queues, UseTheClockOfAnExportUnlessTheyAreLater) {
    Source const clock{
        "clock.json",
        R"({"server_properties": [{"server_name": "store", "utc_time": "2025-12-31T08:00:00"}]})"};
    std::vector<Source> const files = {{"s.sql", working_setup},
                                       queue_file("new.csv", "2025-12-31T23:00:00"),
                                       clock,
                                       queue_file("old.csv", "2025-12-31T07:59:50")};
    std::vector<Source> const saved = {{"saved.json", formats::write_import(import_of(files)).dump()}};
    for (auto const& sources : {files, saved}) {
        auto const found = diagnosis_of(sources);
        EXPECT_EQ(found.answers.at(3).waiting.value().seconds, 3600);
        EXPECT_EQ(found.answers.at(4).waiting.value().seconds, 10);
    }
}

TEST(Queues, AreDiscardedOnlyByALaterNewBrokerOfTheirDatabase) {
    Source const setup{"s.sql", working_setup};
    auto const queue = queue_file("queue.csv", "2025-12-31T12:00:00");
    auto const renew = [](std::string const& database) {
        return Source{"renew.sql", ":connect store\nALTER DATABASE " + database + " SET NEW_BROKER"};
    };
    EXPECT_EQ(verdicts_of({setup, queue, renew("STORE")}), "+++");
    EXPECT_EQ(verdicts_of({setup, queue, renew("Books")}), "++??");
    EXPECT_EQ(verdicts_of({setup, renew("Store"), queue}), "++??");
}

}  // namespace
}  // namespace ssbroute::scripts::queues
