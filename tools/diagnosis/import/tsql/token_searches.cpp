#include "diagnosis/import/tsql/token_searches.hpp"

#include <map>
#include <string>
#include <vector>

#include "io/text_encoding.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats::tsql {

int nesting_change(Tokens const& tokens, std::size_t at) {
    if (tokens.is(at, {"END"})) return tokens.is(at + 1, {"CONVERSATION"}) ? 0 : -1;
    bool const opens_block =
        tokens.is(at, {"BEGIN"}) &&
        !tokens.is(at + 1, {"CONVERSATION", "DIALOG", "DISTRIBUTED", "TRAN", "TRANSACTION"});
    return opens_block || tokens.is(at, {"CASE"}) ? 1 : 0;
}

// AS can also precede a parameter's type, or follow EXECUTE.
std::size_t end_of_header(Tokens const& tokens) {
    for (std::size_t at = 0; at < tokens.size(); ++at)
        if (tokens.is(at, {"AS"}) && !tokens[at - 1].starts_with('@') &&
            !tokens.is(at - 1, {"EXEC", "EXECUTE"}))
            return at;
    return tokens.size();
}

std::optional<std::size_t> closing_end(std::string_view module) {
    Tokens const tokens(module);
    auto const first = end_of_header(tokens) + 1;
    if (nesting_change(tokens, first) != 1 || tokens.is(first + 1, {"TRY"})) return std::nullopt;
    int depth = 0;
    for (auto at = first; at < tokens.size(); ++at) {
        depth += nesting_change(tokens, at);
        if (depth == 0) return static_cast<std::size_t>(tokens[at].data() - module.data());
    }
    return std::nullopt;
}

bool has_lost_code(std::string_view text) {
    if (!has_lost_characters(text)) return false;
    Tokens const tokens(text);
    for (std::size_t at = 0; at < tokens.size(); ++at)
        if (auto const token = tokens[at];
            has_lost_characters(token) && token.find_first_of("'\"[") == std::string_view::npos)
            return true;
    return false;
}

std::set<std::size_t> timer_only_dialogs(std::string_view batch) {
    // Several dialogs can await one use, as in the branches of an IF. A dialog after a use starts anew.
    struct Handle {
        std::vector<std::size_t> dialogs = {};
        bool has_timer = false;
        bool has_send = false;
    };
    std::map<std::string, Handle> handles;
    std::set<std::size_t> found;
    auto const finish = [&](Handle& handle) {
        if (handle.has_timer && !handle.has_send) found.insert(handle.dialogs.begin(), handle.dialogs.end());
        if (handle.has_timer || handle.has_send) handle = {};
    };
    Tokens const tokens(batch);
    auto const handle_at = [&](std::size_t at) -> Handle& { return handles[ascii::lower(tokens[at])]; };
    for (std::size_t at = 0; at < tokens.size(); ++at) {
        if (tokens.is(at, {"BEGIN"}) && tokens.is(at + 1, {"DIALOG"})) {
            auto& handle = handle_at(at + (tokens.is(at + 2, {"CONVERSATION"}) ? 3U : 2U));
            finish(handle);
            handle.dialogs.push_back(static_cast<std::size_t>(tokens[at].data() - batch.data()));
        }
        if (!tokens.is(at, {"CONVERSATION"})) continue;
        if (tokens.is(at + 1, {"TIMER"})) handle_at(at + 3).has_timer = true;
        if (!tokens.is(at - 2, {"SEND"})) continue;
        // SEND takes one handle, or a list of them in parentheses.
        for (auto next = at + (tokens[at + 1] == "(" ? 2U : 1U); tokens[next].starts_with('@'); next += 2) {
            handle_at(next).has_send = true;
            if (tokens[next + 1] != ",") break;
        }
    }
    for (auto& one : handles) finish(one.second);
    return found;
}

}  // namespace ssbroute::formats::tsql
