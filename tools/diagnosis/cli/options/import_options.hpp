// Files to instances: what the commands that read scripts and exports have in common on the command line.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "diagnosis/cli/live/live_servers.hpp"
#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/import.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

/// `FILE...`, `--instance`, `--server` and its options, `-v`, `--database`, `--now`, `--lenient`,
/// `--exclude`.
struct ImportOptions {
    std::vector<std::string> files;
    std::vector<std::string> files_of_instances;  // NAME=FILE
    std::vector<std::string> variables;           // NAME=VALUE
    std::optional<std::string> database;
    std::vector<std::string> scoped_databases;  // SERVER_OR_PATH=DATABASE
    std::optional<std::string> now;
    bool lenient = false;
    std::vector<std::string> exclusions;
    /// Whether to warn about an exclusion that matches none of the files.
    bool checks_exclusions = true;
    LiveOptions live;

    /// All of them.
    void add_to(CLI::App& command);
    /// `--instance` and `--database-for`.
    void add_assignments_to(CLI::App& command);
    /// Those that say how a file is read, not which files.
    void add_reading_to(CLI::App& command);

    /// How files are read. Without `--now` this asks the system's clock.
    [[nodiscard]] Expected<formats::ImportOptions> reading() const;
    /// Reads the input: live servers, then FILE... as `(local)`, then the instances in the order in which
    /// they are named.
    [[nodiscard]] Expected<std::vector<formats::InstanceSources>> sources() const;
};

/// `NAME=VALUE` of a command line; an Error names the option.
struct NameAndValue {
    std::string name;
    std::string value;
};
Expected<NameAndValue> name_and_value(std::string_view option, std::string const& text,
                                      std::string_view form = "NAME=VALUE");

/// Like formats::import. If several files cannot be read, it returns the last error and prints the others.
Expected<formats::Import> import_sources(std::vector<formats::InstanceSources> const& sources,
                                         formats::ImportOptions const& options);

/// Prints every remark about the input on standard error.
void tell(std::vector<formats::Reported> const& reported);

/// Prints the errors, warnings and omissions, but only the first few of any that are alike.
void tell_important(std::vector<formats::Reported> reported);

}  // namespace ssbroute::cli
