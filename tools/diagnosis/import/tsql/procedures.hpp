// The bodies of the stored procedures that scripts define. They are parsed when they are first called.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/tsql/evaluation.hpp"
#include "diagnosis/import/tsql/parse.hpp"

namespace ssbroute::formats {

struct ProcedureBody {
    Parsed parsed = {};
    /// How many calls of it are running.
    int active_calls = 0;
};

/// Charges the work budget for text parsed at run time. Returns false if the budget is exhausted.
bool charge_parsing(Parsed const& parsed, Work& work);

class Procedures {
public:
    Procedures(Servers& servers, Work& work) : servers_(servers), work_(work) {}

    /// A definition that may not have run is added to the earlier ones instead of replacing them.
    void define(std::string const& server, Procedure procedure, bool is_certain);
    /// The definitions that a call may refer to.
    std::vector<std::shared_ptr<Procedure const>> find(std::string const& server, ProcedureCall const& call,
                                                       std::string const& database);
    ProcedureBody& body(std::shared_ptr<Procedure const> const& procedure);
    /// Whether the test holds for a statement of the procedure, or of one that it calls.
    bool reaches(std::string const& server, std::shared_ptr<Procedure const> const& procedure,
                 StatementTest const& test);

private:
    Servers& servers_;
    Work& work_;
    std::map<std::shared_ptr<Procedure const>, ProcedureBody> bodies_;
};

}  // namespace ssbroute::formats
