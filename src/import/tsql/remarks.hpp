// Collects the errors, warnings and notes for a script, without duplicates.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "import/catalog/reported.hpp"

namespace ssbroute::formats {

class Remarks {
public:
    void add(Reported remark);
    /// Sorted by position within each file. Files are in the order of their first remark.
    std::vector<Reported> take();

private:
    using Key = std::tuple<std::size_t, std::uint64_t, std::uint64_t, Severity, std::string>;
    struct Remark {
        std::size_t file;
        Reported reported;
    };

    std::map<std::string, std::size_t> files_;
    std::set<Key> keys_;
    std::vector<Remark> remarks_;
};

}  // namespace ssbroute::formats
