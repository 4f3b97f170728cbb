#include "conformance/derived/edition.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "conformance/derived/derived_id.hpp"

namespace ssbroute::conformance {
namespace {

// The first word of a line is the id of a case, or `+` and the id of a transformation.
class ReleasedIds {
public:
    ReleasedIds() {
        for (auto const& text : {embedded::edition_1(), embedded::edition_2(), embedded::edition_3(),
                                 embedded::edition_4(), embedded::edition_5(), embedded::edition_6()}) {
            std::istringstream lines(text);
            for (std::string line; std::getline(lines, line);)
                if (!line.starts_with('#')) editions_.emplace(line.substr(0, line.find(' ')), current_);
            ++current_;
        }
    }

    [[nodiscard]] std::size_t edition(std::string_view id) const {
        auto const found = editions_.find(id);
        return found == editions_.end() ? current_ : found->second;
    }

private:
    std::map<std::string, std::size_t, std::less<>> editions_;
    std::size_t current_ = 1;
};

}  // namespace

std::size_t edition_of(std::string_view case_id) {
    static ReleasedIds const released;
    auto edition = released.edition(original_of(case_id));
    for (auto const transformation : transformations_of(case_id))
        edition = std::max(edition, released.edition("+" + std::string(transformation)));
    return edition;
}

}  // namespace ssbroute::conformance
