#include "conformance/protocol/exit_log.hpp"

#include <sstream>
#include <utility>

#include "text/escape.hpp"

namespace ssbroute::conformance {

void ExitLog::record(std::string const& command, ExitProblem problem, UncleanExit unclean) {
    std::lock_guard const lock(mutex_);
    problems_[command].emplace(problem, std::move(unclean));
}

bool ExitLog::has(std::string const& command, ExitProblem problem) const {
    std::lock_guard const lock(mutex_);
    auto const found = problems_.find(command);
    return found != problems_.end() && found->second.contains(problem);
}

std::vector<std::string> ExitLog::commands() const {
    std::lock_guard const lock(mutex_);
    std::vector<std::string> result;
    for (auto const& entry : problems_) result.push_back(entry.first);
    return result;
}

std::string ExitLog::warning(std::string const& command) const {
    std::lock_guard const lock(mutex_);
    auto const found = problems_.find(command);
    if (found == problems_.end()) return "";
    std::string text;
    std::string error_tail;
    for (auto const& [problem, unclean] : found->second) {
        text += (text.empty() ? "the implementation " : ". It also ") + visible(unclean.description);
        if (error_tail.empty()) error_tail = unclean.error_tail;
    }
    std::istringstream lines(printable(error_tail));
    for (std::string line; std::getline(lines, line);) text += "\n    " + line;
    return text;
}

}  // namespace ssbroute::conformance
