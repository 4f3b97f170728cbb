// Maps in Mermaid and Graphviz, which do their own layout. Each trip is a cluster of nodes and edges.
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/map/map_formats.hpp"
#include "diagnosis/map/map_words.hpp"
#include "formats/picture/escape.hpp"
#include "formats/picture/typesetting.hpp"
#include "text/escape.hpp"

namespace ssbroute::picture {
namespace {

struct GraphNode {
    std::string id;
    Caption caption;
    bool is_server = false;
};

struct GraphEdge {
    std::string from;
    std::string to;
    Caption caption;
    bool is_return = false;
};

struct Cluster {
    std::string id;
    std::string title;
    std::vector<GraphNode> nodes = {};
    std::vector<GraphEdge> edges = {};

    std::string add(Caption caption, bool is_server = false) {
        nodes.push_back({fmt::format("{}_{}", id, nodes.size()), std::move(caption), is_server});
        return nodes.back().id;
    }
};

// A hop that stays on its server leads to a node with its result.
void add_edge(Cluster& cluster, MapTrip const& trip, MapHop const& hop) {
    auto label = caption_of(trip, hop);
    Caption result{std::exchange(label.title, id(hop.leg)), {}, label.tone};
    if (hop.to && hop.result != diagnosis::HopResult::passed_on) label.details.push_back(result.title);
    auto to = hop.to ? cluster.nodes[*hop.to].id : cluster.add(std::move(result));
    cluster.edges.push_back(
        {cluster.nodes[hop.from].id, std::move(to), std::move(label), hop.leg != diagnosis::Leg::message});
}

std::vector<Cluster> clusters_of(EstateMap const& map) {
    std::vector<Cluster> clusters;
    for (auto const& trip : map.trips) {
        auto const caption = caption_of(trip);
        Cluster cluster{fmt::format("trip{}", clusters.size()), caption.title};
        for (auto const& detail : caption.details) cluster.title += ", " + detail;
        for (auto const& server : trip.servers) cluster.add(caption_of(server), true);
        for (auto const& hop : trip.hops) add_edge(cluster, trip, hop);
        for (std::size_t i = 0; i < trip.causes.size(); ++i) cluster.add(cause_caption(trip, i));
        clusters.push_back(std::move(cluster));
    }
    clusters.push_back({"others", other_servers_title(map)});
    for (auto const& server : map.other_servers) clusters.back().add(caption_of(server), true);
    clusters.push_back({"notes", "Notes"});
    for (auto const& note : footnotes(map)) clusters.back().add({note});
    std::erase_if(clusters, [](Cluster const& cluster) { return cluster.nodes.empty(); });
    return clusters;
}

std::string graph_label(Caption const& caption, std::string (*escape)(std::string_view),
                        std::string_view line_break) {
    constexpr double line_length = 30;  // about 48 characters
    std::vector<std::string> lines;
    auto const add = [&](std::string const& text) {
        for (auto const& line : wrap(visible(text), {Face::monospaced, 1}, line_length))
            lines.push_back(escape(line));
    };
    add(caption.title);
    for (auto const& detail : caption.details) add(detail);
    return fmt::format(R"("{}")", fmt::join(lines, line_break));
}

std::string dot_attributes(Caption const& caption, bool is_dashed) {
    return fmt::format(R"(label={}, color="{}"{})", graph_label(caption, for_dot, R"(\n)"),
                       caption.tone.color, is_dashed ? ", style=dashed" : "");
}

}  // namespace

std::string mermaid(EstateMap const& map) {
    auto const label = [](Caption const& caption) { return graph_label(caption, for_mermaid, "<br/>"); };
    std::string text = "flowchart LR\n";
    for (auto const& cluster : clusters_of(map)) {
        text += fmt::format("    subgraph {}[\"{}\"]\n        direction LR\n", cluster.id,
                            for_mermaid(cluster.title));
        for (auto const& node : cluster.nodes) {
            std::string_view const shape = node.is_server ? "[]" : "()";
            text += fmt::format("        {}{}{}{}:::{}\n", node.id, shape.front(), label(node.caption),
                                shape.back(), node.caption.tone.name);
        }
        for (auto const& edge : cluster.edges)
            text += fmt::format("        {} {}|{}| {}\n", edge.from, edge.is_return ? "-.->" : "-->",
                                label(edge.caption), edge.to);
        text += "    end\n";
    }
    for (auto const& tone : {plain_tone, arrives_tone, blocked_tone, unknown_tone})
        text += fmt::format("    classDef {} stroke:{},stroke-width:2px{}\n", tone.name, tone.color,
                            tone.is_dashed ? ",stroke-dasharray:5 4" : "");
    return text;
}

std::string dot(EstateMap const& map) {
    std::string text =
        "digraph map {\n"
        "    graph [rankdir=LR, fontname=\"sans-serif\", labeljust=l, color=gray]\n"
        "    node [fontname=\"sans-serif\", fontsize=11]\n"
        "    edge [fontname=\"sans-serif\", fontsize=10]\n";
    for (auto const& cluster : clusters_of(map)) {
        text += fmt::format("    subgraph cluster_{} {{\n        label=\"{}\"\n", cluster.id,
                            for_dot(cluster.title));
        for (auto const& node : cluster.nodes)
            text += fmt::format("        {} [shape={}, {}]\n", node.id, node.is_server ? "box3d" : "note",
                                dot_attributes(node.caption, node.caption.tone.is_dashed));
        for (auto const& edge : cluster.edges)
            text += fmt::format("        {} -> {} [{}]\n", edge.from, edge.to,
                                dot_attributes(edge.caption, edge.is_return));
        text += "    }\n";
    }
    return text + "}\n";
}

}  // namespace ssbroute::picture
