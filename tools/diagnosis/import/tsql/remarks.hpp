// Collects the errors, warnings and notes for a script, without duplicates.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"

namespace ssbroute::formats {

class Remarks {
public:
    void add(Reported remark);
    /// Sorted by position within each file. Files are in the order of their first remark.
    std::vector<Reported> take();

private:
    using Position = std::tuple<std::size_t, std::uint64_t, std::uint64_t>;

    std::map<std::string, std::size_t> files_;
    std::set<std::tuple<Position, Severity, std::string>> seen_;
    std::multimap<Position, Reported> remarks_;
};

}  // namespace ssbroute::formats
