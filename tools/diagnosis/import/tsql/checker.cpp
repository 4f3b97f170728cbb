#include "diagnosis/import/tsql/checker.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <utility>

#include "diagnosis/import/tsql/classifier.hpp"
#include "diagnosis/import/tsql/fact_recorder.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

class Checker {
public:
    Checker(Statement const& statement, Server const& server, std::string const& database,
            Circumstances const& at)
        : statement_(statement),
          server_(server),
          current_(database),
          at_(at),
          subject_{.database = database} {
        if (auto const changes = changes_of(statement, database); !changes.empty())
            subject_ = changes.front();
    }

    Prospect run() && {
        if (subject_.aspect != Aspect::database) {
            if (server_.is_dropped(subject_.database)) return {dropped_earlier(subject_.database)};
            may_fail_if(server_.doubt_on_object({Aspect::database, Action::alters, subject_.database}));
        }
        if (subject_.aspect >= Aspect::endpoint) may_fail_if(server_.doubt_on_object(subject_));
        std::visit(*this, statement_.what);
        return std::move(result_);
    }

    void operator()(CreateRoute const& one) { check_route(Action::adds, one.route, one.definition); }
    void operator()(AlterRoute const& one) { check_route(Action::alters, one.route, one.definition); }
    void operator()(DropRoute const& one) { check_drop(one.absent); }
    void operator()(DropService const& one) { check_drop(one.absent); }
    void operator()(CreateDatabase const& /*one*/) { need(subject_); }

    void operator()(AlterDatabase const& one) {
        if (!server_.has_database(subject_.database) || is_master(subject_.database)) return;
        for (auto const setting : one.settings) refuse(server_.refusal(subject_.database, setting));
    }

    void operator()(DropDatabase const& one) {
        if (!current_.empty() && ascii::equal_without_case(subject_.database, current_))
            reject(fmt::format("message 3702: database {} is in use and cannot be dropped",
                               in_quotes(one.database.text)));
        check_drop(one.absent);
    }

    void operator()(CreateService const& one) {
        need_queue(Action::alters, one.queue);
        for (auto const& contract : one.contracts) need(Aspect::contract, spelled_contract(contract.text));
        need(subject_);
    }

    void operator()(AlterService const& one) {
        need(Aspect::service, one.service.text);
        if (one.queue) need_queue(Action::alters, *one.queue);
        for (auto const& contract : one.added_contracts)
            need(Aspect::contract, spelled_contract(contract.text));
    }

    void operator()(Protocol const& one) {
        for (auto const& type : one.message_types) need(Aspect::message_type, type);
        need(subject_);
    }

    void operator()(AlterQueue const& one) {
        if (one.database) subject_.database = known_name(one.database->text);
        need_queue(Action::alters, one.queue);
    }

    void operator()(Setting const& one) {
        if (auto const* binding = std::get_if<Setting::Binding>(&one.what))
            need({Aspect::bindings, subject_.action, subject_.database, known_name(binding->name)});
        auto const* queue = std::get_if<Setting::Queue>(&one.what);
        if (queue == nullptr) return;
        if (!queue->is_new)
            return need_queue(queue->is_enabled.has_value() ? Action::alters : Action::removes, queue->queue);
        need(subject_);
        if (auto const& procedure = queue->procedure;
            procedure && ascii::equal_without_case(
                             subject_.database, procedure->database ? procedure->database->text : current_))
            need_procedure(procedure->name);
    }

    void operator()(SetEndpoint const& one) {
        auto const& endpoint = server_.facts().endpoint;
        if (one.statement == SetEndpoint::Statement::alter) {
            if (one.purpose == SetEndpoint::Purpose::service_broker &&
                !known_name(one.endpoint.text).empty() &&
                is_broker_endpoint(endpoint, one.endpoint) == Truth::no)
                reject("message 15151: " + other_endpoint(endpoint, one.endpoint));
        } else if (endpoint.name && endpoint.exists) {
            reject(fmt::format(
                "message 7862: Service Broker endpoint '{}' already exists, and a server can have only one; "
                "if this is for another server, use :connect, or a separate file and --instance",
                shortened(endpoint.name->value)));
            result_.complaints.back().kind = RemarkKind::object_exists;
        }
    }

    template <typename Other>
    void operator()(Other const&) {}

private:
    void reject(std::string message) { result_.complaints.push_back({Severity::error, std::move(message)}); }
    // An error that depends on an assumption is no failure.
    void refuse(Complaints const& complaints) {
        std::copy_if(complaints.begin(), complaints.end(), std::back_inserter(result_.complaints),
                     [](Complaint const& one) {
                         return one.severity == Severity::error && one.certainty == Certainty::certain;
                     });
    }
    void may_fail_if(Doubt const* doubt) {
        if (doubt != nullptr) result_.may_fail = *doubt;
    }
    void may_fail(Change const& object, std::string_view state) {
        result_.may_fail = {statement_.place,
                            fmt::format("a statement whose {} may {}", kind_of(object.aspect), state)};
        may_fail_if(server_.doubt_on_object(object));
    }
    [[nodiscard]] Severity severity() const {
        return at_.strictness == Strictness::lenient ? Severity::warning : Severity::error;
    }

    void check_drop(Absent absent) {
        if (absent == Absent::is_refused) need(subject_);
    }

