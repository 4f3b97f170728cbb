#include "conformance/protocol/reply.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <utility>

#include "formats/json/answer_json.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/protocol_json.hpp"
#include "model/match.hpp"

namespace ssbroute::conformance {
namespace {

using namespace std::string_view_literals;

using formats::Account;
using formats::expected_but_found;
using formats::Json;
using formats::ObjectReader;
using formats::OrderedJson;
using formats::write_history;

bool is_default(Json const& value) {
    return value.is_null() || value == Json(false) || value == 0 || (value.is_array() && value.empty());
}

// Serializers write every member of a record, including those that a reply does not use.
Json without_defaults(Json reply, std::initializer_list<std::string_view> kept) {
    if (auto* members = reply.get_ptr<Json::object_t*>())
        std::erase_if(*members, [&](auto const& member) {
            return is_default(member.second) &&
                   std::find(kept.begin(), kept.end(), member.first) == kept.end();
        });
    return reply;
}

Json used_members(Json reply, Subject subject) {
    reply = without_defaults(std::move(reply), {"id", "history"});
    // An empty history is an answer, unless the reply has another one.
    bool const has_other_answer = reply.size() > reply.count("id") + reply.count("history");
    if (has_other_answer || subject != Subject::timeline) return without_defaults(std::move(reply), {"id"});
    return reply;
}

Expected<int> read_version(Json const& value) {
    if (value.is_number_integer() && value == formats::protocol_version) return formats::protocol_version;
    return tl::unexpected(Error{"", expected_but_found(std::to_string(formats::protocol_version), value)});
}

Expected<Json> read_id(Json const& value) {
    if (value.is_number_integer() || value.is_string()) return value;
    return tl::unexpected(Error{"", expected_but_found("an integer or a string", value)});
}

Expected<Response> read_set(ObjectReader& reader) {
    auto outcomes = reader.list("permitted", reader.require("permitted"), formats::read_outcome);
    // Only the form of these is judged: what else an implementation would permit is its own affair.
    auto const contested =
        reader.list("contested", reader.find("contested"), formats::read_outcome_with_readings);
    std::set<std::string> seen;
    auto const add = [&](std::string_view list, std::vector<Outcome> const& found) {
        for (std::size_t i = 0; i < found.size(); ++i)
            if (!seen.insert(canonical(found[i])).second)
                reader.fail({fmt::format("/{}/{}", list, i), "duplicate outcome"});
    };
    add("permitted", outcomes);
    add("contested", contested);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return WholeSet{std::move(outcomes)};
}

Expected<Response> read_all_histories(ObjectReader& reader) {
    auto histories = reader.list("histories", reader.require("histories"), formats::read_history);
    for (auto one = histories.begin(); one != histories.end(); ++one)
        if (std::find(histories.begin(), one, *one) != one)
            reader.fail({fmt::format("/histories/{}", one - histories.begin()), "duplicate history"});
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return AllHistories{std::move(histories)};
}

// What was said, by the one member that says it.
Expected<Response> read_response(ObjectReader& reader) {
    auto const is = [&](std::string_view name) { return reader.find(name) != nullptr; };
    if (is("outcome"))
        return OneOutcome{
            reader.made("outcome", reader.find("outcome"), formats::read_outcome).value_or(Outcome{})};
    if (is("permitted")) return read_set(reader);
    if (is("history"))
        return OneHistory{reader.made("history", reader.find("history"), formats::read_history)
                              .value_or(delivery::History{})};
    if (is("histories")) return read_all_histories(reader);
    if (is("unsupported")) return Unsupported{reader.required_text("unsupported")};
    return Refused{reader.required_text("error")};
}

Expected<Reply> read_reply(Json const& value, Subject subject) {
    bool const is_decision = subject == Subject::scenario;
    auto reader =
        is_decision ? ObjectReader(value, {"id", "outcome", "permitted", "contested", "unsupported", "error"})
                    : ObjectReader(value, {"id", "history", "histories", "unsupported", "error"});
    std::array const kinds = {is_decision ? "outcome"sv : "history"sv,
                              is_decision ? "permitted"sv : "histories"sv, "unsupported"sv, "error"sv};
    auto const is = [&](std::string_view name) { return reader.find(name) != nullptr; };
    bool const may_lack_id = is("error");
    auto id = reader.made("id", may_lack_id ? reader.find("id") : reader.require("id"), read_id);
    if (std::count_if(kinds.begin(), kinds.end(), is) != 1)
        reader.fail({"", fmt::format("expected a value in exactly one of {}", fmt::join(kinds, ", "))});
    if (is("contested") && !is("permitted")) reader.fail({"/contested", "not allowed without 'permitted'"});
    if (reader.fault()) return tl::unexpected(*reader.fault());

    auto response = read_response(reader);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return Reply{std::move(id).value_or(Json()), std::move(*response)};
}

}  // namespace

Expected<Reply> read_reply(std::string_view line, Subject subject) {
    return formats::parse_json(line).and_then(
        [&](Json value) { return read_reply(used_members(std::move(value), subject), subject); });
}

Expected<Identity> read_greeting(std::string_view line) {
    auto const value = formats::parse_json(line);
    if (!value) return tl::unexpected(value.error());
    auto const used = without_defaults(*value, {"protocol"});
    ObjectReader reader(used, {"protocol", "implementation", "version", "level", "parameters"});
    reader.made("protocol", reader.require("protocol"), read_version);
    Identity identity{reader.required_text("implementation"), reader.required_text("version"),
                      reader.made("level", reader.find("level"), read_level).value_or(Level::steps)};
    identity.parameters = reader.made("parameters", reader.find("parameters"), read_declared_parameters)
                              .value_or(DeclaredParameters{});
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return identity;
}

OrderedJson write_response(Response const& response) {
    return std::visit(Match{[](OneOutcome const& one) -> OrderedJson {
                                return {{"outcome", formats::write_outcome(one.outcome)}};
                            },
                            [](WholeSet const& set) {
                                OrderedJson value = {{"permitted", OrderedJson::array()}};
                                for (auto const& one : set.outcomes)
                                    value["permitted"].push_back(formats::write_outcome(one));
                                return value;
                            },
                            [](OneHistory const& one) -> OrderedJson {
                                return {{"history", write_history(one.history, Account::observable)}};
                            },
                            [](AllHistories const& all) {
                                OrderedJson value = {{"histories", OrderedJson::array()}};
                                for (auto const& one : all.histories)
                                    value["histories"].push_back(write_history(one, Account::observable));
                                return value;
                            },
                            [](Unsupported const& one) -> OrderedJson {
                                return {{"unsupported", one.why}};
                            },
                            [](Refused const& one) -> OrderedJson {
                                return {{"error", one.why}};
                            }},
                      response);
}

}  // namespace ssbroute::conformance
