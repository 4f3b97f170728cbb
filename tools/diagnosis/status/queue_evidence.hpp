// What the waiting messages of a sender say about its other messages to the same service.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

class QueueEvidence {
public:
    struct Failure {
        Diagnostic warning;
        /// The routes block the waiting messages, so a message with a working path does not share their fate.
        bool is_explained = false;
    };

    /// `current` differs from `given` in a preview. Both must outlive this object.
    QueueEvidence(Estate const& given, Estate const& current);

    /// A failure or backlog of the same database and target service; nullptr if there is none.
    Failure const* against(Conversation const& conversation);

private:
    struct Queue {
        std::vector<Conversation const*> unexamined = {};
        std::optional<Failure> failure = {};
    };

    [[nodiscard]] std::optional<Failure> failure_of(Conversation const& waiting) const;

    Estate const& given_;
    Estate const& current_;
    std::map<std::pair<Site, ServiceName>, Queue> queues_;
};

}  // namespace ssbroute::diagnosis
