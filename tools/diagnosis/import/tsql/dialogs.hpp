// The messages that a script's dialogs and event notifications would send.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/import/tsql/evaluation.hpp"
#include "diagnosis/import/tsql/interpreter.hpp"
#include "diagnosis/import/tsql/remarks.hpp"
#include "diagnosis/import/tsql/statement.hpp"

namespace ssbroute::formats {

/// The broker identifier of a database. If no file gives it, assigns a placeholder and adds a note.
BrokerIdentifier identifier_of(Servers& servers, Server& server, std::string const& database,
                               Place const& place, Remarks& remarks);

class Dialogs {
public:
    /// Where a statement runs.
    struct Context {
        Server& server;
        /// Empty if it is only known at run time.
        std::string const& database;
        Evaluation evaluation;
        Place const& place;
        /// The procedure, trigger or event notification that sends the message, if any.
        std::shared_ptr<Sender const> sender = {};
        /// Why the statement may fail.
        std::optional<Doubt> doubt = {};
    };

    Dialogs(Servers& servers, Remarks& remarks, std::size_t script)
        : servers_(servers), remarks_(remarks), script_(script) {}

    /// The databases whose identifiers the procedure or trigger that is being defined reads, by identifier.
    std::map<std::string, std::string>& queried_databases() { return queried_databases_; }

    void add(BeginDialog const& statement, Context context);
    void add(CreateEventNotification const& statement, Context context);

    [[nodiscard]] std::vector<ScriptMessage> const& messages() const { return messages_; }
    std::vector<ScriptMessage> take() { return std::move(messages_); }

private:
    void add(Target const& target, std::string const& origin, std::optional<ServiceName> from_service,
             DialogFacts dialog, Context& context);
    void report_unknown(std::string_view what, Place const& place, Context const& context);

    Servers& servers_;
    Remarks& remarks_;
    std::size_t script_;
    std::map<std::string, std::string> queried_databases_;
    std::vector<ScriptMessage> messages_;
    std::map<std::vector<std::optional<std::string>>, std::size_t> positions_;  // in messages_
};

}  // namespace ssbroute::formats
