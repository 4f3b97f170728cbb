#include "diagnosis/cli/live/live_servers.hpp"

#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <map>
#include <random>
#include <set>
#include <system_error>
#include <utility>

#include "cli/interrupts.hpp"
#include "cli/text/progress.hpp"
#include "diagnosis/cli/live/sqlcmd_run.hpp"
#include "diagnosis/import/exports/queries.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "io/system/file.hpp"
#include "io/system/system.hpp"
#include "model/ascii.hpp"

namespace ssbroute::cli {
namespace {

constexpr std::size_t max_connections = 4;

// Owns the processes and their temporary folder. While it exists, Ctrl-C ends the export instead of the
// program, so that neither is left behind.
class LiveExport {
public:
    explicit LiveExport(LiveOptions const& options) : options_(options) {
        std::set<std::string> seen;
        for (auto const& server : options.servers)
            if (seen.insert(ascii::lower(server)).second) exports_.push_back({server, {}, true});
    }
    LiveExport(LiveExport const&) = delete;
    LiveExport& operator=(LiveExport const&) = delete;
    ~LiveExport() {
        running_.clear();
        std::error_code ignored;
        if (!folder_.empty()) std::filesystem::remove_all(folder_, ignored);
        exit_on_interrupt();
    }

    Expected<std::vector<formats::InstanceSources>> run() {
        auto const& interrupt = stop_on_interrupt();
        if (auto const fault = write_query())
            return tl::unexpected(
                Error{"--server", "cannot write to the temporary folder: " + fault.message()});
        Progress progress("querying servers");
        while (started_ < exports_.size() || !running_.empty()) {
            if (interrupt.requested()) return tl::unexpected(Error{"--server", "interrupted"});
            bool const can_start = started_ < exports_.size() && running_.size() < max_connections;
            if (auto fault = can_start ? start_next() : collect_finished())
                return tl::unexpected(std::move(*fault));
            progress.update(started_ - running_.size(), exports_.size());
        }
        return std::move(exports_);
    }

private:
    [[nodiscard]] std::string query_file() const { return (folder_ / "query.sql").string(); }

    std::error_code write_query() {
        std::error_code fault;
        std::random_device random;
        auto const folder = std::filesystem::temp_directory_path(fault) /
                            fmt::format("ssbroute-{:08x}{:08x}", random(), random());
        if (fault || !std::filesystem::create_directory(folder, fault))
            return fault ? fault : std::make_error_code(std::errc::file_exists);
        folder_ = folder;
        std::filesystem::permissions(folder_, std::filesystem::perms::owner_all, fault);
        return fault ? fault : system::create_file(query_file(), embedded::catalogue_queries(), "");
    }

    std::optional<Error> start_next() {
        auto const output_file = folder_ / fmt::format("{}.json", started_);
        auto process =
            SqlcmdRun::start(exports_[started_].name, options_, query_file(), output_file.string());
        if (!process) return std::move(process.error());
        running_.emplace(started_++, std::move(*process));
        return std::nullopt;
    }

    std::optional<Error> collect_finished() {
        for (auto& [index, process] : running_) {
            auto result = process.poll();
            if (!result) continue;
            auto& server = exports_[index];
            if (!*result) return Error{server.name, result->error().message};
            server.sources.push_back({server.name, std::move(**result)});
        }
        std::erase_if(running_, [&](auto const& entry) { return !exports_[entry.first].sources.empty(); });
        return std::nullopt;
    }

    LiveOptions const& options_;
    std::vector<formats::InstanceSources> exports_;
    std::filesystem::path folder_;
    std::map<std::size_t, SqlcmdRun> running_;  // by index into exports_
    std::size_t started_ = 0;
};

// sqlcmd would replace an empty value with its default, and read one that starts with - or / as an option.
bool is_plain_argument(std::string const& value) {
    return value.find_first_not_of("-/ ") == 0 && value.find('"') == std::string::npos;
}

// SQL Server's self-signed certificate can have a negative serial number, which go-sqlcmd rejects even with
// -C unless Go's runtime is told otherwise. In GODEBUG the last setting wins, so the user's own comes last.
void accept_negative_serial_numbers() {
    char const* settings = std::getenv("GODEBUG");
    system::set_environment_variable(
        "GODEBUG", "x509negativeserial=1" + (settings == nullptr ? "" : "," + std::string(settings)));
}

}  // namespace

Expected<std::vector<formats::InstanceSources>> export_servers(LiveOptions const& options) {
    for (auto const& server : options.servers)
        if (!is_plain_argument(ServerIdentity::parse(server).host) ||
            server.find_first_of(";=\"") != std::string::npos)
            // The value is not repeated: a connection string can contain a password.
            return tl::unexpected(
                Error{"--server", R"(invalid server name; use HOST, HOST\INSTANCE or HOST,PORT)"});
    if (options.user && !is_plain_argument(*options.user))
        return tl::unexpected(Error{"--user", "invalid login name"});
    if (options.trusts_certificate) accept_negative_serial_numbers();
    return LiveExport(options).run();
}

}  // namespace ssbroute::cli
