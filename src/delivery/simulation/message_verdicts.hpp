// What becomes of each message, in one line.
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
    /// Of all conversations, or of one.
    explicit MessageVerdicts(Timeline const& timeline, std::optional<std::size_t> only = std::nullopt)
        : timeline_(timeline), messages_(timeline), only_(only) {}

    void hear(Observation const& one);
    /// In the order in which they were heard of; then those that nothing was heard of.
    [[nodiscard]] std::vector<MessageVerdict> all() const;

private:
    // What was heard last, without its rules.
    struct Last {
        ObservationKind kind;
        std::string instance;
        std::string object;
        bool may_not_forward = false;
        /// What the transmission queue says, unless it is that no route matches.
        std::string status = {};
    };
    struct Course {
        std::string message;
        std::size_t event = 0;
        std::optional<UtcTime> delivered_at = std::nullopt;
        std::size_t again = 0;
        std::optional<Last> message_last = std::nullopt;
        std::optional<Last> acknowledgement_last = std::nullopt;
    };

    [[nodiscard]] std::string words(Course const& course) const;
    [[nodiscard]] std::string why_not(Course const& course, Last const& last, Part part) const;
    [[nodiscard]] MessageVerdict unheard(SendMessage const& send) const;

    Timeline const& timeline_;
    MessageIndex messages_;
    std::optional<std::size_t> only_;
    std::vector<Course> courses_;
    std::unordered_map<std::string, std::size_t> places_;
};

}  // namespace ssbroute::delivery
