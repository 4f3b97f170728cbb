#include "diagnosis/status/named_faults.hpp"

#include <initializer_list>
#include <string_view>

#include "diagnosis/lookup.hpp"
#include "diagnosis/status/waiting.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr int missing_binding_status = 9727;

template <typename Entry>
bool has_number(Entry const* error, std::initializer_list<int> numbers) {
    return error != nullptr && is_one_of(error->number, numbers);
}

// A failed connection needs the key in master instead.
bool reports_master_key(std::string_view status) {
    return security_fault(status) == SecurityFault::master_key && status_kind(status) == StatusKind::other;
}

}  // namespace

bool is_known_to_be_encrypted(Conversation const& conversation) {
    auto const& status = conversation.transmission_status;
    return conversation.dialog.is_encrypted.value_or(
        status &&
        (reports_master_key(*status) || has_number(known_status(*status), {missing_binding_status})));
}

// A server reports only its own faults. The numbers are those of sys.messages.
bool is_named_by_status(Estate const& estate, Conversation const& waiting, Diagnostic const& fault) {
    if (!waiting.transmission_status || fault.server != estate.server(waiting.server).name ||
        symptom_of(estate, waiting) == Symptom::none)
        return false;
    auto const* status = known_status(*waiting.transmission_status);
    auto const* inner = inner_error(*waiting.transmission_status);
    auto const* database = estate.server(waiting.server).instance.database(fault.database);
    bool const is_target = database != nullptr && has_service(*database, waiting.message.to_service_name);
    switch (fault.kind) {
        case Kind::master_key_missing:
        case Kind::master_key_not_openable: return reports_master_key(*waiting.transmission_status);
        case Kind::remote_service_binding_missing: return has_number(status, {missing_binding_status});
        case Kind::cross_database_not_trusted: return has_number(inner, {916});
        case Kind::invalid_database_owner: return has_number(inner, {15517, 33009});
        case Kind::endpoint_missing:
        case Kind::endpoint_stopped: return has_number(status, {9666, 9748});
        // The sender's own disabled queue is only a warning.
        case Kind::queue_disabled:
            return fault.severity == Severity::error && status != nullptr &&
                   status->goes_with == GoesWith::local && status->kind != StatusKind::temporary;
        case Kind::broker_disabled: return is_target && has_number(status, {28012});
        case Kind::database_unavailable:
            return (is_target && has_number(status, {28012})) ||
                   (fault.database == waiting.message.origin_database && has_number(status, {28075})) ||
                   (fault.database == "msdb" && has_number(status, {9788, 9790}));
        default: return false;
    }
}

void confirm_by_status(Estate const& estate, Conversation const& waiting, Diagnostic& fault) {
    if (!is_named_by_status(estate, waiting, fault)) return;
    fault.severity = Severity::error;
    fault.add_kept_note(explain_status(*waiting.transmission_status).sentence);
}

}  // namespace ssbroute::diagnosis
