// Several exports of one server: the order in which they are applied, and what a newer one replaces.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "diagnosis/import/sets/inputs.hpp"

namespace ssbroute::formats {

/// The rows that one file has for one server.
struct ServerExport {
    InputGroup const& group;
    InputFile& input;
    std::size_t index;

    [[nodiscard]] Export& content() const { return std::get<Export>(input.content); }
    [[nodiscard]] ServerRows& rows() const { return content().servers[index]; }
};

class ExportSequence {
public:
    /// Call this once the files have their servers. The groups must outlive the calls of `take_due`.
    void schedule(std::vector<InputGroup>& groups, ServerBinding const& binding);
    /// The exports to apply when the file order reaches `next`: the older ones of its server, and then
    /// itself. Each export is returned only once.
    std::vector<ServerExport> take_due(ServerExport const& next, Server const& server);
    /// Records that an export with a time gave the server all but its first `known` databases.
    void add_databases(Server const& server, std::size_t known);
    /// Before a complete export is applied, removes what only older ones have.
    void replace_older(ServerExport const& next, Server& server);
    /// Call this once all files are read, and before `replacement_of`.
    void add_queues(std::vector<ImportedMessage> const& messages);
    /// The other file whose newer queue replaces the message, or null.
    [[nodiscard]] std::string const* replacement_of(ImportedMessage const& message) const;

private:
    struct History {
        std::multimap<UtcTime, ServerExport> unapplied;
        std::vector<std::string> databases;
        // The files that have a database's whole queue, by time. `any_name` stands for every database.
        ByName<std::map<UtcTime, std::string>> queues;
    };

    std::map<std::string, History, LessWithoutCase> servers_;
};

}  // namespace ssbroute::formats
