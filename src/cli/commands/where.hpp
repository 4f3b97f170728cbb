// ssbroute where: where a message goes, and what to change if it does not arrive.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "api/asked_messages.hpp"
#include "api/message_answer.hpp"
#include "cli/exit_status.hpp"
#include "cli/options/import_options.hpp"
#include "import/import.hpp"
#include "model/message.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::cli {

class Where {
public:
    explicit Where(CLI::App& program);
    [[nodiscard]] bool chosen() const { return command_->parsed(); }
    [[nodiscard]] ExitStatus run() const;

private:
    [[nodiscard]] Expected<formats::Import> import(formats::ImportOptions const& reading) const;
    [[nodiscard]] Expected<std::vector<api::AskedMessage>> asked(formats::Import const& import,
                                                                 UtcTime now) const;
    // What is printed of a message.
    [[nodiscard]] Expected<std::string> answer_to(formats::Import const& import,
                                                  api::AskedMessage const& asked,
                                                  api::Advisor const& advisor) const;
    [[nodiscard]] ExitStatus write_repairs(formats::Import const& import,
                                           std::vector<api::AskedMessage> const& asked) const;

    CLI::App* command_;
    std::optional<std::string> to_;
    std::optional<std::string> from_;
    std::optional<std::string> identifier_;
    std::string sent_by_ = "initiator";
    std::optional<std::string> expected_;
    std::optional<std::string> repairs_;
    bool explains_ = false;
    bool summary_ = false;
    bool json_ = false;
    Limits limits_;
    std::vector<std::string> aliases_;  // HOST=NAME
    ImportOptions options_;
};

}  // namespace ssbroute::cli
