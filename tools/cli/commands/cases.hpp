// ssbroute cases: prints the golden cases, for harnesses and servers.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "conformance/derived/case_filter.hpp"
#include "formats/json/golden_json.hpp"
#include "model/error.hpp"

namespace ssbroute::cli {

class Cases {
public:
    explicit Cases(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    [[nodiscard]] ExitStatus print_script() const;
    [[nodiscard]] Expected<std::vector<formats::GoldenCase>> decisions(
        bool derived_by_default, conformance::CaseFilter const& filter) const;

    CLI::App* command_;
    std::vector<std::string> globs_;
    std::string format_ = "jsonl";
    bool transcribed_ = false;
    bool timelines_ = false;
    std::optional<bool> derived_;
    bool instance_wide_ = false;
    bool cleanup_ = false;
};

}  // namespace ssbroute::cli
