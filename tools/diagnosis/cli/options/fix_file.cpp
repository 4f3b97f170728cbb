#include "diagnosis/cli/options/fix_file.hpp"

#include <cstddef>
#include <fmt/format.h>

#include "cli/text/output.hpp"
#include "diagnosis/import/relevance.hpp"
#include "io/files.hpp"
#include "io/output/output_file.hpp"
#include "io/output/script_file.hpp"
#include "text/phrases.hpp"
#include "text/trim.hpp"

namespace ssbroute::cli {
namespace {

// Only the first line counts, because a script of the user's may have a generated fix pasted into it.
bool is_replaceable(std::string const& path) {
    if (!formats::replaces_file(path)) return true;
    constexpr std::size_t examined_bytes = 4096;
    auto const source = formats::read_beginning(path, examined_bytes);
    if (!source.read_error.empty()) return false;
    auto const text = trim_start(source.text, " \t\r\n");
    if (text.empty()) return source.unread_bytes == 0;
    auto const line = text.substr(0, text.find('\n'));
    return formats::is_generated_script(line) && sql::is_fix_script(line);
}

}  // namespace

ExitStatus write_fix_file(std::string const& path, sql::FixPlan const& plan, UtcTime now,
                          sql::Login const& login) {
    auto const script = sql::fix_script(plan, now, login);
    if (path == "-") return replace_file(path, formats::with_encoding_mark(script));
    if (auto const writable = formats::check_output(path); !writable) return complain(writable.error());
    if (!is_replaceable(path))
        return complain({"--fix", fmt::format("refusing to replace {}, which --fix did not write; name a "
                                              "new file right after the option, as in --fix fix.sql",
                                              path)});
    auto const backup = formats::write_script(path, script);
    if (!backup) return complain(backup.error());
    if (!backup->empty())
        complain({"", fmt::format("replaced {}; a backup of the old file is in {}", path, *backup)});
    auto const executable = sql::count_executable(plan);
    complain({"", fmt::format("wrote {} with {} and {} commented out", path,
                              counted(executable, "executable fix", "executable fixes"),
                              plan.steps.size() - executable)});
    return ExitStatus::done;
}

}  // namespace ssbroute::cli
