// Exports with a server time. Orders, in Sales on shop, talks to Stock, in Parts on depot.
#pragma once

#include <fmt/format.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts {

/// An hour of the day before `script_time`.
inline std::string at_hour(int hour) { return fmt::format("2025-12-31T{:02}:00:00", hour); }

/// Builds an export of shop or depot, view by view.
class TimedExport {
public:
    TimedExport(std::string const& server, int hour)
        : file_(fmt::format("{}-{}.json", server, hour)), is_shop_(server == "shop") {
        views["server_properties"].push_back({{"server_name", server}, {"utc_time", at_hour(hour)}});
    }

    /// A healthy server with an empty queue.
    TimedExport& complete() {
        for (auto const* name : {"msdb", database()})
            views["sys.databases"].push_back({{"name", name}, {"is_broker_enabled", true}});
        views["sys.services"].push_back({{"database_name", "msdb"}});
        views["sys.transmission_queue"] = formats::Json::array();
        return endpoint("STARTED")
            .service(database(), is_shop_ ? "Orders" : "Stock")
            .routes_to(is_shop_ ? "depot:4022" : "shop:4022");
    }

    TimedExport& endpoint(std::string const& state) {
        views["sys.service_broker_endpoints"][0] = {{"name", "Gate"},
                                                    {"state_desc", state},
                                                    {"port", 4022},
                                                    {"is_message_forwarding_enabled", false}};
        return *this;
    }

    TimedExport& service(std::string const& in, std::string const& name) {
        views["sys.services"].push_back({{"database_name", in},
                                         {"name", name},
                                         {"contracts", 1},
                                         {"queue_name", name + "Queue"},
                                         {"is_enqueue_enabled", true}});
        return *this;
    }

    /// The default routes, and the route Out to the other server's service unless `host` is empty.
    TimedExport& routes_to(std::string const& host) {
        views["sys.routes"] = formats::Json::array();
        for (auto const* name : {"msdb", database()})
            views["sys.routes"].push_back(
                {{"database_name", name}, {"name", "AutoCreatedLocal"}, {"address", "LOCAL"}});
        return host.empty() ? *this : route("Out", is_shop_ ? "Stock" : "Orders", host);
    }

    TimedExport& route(std::string const& name, std::string const& to, std::string const& host) {
        views["sys.routes"].push_back({{"database_name", database()},
                                       {"name", name},
                                       {"remote_service_name", to},
                                       {"address", "TCP://" + host}});
        return *this;
    }

    TimedExport& waiting(int count, int since_hour, std::string const& status = "") {
        views["sys.transmission_queue"].push_back({{"database_name", "Sales"},
                                                   {"from_service_name", "Orders"},
                                                   {"to_service_name", "Stock"},
                                                   {"transmission_status", status},
                                                   {"message_count", count},
                                                   {"enqueue_time", at_hour(since_hour)}});
        return *this;
    }

    formats::Json& last_row() { return views["sys.transmission_queue"].back(); }

    operator Source() const { return {file_, views.dump()}; }

    formats::Json views;

private:
    [[nodiscard]] char const* database() const { return is_shop_ ? "Sales" : "Parts"; }

    std::string file_;
    bool is_shop_;
};

inline TimedExport shop_at(int hour) { return {"shop", hour}; }
inline TimedExport depot_at(int hour) { return {"depot", hour}; }

/// The answer for a new dialog from Orders.
inline diagnosis::MessageAnswer new_dialog(std::vector<Source> sources, std::string const& to = "Stock") {
    auto const estate = api::estate_of(import_of(std::move(sources)), {}, script_time()).value();
    Message const message{"Sales", SentBy::initiator, ServiceName(to)};
    return diagnosis::diagnose(estate, {message, ServiceName("Orders")}).value().answers.at(0);
}

inline diagnosis::Verdict new_dialog_verdict(std::vector<Source> sources, std::string const& to = "Stock") {
    return new_dialog(std::move(sources), to).verdict;
}

}  // namespace ssbroute::scripts
