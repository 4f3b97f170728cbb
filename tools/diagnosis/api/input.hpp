// The files that a caller of the bindings passes in, and the options for reading them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/estate/host_names.hpp"
#include "diagnosis/import/import.hpp"
#include "formats/json/object_reader.hpp"

namespace ssbroute::api {

struct InputFile {
    /// Bytes in any encoding that the importer recognizes.
    std::string_view content;
    std::string name = {};
    /// Empty to let the importer decide.
    std::string server = {};
    /// Set if the user chose a folder and not this file. Unrelated files in a folder are skipped.
    std::string folder = {};
};

/// A list of files, or a single text without a name. Does not own the contents.
using Input = std::vector<InputFile>;

/// Reads the members `now`, `database`, `database_for`, `variables` and `lenient`. The default for `now` is
/// the system clock.
formats::ImportOptions read_import_options(formats::ObjectReader& reader);

/// The same for `where` and `lint`, which prefer the time of a scenario file to the system clock.
formats::ImportOptions read_diagnosis_options(formats::ObjectReader& reader);

/// Reads the member `aliases`: `[{"host": "listener.example", "server": "SQL01"}]`.
std::vector<diagnosis::Alias> read_aliases(formats::ObjectReader& reader);

/// Imports the files in their order, whether or not they name a server.
tl::expected<formats::Import, formats::ImportError> import_input(Input const& input,
                                                                 formats::ImportOptions const& options);

/// Lists each file's detected format and the servers that it describes.
formats::OrderedJson write_files(formats::Import const& import);

formats::OrderedJson write_server_question(formats::ServerQuestion const& question);

}  // namespace ssbroute::api
