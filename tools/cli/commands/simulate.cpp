#include "cli/commands/simulate.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <set>
#include <string>
#include <utility>

#include "cli/options/case_selection.hpp"
#include "cli/options/numbers.hpp"
#include "cli/text/history_text.hpp"
#include "cli/text/output.hpp"
#include "delivery/simulation/independence.hpp"
#include "delivery/timeline/message_index.hpp"
#include "delivery/timeline/path_arbiter.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/picture/sequence_diagram.hpp"

namespace ssbroute::cli {
namespace {

using formats::Account;
using formats::OrderedJson;

ExitStatus complain_of_bound(NamedTimeline const& named, delivery::Histories const& found,
                             delivery::Bounds const& bounds) {
    if (found.end == delivery::Histories::End::too_many_ways)
        return complain({named.id, delivery::too_many_ways_text() + "; --sample SEED shows one history"});
    if (found.end == delivery::Histories::End::too_many_states)
        complain({named.id, fmt::format("more than {} states can be reached; --states N raises the limit, "
                                        "--sample SEED shows one history",
                                        bounds.states)});
    else
        complain(
            {named.id, fmt::format("there are more than the {} histories shown; --histories N shows more",
                                   bounds.histories)});
    return ExitStatus::failure;
}

// The case of a group; nothing where the file has one timeline.
std::string heading(NamedTimeline const& named) {
    if (named.id.empty()) return "";
    return styled(visible(named.id), Style::bold) + "\n" + visible(named.title) + "\n\n";
}

std::string line_of(NamedTimeline const& named, std::vector<std::string> const& conversations,
                    delivery::History const& history) {
    OrderedJson value = OrderedJson::object();
    if (!named.id.empty()) value["case"] = named.id;
    if (!conversations.empty()) value["conversations"] = conversations;
    value["history"] = formats::write_history(history, Account::with_rules);
    return formats::to_line(value);
}

// Whether an observation is of the conversation that is asked about.
class Filter {
public:
    Filter(delivery::Timeline const& timeline, std::optional<std::size_t> only) : only_(only) {
        if (only) messages_.emplace(timeline);
    }
    [[nodiscard]] bool passes(delivery::Observation const& one) const {
        if (!only_) return true;
        auto const event = messages_->event(one.message);
        return event && messages_->send(*event).conversation == *only_;
    }

private:
    std::optional<std::size_t> only_;
    std::optional<delivery::MessageIndex> messages_;
};

// What is left of the histories when only some of what happens is looked at, each once.
delivery::Histories filtered(delivery::Histories const& all, Filter const& filter) {
    delivery::Histories result;
    for (std::size_t i = 0; i < all.histories.size(); ++i) {
        auto const& history = all.histories[i];
        delivery::History rest;
        std::copy_if(history.begin(), history.end(), std::back_inserter(rest),
                     [&](delivery::Observation const& one) { return filter.passes(one); });
        if (std::find(result.histories.begin(), result.histories.end(), rest) != result.histories.end())
            continue;
        result.histories.push_back(std::move(rest));
        result.backlogs.push_back(all.backlogs[i]);
    }
    return result;
}

}  // namespace

Simulate::Simulate(CLI::App& program, std::unique_ptr<TimelineInput> input)
    : command_(program.add_subcommand("simulate", "Follow messages over time and across instances")),
      input_(std::move(input)) {
    input_->add_to(*command_, "A timeline or a group of golden timelines");
    command_
        ->add_option(
            "--case", case_,
            "Play only the cases that match this id, group or wildcard; without TIMELINE, built-in cases")
        ->type_name("ID");
    command_->add_option("--conversation", conversation_, "Show only this conversation")->type_name("ID");
    auto* all = command_->add_flag(
        "--all", all_,
        "Show the history of every routing choice, without optional discards or other timings");
    add_whole_number(*command_, "--sample", "Show one permitted history, drawn from SEED (default 0)",
                     [this](std::uint64_t number) { seed_ = number; })
        ->type_name("SEED")
        ->excludes(all);
    command_->add_flag("--json", json_,
                       "Print JSON: one step per line; with --all or a golden group, one history per line");
    diagram_.add_to(*command_, "a sequence diagram", {".svg", ".mmd"});
    add_whole_number(*command_, "--states", "With --all: explore at most N states",
                     [this](std::uint64_t number) { bounds_.states = number; });
    add_whole_number(*command_, "--histories", "With --all: show at most N histories",
                     [this](std::uint64_t number) { bounds_.histories = number; });
    options_.add_to(*command_);
}

ExitStatus Simulate::run() const {
    auto const profile = options_.profile();
    if (!profile) return complain(profile.error());
    auto const asked = this->asked();
    if (!asked) return complain(asked.error());
    if (asked->size() > 1 && diagram_.wanted())
        return complain({"--diagram",
                         "a diagram shows one timeline and one group of conversations; select one with "
                         "--case ID or --conversation ID"});
    Output output;
    auto status = ExitStatus::done;
    for (auto const& one : *asked) {
        auto const shown = all_ ? run_all(one, *profile, output) : run_one(one, *profile, output);
        if (shown != ExitStatus::done) status = shown;
    }
    if (auto const printed = output.finish(); printed != ExitStatus::done) return printed;
    return status;
}

// The timelines that --case selects from the input, or from the built-in ones if there is no input.
Expected<std::vector<NamedTimeline>> Simulate::timelines() const {
    bool const has_input = input_->is_given();
    if (!has_input && case_.empty())
        return tl::unexpected(Error{"TIMELINE", "no input; give a file or --case ID"});
    auto timelines = has_input ? input_->timelines() : built_in_timelines(case_);
    if (!timelines || keep_cases(*timelines, &NamedTimeline::id, case_)) return timelines;
    auto const advice = group_suggestion(*timelines, &NamedTimeline::id, case_);
    return tl::unexpected(has_input ? no_case_in_files(case_, advice)
                                    : no_built_in_case(case_, "--timelines", advice));
}

// Where all histories are to be shown, independent conversations are asked about one by one: together they
// have the product of their histories.
Expected<std::vector<Simulate::Asked>> Simulate::asked() const {
    auto timelines = this->timelines();
    if (!timelines) return tl::unexpected(std::move(timelines.error()));
    std::vector<Asked> result;
    bool is_found = conversation_.empty();
    for (auto& named : *timelines) {
        auto const& timeline = named.timeline;
        auto const& conversations = timeline.conversations();
        std::set<std::size_t> used;
        for (auto const& event : timeline.events())
            if (auto const* send = std::get_if<delivery::SendMessage>(&event.kind))
                used.insert(send->conversation);
        auto groups = independent_conversations(timeline);
        auto const is_wanted = [&](std::vector<std::size_t> const& group) {
            return std::any_of(group.begin(), group.end(), [&](std::size_t one) {
                return conversation_.empty() ? used.contains(one) : conversations[one].id == conversation_;
            });
        };
        std::erase_if(groups, std::not_fn(is_wanted));
        bool const is_divided = !conversation_.empty() || (all_ && groups.size() > 1);
        if (!is_divided) {
            result.push_back({std::move(named)});
            continue;
        }
        auto parts = split(timeline, groups);
        for (std::size_t i = 0; i < groups.size(); ++i) {
            is_found = true;
            Asked part{{named.id, named.title, std::move(parts[i])}};
            for (auto const one : groups[i]) {
                if (conversations[one].id == conversation_) part.only = one;
                if (used.contains(one)) part.conversations.push_back(conversations[one].id);
            }
            if (part.only) part.conversations = {conversation_};
            result.push_back(std::move(part));
        }
    }
    if (is_found) return result;
    return tl::unexpected(Error{"--conversation " + conversation_, "expected the id of a conversation"});
}

ExitStatus Simulate::run_all(Asked const& asked, delivery::ProfileOverTime const& profile,
                             Output& output) const {
    auto const& [named, conversations, only] = asked;
    auto const found = explore(named.timeline, profile, bounds_, delivery::Statuses::explained);
    if (found.end == delivery::Histories::End::too_many_states ||
        found.end == delivery::Histories::End::too_many_ways)
        return complain_of_bound(named, found, bounds_);
    auto const shown = filtered(found, {named.timeline, only});
    auto const& histories = shown.histories;
    if (!histories.empty())
        if (auto const drawn = draw(named.timeline, histories.front());
            drawn != ExitStatus::done || diagram_.name() == "-")
            return drawn;
    if (!json_) output.write(heading(named));
    std::size_t number = 0;
    for (auto const& history : histories) {
        if (json_) {
            output.line(line_of(named, conversations, history));
            continue;
        }
        auto const of =
            conversations.empty()
                ? std::string()
                : fmt::format(" of {}", visible(fmt::format("{}", fmt::join(conversations, ", "))));
        output.line(styled(fmt::format("History {} of {}{}", ++number, histories.size(), of), Style::bold));
        HistoryPrinter printer(named.timeline, output, only);
        for (auto const& one : history) printer.hear(one);
        printer.finish(shown.backlogs[number - 1]);
        output.write("\n");
    }
    if (found.end == delivery::Histories::End::complete) return ExitStatus::done;
    return complain_of_bound(named, found, bounds_);
}

// It is printed as it happens, and not kept: it may be long.
ExitStatus Simulate::run_one(Asked const& asked, delivery::ProfileOverTime const& profile,
                             Output& output) const {
    auto const& [named, conversations, only] = asked;
    Filter const filter(named.timeline, only);
    delivery::History history;
    bool const is_a_line_each = json_ && named.id.empty();
    // A diagram that cannot be written leaves nothing printed.
    bool const keep = diagram_.wanted() || (json_ && !is_a_line_each);
    HistoryPrinter printer(named.timeline, output, only);
    auto const print = [&](delivery::Observation const& one) {
        if (is_a_line_each)
            output.line(formats::to_line(formats::write_observation(one, Account::with_rules)));
        else if (!json_)
            printer.hear(one);
    };
    if (!json_ && !keep) output.write(heading(named));
    auto const backlog = sample(
        named.timeline, seed_.value_or(0), profile,
        [&](delivery::Observation const& one) {
            if (!filter.passes(one)) return;
            if (keep)
                history.push_back(one);
            else
                print(one);
        },
        delivery::Statuses::explained);
    if (keep) {
        if (auto const drawn = draw(named.timeline, history);
            drawn != ExitStatus::done || diagram_.name() == "-")
            return drawn;
        if (!json_) output.write(heading(named));
        for (auto const& one : history) print(one);
    }
    if (json_ && !is_a_line_each) output.line(line_of(named, conversations, history));
    if (!json_) printer.finish(backlog);
    if (!json_ && !named.id.empty()) output.write("\n");
    return ExitStatus::done;
}

ExitStatus Simulate::draw(delivery::Timeline const& timeline, delivery::History const& history) const {
    if (!diagram_.wanted()) return ExitStatus::done;
    return diagram_.write(diagram_.format() == picture::Format::svg ? picture::svg(timeline, history)
                                                                    : picture::mermaid(timeline, history));
}

}  // namespace ssbroute::cli
