// Results of the collection query as clients print them: beside a server's name, or with shortened rows.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"

namespace ssbroute::formats {

/// Whether the text begins with the JSON that some release of the query returns.
bool begins_collection_result(std::string_view text);

struct LabeledResult {
    std::string server;
    std::string json;
};

/// Reads the output of a query on an SSMS server group, in which each piece of JSON follows its server's
/// name. If no such output begins here, returns nothing and does not advance.
std::vector<LabeledResult> read_labeled_results(TextLines& lines);

struct CutRows {
    std::string message;
    bool is_certain = false;
};

/// The server returns JSON in rows of 2,033 characters. If a client keeps only the start of each row, the
/// remainder can be valid JSON by chance. `tables` are the ones that were read from `json`.
std::optional<CutRows> find_cut_rows(std::string_view json, std::vector<Table> const& tables);

}  // namespace ssbroute::formats
