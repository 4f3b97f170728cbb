#include "conformance/protocol/time_zone.hpp"

#include <algorithm>
#include <cstdlib>
#include <initializer_list>
#include <mutex>
#include <system_error>

#include "io/system/system.hpp"
#include "model/ascii.hpp"

namespace ssbroute::conformance {
namespace {

// Accepts forms such as `:UTC`, `Etc/GMT+0` and `UTC0`. `:/etc/localtime` is the same as no value.
bool is_utc_or_unset(std::string_view zone) {
    zone.remove_prefix(zone.rfind('/') + 1);
    if (zone.starts_with(':')) zone.remove_prefix(1);
    zone = zone.substr(0, zone.find_last_not_of("+-0:") + 1);
    auto const names = {"", "localtime", "utc", "uct", "gmt", "z", "zulu", "universal", "greenwich"};
    return std::find(names.begin(), names.end(), ascii::lower(zone)) != names.end();
}

std::string_view variable_or(char const* name, std::string_view fallback) {
    char const* const value = std::getenv(name);
    return value == nullptr || *value == '\0' ? fallback : value;
}

}  // namespace

// .NET needs a zone's file, but without that file C and Python take its name for UTC. The golden cases expose
// the bug only east of UTC.
std::string adapter_time_zone(std::string_view inherited, std::filesystem::path const& zone_files) {
    if (!is_utc_or_unset(inherited)) return std::string(inherited);
    std::error_code ignored;
    return std::filesystem::is_regular_file(zone_files / "Asia/Tokyo", ignored) ? "Asia/Tokyo" : "JST-9";
}

void export_adapter_time_zone() {
    static std::once_flag once;
    std::call_once(once, [] {
        system::set_environment_variable(
            "TZ", adapter_time_zone(variable_or("TZ", ""), variable_or("TZDIR", "/usr/share/zoneinfo")));
    });
}

}  // namespace ssbroute::conformance
