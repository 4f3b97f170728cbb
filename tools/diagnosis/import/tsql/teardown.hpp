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

class Teardown {
public:
    explicit Teardown(Servers& servers) : servers_(servers) {}

    /// Call this for each top-level statement, in order, before the script runs.
    void plan(std::string const& server, Statement const& statement);
    /// The first of the statements with which the script ends, if they only remove things. Otherwise null.
    [[nodiscard]] Statement const* start() const {
        return cleanup_.empty() ? nullptr : cleanup_.front().second;
    }

    /// Call this before CREATE DATABASE runs. If it certainly runs, and finds the database dropped, it starts
    /// afresh: earlier teardowns of that database no longer matter.
    void create_database(Server& server, std::string const& database, Place const& place, bool is_certain);
    /// Records what the script adds, or first mentions.
    void add(Server const& server, Change const& change);
    void add(std::shared_ptr<Sender> sender) { own_senders_.insert(std::move(sender)); }

    /// Call this at `start`, with the current database. The cleanup is a teardown if it ends one of the
    /// script's dialogs, and none of them could begin after it.
    bool begin(std::string database, std::vector<ScriptMessage> const& messages);
    [[nodiscard]] bool has_begun() const { return has_begun_; }

    /// Whether a change of the teardown only undoes the script's own setup.
    [[nodiscard]] bool is_own(Server const& server, Change const& change) const;
    [[nodiscard]] bool is_own(std::shared_ptr<Sender> const& sender) const {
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
    std::vector<std::pair<std::string, Statement const*>> cleanup_;    // with their servers
    std::set<std::pair<std::string, std::string>> created_databases_;  // with their servers, in lowercase
    std::set<Object> added_;
    std::set<Object> dropped_;
    std::set<std::shared_ptr<Sender>> own_senders_;
    std::set<std::shared_ptr<Sender const>> dropped_senders_;
    bool has_begun_ = false;
};

}  // namespace ssbroute::formats