    void check_route(Action action, Name const& route, RouteDefinition const& definition) {
        subject_ = route_change(action, current_, route.text, std::nullopt);
        need(subject_);
        for (auto const* text : {&definition.service_name, &definition.broker_instance, &definition.address,
                                 &definition.mirror_address})
            if (*text && known_name(**text) != **text) return;
        if (subject_.action == Action::adds || !server_.is_object_in_doubt(subject_))
            refuse(server_.refusal(subject_, definition, at_.start.now));
    }

    void need(Aspect aspect, std::string const& name) {
        need({aspect, Action::alters, subject_.database, known_name(name)});
    }
    void need_queue(Action action, QueueName const& queue) {
        need({Aspect::queue, action, subject_.database, known_name(queue.name), known_name(queue.schema)});
    }

    // An object to create must be missing. Any other must exist, and one to drop must be unused.
    void need(Change const& object) {
        if (has_error(result_.complaints)) return;
        result_.objects.push_back(object);
        bool const adds = object.action == Action::adds;
        bool const is_in_database = object.aspect != Aspect::database;
        bool const ends_batch = object.action == Action::removes && is_in_database;
        bool const is_unknown =
            object.database.empty() || object.is_name_unknown || (is_in_database && object.object.empty());
        if (is_unknown && at_.is_certain) return;
        if (is_unknown || (server_.is_object_in_doubt(object) && at_.known_here(object) != !adds)) {
            may_fail(object, adds ? "exist" : "be missing");
            result_.may_end_batch = ends_batch;
            result_.is_effect_in_doubt |=
                is_unknown || (object.action == Action::alters && object.aspect != Aspect::route);
        }
        if (is_unknown || (is_in_database && !server_.has_database(object.database))) return;
        bool const is_listed = !is_unexported(object.aspect) && object.aspect != Aspect::bindings &&
                               (object.aspect != Aspect::service || object.action != Action::alters);
        for (auto& one : server_.is_object_in_doubt(object) ? Complaints() : server_.refusal(object)) {
            if (one.certainty != Certainty::certain || (!is_listed && is_excused(object))) continue;
            one.ends_batch = ends_batch;
            if (!is_listed && !adds) one.severity = severity();
            result_.complaints.push_back(std::move(one));
        }
        if (ends_batch && is_unexported(object.aspect)) need_unused(object);
    }

    // Input that has no queue at all is an excerpt, and the order of files is often accidental.
    [[nodiscard]] bool is_excused(Change const& object) const {
        if (!at_.start.is_created_later || !server_.knows_queues_and_contracts(object.database)) return true;
        return object.action != Action::adds &&
               ((!at_.has_queues && !server_.has_any_queue(object.database)) ||
                at_.start.is_created_later(fmt::format("{} {}", kind_of(object.aspect), object.object)));
    }

    void need_procedure(QueueName const& procedure) {
        if (has_error(result_.complaints)) return;
        auto const presence = at_.procedure(subject_.database, procedure);
        if (presence == Presence::absent)
            result_.complaints.push_back(
                {severity(), fmt::format("message 15151: activation procedure {} does not exist in database "
                                         "{}; create it before the queue",
                                         in_quotes(procedure.name), in_quotes(subject_.database))});
        if (presence != Presence::in_doubt) return;
        result_.may_fail = {statement_.place, "a queue whose activation procedure may be missing"};
        result_.is_effect_in_doubt = true;
    }

    void need_unused(Change const& object) {
        auto const aspect = object.aspect == Aspect::message_type ? Aspect::contract : Aspect::service;
        server_.any_user(object, [&](std::string const& name, bool is_certain) {
            at_.work.take(1);
            if (is_certain) {
                result_.complaints.push_back(
                    {severity(),
                     fmt::format("message 3716: {0} {1} cannot be dropped, because {2} {3} uses it; drop "
                                 "{4}the {2} first",
                                 kind_of(object.aspect), in_quotes(object.object), kind_of(aspect),
                                 in_quotes(name), aspect == Aspect::service ? "or alter " : "")});
                return true;
            }
            if (at_.known_here({aspect, Action::alters, object.database, name}) == false) return false;
            may_fail(object, "be in use");
            result_.is_effect_in_doubt = true;
            return true;
        });
    }

    Statement const& statement_;
    Server const& server_;
    std::string const& current_;
    Circumstances const& at_;
    Change subject_;
    Prospect result_;
};

}  // namespace

Prospect check(Statement const& statement, Server const& server, std::string const& database,
               Circumstances const& at) {
    return Checker(statement, server, database, at).run();
}

Complaints dropped_earlier(std::string const& database) {
    return {
        {Severity::error, fmt::format("message 911: database {} was dropped earlier", in_quotes(database))}};
}

std::string other_endpoint(EndpointFacts const& endpoint, Name const& name) {
    return fmt::format("'{}' is not the Service Broker endpoint; {}", shortened(name.text),
                       endpoint.name ? "that is " + in_quotes(endpoint.name->value) : "this server has none");
}

bool has_error(Complaints const& complaints) {
    return std::any_of(complaints.begin(), complaints.end(),
                       [](Complaint const& one) { return one.severity == Severity::error; });
}

}  // namespace ssbroute::formats
