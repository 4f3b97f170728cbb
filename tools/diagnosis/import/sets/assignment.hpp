// The second step of an import: which server each file describes.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/import/sets/inputs.hpp"

namespace ssbroute::formats {

struct ServerAssignment {
    /// The servers that a file without a server name could describe. If there are several, a script must
    /// choose with `:connect`.
    std::vector<std::string> candidates = {};
    /// Pairs of the name that a server reports and the name under which it is imported.
    std::vector<std::pair<std::string, std::string>> aliases = {};
    /// The servers of complete exports and saved imports. They stay apart even if their names match.
    std::vector<std::string> distinct = {};
    /// The servers that are certainly different from each other: saved ones, and those of complete exports
    /// whose name leaves no doubt.
    std::vector<std::string> complete = {};
    /// The names in exports that were merged with another form of them, and their files.
    std::vector<std::pair<BoundName, std::string>> merges = {};
    /// The files that could describe any of the candidates.
    std::vector<std::string> ambiguous = {};
    /// The identifiers that differ between two complete exports of a server, only one of which is applied.
    std::map<BrokerIdentifier, Doubt> changed_identifiers = {};
};

/// Sets `InputFile::servers`. A name from the caller wins over the name in an export. If the caller names no
/// server and the exports name only one, it is imported as `(local)`, like any single server.
tl::expected<ServerAssignment, ImportError> assign_servers(std::vector<InputGroup>& groups,
                                                           ServerBinding const& binding,
                                                           OptionNames const& option_names,
                                                           std::vector<Reported>& reported);

/// The warning for an export that is older than a complete one of its server, and so must be skipped.
std::optional<Reported> outdated_export(std::string const& file, ServerRows const& rows,
                                        std::optional<UtcTime> other_time, std::string const& other_file);

/// The question about files that could describe any of several servers.
ServerQuestion ambiguous_server(std::vector<std::string> files, std::vector<std::string> candidates);

/// Refuses the input until the question is answered. Its reason must be about its first file.
ImportError server_refusal(ServerQuestion question, OptionNames const& option_names);

}  // namespace ssbroute::formats
