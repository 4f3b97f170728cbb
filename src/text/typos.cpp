#include "text/typos.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace ssbroute {
namespace {

// The length of a service name column. Comparing two names takes quadratic time.
constexpr std::size_t longest_compared_name = 256;

}  // namespace

std::size_t tolerated_typos(std::size_t length) {
    constexpr std::size_t long_enough_for_one = 4;
    constexpr std::size_t long_enough_for_two = 8;
    if (length < long_enough_for_one || length > longest_compared_name) return 0;
    return length < long_enough_for_two ? 1 : 2;
}

std::size_t typing_errors(Letters const& a, Letters const& b, std::size_t limit) {
    auto const longer = std::max(a.size(), b.size());
    if (longer > longest_compared_name || longer - std::min(a.size(), b.size()) > limit) return limit + 1;

    std::vector<std::size_t> before_previous(b.size() + 1);
    std::vector<std::size_t> previous(b.size() + 1);
    std::vector<std::size_t> current(b.size() + 1);
    for (std::size_t j = 0; j <= b.size(); ++j) previous[j] = j;
    for (std::size_t i = 1; i <= a.size(); ++i) {
        current[0] = i;
        auto least = current[0];
        for (std::size_t j = 1; j <= b.size(); ++j) {
            std::size_t const replaced = a[i - 1] == b[j - 1] ? 0 : 1;
            current[j] = std::min({previous[j] + 1, current[j - 1] + 1, previous[j - 1] + replaced});
            bool const exchanged = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
            if (exchanged) current[j] = std::min(current[j], before_previous[j - 2] + 1);
            least = std::min(least, current[j]);
        }
        if (least > limit) return limit + 1;
        std::swap(before_previous, previous);
        std::swap(previous, current);
    }
    return previous[b.size()];
}

}  // namespace ssbroute
