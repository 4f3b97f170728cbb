// A one-line summary of each message's fate.
#pragma once

#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "delivery/simulation/message_index.hpp"
#include "delivery/simulation/observation.hpp"
#include "delivery/simulation/timeline.hpp"

namespace ssbroute::delivery {

struct MessageVerdict {
    std::string message;
    std::string words;
    bool is_delivered = false;
};

class MessageVerdicts {
public:
    /// Covers all conversations, unless `only` selects one.
    explicit MessageVerdicts(Timeline const& timeline, std::optional<std::size_t> only = std::nullopt)
        : timeline_(timeline), messages_(timeline), only_(only) {}

    void hear(Observation const& one);
    /// The messages in the order of their first steps, followed by those without any step.
    [[nodiscard]] std::vector<MessageVerdict> all() const;

private:
    // The parts of a step that a summary needs.
    struct LastStep {
        ObservationKind kind;
        std::string instance;
        std::string object;
        bool may_not_forward = false;
        /// The status in the transmission queue. Empty if no route matches.
        std::string status = {};
    };
    struct Progress {
        std::string message;
        std::size_t event = 0;
        std::optional<UtcTime> delivered_at = std::nullopt;
        std::size_t duplicates = 0;
        std::optional<LastStep> message_last = std::nullopt;
        std::optional<LastStep> acknowledgement_last = std::nullopt;
    };

    [[nodiscard]] std::string words(Progress const& progress) const;
    [[nodiscard]] std::string why_not(Progress const& progress, LastStep const& last, Part part) const;
    [[nodiscard]] MessageVerdict without_steps(SendMessage const& send) const;

    Timeline const& timeline_;
    MessageIndex messages_;
    std::optional<std::size_t> only_;
    std::vector<Progress> progress_;
    std::unordered_map<std::string, std::size_t> indexes_;
};

}  // namespace ssbroute::delivery
