#include "cli/text/exit_warnings.hpp"

#include <cstdio>
#include <sstream>
#include <string>

#include "cli/text/output.hpp"
#include "text/escape.hpp"

namespace ssbroute::cli {

void warn_of_unclean_exits(conformance::ExitLog const& exits) {
    for (auto const& [command, unclean] : exits.first_by_command()) {
        complain({"--impl " + command, "warning: the implementation " + unclean.description});
        std::istringstream tail(printable(unclean.error_tail));
        for (std::string line; std::getline(tail, line);) std::fputs(("    " + line + "\n").c_str(), stderr);
    }
}

}  // namespace ssbroute::cli
