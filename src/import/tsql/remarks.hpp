// What is told about a script, by place, each thing once.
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
    /// By place; files in the order in which something was said of them.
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
