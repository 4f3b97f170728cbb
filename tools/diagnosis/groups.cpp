#include "diagnosis/groups.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <string>
#include <utility>

#include "diagnosis/lookup.hpp"
#include "diagnosis/planner/planner.hpp"
#include "diagnosis/preview.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::size_t most_similar_groups = 4;

// A summary shows only an example of each group, which must not hide that a preview sets messages aside.
std::string preview_key(MessageAnswer const& answer) {
    return any_of(answer.assumptions,
                  [](Doubt const& one) { return one.reason == DoubtReason::script_not_run; })
               ? "preview "
               : "";
}

// Equal for answers that differ only in the names of servers, databases, services and routes.
std::string result_key(MessageAnswer const& answer) {
    auto key = preview_key(answer) + std::to_string(static_cast<int>(answer.verdict));
    for (auto const& one : answer.diagnostics) {
        key += fmt::format("\n{} {} {}", id(one.kind), id(one.leg), one.server == answer.server);
        // The advice tells the errors inside one status apart.
        if (one.kind == Kind::reported_by_the_server)
            key += answer.status && answer.status->number
                       ? fmt::format("{} {}", *answer.status->number, one.advice)
                       : one.message;
    }
    return key;
}

// Groups whose first answers have the same key become one. The larger one supplies the example.
template <typename Key>
std::vector<MessageGroup> merged_groups(std::vector<MessageGroup> const& groups, Key const& key_of) {
    std::vector<MessageGroup> merged;
    std::map<std::string, std::size_t> positions;
    for (auto const& group : groups) {
        auto const [position, is_new] = positions.try_emplace(key_of(group.answers.front()), merged.size());
        auto& into = is_new ? merged.emplace_back() : merged[position->second];
        into.messages += group.messages;
        into.answers.insert(into.answers.end(), group.answers.begin(), group.answers.end());
    }
    std::stable_sort(merged.begin(), merged.end(),
                     [](MessageGroup const& a, MessageGroup const& b) { return a.messages > b.messages; });
    return merged;
}

}  // namespace

std::string cause_key(MessageAnswer const& answer) {
    auto key = preview_key(answer) + answer.server;
    for (auto const& one : answer.diagnostics) key += '\0' + problem_key(one);
    if (answer.verdict != Verdict::blocked)
        for (auto const& one : answer.outcomes) key += '\0' + canonical(one.outcome);
    return key;
}

std::vector<MessageGroup> groups_of(std::vector<MessageAnswer> const& answers) {
    std::vector<MessageGroup> groups;
    for (std::size_t index = 0; index < answers.size(); ++index)
        if (answers[index].count > 0 && !answers[index].error)
            groups.push_back({answers[index].count, {index}});
    groups = merged_groups(groups, [&](std::size_t index) { return cause_key(answers[index]); });

    auto const service_key = [&](std::size_t index) {
        return result_key(answers[index]) + '\0' + answers[index].scenario.message().to_service_name.text();
    };
    groups = merged_groups(groups, service_key);

    std::map<std::string, std::size_t> similar;
    for (auto const& group : groups) ++similar[result_key(answers[group.answers.front()])];
    groups = merged_groups(groups, [&](std::size_t index) {
        auto key = result_key(answers[index]);
        return similar.at(key) > most_similar_groups ? key : service_key(index);
    });
    // The oldest message is the example, so that a summary does not hide a backlog.
    auto const is_older = [&](std::size_t a, std::size_t b) {
        return answers[a].waiting.value_or(Waiting()).seconds >
               answers[b].waiting.value_or(Waiting()).seconds;
    };
    for (auto& group : groups)
        std::iter_swap(group.answers.begin(),
                       std::min_element(group.answers.begin(), group.answers.end(), is_older));
    return groups;
}

}  // namespace ssbroute::diagnosis
