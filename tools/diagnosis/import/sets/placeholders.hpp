// A placeholder represents a broker identifier that was not given, and belongs to one reading of the input.
#pragma once

#include <map>
#include <vector>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/sets/inputs.hpp"

namespace ssbroute::formats {

/// Keeps placeholders apart from the identifiers that the input gives, and from those of other saved imports.
/// A saved import's placeholder gets another number if its own is taken.
void reserve_placeholders(std::vector<InputGroup>& groups, Servers& servers);

/// Replaces placeholders with the identifiers that later exports give.
class PlaceholderReveal {
public:
    /// Call this before the rows are applied, so that they do not look like changes. `changed` is as in
    /// ServerAssignment.
    void reveal(ServerRows const& rows, std::map<BrokerIdentifier, Doubt> const& changed, Server& server,
                Servers& servers, std::vector<ImportedMessage>& messages);
    /// Call this once all files are read. An identifier is in doubt if it may have changed between the script
    /// that copied it and the export.
    void apply_doubts(Servers& servers) const;

private:
    std::map<BrokerIdentifier, Doubt> doubts_;
};

}  // namespace ssbroute::formats
