#include "conformance/derived/pinned_outcomes.hpp"

#include <map>
#include <sstream>

#include "conformance/derived/edition.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using ContestedByCase = std::map<std::string, std::vector<formats::ContestedOutcomeRead>>;

// `TYPE:READING:READING...`
formats::ContestedOutcomeRead parse_pinned_outcome(std::string const& word) {
    static std::map<std::string, Outcome> const placeholders = {{"deliver", Deliver{}},
                                                                {"send", Send{Address("")}},
                                                                {"forward", Forward{Address("")}},
                                                                {"delay", Delay{}},
                                                                {"request", Delay{RouteRequest::made}},
                                                                {"drop", Drop{}}};
    std::istringstream parts(word);
    std::string part;
    std::getline(parts, part, ':');
    formats::ContestedOutcomeRead result{placeholders.at(part), {}};
    while (std::getline(parts, part, ':')) result.readings.insert(reading_with_id(part).value());
    return result;
}

ContestedByCase read_pinned_outcomes() {
    ContestedByCase pinned;
    std::istringstream lines(embedded::released_contested_outcomes());
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with('#')) continue;
        std::istringstream words(line);
        std::string case_id;
        words >> case_id;
        for (std::string word; words >> word;) pinned[case_id].push_back(parse_pinned_outcome(word));
    }
    return pinned;
}

}  // namespace

std::vector<formats::ContestedOutcomeRead> pinned_contested_outcomes(formats::GoldenCase const& golden) {
    static auto const pinned = read_pinned_outcomes();
    if (edition_of(golden.id) > last_released_edition()) return golden.contested;
    if (auto const found = pinned.find(golden.id); found != pinned.end()) return found->second;
    return {};
}

}  // namespace ssbroute::conformance::derivation
