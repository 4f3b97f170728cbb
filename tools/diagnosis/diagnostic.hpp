// The type in which `where` and `lint` report a problem.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "diagnosis/kinds.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/doubt.hpp"
#include "diagnosis/model/fix_script.hpp"
#include "diagnosis/model/place.hpp"
#include "diagnosis/model/severity.hpp"

namespace ssbroute::diagnosis {

/// A part of a round trip. Acknowledgements and replies take the same path, so a trip has one return leg: the
/// acknowledgement of a message that used the network, and otherwise the reply.
enum class Leg : std::uint8_t { message, acknowledgement, reply };

constexpr std::string_view id(Leg leg) {
    switch (leg) {
        case Leg::message: return "message";
        case Leg::acknowledgement: return "acknowledgement";
        case Leg::reply: return "reply";
    }
    return "";
}

/// An object that has to change, and what is wrong with it.
struct Fault {
    Kind kind = {};
    std::string server;
    std::string database;
    /// Usually the name of a route. Empty if the database itself has the fault.
    std::string object = {};

    friend bool operator<(Fault const& a, Fault const& b) {
        return std::tie(a.kind, a.server, a.database, a.object) <
               std::tie(b.kind, b.server, b.database, b.object);
    }
};

struct Diagnostic {
    Kind kind = Kind::not_given;
    Severity severity = Severity::note;
    std::string server = {};
    /// Empty if it concerns the whole server.
    std::string database = {};
    /// The affected routes of that database, with the main one first.
    std::vector<std::string> routes = {};
    std::string message = {};
    /// What to do, apart from the fix.
    std::string advice = {};
    Place place = {};
    std::vector<std::string> notes = {};
    std::vector<Doubt> assumptions = {};
    std::optional<sql::Fix> fix = {};
    /// The server on which the fix runs.
    std::string fix_server = {};
    Leg leg = Leg::message;
    /// Where the message goes next, if that address belongs to no given server.
    std::string unknown_address = {};
    /// The main route's faulty column in sys.routes. Empty if no single column is at fault.
    std::string_view route_column = {};
    /// The one service whose route is missing, for a table finding that names no route.
    std::string_view service = {};
    /// Faults that would explain this problem. If `lint` reports one, this becomes a note of that finding.
    std::vector<Fault> possible_faults = {};
    /// Those of `notes` that `lint` keeps when it merges findings.
    std::vector<std::string> kept_notes = {};
    /// The verified fix for another problem solves this one too.
    bool is_solved_by_another_fix = false;

    void add_kept_note(std::string const& note) {
        add_once(notes, note);
        add_once(kept_notes, note);
    }
};

}  // namespace ssbroute::diagnosis
