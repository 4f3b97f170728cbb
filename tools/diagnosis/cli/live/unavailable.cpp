// The npm package cannot start processes.
#include "diagnosis/cli/live/live_servers.hpp"

namespace ssbroute::cli {

Expected<std::vector<formats::InstanceSources>> export_servers(LiveOptions const& /*options*/) {
    return tl::unexpected(Error{"--server",
                                "the npm package cannot start sqlcmd; use the native ssbroute, or run the "
                                "query from `ssbroute import --queries` yourself"});
}

}  // namespace ssbroute::cli
