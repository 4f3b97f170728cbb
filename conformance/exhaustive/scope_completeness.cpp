// Checks that the scope contains every valid reduced scenario, as ScenarioShape compares them.
//
// The enumeration follows `is_valid` and `is_reduced` in spec/proof/Laws.v, and its comments name their
// clauses. It shares no code with the construction of the scope.
#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/derived/request_json.hpp"
#include "conformance/exhaustive/scope_index.hpp"
#include "conformance/generation/padding.hpp"

namespace ssbroute::conformance {
namespace {

using generation::ScenarioParts;

// Runs a procedure once for each combination of the choices that it makes.
class Choices {
public:
    std::size_t below(std::size_t count) {
        if (made_ == path_.size()) path_.push_back({0, count});
        return path_[made_++].taken;
    }
    bool flag() { return below(2) == 1; }

    // Moves to the next combination. Returns false after the last one.
    bool advance() {
        while (!path_.empty() && ++path_.back().taken == path_.back().count) path_.pop_back();
        made_ = 0;
        return !path_.empty();
    }

private:
    struct Fork {
        std::size_t taken;
        std::size_t count;
    };
    std::vector<Fork> path_;
    std::size_t made_ = 0;
};

// Builds one reduced scenario. Up to renaming, a value is either one of the earlier ones or a new one.
class ReducedScenario {
public:
    explicit ReducedScenario(Choices& choices) : choices_(&choices) {}

    ScenarioParts build() && {
        choose_direction();
        if (choices_->flag()) parts_.message.to_broker_instance = any_identifier();
        // has_no_routes_if_reply, and at most two routes.
        auto const count = parts_.message.sent_by == SentBy::target ? 0 : choices_->below(3);
        for (std::size_t i = 0; i < count; ++i) generation::add_route(parts_.searched(), any_route(), i);
        // has_nothing_unrelated: only a request for the target, and only with a request route.
        if (has_route(generation::is_to_dynamic_routing) && choices_->flag())
            parts_.pending_route_requests = {target()};
        choose_databases();
        // names_only_an_unused_address.
        if (has_route([](Route const& route) { return route.address.is_transport(); }) && choices_->flag())
            generation::rename_service(parts_, target(), ServiceName("TCP://unused:1/Target"));
        return std::move(parts_);
    }

private:
    [[nodiscard]] ServiceName const& target() const { return parts_.message.to_service_name; }
    [[nodiscard]] bool has_route(bool (*test)(Route const&)) const {
        return std::ranges::any_of(parts_.searched().routes, test);
    }

    std::size_t old_or_new(std::size_t& used) {
        auto const number = choices_->below(used + 1);
        used = std::max(used, number + 1);
        return number;
    }
    BrokerIdentifier any_identifier() { return generation::numbered_guid(old_or_new(identifiers_)); }
    Address any_host() { return Address(fmt::format("TCP://host{}:1", old_or_new(hosts_))); }
    // has_nothing_unrelated: no other service.
    std::vector<ServiceName> target_or_nothing() {
        return choices_->flag() ? std::vector{target()} : std::vector<ServiceName>();
    }

    // has_only_user_databases: msdb neither sends nor has a service or an identifier.
    // contains_sender and has_unique_names: exactly one database is the sender of an outgoing message.
    void choose_direction() {
        if (choices_->flag()) {
            parts_.message.origin_database = "Sender";
            parts_.searched().services = target_or_nothing();
            return;
        }
        if (choices_->flag()) parts_.message_forwarding = MessageForwarding::enabled;
        if (choices_->flag()) parts_.message.sent_by = SentBy::target;
    }

    // has_only_request_routes and has_nothing_unrelated: the request route, or a route for the target or for
    // any service. By RENAMING, LOCAL and TRANSPORT are ordinary as mirror addresses.
    Route any_route() {
        Route route{.name = "", .address = Address("LOCAL")};
        if (choices_->flag()) {
            route.remote_service_name = ServiceName(dynamic_routing_service);
            return route;
        }
        if (choices_->flag()) route.remote_service_name = target();
        if (choices_->flag()) route.broker_instance = any_identifier();
        if (choices_->flag()) route.address = choices_->flag() ? any_host() : Address("TRANSPORT");
        if (choices_->flag()) route.mirror_address = any_host();
        return route;
    }

    // all_enabled and has_unique_identifiers: each identifier in play belongs to no database, to the sender
    // or to one other database. has_nothing_unrelated: no database has any other identifier.
    void choose_databases() {
        auto const in_play = parts_.message.to_broker_instance ? 1 : identifiers_;
        for (std::size_t i = 0; i < in_play; ++i) {
            if (!choices_->flag()) continue;
            if (parts_.is_outgoing() && !parts_.searched().service_broker_guid && choices_->flag())
                parts_.searched().service_broker_guid = generation::numbered_guid(i);
            else
                parts_.databases.push_back({fmt::format("Holder{}", i), generation::numbered_guid(i),
                                            Broker::enabled, target_or_nothing()});
        }
        // has_at_most_one_bystander.
        if (choices_->flag()) parts_.database("Bystander").services = {target()};
    }

    Choices* choices_;
    ScenarioParts parts_{.databases = {{.name = "msdb"}},
                         .message = {.to_service_name = ServiceName("Target")}};
    std::size_t identifiers_ = 0;
    std::size_t hosts_ = 0;
};

// `stopped`: the searched database is disabled and has the default route.
ScenarioParts stopped_scenario(bool is_outgoing) {
    ScenarioParts parts{.databases = {{.name = "msdb"}},
                        .message = {.to_service_name = ServiceName("Target")}};
    if (is_outgoing) parts.message.origin_database = "Sender";
    parts.searched().broker = Broker::disabled;
    parts.searched().routes = {Route{.name = "R", .address = Address("LOCAL")}};
    return parts;
}

bool is_scope_complete() {
    constexpr std::size_t most_shown = 10;
    ScopeIndex index;
    std::set<std::string> distinct;
    std::size_t missing = 0;
    Choices choices;
    do {
        auto const parts =
            choices.flag() ? ReducedScenario(choices).build() : stopped_scenario(choices.flag());
        auto const shapes = shapes_of(parts);
        bool const is_new = distinct.insert(std::min(shapes.front().whole(), shapes.back().whole())).second;
        if (is_new && !index.contains(parts) && ++missing <= most_shown)
            fmt::print("not in the scope: {}\n", formats::to_line(request_json(parts)));
    } while (choices.advance());
    fmt::print("{} valid reduced scenarios, {} not in the scope\n", distinct.size(), missing);
    return missing == 0;
}

}  // namespace
}  // namespace ssbroute::conformance

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the check.
int main() { return ssbroute::conformance::is_scope_complete() ? 0 : 1; }
