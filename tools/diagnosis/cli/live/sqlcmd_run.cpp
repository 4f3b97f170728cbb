#include "diagnosis/cli/live/sqlcmd_run.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "diagnosis/import/exports/text_lines.hpp"
#include "diagnosis/import/files/file_set.hpp"
#include "io/files.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::cli {
namespace {

constexpr std::size_t max_sqlcmd_message_length = 2000;
constexpr std::size_t max_console_bytes = 1U << 20U;

std::string_view sqlcmd_password() {
    char const* password = std::getenv("SQLCMDPASSWORD");
    return password == nullptr ? "" : password;
}

std::string without_password(std::string text) {
    constexpr std::string_view mask = "***";
    auto const password = sqlcmd_password();
    if (password.empty()) return text;
    for (auto at = text.find(password); at != std::string::npos; at = text.find(password, at + mask.size()))
        text.replace(at, password.size(), mask);
    return text;
}

// Joins sqlcmd's output into one line without repeats, because go-sqlcmd prints most errors twice.
std::string sqlcmd_message(std::string const& printed) {
    auto const text = without_password(printed);
    std::string message;
    for (formats::TextLines lines(text); !lines.at_end() && message.size() < max_sqlcmd_message_length;
         lines.advance())
        if (auto const line = formats::trimmed(lines.here().text); message.find(line) == std::string::npos)
            message.append(message.empty() ? "" : " ").append(line);
    message = shortened(message, max_sqlcmd_message_length);
    if (ascii::lower(message).find("certificate") != std::string::npos)
        message += " (to accept a self-signed certificate, add --trust-server-certificate)";
    return message;
}

}  // namespace

SqlcmdRun::SqlcmdRun(system::Child child, std::string output_file, std::chrono::seconds timeout)
    : child_(std::move(child)), output_file_(std::move(output_file)), timeout_(timeout) {
    child_.close_input();
}

Expected<SqlcmdRun> SqlcmdRun::start(std::string const& server, LiveOptions const& options,
                                     std::string const& query_file, std::string const& output_file) {
    if (options.user && sqlcmd_password().empty())
        return tl::unexpected(
            Error{"--user", "set the environment variable SQLCMDPASSWORD to the password of this login"});
    // Without -N, some versions of sqlcmd accept any certificate. -r0 sends errors to standard error.
    std::vector<std::string> arguments = {"-S",  server,     "-d", "master",   "-N",    "-b",
                                          "-r0", "-y",       "0",  "-w",       "65535", "-u",
                                          "-i",  query_file, "-o", output_file};
    if (options.user)
        arguments.insert(arguments.end(), {"-U", *options.user});
    else
        arguments.emplace_back("-E");
    if (options.trusts_certificate) arguments.emplace_back("-C");
    auto child = system::Child::start(options.sqlcmd, arguments);
    if (!child)
        return tl::unexpected(Error{
            options.sqlcmd, child.error().message + "; install sqlcmd, or give its path with --sqlcmd"});
    return SqlcmdRun(std::move(*child), output_file, std::chrono::seconds(options.timeout_seconds));
}

// Returns whether sqlcmd printed anything since the last call.
bool SqlcmdRun::read_console() {
    child_.wait(system::Child::Writing::no, std::chrono::milliseconds(10));
    auto const before = console_.size();
    for (auto const stream : {system::Child::Stream::errors, system::Child::Stream::output})
        if (child_.is_open(stream)) child_.read(stream, console_);
    console_.resize(std::min(console_.size(), max_console_bytes));
    return console_.size() > before;
}

std::optional<Expected<std::string>> SqlcmdRun::poll() {
    bool const has_ended = child_.has_ended();
    bool const has_printed = read_console();
    if (has_ended && !has_printed) return result();
    if (std::chrono::steady_clock::now() - started_ < timeout_) return std::nullopt;
    return tl::unexpected(
        Error{"", fmt::format("timed out after {} s; --server-timeout sets the limit", timeout_.count())});
}

Expected<std::string> SqlcmdRun::result() {
    bool const has_succeeded = child_.has_succeeded();
    std::string output;
    if (std::error_code ignored; std::filesystem::exists(output_file_, ignored)) {
        auto file =
            formats::read_sources({output_file_}, formats::largest_source, formats::InvalidBytes::replaced)
                .and_then([](std::vector<formats::Source> read) {
                    return formats::as_script_text(std::move(read.front()));
                });
        if (!file) return tl::unexpected(std::move(file.error()));
        output = std::move(file->text);
    }
    auto const begin = output.find(R"({"server_properties")");
    if (has_succeeded && begin != std::string::npos) return output.substr(begin);
    // An error can follow part of the export.
    if (begin != std::string::npos) output.erase(begin, output.find("\nMsg ", begin) - begin);
    auto const message = sqlcmd_message(output + "\n" + console_);
    auto const what = has_succeeded ? "returned no export" : child_.end();
    return tl::unexpected(
        Error{"", fmt::format("sqlcmd {}{}{}", what, message.empty() ? "" : ": ", message)});
}

}  // namespace ssbroute::cli
