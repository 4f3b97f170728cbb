// Groups messages by cause, for summaries.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/diagnose.hpp"

namespace ssbroute::diagnosis {

/// Equal for answers with exactly the same diagnostics.
std::string cause_key(MessageAnswer const& answer);

/// Messages with the same diagnostics form a group. Groups whose diagnostics differ only in names are merged
/// if they are for the same service, or if there are too many to read. The largest group is first.
std::vector<MessageGroup> groups_of(std::vector<MessageAnswer> const& answers);

}  // namespace ssbroute::diagnosis
