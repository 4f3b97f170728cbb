// The names of options in the caller's interface, for error messages that suggest them.
#pragma once

#include <string>

namespace ssbroute::formats {

/// Each is a noun phrase, as in "name its server with ...".
struct OptionNames {
    std::string instance = "--instance NAME=FILE";
    std::string database = "--database";
    std::string lenient = "--lenient";
    /// Followed by `HOST=NAME`.
    std::string alias = "--alias";
    /// An instruction, as in "if it does not matter, ...".
    std::string exclusion = "leave it out with --exclude";
};

}  // namespace ssbroute::formats
