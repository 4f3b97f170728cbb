#include "cli/text/exit_warnings.hpp"

#include <cstdio>
#include <string>

#include "cli/text/output.hpp"

namespace ssbroute::cli {

void warn_of_unclean_exits(conformance::ExitLog const& exits) {
    for (auto const& command : exits.commands()) {
        auto const warning = exits.warning(command) + '\n';
        auto const end_of_line = warning.find('\n');
        complain({"--impl " + command, "warning: " + warning.substr(0, end_of_line)});
        std::fputs(warning.substr(end_of_line + 1).c_str(), stderr);
    }
}

}  // namespace ssbroute::cli
