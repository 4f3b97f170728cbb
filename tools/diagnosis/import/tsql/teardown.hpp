// A demo sets something up, sends its messages, and removes everything again. Its dialogs are checked against
// the configuration before that teardown.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "diagnosis/import/tsql/interpreter.hpp"
#include "diagnosis/import/tsql/statement.hpp"

namespace ssbroute::formats {

/// Such a condition on a DROP usually only tests whether the object exists.
bool reads_catalog(If::Branch const& branch);

class Teardown {
public:
    explicit Teardown(Servers& servers) : servers_(servers) {}

    /// Call this for each top-level statement, in order, before the script runs.
    void plan(std::string const& server, Statement const& statement);
    /// The first of the statements with which the script ends, if they only remove things. Otherwise null.
    [[nodiscard]] Statement const* start() const {
        return cleanup_.empty() ? nullptr : cleanup_.front().second;
    }

    /// Records what the script adds, or first mentions.
    void add(Server const& server, Change const& change);
    void add(std::shared_ptr<Sender const> sender) { own_senders_.insert(std::move(sender)); }

    /// Call this at `start`, with the current database. The cleanup is a teardown if it ends one of the
    /// script's dialogs, and none of them could begin after it.
    bool begin(std::string database, std::vector<ScriptMessage> const& messages);
    [[nodiscard]] bool has_begun() const { return has_begun_; }

    /// Whether a change of the teardown only undoes the script's own setup.
    [[nodiscard]] bool is_own(Server const& server, Change const& change) const;
    [[nodiscard]] bool is_own(std::shared_ptr<Sender const> const& sender) const {
        return own_senders_.contains(sender);
    }

private:
    // The server, the kind of object, its lowercase database and its name.
    using Object = std::tuple<std::string, Aspect, std::string, std::string>;

    static Object object_of(std::string const& server, Change const& change);
    void find_dropped(std::string database);
    [[nodiscard]] bool drops(std::string const& server, std::string const& database,
                             std::string const& service = "") const;
    [[nodiscard]] bool drops_all_services() const;

    Servers& servers_;
    std::vector<std::pair<std::string, Statement const*>> cleanup_;  // with their servers
    std::set<Object> added_;
    std::set<Object> dropped_;
    std::set<std::shared_ptr<Sender const>> own_senders_;
    std::set<std::shared_ptr<Sender const>> dropped_senders_;
    bool has_begun_ = false;
};

/// Other scripts meet the configuration after a teardown. Puts the skipped changes in doubt that the message
/// of such a script may depend on.
void doubt_skipped_changes(Server& server, Message const& message, std::optional<ServiceName> const& from,
                           SendingStatement const& sender);

/// Adds the other skipped changes to the facts, for the caller's questions and for saved imports.
void record_skipped_changes(Server& server);

}  // namespace ssbroute::formats
