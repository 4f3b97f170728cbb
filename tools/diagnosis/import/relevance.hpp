// Tests whether a file is about Service Broker. A file in a folder is skipped unless it is.
#pragma once

#include <string_view>

#include "diagnosis/import/exports/tables.hpp"
#include "diagnosis/import/tsql/broker_text.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::formats {

// The functions that take bytes accept any encoding, and truncated files.

/// Whether the bytes contain a name that only the Service Broker catalog views have.
bool mentions_broker_catalog(std::string_view input);

/// Whether ssbroute wrote this script: a fix, a copy of a configuration, or test cases.
bool is_generated_script(std::string_view text);

/// Whether this is one of ssbroute's JSON formats that is not a configuration, such as an answer or a report.
bool is_result_json(std::string_view text);

/// Whether a table has more in common with a catalog view than everyday columns such as name and address.
bool has_broker_table(Tables const& tables);

/// Whether the JSON has the outline of an import, a scenario or an instance. It may still be invalid.
bool is_configuration_json(Json const& json);

}  // namespace ssbroute::formats
