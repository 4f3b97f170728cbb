// Reads the output of the suite script. README.md describes the format.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "formats/json/golden_json.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance::sql_server {

/// A row of sys.conversation_endpoints. Here and below, NULL is an empty string.
struct EndpointRow {
    std::string conversation_id;
    std::string conversation_handle;
    bool is_initiator = false;
    std::string far_service;
    std::string far_broker_instance;
};

/// A row of sys.transmission_queue or of a service queue.
struct MessageRow {
    std::string conversation_handle;
    std::string message_type_name;
    std::string transmission_status;
    std::string body;
};

struct DatabaseRecord {
    std::string name;
    std::string service_broker_guid;
    std::vector<EndpointRow> conversation_endpoints;
    std::vector<MessageRow> transmission_queue;
    std::vector<MessageRow> received;
};

/// An extended event of the case's conversation.
struct EventRecord {
    std::string name;
    /// The text of a mapped field, or the value of any other.
    std::map<std::string, std::string> fields;
};

struct CaseRecord {
    std::string fingerprint;
    std::string error;
    std::string conversation_id;
    std::vector<DatabaseRecord> databases;
    std::vector<EventRecord> events;
    /// Why the server recorded no events. The other evidence is complete.
    std::string events_error = {};
};

struct Results {
    std::string product_version;
    /// The file was written for a test, not by a server.
    bool is_synthetic = false;
    std::map<std::string, CaseRecord> cases = {};
    /// False if the output ends before the script's last record.
    bool is_finished = true;
    /// The first error that the client printed.
    std::string server_error = {};
};

/// Reads the output of one run, which may have ended early. Other lines that the client printed are ignored.
Expected<Results> read_results(std::string_view text);

/// Detects a case that has changed since the script was generated.
std::string scenario_fingerprint(formats::GoldenCase const& golden);

}  // namespace ssbroute::conformance::sql_server
