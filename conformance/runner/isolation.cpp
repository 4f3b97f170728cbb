#include "conformance/runner/isolation.hpp"

#include <fmt/format.h>
#include <optional>
#include <utility>

namespace ssbroute::conformance {
namespace {

// A router may take turns within a process, or pick by a seed that differs between processes.
constexpr int isolated_processes = 6;
constexpr int requests_per_isolated_process = 5;

std::optional<Fault> fault_in_new_process(std::string const& question, RunOptions const& options,
                                          Stop const& stop) {
    Implementation implementation(options.command, options.limits, stop, subject_of(options.suite));
    for (int i = 0; i < requests_per_isolated_process; ++i)
        if (auto reply = implementation.ask(question); !reply) return std::move(reply.error());
    return implementation.end_and_check();
}

}  // namespace

Judgement excused_if_it_recurs(Judgement judgement, Fault const& fault, std::string const& question,
                               std::string_view convention, RunOptions const& options, Stop const& stop) {
    if (convention.empty() || options.requires_optional || !fault.was_asked) return judgement;
    for (int i = 0; i < isolated_processes; ++i) {
        auto const again = fault_in_new_process(question, options, stop);
        if (again && again->was_asked && again->kind == fault.kind)
            return excused(std::move(judgement), convention);
        if (stop.requested()) return judgement;
    }
    judgement.explanation +=
        fmt::format("; the case is optional, but did not fail like this in {} requests on its own",
                    isolated_processes * requests_per_isolated_process);
    return judgement;
}

}  // namespace ssbroute::conformance
