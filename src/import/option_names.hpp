// What the caller's interface calls the options that error messages suggest.
#pragma once

#include <string>

namespace ssbroute::formats {

/// Each is a noun phrase, as in "name its server with ...".
struct OptionNames {
    std::string instance = "--instance NAME=FILE";
    std::string database = "--database";
    std::string lenient = "--lenient";
};

}  // namespace ssbroute::formats
