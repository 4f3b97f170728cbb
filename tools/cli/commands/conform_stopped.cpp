// Reports a run of ssbroute conform that stops without results.
#include <string>
#include <utility>

#include "cli/commands/conform.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::cli {

ExitStatus Conform::stop(Error const& error) const {
    auto const status = complain(error);
    return list_ ? status : reports_.write_stopped(stopped_report(formats::place_and_message(error)));
}

ExitStatus Conform::stop(std::string const& implementation, conformance::Fault const& fault) const {
    complain_of(implementation, fault);
    auto reason = "the implementation " + fault.why;
    if (!fault.error_tail.empty()) reason += "\n    end of standard error: " + fault.error_tail;
    return reports_.write_stopped(stopped_report("handshake", std::move(reason), implementation));
}

conformance::Report Conform::stopped_report(std::string check, std::string reason,
                                            std::string const& implementation) const {
    auto report = conformance::stopped_report(std::move(check), std::move(reason));
    report.suite = suite();
    report.shard = shard();
    report.timing = timing_;
    report.repeat = repeat_;
    report.is_strict = is_strict();
    report.requires_optional = optional_;
    report.command = implementation;
    report.reproduce = reproduce(implementation);
    return report;
}

conformance::Report Conform::stopped_report(std::string reason) const {
    return stopped_report("run", std::move(reason), implementations_.empty() ? "" : implementations_.front());
}

}  // namespace ssbroute::cli
