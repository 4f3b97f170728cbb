// A server's baseline is the configuration that the exported statuses describe: its state after its last
// export, and after any script that is listed before waiting messages.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "diagnosis/import/import.hpp"

namespace ssbroute::formats {

class Baselines {
public:
    void add_export(Server const& server) { unchanged_.insert(&server); }
    void add_script(Server const& server) { scripted_.insert(&server); }
    void add_waiting_messages() { unchanged_.merge(std::exchange(scripted_, {})); }

    /// Call this before a script runs.
    void save() {
        for (auto const* server : std::exchange(unchanged_, {}))
            if (auto instance = server->instance())
                saved_.insert_or_assign(server->name(), ImportedInstance{server->name(), std::move(*instance),
                                                                         server->background()});
    }

    /// Files are grouped by server, so a queue in a later group is not newer than a change in this one.
    void end_group() {
        std::erase_if(scripted_, [&](Server const* one) { return saved_.contains(one->name()); });
    }

    /// The baselines of the servers that scripts may have changed since.
    std::map<std::string, ImportedInstance> take() {
        for (auto const* server : unchanged_) saved_.erase(server->name());
        return std::move(saved_);
    }

private:
    std::set<Server const*> unchanged_;  // their current state is their baseline
    std::set<Server const*> scripted_;   // since the last waiting messages
    std::map<std::string, ImportedInstance> saved_;
};

}  // namespace ssbroute::formats
