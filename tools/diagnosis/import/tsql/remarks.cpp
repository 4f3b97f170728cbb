#include "diagnosis/import/tsql/remarks.hpp"

#include <utility>

namespace ssbroute::formats {

void Remarks::add(Reported remark) {
    auto const file = files_.emplace(remark.place.file, files_.size()).first->second;
    Position const position{file, remark.place.line, remark.place.column};
    if (seen_.emplace(position, remark.severity, remark.message).second)
        remarks_.emplace(position, std::move(remark));
}

std::vector<Reported> Remarks::take() {
    std::vector<Reported> result;
    for (auto& remark : remarks_) result.push_back(std::move(remark.second));
    return result;
}

}  // namespace ssbroute::formats
