#include "api/repair_script.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <string_view>
#include <utility>

#include "import/sqlcmd_text.hpp"
#include "model/tsql_text.hpp"

namespace ssbroute::api {
namespace {

using diagnosis::Cause;

std::string statement_with_reason(Cause const& cause) {
    std::string text;
    auto const comment = [&](std::string_view line) {
        text += formats::for_sqlcmd(tsql_comment(line)) + "\n";
    };
    comment(cause.sentence);
    if (!cause.change) {
        comment(cause.advice);
        return text;
    }
    if (auto const note = diagnosis::note(*cause.change); !note.empty())
        comment(fmt::format("Note: {}.", note));
    return text + formats::for_sqlcmd(diagnosis::tsql(*cause.change)) + "\nGO\n";
}

std::string script_of_one_server(std::vector<Cause> const& causes) {
    std::string text;
    std::string_view database;
    for (auto const& cause : causes) {
        auto const where = cause.change ? diagnosis::where_to_run(*cause.change) : "";
        if (!where.empty() && where != database) {
            text += fmt::format("USE {};\nGO\n", formats::for_sqlcmd(tsql_name(where)));
            database = where;
        }
        text += statement_with_reason(cause);
    }
    return text;
}

// Changes the servers as it goes.
class Mending {
public:
    Mending(formats::Import const& import, Advisor const& advisor, FindObstacle const& find_obstacle)
        : advisor_(advisor),
          find_obstacle_(find_obstacle),
          mended_{import.instances, {}, {}},
          found_(import.instances.size()) {}

    void mend(AskedMessage const& asked) {
        bool const is_new = seen_.insert(key_of(asked)).second;
        if (!is_new) return;
        auto const answer = advisor_.answer(asked);
        if (!answer || rests_on_unknown_routes(asked, *answer)) return;
        now_ = asked.scenario.now();
        if (auto const now_asked = in_mended_tables(asked))
            apply(asked.server, diagnosis::causes(now_asked->scenario, advisor_.around(asked.server)));
        // Each may hide another: the message, its acknowledgement, the reply.
        constexpr int most_obstacles = 4;
        for (int i = 0; find_obstacle_ && i < most_obstacles; ++i) {
            auto const now_asked = in_mended_tables(asked);
            if (!now_asked) return;
            auto obstacle = find_obstacle_(mended_, *now_asked);
            if (!obstacle || !apply(obstacle->server, std::move(obstacle->causes))) return;
        }
    }

    [[nodiscard]] std::vector<std::vector<Cause>> const& found() const { return found_; }

private:
    [[nodiscard]] std::optional<AskedMessage> in_mended_tables(AskedMessage const& asked) const {
        auto scenario = Scenario::create(mended_.instances[asked.server].instance, asked.scenario.message(),
                                         asked.scenario.now());
        if (!scenario) return std::nullopt;
        return AskedMessage{asked.server, std::move(*scenario)};
    }

    // Whether anything was changed.
    bool apply(std::size_t server, std::vector<Cause> causes) {
        auto& instance = mended_.instances[server].instance;
        bool changes = false;
        for (auto& cause : causes) {
            if (cause.change)
                if (auto changed = diagnosis::changed(instance, *cause.change, now_)) {
                    instance = std::move(*changed);
                    changes = true;
                }
            found_[server].push_back(std::move(cause));
        }
        return changes;
    }

    Advisor const& advisor_;
    FindObstacle const& find_obstacle_;
    formats::Import mended_;
    std::optional<UtcTime> now_;
    std::vector<std::vector<Cause>> found_;  // for each server
    std::set<std::string> seen_;
};

}  // namespace

std::string repair_script(formats::Import const& import, std::vector<AskedMessage> const& asked,
                          FindObstacle const& find_obstacle) {
    Advisor const advisor(import, asked);
    Mending mending(import, advisor, find_obstacle);
    for (auto const& one : asked) mending.mend(one);

    auto const& found = mending.found();
    auto const servers =
        std::count_if(found.begin(), found.end(), [](auto const& causes) { return !causes.empty(); });
    if (servers == 0) return "-- No route keeps a message from arriving.\n";
    std::string text;
    for (std::size_t i = 0; i < found.size(); ++i) {
        if (found[i].empty()) continue;
        if (servers > 1) text += formats::sqlcmd_connect(import.instances[i].name) + "\n";
        text += script_of_one_server(found[i]);
    }
    return formats::sqlcmd_definitions(text) + text;
}

}  // namespace ssbroute::api
