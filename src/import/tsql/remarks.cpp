#include "import/tsql/remarks.hpp"

#include <algorithm>
#include <utility>

namespace ssbroute::formats {

void Remarks::add(Reported remark) {
    auto const file = files_.emplace(remark.place.file, files_.size()).first->second;
    Key found{file, remark.place.line, remark.place.column, remark.severity, remark.message};
    if (keys_.insert(std::move(found)).second) remarks_.push_back({file, std::move(remark)});
}

std::vector<Reported> Remarks::take() {
    std::stable_sort(remarks_.begin(), remarks_.end(), [](Remark const& a, Remark const& b) {
        return std::tie(a.file, a.reported.place.line, a.reported.place.column) <
               std::tie(b.file, b.reported.place.line, b.reported.place.column);
    });
    std::vector<Reported> result;
    result.reserve(remarks_.size());
    for (auto& remark : remarks_) result.push_back(std::move(remark.reported));
    return result;
}

}  // namespace ssbroute::formats
