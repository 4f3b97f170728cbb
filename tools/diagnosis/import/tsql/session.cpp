#include "diagnosis/import/tsql/session.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <utility>

#include "diagnosis/import/tsql/classifier.hpp"
#include "diagnosis/import/tsql/executor.hpp"
#include "diagnosis/import/tsql/fact_recorder.hpp"
#include "io/text_encoding.hpp"
#include "model/ascii.hpp"
#include "model/match.hpp"
#include "text/phrases.hpp"

namespace ssbroute::formats {
namespace {

// Empty unless the statement creates a database, a service or a route.
std::optional<std::vector<std::string>> defined_options(Statement const& statement) {
    std::vector<std::string> options;
    if (auto const* route = std::get_if<CreateRoute>(&statement.what)) {
        auto const& one = route->definition;
        for (auto const* text : {&one.service_name, &one.broker_instance, &one.address, &one.mirror_address})
            options.push_back(text->value_or(""));
        options.push_back(one.lifetime ? std::to_string(*one.lifetime) : "");
    } else if (auto const* service = std::get_if<CreateService>(&statement.what)) {
        options.push_back(service->queue.name);
        for (auto const& contract : service->contracts) options.push_back(contract.text);
    } else if (!std::holds_alternative<CreateDatabase>(statement.what)) {
        return std::nullopt;
    }
    return options;
}

// A default route that an export may have filtered out has this definition too, if it exists.
bool recreates_default_route(Statement const& statement, Doubt const& earlier) {
    return earlier.reason == DoubtReason::default_route_filtered &&
           defined_options(statement) == std::vector<std::string>{"", "", "LOCAL", "", ""};
}

// The error that SQL Server raises for the statement in a transaction. Empty if it is allowed there.
std::string_view error_in_transaction(Statement const& statement) {
    auto const& what = statement.what;
    auto const* setting = std::get_if<Setting>(&what);
    if (std::holds_alternative<AlterDatabase>(what) ||
        (setting != nullptr && std::holds_alternative<Setting::Mode>(setting->what)))
        return "message 226: ALTER DATABASE is not allowed in a transaction";
    if (std::holds_alternative<SetEndpoint>(what) || std::holds_alternative<DropEndpoint>(what))
        return "message 574: an endpoint statement is not allowed in a transaction";
    return "";
}

// The objects that must exist for a statement to succeed. The catalog itself checks DROP SERVICE.
struct References {
    std::optional<QueueName> queue = {};
    std::optional<Name> database = {};
    std::vector<Name> contracts = {};
    std::string service = {};
    std::string binding = {};
    bool is_dropped = false;
};

References references_of(Statement const& statement) {
    return std::visit(Match{[](CreateService const& one) {
                                return References{one.queue, {}, one.contracts};
                            },
                            [](AlterService const& one) {
                                return References{.queue = one.queue,
                                                  .contracts = one.added_contracts,
                                                  .service = one.service.text};
                            },
                            [](DropContract const& one) {
                                return References{.contracts = {Name{one.contract, {}}}, .is_dropped = true};
                            },
                            [](AlterQueue const& one) {
                                return References{one.queue, one.database};
                            },
                            [](Setting const& one) {
                                auto const* queue = std::get_if<Setting::Queue>(&one.what);
                                auto const* binding = std::get_if<Setting::Binding>(&one.what);
                                if (binding != nullptr && !binding->service)
                                    return References{.binding = binding->name, .is_dropped = true};
                                if (queue == nullptr || queue->is_new) return References();
                                return References{.queue = queue->queue,
                                                  .database = one.database,
                                                  .is_dropped = !queue->is_enabled.has_value()};
                            },
                            [](auto const&) { return References(); }},
                      statement.what);
}

// Whether nothing ties the change to Service Broker: its database, endpoint or renamed object could be any.
bool is_unspecific(Change const& change) {
    if (change.aspect >= Aspect::queue_name) return change.object.empty();
    return change.aspect < Aspect::route && change.database.empty();
}

}  // namespace

Session::Session(ScriptStart const& start, Servers& servers, Paths& paths, Work& work, Remarks& remarks)
    : start_(start), servers_(servers), paths_(paths), work_(work), remarks_(remarks) {
    connect(start.server, false);
}

void Session::connect(std::string server, bool is_named) {
    disconnect();
    is_server_named_ = is_named;
    server_name_ = std::move(server);
    auto const database = start_.database_on ? start_.database_on(server_name_) : start_.database;
    paths_.current() = {{database.value_or(std::string(unnamed_database))}};
}

void Session::disconnect() {
    if (auto const& open = paths_.current().transactions; open.most > 0)
        doubt_journal({open.first_change}, {transaction_start_, "a transaction that may not be committed"});
    journal_.clear();
    savepoints_.clear();
}

Server& Session::server() {
    uses_start_server_ = uses_start_server_ || !is_server_named_;
    auto& result = servers_.named(server_name_);
    auto const& database = scope().database;
    if (!database.empty() && database != unnamed_database && !result.is_dropped(database))
        result.assume_database(database);
    return result;
}

SessionState Session::state(bool has_failed) {
    auto const& open = paths_.current().transactions;
    return {has_failed, open.fewest == open.most ? std::optional(open.most) : std::nullopt, &queue_names_,
            scope().options.has_legacy_comparison || scope().options.has_legacy_concatenation};
}

void Session::note_queues(std::vector<Statement> const& statements) {
    any_statement(statements, [&](Statement const& one) {
        auto const* setting = std::get_if<Setting>(&one.what);
        if (auto const* queue = setting != nullptr ? std::get_if<Setting::Queue>(&setting->what) : nullptr)
            queue_names_.insert(ascii::lower(queue->queue.name));
        return false;
    });
}

Complaints Session::missing_references(Statement const& statement) {
    auto const needed = references_of(statement);
    auto const& database = needed.database ? needed.database->text : scope().database;
    if ((!needed.queue && needed.service.empty() && !needed.is_dropped) || database == unnamed_database)
        return {};
    auto& catalog = server();
    // Input that has no queue at all is an excerpt.
    if (!start_.is_created_later || !catalog.knows_queues_and_contracts(database) ||
        (queue_names_.empty() && !catalog.has_any_queue(database)))
        return {};
    Complaints complaints;
    auto const report = [&](std::string_view kind, std::string const& name) {
        if (known_name(name).empty() || start_.is_created_later(fmt::format("{} {}", kind, name))) return;
        complaints.push_back(
            {servers_.strictness() == Strictness::lenient ? Severity::warning : Severity::error,
             fmt::format("{} {} does not exist in database {}", kind, in_quotes(name), in_quotes(database))});
        complaints.back().ends_batch = needed.is_dropped;
    };
    if (!needed.service.empty() && !catalog.has_service(database, needed.service) &&
        !catalog.is_object_in_doubt({Aspect::service, Action::alters, database, needed.service}))
        report("service", needed.service);
    if (needed.queue &&
        catalog.has_queue(database, known_name(needed.queue->schema), needed.queue->name) == false)
        report("queue", needed.queue->name);
    for (auto const& contract : needed.contracts)
        if (!catalog.may_have_contract(database, spelled_contract(contract.text)))
            report("contract", contract.text);
    if (!needed.binding.empty() && catalog.facts(database).bound_services &&
        !catalog.any_binding(database, needed.binding, [](auto, auto) { return true; }))
        report("remote service binding", needed.binding);
    return complaints;
}

Complaints Session::record_creation(Statement const& statement) {
    auto const* contract = std::get_if<CreateContract>(&statement.what);
    auto const* setting = std::get_if<Setting>(&statement.what);
    auto const* queue = setting != nullptr ? std::get_if<Setting::Queue>(&setting->what) : nullptr;
    if (!start_.is_created_later || (contract == nullptr && (queue == nullptr || !queue->is_new))) return {};
    auto const& database =
        setting != nullptr && setting->database ? setting->database->text : scope().database;
    auto const& name = contract != nullptr ? contract->contract : queue->queue.name;
    auto& catalog = server();
    if (known_name(name).empty() || !catalog.knows_queues_and_contracts(database)) return {};
    auto const schema = contract != nullptr ? "" : Server::queue_key(queue->queue.schema, name).first;
    auto const key = contract != nullptr ? name : schema + ']' + ascii::lower(name);
    bool const is_duplicate = !catalog.mark_created(database, key) &&
                              (contract != nullptr || catalog.has_queue(database, schema, name) == true);
    // The journal has no contracts, so a rollback would go unnoticed.
    if (contract != nullptr && !is_duplicate && may_be_in_transaction())
        catalog.forget_created(database, key);
    if (start_.lists_definitions)
        definitions_.push_back({catalog.name(),
                                {Aspect::queue, Action::adds, database, key},
                                statement.place,
                                {},
                                is_duplicate});
    if (!is_duplicate) return {};
    return {{.severity = Severity::error,
             .message = fmt::format("message 2714: {} {} already exists in database {}",
                                    contract != nullptr ? "contract" : "queue", in_quotes(name),
                                    in_quotes(database)),
             .kind = RemarkKind::object_exists}};
}

bool Session::has_doubted_reference(Statement const& statement) {
    if (!start_.is_created_later || std::holds_alternative<CreateService>(statement.what)) return false;
    auto const needed = references_of(statement);
    if (!needed.queue && needed.service.empty()) return false;
    auto const& database = needed.database ? needed.database->text : scope().database;
    if (database.empty() || database == unnamed_database) return database.empty();
    if (!needed.service.empty() &&
        server().is_object_in_doubt({Aspect::service, Action::alters, database, needed.service}))
        return true;
    return needed.queue && server().knows_queues_and_contracts(database) &&
           !server().has_queue(database, needed.queue->schema, needed.queue->name).has_value();
}

bool Session::may_be_rejected(Statement const& statement) {
    for (auto const& change : changes_of(statement, scope().database))
        if (server().may_reject(change)) return true;
    return has_doubted_reference(statement) || has_error(missing_references(statement));
}

Complaints Session::remaining_references(Statement const& statement) {
    auto const* contract = std::get_if<DropContract>(&statement.what);
    auto const* setting = std::get_if<Setting>(&statement.what);
    auto const* queue = setting != nullptr ? std::get_if<Setting::Queue>(&setting->what) : nullptr;
    if (contract == nullptr && (queue == nullptr || queue->is_enabled.has_value())) return {};
    auto const& database =
        setting != nullptr && setting->database ? setting->database->text : scope().database;
    if (!server().has_database(database)) return {};
    auto const& facts = server().facts(database);
    if (facts.doubts.has(Object::service)) return {};
    auto const& users = contract != nullptr
                            ? server().services_with_contract(database, contract->contract)
                            : server().services_on_queue(database, queue->queue.schema, queue->queue.name);
    work_.take(users.size());
    for (auto const& name : users) {
        if (facts.doubts.has(Object::service, name)) continue;
        return {{servers_.strictness() == Strictness::lenient ? Severity::warning : Severity::error,
                 fmt::format("message 3716: {} {} cannot be dropped, because service {} uses it; drop or "
                             "alter the service first",
                             contract != nullptr ? "contract" : "queue",
                             in_quotes(contract != nullptr ? contract->contract : queue->queue.name),
                             in_quotes(name))}};
    }
    return {};
}

Session::Result Session::apply(Statement const& statement, bool is_settled) {
    auto& catalog = server();
    auto const changes = changes_of(statement, scope().database);
    auto const any_change = [&](auto const& test) {
        return std::any_of(changes.begin(), changes.end(), test);
    };
    if (is_settled) ++settled_;
    auto const* cause = is_settled ? nullptr : paths_.doubt();
    if (cause == nullptr && scope().database.empty() &&
        any_change([](Change const& one) { return one.database.empty(); }))
        cause = &scope().database_doubt;
    auto const& open = paths_.current().transactions;
    begin_implicit_transaction();
    auto const error = open.most > 0 && !is_transaction_implicit_ ? error_in_transaction(statement) : "";
    if (!error.empty() && open.fewest > 0) return {{{Severity::error, std::string(error)}}};
    Doubt const in_transaction{statement.place, "a statement that fails if a transaction is still open"};
    if (cause == nullptr && !error.empty()) cause = &in_transaction;
    Doubt const missing_reference{statement.place, "a statement whose queue or service may be missing"};
    // If the new queue is missing, the service keeps its old one.
    if (auto const* altered = std::get_if<AlterService>(&statement.what);
        cause == nullptr && altered != nullptr && altered->queue && has_doubted_reference(statement))
        cause = &missing_reference;
    if (cause != nullptr) {
        Result result;
        if (may_be_rejected(statement)) result.may_fail = *cause;
        doubt(changes, *cause);
        return result;
    }

    Result result{missing_references(statement)};
    if (has_error(result.complaints)) {
        if (auto const* created = std::get_if<CreateService>(&statement.what))
            catalog.facts(scope().database)
                .doubts.add(Object::service, created->service.text,
                            {statement.place, created->service.text, DoubtReason::service_dropped});
        return result;
    }
    for (auto& complaint : remaining_references(statement)) result.complaints.push_back(std::move(complaint));
    for (auto& complaint : record_creation(statement)) result.complaints.push_back(std::move(complaint));
    if (has_error(result.complaints)) return result;
    if (auto const* setting = std::get_if<Setting>(&statement.what); setting != nullptr && setting->database)
        record_attempt({.database = setting->database->text}, statement.place);
    if (has_doubted_reference(statement)) result.may_fail = missing_reference;
    if (any_change([&](Change const& one) { return !catalog.duplicates_queue(one).has_value(); }))
        result.may_fail = {statement.place, "CREATE QUEUE for a queue that may exist"};
    Changes still_doubted;
    bool is_error_uncertain = false;
    for (auto const& change : changes) {
        record_attempt(change, statement.place);
        if (start_.precedes_export) catalog.add_attempt(change);
        doubt_named_databases(change, statement.place);
        if (open.most > 0) {
            auto effects = catalog.effects(change);
            work_.take(catalog.cost_of(change));
            std::move(effects.begin(), effects.end(), std::back_inserter(journal_));
        }
        is_error_uncertain |= catalog.is_object_in_doubt(change) && catalog.conflicts_with(change);
        // If the object may or may not exist, CREATE and ALTER may fail. After DROP it is gone either way.
        if (auto const* earlier =
                catalog.doubt_on_object({Aspect::database, Action::alters, change.database}))
            result.may_fail = *earlier;
        if (auto const* earlier = catalog.doubt_on_object(change)) {
            result.may_fail = *earlier;
            bool const settles =
                change.action == Action::removes || recreates_default_route(statement, *earlier);
            auto effects = settles ? Changes() : catalog.effects(change);
            std::move(effects.begin(), effects.end(), std::back_inserter(still_doubted));
        }
    }
    bool const is_unnamed_duplicate = any_change([&](Change const& one) {
        return one.database == unnamed_database && one.action == Action::adds && catalog.conflicts_with(one);
    });
    if (auto options = start_.lists_definitions ? defined_options(statement) : std::nullopt)
        definitions_.push_back({catalog.name(), changes.front(), statement.place, std::move(*options),
                                catalog.conflicts_with(changes.front())});
    for (auto& complaint : execute(statement, catalog, scope().database, start_.now))
        result.complaints.push_back(std::move(complaint));
    if (is_unnamed_duplicate && has_error(result.complaints))
        result.complaints.back().message +=
            "; all scripts without USE share this database, so check independent scripts one at a time";
    if (is_error_uncertain)
        for (auto& complaint : result.complaints) complaint.certainty = Certainty::assumed;
    for (auto const& effect : still_doubted) catalog.doubt_effect(effect, *result.may_fail);
    return result;
}

// A change in the unnamed database may apply to any other user database.
void Session::doubt_named_databases(Change const& change, Place const& place) {
    if (change.database != unnamed_database) return;
    for (auto const& complaint : require_database(server(), change.database))
        remarks_.add(complaint.at(place));
    work_.take(server().doubt_in_named_databases(change, {place, "", DoubtReason::missing_use}));
}

// Even a script that never mentions Service Broker must name the databases that it changes intact.
void Session::record_attempt(Change change, Place const& place) {
    if (change.aspect != Aspect::queue_name &&
        (has_lost_characters(change.database) || has_lost_characters(change.object)))
        remarks_.add(undecodable(place));
    if (is_in_broker_file && change.database == unnamed_database) change.database.clear();
    if (start_.is_dry_run) attempts_.push_back(std::move(change));
}

void Session::skip(std::vector<Statement> const& statements) {
    if (!start_.precedes_export || !servers_.has(server_name_)) return;
    constexpr std::size_t work_of_an_attempt = 64;
    auto database = scope().database;
    any_statement(statements, [&](Statement const& one) {
        if (auto const* use = std::get_if<UseDatabase>(&one.what)) database = known_name(use->database.text);
        if (is_in_broker_file && std::holds_alternative<ExecuteString>(one.what))
            server().add_attempt({.database = database});
        for (auto& change : changes_of(one, database)) server().add_attempt(std::move(change));
        return !work_.take(work_of_an_attempt);
    });
}

void Session::doubt(Changes changes, Doubt const& cause, bool on_all_servers) {
    if (!is_in_broker_file) std::erase_if(changes, is_unspecific);
    for (auto const& change : changes) record_attempt(change, cause.place);
    // Ignore a rename unless it can apply to a known queue.
    std::erase_if(changes, [&](Change one) {
        if (one.aspect != Aspect::queue_name) return false;
        if (one.database == unnamed_database) one.database.clear();
        work_.take(server().cost_of(one));
        return server().effects(one).empty();
    });
    if (changes.empty()) return;
    ++doubted_;
    remarks_.add(
        {cause.place, Severity::note,
         fmt::format("not evaluated: {}; the facts that it can change are in doubt", summary(cause))});
    for (auto const& change : changes) {
        if (start_.precedes_export) server().add_attempt(change);
        doubt_named_databases(change, cause.place);
        work_.take(server().doubt(change, cause));
        if (on_all_servers) work_.take(servers_.doubt_all(change, cause));
    }
}

bool Session::defers_restriction(Statement const& statement, bool is_in_try) {
    if (paths_.doubt() == nullptr) doubt_deferred_restrictions();
    auto const change = paths_.doubt() != nullptr ? switched_by(statement, scope().database) : std::nullopt;
    if (!change) return false;
    bool const restricts = change->action == Action::removes;
    std::tuple const fact(change->aspect, change->database, change->schema, change->object);
    // An error in a statement that is not evaluated could skip the reversal, and a rollback could undo it.
    bool const is_unreliable = is_in_try || may_be_in_transaction();
    if (auto const earlier = deferred_.extract(fact);
        earlier && (restricts || is_unreliable || earlier.mapped().forks != paths_.count_forks()))
        doubt(earlier.mapped().changes, earlier.mapped().cause);
    if (!restricts || is_unreliable) return false;
    deferred_[fact] = {changes_of(statement, scope().database), *paths_.doubt(), paths_.count_forks()};
    return true;
}

void Session::doubt_deferred_restrictions() {
    for (auto const& one : std::exchange(deferred_, {})) doubt(one.second.changes, one.second.cause);
}

void Session::remove(std::shared_ptr<Sender> const& sender, Place const& place, bool is_replaced) {
    if (!sender->removed_at) record_in_journal(sender);
    sender->removed_at = place;
    sender->is_replaced = is_replaced;
}

void Session::record_in_journal(std::shared_ptr<Sender> const& sender) {
    begin_implicit_transaction();
    if (paths_.current().transactions.most > 0) journaled_senders_.push_back(sender);
}

void Session::doubt_journal(Savepoint first, Doubt const& cause) {
    for (; journaled_senders_.size() > first.senders; journaled_senders_.pop_back()) {
        journaled_senders_.back()->removed_at.reset();
        journaled_senders_.back()->doubt = cause;
    }
    if (first.changes >= journal_.size()) return;
    remarks_.add({cause.place, Severity::note,
                  fmt::format("not evaluated: {}; the facts that it changed are in doubt", summary(cause))});
    work_.take(journal_.size() - first.changes);
    auto& catalog = server();
    for (auto i = first.changes; i < journal_.size(); ++i) catalog.doubt_effect(journal_[i], cause);
}

void Session::apply(SetOptions const& statement, Place const& place) {
    using enum SetOptions::Option;
    auto& options = scope().options;
    bool const may_be_on = statement.is_on.value_or(true);
    bool const may_be_off = !statement.is_on.value_or(false);
    for (auto const option : statement.options) {
        if (option == xact_abort) options.aborts_on_error = may_be_on;
        if (option == ansi_nulls) options.has_legacy_comparison = may_be_off;
        if (option == concat_null_yields_null) options.has_legacy_concatenation = may_be_off;
        if (option == implicit_transactions)
            options.implicit_transactions = may_be_on ? std::optional(place) : std::nullopt;
    }
    if (statement.precedes_data) begin_implicit_transaction();
}

void Session::begin_implicit_transaction() {
    if (auto const& place = scope().options.implicit_transactions;
        place && paths_.current().transactions.most == 0)
        begin_transaction(*place, true);
}

void Session::begin_transaction(Place const& place, bool is_implicit) {
    auto& open = paths_.current().transactions;
    if (open.most == 0) {
        open.first_change = journal_.size();
        journaled_senders_.clear();
        transaction_start_ = place;
        is_transaction_implicit_ = is_implicit;
    }
    ++open.fewest;
    ++open.most;
}

void Session::apply(Transaction const& statement, Place const& place) {
    auto& open = paths_.current().transactions;
    switch (statement.kind) {
        case Transaction::Kind::begin: begin_implicit_transaction(); return begin_transaction(place, false);
        case Transaction::Kind::save:
            // After a SAVE that may not run, a rollback can go back to the earlier savepoint of that name.
            if (paths_.doubt() == nullptr || !savepoints_.contains(statement.name))
                savepoints_[statement.name] = {journal_.size(), journaled_senders_.size()};
            return;
        case Transaction::Kind::commit:
            if (open.fewest > 0) --open.fewest;
            if (open.most > 0) --open.most;
            return;
        case Transaction::Kind::roll_back: break;
    }
    if (open.most == 0) return;
    auto const savepoint = statement.name.empty() ? savepoints_.end() : savepoints_.find(statement.name);
    Doubt const cause{place, "a transaction with ROLLBACK"};
    if (savepoint != savepoints_.end() && savepoint->second.changes >= open.first_change)
        return doubt_journal(savepoint->second, cause);
    doubt_journal({open.first_change}, cause);
    open = {};
}

}  // namespace ssbroute::formats
