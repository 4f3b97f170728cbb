#include "diagnosis/checks/faults.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

struct Member {
    Diagnostic diagnostic;
    std::string summary = {};
    bool is_from_table = false;
};

using Group = std::vector<Member>;

// The note names a server only if it is not that of the main finding.
std::string note_about(Member const& member, Diagnostic const& main) {
    if (!member.summary.empty()) return member.summary;
    auto const& one = member.diagnostic;
    if (!member.is_from_table && one.database == main.database && one.server == main.server &&
        main.message.starts_with(one.message))
        return fmt::format("This blocks a known message ({}).", id(one.kind));
    return fmt::format("Also{}{} ({}): {}", one.database.empty() ? "" : " in " + one.database,
                       one.server == main.server ? "" : " on " + one.server, id(one.kind), one.message);
}

// A table check points at the faulty object itself. Among path findings, the first of the most severe wins.
Group::iterator main_member(Group& group) {
    if (group.front().is_from_table) return group.begin();
    return std::max_element(group.begin(), group.end(), [](Member const& a, Member const& b) {
        return a.diagnostic.severity < b.diagnostic.severity;
    });
}

Diagnostic merged(Group& group) {
    auto const main = main_member(group);
    auto result = main->diagnostic;
    bool const keeps_fix = main->is_from_table && result.fix;
    std::set<std::string> noted = {note_about(*main, result)};
    for (auto const& member : group) {
        auto const& other = member.diagnostic;
        result.severity = std::max(result.severity, other.severity);
        for (auto const& one : other.assumptions) add_once(result.assumptions, one);
        if (!keeps_fix) offer_fix(result, other);
        keep_notes(result, other);
        if (other.message == result.message && other.database == result.database) continue;
        if (auto note = note_about(member, result); noted.insert(note).second)
            result.notes.push_back(std::move(note));
    }
    return result;
}

class Groups {
public:
    explicit Groups(std::vector<Diagnostic> table_findings) : groups_(table_findings.size()) {
        for (std::size_t index = 0; index < table_findings.size(); ++index)
            for (auto& fault : faults_of_table_finding(table_findings[index]))
                of_tables_.emplace(std::move(fault), index);
        std::vector<std::size_t> symptoms;
        for (std::size_t index = 0; index < table_findings.size(); ++index) {
            if (explaining_group(table_findings[index]))
                symptoms.push_back(index);
            else
                groups_[index].push_back({std::move(table_findings[index]), "", true});
        }
        for (auto const index : symptoms) add_symptom(index, std::move(table_findings[index]));
    }

    void add(PathFinding finding) {
        auto group = table_group(finding.fault);
        if (!group) group = explaining_group(finding.diagnostic);
        if (!group) {
            if (finding.is_detail && !of_paths_.contains(finding.fault)) return;
            auto const [position, is_new] = of_paths_.try_emplace(std::move(finding.fault), groups_.size());
            if (is_new) groups_.emplace_back();
            group = position->second;
        }
        groups_[*group].push_back({std::move(finding.diagnostic), std::move(finding.summary)});
    }

    std::vector<Diagnostic> findings() && {
        std::vector<Diagnostic> result;
        for (auto& group : groups_)
            if (!group.empty()) result.push_back(merged(group));
        return result;
    }

private:
    [[nodiscard]] std::optional<std::size_t> table_group(Fault const& fault) const {
        auto const found = of_tables_.find(fault);
        return found == of_tables_.end() ? std::nullopt : std::optional(found->second);
    }

    [[nodiscard]] std::optional<std::size_t> explaining_group(Diagnostic const& finding) const {
        for (auto const& fault : finding.possible_faults)
            if (auto const group = table_group(fault)) return group;
        return std::nullopt;
    }

    // Later findings about the symptom join the fault that explains it.
    void add_symptom(std::size_t index, Diagnostic symptom) {
        auto const group = explaining_group(symptom).value_or(index);
        for (auto const& fault : faults_of_table_finding(symptom))
            if (auto& owner = of_tables_.at(fault); owner == index) owner = group;
        groups_[group].push_back({std::move(symptom), "", true});
    }

    std::vector<Group> groups_;
    // Positions in groups_.
    std::map<Fault, std::size_t> of_tables_;
    std::map<Fault, std::size_t> of_paths_;
};

}  // namespace

std::vector<Fault> faults_of_table_finding(Diagnostic const& finding) {
    auto const kind = entry(finding.kind).cause.value_or(finding.kind);
    if (finding.routes.empty())
        return {{kind, finding.server, finding.database, std::string(finding.service)}};
    std::vector<Fault> faults;
    faults.reserve(finding.routes.size());
    for (auto const& route : finding.routes)
        faults.push_back({kind, finding.server, finding.database, route});
    return faults;
}

void offer_fix(Diagnostic& finding, Diagnostic const& other) {
    // If the grades are equal, the later fix wins, because known conversations come after the probes.
    if (!other.fix || (finding.fix && finding.fix->grade < other.fix->grade)) return;
    finding.fix = other.fix;
    finding.fix_server = other.fix_server;
}

void keep_notes(Diagnostic& finding, Diagnostic const& other) {
    for (auto const& note : other.kept_notes) finding.add_kept_note(note);
}

std::vector<Diagnostic> merge_by_fault(std::vector<Diagnostic> table_findings,
                                       std::vector<PathFinding> path_findings) {
    Groups groups(std::move(table_findings));
    for (auto& one : path_findings) groups.add(std::move(one));
    return std::move(groups).findings();
}

}  // namespace ssbroute::diagnosis
