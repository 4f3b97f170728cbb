// Everything that the input leaves unknown is a Doubt. The table in doubt.cpp describes each reason.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/model/place.hpp"

namespace ssbroute {

enum class DoubtReason : std::uint8_t {
    // Recorded by the importer, in place of a fact's value.
    statement_not_evaluated,
    missing_use,
    missing_broker_option,
    timer_without_send,
    notification_repeated,
    skipped_teardown,
    database_recreated,
    default_route_filtered,
    // Recorded by the importer, about an object that a message may lack.
    service_dropped,
    route_dropped,
    endpoint_dropped,
    procedure_not_called,
    teardown_before_question,
    // Defaults for missing input.
    routes_assumed,
    services_assumed,
    sender_assumed,
    offline_database_ignored,
    port_assumed,
    port_taken_from_route,
    forwarding_assumed,
    brokers_assumed,
    identifier_assumed,
    lifetimes_assumed,
    names_merged,
    names_kept_apart,
    other_instance_ignored,
    partner_ignored,
    primary_ignored,
    route_not_followed,
    script_not_run,
    // Missing input that has no default.
    server_not_given,
    server_may_have_alias,
    server_has_other_identifier,
    server_ambiguous,
    address_without_port,
    files_may_be_for_server,
    files_may_be_for_two_servers,
    routes_not_given,
    routes_not_evaluated,
    routes_unreadable,
    waiting_for_dynamic_routing,
    services_not_given,
    no_service_given,
    service_only_in_procedure,
    service_only_sends,
    service_may_be_unlisted,
    service_may_be_unreadable,
    service_may_be_standby,
    sender_not_given,
    sender_is_standby,
    database_unreadable,
    login_restricted,
    identifier_not_given,
    endpoint_state_not_given,
    forwarding_not_given,
    only_secondary_given,
    primary_not_shown,
    listener_not_listed,
    principal_not_given,
    mirror_is_forwarder,
    // Not a reason. It stays last, so that a reason without a row in the table does not compile.
    count,
};

/// What a doubt does to a result that depends on it. From `unconfirmed` on, each includes the one before.
enum class Effect : std::uint8_t {
    listed,        ///< it is only printed, as an assumption or a note
    unconfirmed,   ///< it withholds "arrives"
    unverifiable,  ///< it keeps a fix from being executable
    uncertain,     ///< it makes a fault uncertain, and everything further along the path
};

struct Doubt {
    Place place = {};
    /// What it is about: the excerpt of a statement, or a name.
    std::string subject = {};
    DoubtReason reason = DoubtReason::statement_not_evaluated;
    /// Further values for the reason's texts.
    std::vector<std::string> details = {};
    /// Where a result depends on it. The database is empty for the whole server.
    std::string server = {};
    std::string database = {};
    /// The subject is the whole sentence, which is all that a saved import keeps of an assumption.
    bool is_verbatim = false;

    [[nodiscard]] Effect effect() const;
    /// Whether the importer recorded it in place of a fact's value.
    [[nodiscard]] bool is_about_statement() const;
    /// A copy for a result on this server and database.
    [[nodiscard]] Doubt in(std::string server_name, std::string database_name = {}) const;

    friend bool operator==(Doubt const&, Doubt const&) = default;
};

/// A doubt without a place. The first value is its subject.
Doubt doubt_about(DoubtReason reason, std::vector<std::string> values = {});

/// In the texts, `{0}` is the doubt's subject, and `{1}` to `{5}` are its details. They can also use
/// `{database}`, `{file}`, `{at}` (file and line), `{statement}` (a phrase with them) and `{source}` (with
/// the summary).
struct ReasonEntry {
    DoubtReason reason;
    /// Unique if saved imports store it. Otherwise it is the id of the assumption or diagnostic.
    std::string_view id;
    Effect effect;
    std::string_view sentence;
    std::string_view advice = {};
    /// Replaces the advice if only scripts describe the server.
    std::string_view script_advice = {};
    /// Replaces the advice if the rest of the input can be checked without the doubt's file.
    std::string_view exclude_advice = {};
    /// Describes the statement. Only the reasons that replace a fact's value have one.
    std::string_view summary = {};
};

ReasonEntry const& reason_entry(DoubtReason reason);
/// The first reason with this id.
std::optional<DoubtReason> reason_with_id(std::string_view id);

/// One of the texts of the doubt's reason, with its values filled in.
std::string filled(std::string_view text, Doubt const& doubt);
std::string sentence(Doubt const& doubt);
std::string summary(Doubt const& doubt);

/// The id and the text with which a doubt is listed as an assumption.
std::string_view assumption_id(Doubt const& doubt);
std::string assumption_text(Doubt const& doubt);

}  // namespace ssbroute
