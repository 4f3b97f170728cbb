// A server's baseline is the configuration that the exported statuses describe: its state after its last
// export, and after any script that is listed before waiting messages or is only in their folder.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

class Baselines {
public:
    /// Call this for each script from --fix, in reading order, before any file is read.
    void expect_fix(std::string const& file) { fix_files_.push_back(file); }
    void add_export(Server const& server, bool has_configuration);
    void add_waiting_messages();

    /// Call this before a script runs.
    void save(bool is_beside_queue);
    /// Also call this before a script from --fix runs. It copies servers only for the last five.
    void save_before_fix(Servers const& servers, bool is_beside_queue);
    void add_script(Server const& server, std::string const& file, bool is_beside_queue);

    /// Files are grouped by server, so a queue in a later group is not newer than a change in this one.
    void end_group();

    /// The note that some fixes got no copies, if a server that only scripts describe could need them.
    [[nodiscard]] std::optional<Reported> fix_limit_note(Servers const& servers) const;
    ImportedPreview take();

private:
    void reset(Server const& server);
    void forget_fixes(Server const& server);
    [[nodiscard]] bool has_baseline(Server const& server) const;

    std::set<Server const*> unchanged_;  // their current state is their baseline
    std::set<Server const*> scripted_;   // since the last waiting messages
    std::set<Server const*> exported_;   // with more than their queues
    std::set<Server const*> fixed_;      // their current state is as the last generated fix left it
    std::map<Server const*, std::set<std::string>> previews_;
    std::vector<std::string> scripts_;  // in reading order
    std::vector<std::string> fix_files_;
    std::size_t fixes_read_ = 0;
    ImportedPreview saved_;
};

}  // namespace ssbroute::formats
