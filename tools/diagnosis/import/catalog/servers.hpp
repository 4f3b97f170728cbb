// The instances that scripts and exports are read into.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/catalog/server_binding.hpp"
#include "model/broker_identifier.hpp"

namespace ssbroute::formats {

/// The instance that a script is of, and that it connects to, where nothing says which.
inline constexpr std::string_view local_server = "(local)";

/// A stored procedure that a script defines.
struct Procedure {
    std::string database = {};
    std::string schema = {};
    std::string name = {};
    /// The definition after the name: parameters, options and body.
    std::string text = {};
    Place place = {};
};

/// Instances in the order of their first use. Names have the form of sqlcmd's `-S`, and ServerBinding says
/// which server each one means.
class Servers {
public:
    explicit Servers(Strictness strictness = Strictness::as_the_server,
                     ServerBinding binding = ServerBinding())
        : strictness_(strictness), binding_(std::move(binding)) {}

    /// The server of this name, made where it is met for the first time. It stays where it is.
    Server& named(std::string_view name);
    [[nodiscard]] Strictness strictness() const { return strictness_; }
    [[nodiscard]] bool has(std::string_view name) const;
    [[nodiscard]] std::deque<Server> const& all() const { return servers_; }
    std::deque<Server>& all() { return servers_; }
    /// Endpoints whose port nothing says are taken to have the conventional one, but where several servers
    /// are on one computer.
    void assume_ports();
    /// Server::doubt for every server that was read so far.
    std::size_t doubt_all(Change const& change, Doubt const& cause);
    /// The definitions with this name on a server. Does not add the server.
    std::vector<std::shared_ptr<Procedure const>>& procedures(std::string_view server,
                                                              std::string_view procedure);
    /// The files read so far that mention Service Broker. Procedures carry their dynamic SQL into other
    /// scripts.
    std::set<std::string>& broker_files() { return broker_files_; }

    ServerBinding& binding() { return binding_; }
    [[nodiscard]] ServerBinding const& binding() const { return binding_; }
    /// The servers that `named` has returned since the last call.
    std::vector<std::string> take_used();

    /// An identifier for a database whose own is not known, where a message has to carry it. No two are the
    /// same: 00000000-0000-0000-0000-000000000001 and so on.
    BrokerIdentifier stand_in();
    /// T-SQL and JSON handle a placeholder as text, so it must not be spelled like any other identifier. This
    /// keeps `stand_in` from using a spelling, and returns false if it is taken.
    bool reserve(std::string_view guid);
    /// The same for each such spelling in a text.
    void reserve_literals(std::string_view text);

    /// Numbers the scripts in the order in which they run.
    std::size_t start_script() { return ++scripts_; }
    /// For a script with a teardown: each lowercase database of it that a later statement recreates.
    std::map<std::string, Place>& recreated_after(std::size_t script) { return recreated_[script]; }

private:
    Strictness strictness_;
    ServerBinding binding_;
    std::deque<Server> servers_;
    std::unordered_map<std::string, std::size_t> places_;  // into servers_, by names in lower case
    std::map<std::pair<std::string, std::string>, std::vector<std::shared_ptr<Procedure const>>> procedures_;
    std::set<std::string> broker_files_;
    std::set<std::size_t> used_;
    unsigned stand_ins_ = 1;
    std::set<std::string> reserved_;
    std::size_t scripts_ = 0;
    std::map<std::size_t, std::map<std::string, Place>> recreated_;
};

}  // namespace ssbroute::formats
