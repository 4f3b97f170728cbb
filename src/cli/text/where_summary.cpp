#include "cli/text/where_summary.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <utility>

#include "api/whole_way.hpp"
#include "cli/text/output.hpp"
#include "cli/text/where_text.hpp"

namespace ssbroute::cli {
namespace {

using api::AskedMessage;
using api::MessageAnswer;

struct Group {
    std::size_t messages = 0;
    AskedMessage const* example;
    MessageAnswer answer;
};

// Messages that are told in one line.
std::string told_of(formats::Import const& import, AskedMessage const& asked, MessageAnswer const& answer) {
    auto told = answer.causes.empty() ? outcomes_text(answer) + status_text(answer, Depth::causes)
                                      : text_of_causes(answer.causes, "");
    if (answer.obstacle) told += obstacle_text(import, *answer.obstacle);
    return fmt::format("{}\n{}", asked.server, told);
}

Expected<std::vector<Group>> groups_of(formats::Import const& import, std::vector<AskedMessage> const& asked,
                                       api::Advisor const& advisor) {
    std::vector<Group> groups;
    std::map<std::string, std::size_t> by_key;
    std::map<std::string, std::size_t> by_text;
    for (auto const& one : asked) {
        auto const [known, is_new] = by_key.try_emplace(api::key_of(one), 0);
        if (is_new) {
            auto answer = advisor.answer(one);
            if (!answer) return tl::unexpected(Error{message_in_words(import, one), answer.error().message});
            answer->obstacle = api::first_obstacle(import, one);
            auto const [group, is_new_group] =
                by_text.try_emplace(told_of(import, one, *answer), groups.size());
            if (is_new_group) groups.push_back({0, &one, std::move(*answer)});
            known->second = group->second;
        }
        ++groups[known->second].messages;
    }
    std::stable_sort(groups.begin(), groups.end(),
                     [](Group const& a, Group const& b) { return a.messages > b.messages; });
    return groups;
}

std::string group_text(formats::Import const& import, Group const& group) {
    auto const server =
        import.instances.size() > 1 ? " on " + import.instances[group.example->server].name : std::string();
    auto const noun = group.messages == 1 ? "message" : "messages";
    auto causes = group.answer.causes;
    auto const what =
        causes.empty() ? outcomes_text(group.answer) : std::exchange(causes.front().sentence, "");
    auto const line = fmt::format("{} {}{}: {}", group.messages, noun, server, what);
    auto const obstacle =
        group.answer.obstacle ? obstacle_text(import, *group.answer.obstacle) : std::string();
    auto const status = causes.empty() ? status_text(group.answer, Depth::causes) : std::string();
    return styled(visible(line), Style::bold) + "\n" + text_of_causes(causes, "") + status + obstacle +
           assumptions_text(group.answer.assumptions);
}

}  // namespace

Expected<std::string> summary(formats::Import const& import, std::vector<AskedMessage> const& asked,
                              api::Advisor const& advisor, Form form) {
    auto const groups = groups_of(import, asked, advisor);
    if (!groups) return tl::unexpected(groups.error());
    std::string text;
    for (auto const& group : *groups) {
        if (form == Form::text) {
            text += group_text(import, group);
            continue;
        }
        formats::OrderedJson line = {{"messages", group.messages}};
        line["example"] = write_message_answer(import, *group.example, group.answer);
        text += formats::to_line(line) + "\n";
    }
    return text;
}

}  // namespace ssbroute::cli
