// Several exports can show the same waiting messages.
#pragma once

#include <vector>

#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

/// Reduces the waiting messages of each database and target service to the largest count of any one file. The
/// rows that remain keep every status, identifier, sender and contract, each with its oldest time.
void remove_repeated_messages(std::vector<ImportedMessage>& messages);

}  // namespace ssbroute::formats
