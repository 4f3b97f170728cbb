// The input options shared by where, lint, trace-route and simulate.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "diagnosis/cli/options/import_options.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::cli {

struct EstateInput {
    diagnosis::Estate estate;
    std::vector<formats::Reported> reported;
    std::string first_file;
};

struct EstateOptions {
    ImportOptions import;
    std::vector<std::string> aliases;  // HOST=NAME

    void add_to(CLI::App& command);
    void add_aliases_to(CLI::App& command);

    [[nodiscard]] Expected<EstateInput> read() const;
    [[nodiscard]] Expected<EstateInput> read(std::vector<formats::InstanceSources> const& sources) const;
};

}  // namespace ssbroute::cli
