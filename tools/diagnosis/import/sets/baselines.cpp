#include "diagnosis/import/sets/baselines.hpp"

#include <utility>

#include "diagnosis/lookup.hpp"

namespace ssbroute::formats {
namespace {

// Each costs up to two copies of the estate. They cannot share servers, because an index depends on them all.
constexpr std::size_t most_previewed_fixes = 5;

void save_state(Server const& server, ImportedPreview::Instances& states) {
    if (auto instance = server.instance())
        states.insert_or_assign(server.name(),
                                ImportedInstance{server.name(), std::move(*instance), server.background()});
}

}  // namespace

void Baselines::reset(Server const& server) {
    unchanged_.insert(&server);
    previews_.erase(&server);
    saved_.baseline.erase(server.name());
    saved_.before_folder_scripts.erase(server.name());
    forget_fixes(server);
}

void Baselines::forget_fixes(Server const& server) {
    fixed_.erase(&server);
    for (auto& fix : saved_.fixes) {
        fix.before.erase(server.name());
        fix.after.erase(server.name());
    }
}

bool Baselines::has_baseline(Server const& server) const {
    return saved_.baseline.contains(server.name()) ||
           (!saved_.fixes.empty() && saved_.fixes.back().before.contains(server.name()));
}

void Baselines::add_export(Server const& server, bool has_configuration) {
    reset(server);
    if (has_configuration) exported_.insert(&server);
}

void Baselines::add_waiting_messages() {
    for (auto const* server : std::exchange(scripted_, {})) reset(*server);
}

// A folder can have thousands of scripts, so a server is copied only before the first and after the last.
void Baselines::save(bool is_beside_queue) {
    for (auto const* server : std::exchange(fixed_, {})) save_state(*server, saved_.fixes.back().after);
    for (auto const* server : std::exchange(unchanged_, {})) {
        if (is_beside_queue && saved_.before_folder_scripts.contains(server->name()))
            unchanged_.insert(server);
        else
            save_state(*server, saved_.baseline);
    }
}

void Baselines::save_before_fix(Servers const& servers, bool is_beside_queue) {
    ++fixes_read_;
    if (is_beside_queue) return;
    saved_.before_folder_scripts.clear();
    if (fix_files_.size() - fixes_read_ >= most_previewed_fixes) return;
    auto& fix = saved_.fixes.emplace_back();
    for (auto const& server : servers.all()) {
        if (exported_.contains(&server)) continue;
        save_state(server, fix.before);
        fixed_.insert(&server);
    }
}

void Baselines::add_script(Server const& server, std::string const& file, bool is_beside_queue) {
    scripted_.insert(&server);
    if (!has_baseline(server)) return;
    if (is_beside_queue) {
        saved_.before_folder_scripts.insert(saved_.baseline.extract(server.name()));
        forget_fixes(server);
        previews_.erase(&server);
        unchanged_.insert(&server);
    } else if (saved_.baseline.contains(server.name()) || fixed_.contains(&server)) {
        previews_[&server].insert(file);
        scripts_.push_back(file);
    }
}

void Baselines::end_group() {
    std::erase_if(scripted_,
                  [&](Server const* one) { return has_baseline(*one) || unchanged_.contains(one); });
}

std::optional<Reported> Baselines::fix_limit_note(Servers const& servers) const {
    if (fix_files_.size() <= most_previewed_fixes ||
        !diagnosis::any_of(servers.all(), [&](Server const& one) { return !exported_.contains(&one); }))
        return std::nullopt;
    return Reported{
        .place = {fix_files_.front()},
        .severity = Severity::note,
        .message =
            "generated fixes before the last five count like your own scripts; to preview them "
            "for a server that only scripts describe, list its setup as a file argument before the exports",
        .is_advisory = true,
        .explains_result = true};
}

ImportedPreview Baselines::take() {
    std::set<std::string> previews;
    for (auto& one : previews_) previews.merge(one.second);
    for (auto const& file : scripts_)
        if (previews.erase(file) > 0) saved_.scripts.push_back(file);
    return std::move(saved_);
}

}  // namespace ssbroute::formats
