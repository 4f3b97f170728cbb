// A script that is given after the exports changes the configuration, but not the exported statuses.
#pragma once

#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

/// Whether the changes since the estate's baseline have removed the reason for a waiting message's status.
bool status_predates_script(Estate const& estate, Conversation const& waiting);

}  // namespace ssbroute::diagnosis
