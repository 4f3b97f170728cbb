// The time zone of an adapter. UTC would hide a router that reads a time without an offset as local time.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

namespace ssbroute::conformance {

/// The value of TZ for an adapter: `inherited`, unless that is empty or names UTC. `zone_files` is the folder
/// of the time zone database.
std::string adapter_time_zone(std::string_view inherited, std::filesystem::path const& zone_files);

/// Sets TZ to that value for this process and its children. The first call must precede any other thread.
void export_adapter_time_zone();

}  // namespace ssbroute::conformance
