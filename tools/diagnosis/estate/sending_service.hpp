// A script can begin a dialog from a service that no file creates. That service may not exist.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

/// The assumption that the sending service exists, unless the input shows that it does.
std::optional<Doubt> sender_assumption(Estate const& estate, Conversation const& conversation);

/// Whether BEGIN DIALOG fails because its database does not have the sending service.
bool lacks_sender(Estate const& estate, Conversation const& conversation);

/// If the sending service is missing or only assumed, a service of its database that has almost the same
/// name.
std::optional<std::string_view> likely_sender(Estate const& estate, Conversation const& conversation);

/// The other databases of the server that define a dialog's sending service, if its own database does not.
std::vector<Site> other_sites_of_sender(Estate const& estate, Conversation const& conversation);

}  // namespace ssbroute::diagnosis
