// Enqueue times whose day and month can be swapped, such as 03/04/2026.
#pragma once

#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/exports/view_rows.hpp"

namespace ssbroute::formats {

/// Sets each ambiguous enqueue time if the order of day and month does not change the verdict on the
/// message's age at `end`. A reading after `end` is ruled out. Reports the readings that are not used.
std::vector<Reported> settle_enqueue_times(std::vector<ExportedMessage>& messages, UtcTime end);

}  // namespace ssbroute::formats
