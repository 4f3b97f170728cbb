// Inputs named on a command line: files, directories, standard input.
#pragma once

#include <cstddef>
#include <istream>
#include <memory>
#include <string>
#include <vector>

#include "io/source.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

enum class InvalidBytes : bool { refused, replaced };

/// Reads and decodes each path; `-` is standard input; of a directory, recursively, every file that ends in
/// `.json`, in the order of their names. An Error's place is the path that cannot be read, that has more than
/// `most_bytes`, or the directory without such files.
Expected<std::vector<Source>> read_sources(std::vector<std::string> const& paths,
                                           std::size_t most_bytes = largest_document,
                                           InvalidBytes invalid_bytes = InvalidBytes::refused);

/// Reads the beginning of a regular file, without recording it as an input. Sets `read_error` on failure.
Source read_beginning(std::string const& path, std::size_t bytes);

/// Opens a file, or standard input for `-`, as a stream of UTF-8.
Expected<std::unique_ptr<std::istream>> open_input(std::string const& path);

/// Protects a file from being overwritten by this process. read_sources calls it for everything it reads.
void record_input(std::string const& path);
/// Protects the files that read_sources would read, before they are read.
void record_inputs(std::vector<std::string> const& paths);
std::vector<std::string> recorded_inputs();

}  // namespace ssbroute::formats
