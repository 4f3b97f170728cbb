// Compares two imports (spec/schema/differences.schema.json).
#pragma once

#include "diagnosis/diff/estate_comparison.hpp"
#include "diagnosis/import/import.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::api {

Expected<diagnosis::EstateComparison> compare_imports(formats::Import const& first,
                                                      formats::Import const& second, UtcTime now,
                                                      diagnosis::ComparisonOptions const& options);

/// The schema promises an entry for each identifier, so compare with `Listed::every_identifier`.
formats::OrderedJson write_differences(diagnosis::EstateComparison const& result);

}  // namespace ssbroute::api
