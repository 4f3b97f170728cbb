// What each instance knows about the partners of its mirrored routes, according to the history.
#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "delivery/judge/chronology.hpp"
#include "delivery/judge/decisions.hpp"
#include "delivery/rules/rule_over_time.hpp"
#include "delivery/timeline/observation.hpp"

namespace ssbroute::delivery::judge {

/// One partner of a mirrored route at an instance.
struct Partner {
    /// The instance, the table, the route's name and its generation.
    using Route = std::tuple<InstanceNumber, DatabaseNumber, std::string, std::size_t>;

    Route route;
    /// 0 for the address, 1 for the mirror address.
    std::size_t side;
    bool is_principal;
    Address address;
    /// The other partner's address, and the decision that chose the route.
    Address other;
    DecisionResult decision;
    /// The version of the network that the decision saw.
    std::size_t version;
};

/// Why a candidate step is forbidden.
struct BrokenRule {
    RuleOverTime rule;
    std::string_view reason;
};

/// Unlike `Mirroring`, which prescribes the next query, this tracks only what MIRROR-2 to MIRROR-6 forbid.
/// A step can fit several routes. It is then recorded for each as uncertain, which never forbids anything.
class PartnerLog {
public:
    PartnerLog(Chronology const& chronology, Decisions const& decisions, ProfileOverTime const& profile)
        : chronology_(chronology), decisions_(decisions), profile_(profile) {}

    /// `pair` is the true state of both partners.
    [[nodiscard]] std::optional<BrokenRule> may_send(Partner const& partner,
                                                     std::vector<NextInstance> const& pair) const;
    [[nodiscard]] std::optional<BrokenRule> may_query(Partner const& partner,
                                                      std::vector<NextInstance> const& pair,
                                                      UtcTime at) const;

    /// Whether a query failed by `until`, and the route was not used between that failure and `since`.
    [[nodiscard]] bool has_failed_query(Partner::Route const& route, UtcTime since, UtcTime until) const;

    void record_claim(Partner const& partner);
    void record_failure(Partner const& partner, UtcTime at);
    /// `view` has the time of the step, and the earliest version of the network that it can have seen.
    void record_send(Partner const& partner, NetworkView view, bool is_certain);

    /// The copies of a message, of its acknowledgement or of its error.
    using Copy = std::pair<MessageKey, Part>;
    /// If a copy that exists since `created` was waiting at the route's first send to its current principal,
    /// its query to the other partner, `asked`, may still be answered.
    void open_query(Partner const& partner, Address const& asked, Copy copy, UtcTime created);
    /// Accepts one prompt answer to each such query.
    bool accept_late_answer(InstanceNumber instance, Copy copy, Observation const& step);

private:
    struct Knowledge {
        /// The partner has claimed the role since the route last used the other one.
        std::array<bool, 2> has_claimed = {false, false};
        bool has_delivered = false;
        /// The partner that accepted the last message, unless it has failed since.
        std::optional<std::size_t> in_use = std::nullopt;
        UtcTime used_at = never();
        /// The first message since the route began to use that partner.
        std::optional<UtcTime> first_used_at = std::nullopt;
        /// The address of the partner that got the last message.
        std::optional<Address> last_used = std::nullopt;
        /// The earliest version of the network that the last message can have seen.
        std::size_t used_version = 0;
    };
    struct OpenQuery {
        UtcTime at;
        Decided decided;
        bool is_answered = false;
    };

    [[nodiscard]] Knowledge knowledge(Partner const& partner) const;
    [[nodiscard]] bool was_used_before_alter(Partner const& partner) const;
    [[nodiscard]] bool has_other_stayed_available(Partner const& partner, std::size_t since_version) const;

    Chronology const& chronology_;
    Decisions const& decisions_;
    ProfileOverTime const& profile_;
    std::map<Partner::Route, Knowledge> routes_;
    // The periods from a failed query to the next message on the route.
    std::map<Partner::Route, std::vector<Outage>> outages_;
    std::map<std::tuple<InstanceNumber, Address, Copy>, std::map<Partner::Route, OpenQuery>> open_queries_;
};

}  // namespace ssbroute::delivery::judge
