// Exports of waiting messages, from the files to the verdict.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <string>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/properties/scripts/grids.hpp"
#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::queues {
namespace {

constexpr auto refused = "Connection attempt failed with error: '10061(Refused)'.";
constexpr auto held =
    "One or more messages could not be delivered to the local service targeted by this dialog.";

Grid queue_of(Grid rows) {
    rows.insert(rows.begin(), {"server_name", "database_name", "to_service_name", "from_service_name",
                               "transmission_status", "enqueue_time"});
    return rows;
}

Source queue_file(std::string const& name, std::string const& sent, std::string const& service = "Depot") {
    return {name, table_text(queue_of({{"store", "Store", service, "Till", "", sent}}), Layout::csv)};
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
                                       queue_file("old.csv", "2025-12-31T07:59:50", "Stock")};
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

diagnosis::Estate estate_with(std::string const& queue) {
    auto const saved =
        formats::write_import(import_of({{"s.sql", working_setup}, {"queue.csv", queue}})).dump();
    return api::estate_of(import_of({{"saved.json", saved}}), {}, script_time()).value();
}

diagnosis::MessageAnswer new_dialog(diagnosis::Estate const& estate, std::string const& service) {
    return diagnosis::diagnose(
               estate, {Message{"Store", SentBy::initiator, ServiceName(service)}, ServiceName("Till")})
        .value()
        .answers.at(0);
}

TEST(Queues, PutANewDialogInDoubtUnlessTheirOwnMessagesArrive) {
    EXPECT_TRUE(rc::check([] {
        // Rows wait at the sender, or at the target. Archive is on the server of Depot, under either name.
        auto const any_row = [] {
            auto row = *rc::gen::element(Cells{"store", "Store", "Depot"}, Cells{"store", "Store", "Stock"},
                                         Cells{"store", "Store", "Archive"}, Cells{"depot", "Yard", "Depot"});
            bool const is_sent = row[0] == "store" && row[2] != "Stock";
            row.insert(row.end(),
                       {"Till",
                        any_text("", "NULL", "The broker manager is initializing.", is_sent ? refused : held),
                        any_text("", "2025-12-31T23:58:01", "2025-12-31T23:58:00", "2025-12-31T23:46:00",
                                 "2025-12-20T00:00:00", "2026-01-01T05:00:00")});
            return row;
        };
        auto const archive = fmt::format(
            "CREATE ROUTE Old WITH SERVICE_NAME = 'Archive', ADDRESS = 'TCP://{}:4022'\nGO\n"
            ":connect depot\nUSE Yard CREATE SERVICE Archive ON QUEUE DepotQueue ([DEFAULT])",
            any_text("depot", "depot.example.com"));
        auto const rows = queue_of({any_row(), any_row()});
        auto const all =
            diagnosis_of({{"s.sql", working_setup + archive}, {"queue.csv", table_text(rows, Layout::csv)}});
        auto const service = any_text("Depot", "Stock");
        std::uint64_t count = 0;
        bool all_arrive = true;
        for (auto const& one : all.answers) {
            if (!one.waiting || one.scenario.message().to_service_name.text() != service) continue;
            if (one.scenario.message().origin_database == "Store") count += one.waiting->count;
            all_arrive &= one.verdict == diagnosis::Verdict::arrives;
        }
        bool const is_refused = service == "Depot" && (rows[1][4] == refused || rows[2][4] == refused);
        auto const asked = new_dialog(all.estate, service);
        RC_ASSERT((asked.verdict == diagnosis::Verdict::arrives) == (all_arrive && !is_refused));
        RC_ASSERT(asked.waiting.value_or(diagnosis::Waiting()).count == count);
    }));
}

TEST(Queues, ShowCurrentRejectionsByTheirNewestTime) {
    auto const asked = [](std::string const& newest) {
        return new_dialog(estate_with("server,db,to_service_name,transmission_status,count,oldest_enqueue_"
                                      "time,newest_enqueue_time\n"
                                      "store,Store,Depot,Broker received an error message.,50,2025-12-20," +
                                      newest + "\n"),
                          "Depot");
    };
    EXPECT_EQ(asked("2025-12-31T23:00:00").verdict, diagnosis::Verdict::cannot_tell);
    EXPECT_EQ(asked("2025-12-21").verdict, diagnosis::Verdict::arrives);
    EXPECT_EQ(asked("").verdict, diagnosis::Verdict::cannot_tell);
    EXPECT_THAT(asked("").diagnostics.at(0).advice, testing::HasSubstr("newest_enqueue_time"));
}

TEST(Queues, EndAtANarrowerGridButNotAtAShortRow) {
    auto const count = [](std::string const& more) {
        return import_of(
                   {{"q.csv",
                     "db,to_service_name,from_service_name,transmission_status,count\nStore,Depot,Till,,3\n" +
                         more}})
            .messages.size();
    };
    EXPECT_EQ(count("\ndb,state,conversations\nStore,CO,40\n"), 1U);
    EXPECT_EQ(count("db,state,conversations\nStore,CO,40\n"), 1U);
    EXPECT_EQ(count(",,,,\ndb,state,conversations,,\nStore,CO,40,,\n"), 1U);
    EXPECT_EQ(count("\nqueue,state,readers\nInbox,INACTIVE,4\n"), 1U);
    EXPECT_EQ(count("\nStore,Stock,Till\nStore,Ledger,Till\n"), 3U);
}

}  // namespace
}  // namespace ssbroute::scripts::queues
