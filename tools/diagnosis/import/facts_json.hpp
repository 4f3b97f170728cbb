// Facts in the JSON of an import (spec/schema/import.schema.json). Unknown facts and defaults are omitted.
#pragma once

#include <cstdint>

#include "diagnosis/model/facts.hpp"
#include "formats/json/json_text.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

OrderedJson write_facts(ServerFacts const& facts);
OrderedJson write_facts(DialogFacts const& facts);
Expected<ServerFacts> read_server_facts(Json const& value);
Expected<DialogFacts> read_dialog_facts(Json const& value);

/// A line, a column, or a number of messages.
Expected<std::uint64_t> read_count_from_one(Json const& value);

}  // namespace ssbroute::formats
