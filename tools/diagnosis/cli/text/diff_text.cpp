#include "diagnosis/cli/text/diff_text.hpp"

#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/text/decision_text.hpp"
#include "cli/text/output.hpp"
#include "diagnosis/model/facts.hpp"

namespace ssbroute::cli {
namespace {

using diagnosis::ComparedSide;
using diagnosis::Difference;
using diagnosis::StandsFor;
using StandIns = std::map<BrokerIdentifier, std::string>;

// Longer lists of identifiers are only counted.
constexpr std::size_t most_identifiers = 4;

std::string service_in_words(Difference const& one) {
    auto const& name = one.witness.to_service_name.text();
    switch (one.service) {
        case StandsFor::itself: return name;
        case StandsFor::any_other: return "any other service";
        case StandsFor::any_other_with_address: return "any other service whose name begins with an address";
        case StandsFor::any_other_with_own_address:
            return fmt::format("any other service whose name begins with {}",
                               Address::that_begins(name)->text());
    }
    return "";
}

// Differences that share a sender, a service and their answers, and vary only by identifier.
using DifferenceGroup = std::vector<Difference const*>;

std::string identifier_in_words(BrokerIdentifier const& identifier, StandIns const& stand_ins) {
    auto const owner = stand_ins.find(identifier);
    if (owner == stand_ins.end()) return "with identifier " + identifier.text();
    return owner->second.empty() ? "with an identifier that the script looks up"
                                 : "with the identifier of " + owner->second;
}

std::string identifiers_in_words(DifferenceGroup const& group, StandIns const& stand_ins) {
    std::vector<std::string> parts;
    std::size_t identifiers = 0;
    for (auto const* one : group)
        if (one->witness.to_broker_instance && one->identifier == StandsFor::itself) ++identifiers;
    if (!group.front()->witness.to_broker_instance) parts.emplace_back("with no identifier");
    if (identifiers > most_identifiers) parts.push_back(fmt::format("with {} identifiers", identifiers));
    for (auto const* one : group) {
        if (one->identifier == StandsFor::any_other)
            parts.emplace_back("with any other identifier");
        else if (identifiers <= most_identifiers && one->witness.to_broker_instance)
            parts.push_back(identifier_in_words(*one->witness.to_broker_instance, stand_ins));
    }
    return fmt::format("{}", fmt::join(parts, ", "));
}

std::string subject(DifferenceGroup const& group, StandIns const& stand_ins) {
    auto const& one = *group.front();
    auto text = one.witness.origin_database ? "from " + *one.witness.origin_database : "from outside";
    text += fmt::format(" to {}, {}", service_in_words(one), identifiers_in_words(group, stand_ins));
    if (one.sent_by)
        text += fmt::format(", sent by the {}", *one.sent_by == SentBy::target ? "target" : "initiator");
    return text;
}

// The identifiers with which the message leaves, if they are what changed about this outcome.
std::string carried_in_words(Difference const& difference, ComparedSide side, Outcome const& outcome,
                             StandIns const& stand_ins) {
    for (auto const& change : difference.identifier_changes) {
        if (!same(change.outcome, outcome)) continue;
        std::vector<std::string> parts;
        for (auto const& one : side == ComparedSide::first ? change.first : change.second)
            parts.push_back(identifier_in_words(one, stand_ins));
        return parts.empty() ? " with no identifier" : fmt::format(" {}", fmt::join(parts, " or "));
    }
    return "";
}

std::string answer_text(Difference const& difference, ComparedSide side, StandIns const& stand_ins) {
    bool const is_first = side == ComparedSide::first;
    auto const& answer = is_first ? difference.first : difference.second;
    std::string text;
    auto const add = [&](std::string const& words) {
        text += styled(visible(fmt::format("    {} {}", is_first ? '-' : '+', words)),
                       is_first ? Style::bad : Style::good) +
                "\n";
    };
    for (auto const& outcome : answer.permitted)
        add(in_words(outcome) + carried_in_words(difference, side, outcome, stand_ins));
    for (auto const& one : answer.contested) add(contested_text(in_words(one.outcome), one.readings));
    return text;
}

std::string one_sided_lines(std::string_view what, std::vector<std::string> const& names,
                            std::string_view sign, Style style) {
    std::string text;
    for (auto const& one : names)
        text += styled(visible(fmt::format("{} {} {}", sign, what, one)), style) + "\n";
    return text;
}

bool same_sender_and_service(Difference const& a, Difference const& b) {
    return a.witness.origin_database == b.witness.origin_database &&
           a.witness.to_service_name == b.witness.to_service_name && a.sent_by == b.sent_by;
}

// Adjacent differences with the same answers share one entry.
std::string text_of(std::vector<Difference> const& differences, StandIns const& stand_ins) {
    std::string text;
    DifferenceGroup group;
    std::string answers;
    auto const flush = [&] {
        if (!group.empty()) text += visible(subject(group, stand_ins)) + "\n" + answers;
        group.clear();
    };
    for (auto const& one : differences) {
        auto next = answer_text(one, ComparedSide::first, stand_ins) +
                    answer_text(one, ComparedSide::second, stand_ins);
        if (!group.empty() && !(same_sender_and_service(*group.front(), one) && next == answers)) flush();
        answers = std::move(next);
        group.push_back(&one);
    }
    flush();
    return text;
}

std::string text_of(diagnosis::EstateComparison::OfServer const& compared, StandIns const& stand_ins) {
    std::string text;
    if (!compared.name.empty()) text += styled(visible(compared.name), Style::bold) + "\n";
    text += one_sided_lines("database", compared.comparison.databases_only_in_first, "-", Style::bad);
    text += one_sided_lines("database", compared.comparison.databases_only_in_second, "+", Style::good);
    for (auto const& [setting, first, second] : compared.endpoint_changes)
        text += fmt::format("endpoint {}\n{}\n{}\n", setting, styled("    - " + first, Style::bad),
                            styled("    + " + second, Style::good));
    return text + text_of(compared.comparison.differences, stand_ins);
}

std::string not_compared_text(diagnosis::EstateComparison const& result) {
    std::string text;
    for (auto const& server : result.servers)
        for (auto const& part : server.not_compared)
            text +=
                visible(fmt::format("    {}{}{}", server.name, server.name.empty() ? "" : ": ", part)) + "\n";
    return text.empty() ? "" : "Not compared:\n" + text;
}

}  // namespace

std::string diff_text(diagnosis::EstateComparison const& result, std::string const& first,
                      std::string const& second) {
    auto const not_compared = not_compared_text(result);
    std::string text;
    if (result.is_same())
        text = not_compared.empty() ? "no differences\n" : "no differences in the parts that were compared\n";
    text += one_sided_lines("instance", result.servers_only_in_first, "-", Style::bad);
    text += one_sided_lines("instance", result.servers_only_in_second, "+", Style::good);
    for (auto const& server : result.servers)
        if (!server.is_same()) text += text_of(server, result.stand_ins);
    text += not_compared;
    if (!result.assumptions.empty()) text += "This result depends on incomplete input:\n";
    for (auto const& one : result.assumptions) {
        auto const& file = one.side == ComparedSide::first ? first : second;
        text += visible(fmt::format("    {}: {}", file, assumption_text(one.assumption))) + "\n";
    }
    return text;
}

}  // namespace ssbroute::cli
