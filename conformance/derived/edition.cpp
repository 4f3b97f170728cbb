#include "conformance/derived/edition.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "conformance/derived/derived_id.hpp"

namespace ssbroute::conformance {
namespace {

class ReleasedIds {
public:
    ReleasedIds() {
        std::istringstream lines(embedded::released_ids());
        for (std::string line; std::getline(lines, line);) {
            ++last_;
            std::istringstream words(line);
            for (std::string word; words >> word;) editions_.emplace(word, last_);
        }
    }

    [[nodiscard]] std::size_t last() const { return last_; }

    [[nodiscard]] std::size_t edition(std::string_view id) const {
        auto const found = editions_.find(id);
        return found == editions_.end() ? last_ + 1 : found->second;
    }

private:
    std::map<std::string, std::size_t, std::less<>> editions_;
    std::size_t last_ = 0;
};

ReleasedIds const& released_ids() {
    static ReleasedIds const released;
    return released;
}

}  // namespace

std::size_t last_released_edition() { return released_ids().last(); }

std::size_t edition_of(std::string_view case_id) {
    auto const& released = released_ids();
    // Derived timelines are listed one by one, so an edition can add a row that has no new value.
    // No edition lists the other valid ids.
    if (is_derived_timeline(case_id)) return std::min(released.edition(case_id), current_edition);
    auto edition = released.edition(original_of(case_id));
    for (auto const transformation : transformations_of(case_id))
        edition = std::max(edition, released.edition("+" + std::string(transformation)));
    return edition;
}

}  // namespace ssbroute::conformance
