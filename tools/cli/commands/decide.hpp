// ssbroute decide: answers scenarios and the cases of golden groups.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/options/diagram_file.hpp"
#include "cli/options/question_options.hpp"
#include "formats/json/json_text.hpp"
#include "model/error.hpp"
#include "model/scenario.hpp"
#include "oracle/profile.hpp"
#include "routing/routing_process.hpp"

namespace ssbroute::cli {

class Decide {
public:
    explicit Decide(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    // An answer to print; `line` is what stands before it in JSON.
    [[nodiscard]] Expected<std::string> answer_line(RoutingProcess& process, Profile const& profile,
                                                    formats::OrderedJson line) const;
    [[nodiscard]] Expected<std::string> answer_text(RoutingProcess& process, Profile const& profile,
                                                    std::string const& name, std::string const& title,
                                                    std::string const& passage) const;
    [[nodiscard]] ExitStatus draw(Scenario const& scenario, Profile const& profile) const;

    CLI::App* command_;
    std::vector<std::string> files_;
    bool json_ = false;
    bool explain_ = false;
    std::string case_;
    DiagramFile diagram_;
    QuestionOptions options_;
};

}  // namespace ssbroute::cli
