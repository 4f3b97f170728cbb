// ssbroute where: where a message goes, and what to change if it does not arrive.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>

#include "cli/exit_status.hpp"
#include "cli/options/diagram_file.hpp"
#include "diagnosis/cli/options/estate_options.hpp"
#include "diagnosis/diagnose.hpp"

namespace ssbroute::cli {

class Where {
public:
    explicit Where(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    [[nodiscard]] Expected<diagnosis::Diagnosis> diagnose(diagnosis::Estate const& estate) const;
    [[nodiscard]] std::string format(diagnosis::Estate const& estate, diagnosis::MessageAnswer const& answer,
                                     std::string const& source) const;
    [[nodiscard]] std::string format(diagnosis::Diagnosis const& found,
                                     diagnosis::MessageGroup const& group) const;
    [[nodiscard]] ExitStatus print(diagnosis::Diagnosis const& found,
                                   std::vector<formats::Reported> const& reported) const;
    [[nodiscard]] ExitStatus answer(EstateInput const& input) const;

    CLI::App* command_;
    std::optional<std::string> to_;
    std::optional<std::string> from_;
    std::optional<std::string> from_service_;
    std::optional<std::string> identifier_;
    std::string sent_by_ = "initiator";
    std::optional<std::string> expected_;
    std::optional<std::string> fix_file_;
    bool check_ = false;
    bool explains_ = false;
    bool summary_ = false;
    bool lists_assumptions_ = false;
    bool json_ = false;
    DiagramFile diagram_;
    Limits limits_;
    EstateOptions options_;
};

}  // namespace ssbroute::cli
