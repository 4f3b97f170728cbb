#include "import/included_files.hpp"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <system_error>
#include <utility>

#include "files/files.hpp"
#include "import/tsql/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

namespace fs = std::filesystem;

struct Found {
    std::string file;
    std::vector<std::string> remarks = {};
};

// sqlcmd reads a file relative to the folder in which it was started; many scripts mean the folder that they
// are in.
Found found(std::string path, std::string const& including) {
    std::replace(path.begin(), path.end(), '\\', '/');
    auto const beside = (fs::path(including).parent_path() / path).string();
    std::error_code no_matter;
    if (!fs::exists(path, no_matter)) return {fs::exists(beside, no_matter) ? beside : path};
    bool const are_two = fs::exists(beside, no_matter) && !fs::equivalent(path, beside, no_matter);
    if (!are_two) return {path};
    return {path, {fmt::format("{} is read, as sqlcmd does, and not {}", path, beside)}};
}

}  // namespace

Expected<Source> read_included_file(std::string const& path, std::string const& including) {
    auto [file, remarks] = found(path, including);
    std::error_code no_matter;
    // No folders, no devices: those may have no end.
    if (!fs::is_regular_file(file, no_matter)) return tl::unexpected(Error{file, "expected a readable file"});
    // A file of this name; - alone would be standard input.
    auto sources = read_sources({file == "-" ? "./-" : file});
    if (!sources) return tl::unexpected(std::move(sources.error()));
    auto decoded = decode(sources->front().text);
    if (!decoded) return tl::unexpected(in_source(sources->front(), std::move(decoded.error())));
    if (decoded->is_taken_for_windows_1252) remarks.emplace_back(taken_for_windows_1252);
    return Source{std::move(file), std::move(decoded->text), std::move(remarks)};
}

}  // namespace ssbroute::formats
