// ssbroute rules: the rules and readings, where they come from, and where they are.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "api/catalogue.hpp"
#include "cli/exit_status.hpp"

namespace ssbroute::cli {

class Rules {
public:
    /// `findings` are further entries that can be shown by id. They are not listed.
    explicit Rules(CLI::App& program, std::vector<api::CatalogueEntry> (*findings)() = nullptr);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    CLI::App* command_;
    std::vector<api::CatalogueEntry> (*findings_)();
    std::string id_;
    bool all_ = false;
    bool impact_ = false;
};

}  // namespace ssbroute::cli
