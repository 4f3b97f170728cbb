#include "io/files.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <set>
#include <system_error>
#include <utility>

#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

namespace fs = std::filesystem;

std::string reason(int error_number) { return std::generic_category().message(error_number); }

Expected<std::string> read_all(std::istream& stream, std::string const& name, std::size_t most_bytes) {
    std::string text;
    constexpr std::size_t piece = 1U << 16U;
    for (auto size = text.size(); stream; size = text.size()) {
        text.resize(size + piece);
        stream.read(text.data() + size, piece);
        text.resize(size + static_cast<std::size_t>(stream.gcount()));
        if (text.size() > most_bytes) return tl::unexpected(Error{name, too_large(most_bytes)});
    }
    if (stream.bad()) return tl::unexpected(Error{name, "cannot read the file: " + reason(errno)});
    text.shrink_to_fit();
    return text;
}

std::string const standard_input = "-";

Expected<std::unique_ptr<std::istream>> open_bytes(std::string const& path) {
    if (path == standard_input) {
        if (std::cin.eof()) return tl::unexpected(Error{known_as(path), "can be read only once"});
        // The new stream takes over the buffer.
        std::cin.setstate(std::ios::eofbit);
        return std::make_unique<std::istream>(std::cin.rdbuf());
    }
    errno = 0;
    auto file = std::make_unique<std::ifstream>(path, std::ios::binary);
    if (!*file) return tl::unexpected(Error{path, "cannot open the file: " + reason(errno)});
    return std::unique_ptr<std::istream>(std::move(file));
}

Expected<std::string> read_file(std::string const& path, std::size_t most_bytes) {
    record_input(path);
    std::error_code has_no_size;
    if (auto const size = fs::file_size(path, has_no_size);
        path != standard_input && !has_no_size && size > most_bytes)
        return tl::unexpected(Error{path, too_large(most_bytes)});
    auto const file = open_bytes(path);
    if (!file) return tl::unexpected(file.error());
    return read_all(**file, known_as(path), most_bytes);
}

std::vector<std::string> json_files_below(std::string const& directory, fs::directory_options options,
                                          std::error_code& fault) {
    std::vector<std::string> files;
    std::error_code no_matter;
    for (fs::recursive_directory_iterator entry(directory, options, fault), end; !fault && entry != end;
         entry.increment(fault))
        if (entry->path().extension() == ".json" && entry->is_regular_file(no_matter))
            files.push_back(entry->path().string());
    return files;
}

Expected<std::vector<std::string>> files_below(std::string const& directory) {
    std::error_code fault;
    auto files = json_files_below(directory, fs::directory_options::none, fault);
    if (fault) return tl::unexpected(Error{directory, "cannot read the directory: " + fault.message()});
    if (files.empty()) return tl::unexpected(Error{directory, "the directory has no .json files"});
    std::sort(files.begin(), files.end());
    return files;
}

std::set<std::string>& input_paths() {
    static std::set<std::string> paths;
    return paths;
}

}  // namespace

void record_input(std::string const& path) { input_paths().insert(path); }

void record_inputs(std::vector<std::string> const& paths) {
    for (auto const& path : paths) {
        record_input(path);
        std::error_code reported_when_read;
        for (auto const& file :
             json_files_below(path, fs::directory_options::skip_permission_denied, reported_when_read))
            record_input(file);
    }
}

std::vector<std::string> recorded_inputs() { return {input_paths().begin(), input_paths().end()}; }

Source read_beginning(std::string const& path, std::size_t bytes) {
    Source source{path, ""};
    std::error_code fault;
    auto const size = fs::file_size(path, fault);
    if (fault) {
        source.read_error = "cannot open the file: " + fault.message();
        return source;
    }
    source.text.resize(static_cast<std::size_t>(std::min<std::uintmax_t>(size, bytes)));
    source.unread_bytes = size - source.text.size();
    errno = 0;
    std::ifstream file(path, std::ios::binary);
    if (!file.read(source.text.data(), static_cast<std::streamsize>(source.text.size())))
        source.read_error = "cannot read the file: " + reason(errno);
    return decoded(std::move(source));
}

Expected<std::unique_ptr<std::istream>> open_input(std::string const& path) {
    return open_bytes(path).map(
        [](std::unique_ptr<std::istream> bytes) { return decoded(std::move(bytes)); });
}

Expected<std::vector<Source>> read_sources(std::vector<std::string> const& paths, std::size_t most_bytes,
                                           InvalidBytes invalid_bytes) {
    std::vector<Source> sources;
    for (auto const& path : paths) {
        std::error_code no_matter;
        Expected<std::vector<std::string>> files = std::vector{path};
        if (path != standard_input && fs::is_directory(path, no_matter)) files = files_below(path);
        if (!files) return tl::unexpected(std::move(files.error()));
        for (auto const& file : *files) {
            auto bytes = read_file(file, most_bytes);
            if (!bytes) return tl::unexpected(std::move(bytes.error()));
            auto const& source = sources.emplace_back(decoded(Source{file, std::move(*bytes)}));
            if (auto error = invalid_bytes_error(source); error && invalid_bytes == InvalidBytes::refused)
                return tl::unexpected(in_source(source, std::move(*error)));
        }
    }
    return sources;
}

}  // namespace ssbroute::formats
