#include "diagnosis/kinds.hpp"

#include <algorithm>
#include <cstddef>

#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

std::vector<KindEntry> collect_kinds() {
    std::vector<KindEntry> all;
    for (auto const& topic : topics()) all.insert(all.end(), topic.kinds.begin(), topic.kinds.end());
    std::sort(all.begin(), all.end(), [](KindEntry const& a, KindEntry const& b) { return a.kind < b.kind; });
    return all;
}

}  // namespace

std::vector<Topic> topics() {
    return {definition_topic(),  lifetime_topic(), choice_topic(),  dynamic_routing_topic(),
            local_route_topic(), name_topic(),     address_topic(), instance_topic(),
            failover_topic(),    path_topic(),     cause_topic(),   dialog_topic(),
            status_topic(),      gap_topic()};
}

std::span<KindEntry const> kinds() {
    static auto const all = collect_kinds();
    return all;
}

KindEntry const& entry(Kind kind) { return kinds()[static_cast<std::size_t>(kind)]; }

std::string_view id(Kind kind) { return entry(kind).id; }

std::optional<Kind> kind_with_id(std::string_view wanted) {
    for (auto const& one : kinds())
        if (one.id == wanted) return one.kind;
    return std::nullopt;
}

std::vector<std::string_view> rules_of(Kind kind) {
    auto const& padded = entry(kind).rules;
    return {padded.begin(), std::find(padded.begin(), padded.end(), "")};
}

std::string_view topic_of(Kind kind) {
    for (auto const& topic : topics())
        for (auto const& one : topic.kinds)
            if (one.kind == kind) return topic.title;
    return {};
}

}  // namespace ssbroute::diagnosis
