#include "diagnosis/import/migration.hpp"

#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

// A statement that was not evaluated was saved only as an assumption about a database or server.
void restore_doubts(ImportedInstance& saved) {
    auto& background = saved.background;
    if (!doubts_in(background.facts).empty()) return;
    for (auto const& assumption : background.assumptions) {
        if (assumption.unknown != Unknown::statement) continue;
        for (auto const& database : saved.instance.databases()) {
            if (!assumption.database.empty() &&
                !ascii::equal_without_case(assumption.database, database.name))
                continue;
            auto& facts = background.facts.databases[database.name];
            facts.doubted_routes.emplace(any_name, Doubt{{}, assumption.sentence});
            facts.doubted_services.emplace(any_name, Doubt{{}, assumption.sentence});
        }
    }
}

// A qualified name that was assumed to mean the server was saved only as one of its hosts.
void restore_merged_names(ImportedInstance& saved) {
    auto& facts = saved.background.facts;
    if (!facts.merged_names.empty()) return;
    auto const own = ServerIdentity::parse(facts.server_name ? facts.server_name->value : saved.name);
    for (auto const& host : facts.hosts)
        if (first_label(host) != host && ascii::equal_without_case(first_label(host), own.host) &&
            !ascii::equal_without_case(host, ServerIdentity::parse(saved.name).host))
            facts.merged_names.try_emplace(host + own.instance.value_or(""));
}

// Only its wording showed that a remark was about omitted input.
void restore_omission(Reported& saved) {
    if (saved.message.starts_with(dialog_not_evaluated)) saved.is_omission = true;
}

}  // namespace

void migrate(Import& import) {
    for (auto& one : import.instances) {
        restore_doubts(one);
        restore_merged_names(one);
    }
    for (auto& one : import.reported) restore_omission(one);
}

}  // namespace ssbroute::formats
