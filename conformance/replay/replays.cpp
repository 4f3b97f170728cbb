#include "conformance/replay/replays.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <sstream>
#include <utility>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/replay/embedding.hpp"

namespace ssbroute::conformance::replays {
namespace {

constexpr std::string_view id_prefix = "derived/timelines/replay/";
constexpr std::size_t long_name_length = 120;

// Applies the leading words that change the golden decision, and returns how many there are.
std::size_t apply_setup(std::vector<std::string> const& words, ScenarioParts& golden) {
    std::size_t count = 0;
    auto const accepts = [&](std::string_view word, bool applies) {
        bool const is_next = applies && count < words.size() && words[count] == word;
        count += is_next ? 1 : 0;
        return is_next;
    };
    if (accepts("as-reply", golden.message.sent_by == SentBy::initiator))
        golden.message.sent_by = SentBy::target;
    auto name = golden.message.to_service_name.text() + "/";
    if (accepts("long-name", name.size() < long_name_length)) {
        name.resize(long_name_length, 'x');
        rename_service(golden, golden.message.to_service_name, ServiceName(name));
    }
    return count;
}

std::optional<ScenarioParts> golden_scenario(std::string const& id) {
    for (auto const& one : golden_decisions())
        if (one.id == id) return normalized(ScenarioParts::of(one.scenario));
    return std::nullopt;
}

}  // namespace

std::optional<Replay> Replay::with_id(std::string_view id) {
    if (!id.starts_with(id_prefix)) return std::nullopt;
    id.remove_prefix(id_prefix.size());
    auto const end = id.rfind('/');
    if (end == std::string_view::npos) return std::nullopt;
    Replay replay{std::string(id.substr(0, end)), {""}};
    for (char const c : id.substr(end + 1))
        if (c == '+')
            replay.words.emplace_back();
        else
            replay.words.back() += c;
    return replay;
}

std::string Replay::id() const { return fmt::format("{}{}/{}", id_prefix, golden_id, fmt::join(words, "+")); }

std::string Replay::title() const {
    return fmt::format("replay of {}: {}", golden_id, fmt::join(words, ", "));
}

std::optional<ScenarioParts> Replay::scenario() const {
    auto golden = golden_scenario(golden_id);
    if (golden) apply_setup(words, *golden);
    return golden;
}

std::optional<delivery::Timeline> Replay::timeline() const {
    auto golden = golden_scenario(golden_id);
    if (!golden) return std::nullopt;
    auto const first = apply_setup(words, *golden);
    auto const all = variations_of(*golden);
    std::vector<Variation> chosen;
    for (auto i = first; i < words.size(); ++i) {
        auto const found =
            std::find_if(all.begin(), all.end(), [&](auto const& one) { return one.word == words[i]; });
        if (found == all.end()) return std::nullopt;
        chosen.push_back(*found);
    }
    return embed(*golden, rounds_of(chosen));
}

std::vector<Replay> Replay::simpler() const {
    std::vector<Replay> all;
    for (auto i = std::ssize(words); i-- > 0;) {
        auto& fewer = all.emplace_back(*this).words;
        fewer.erase(fewer.begin() + i);
    }
    for (std::size_t i = 0; i < words.size(); ++i)
        if (words[i] != "plain") all.emplace_back(*this).words[i] = "plain";
    return all;
}

std::vector<std::string> listed_ids() {
    std::istringstream lines(embedded::timeline_replays());
    return {std::istream_iterator<std::string>(lines), {}};
}

}  // namespace ssbroute::conformance::replays
