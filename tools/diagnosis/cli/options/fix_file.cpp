#include "diagnosis/cli/options/fix_file.hpp"

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <system_error>
#include <variant>

#include "cli/text/output.hpp"
#include "diagnosis/import/recognizer.hpp"
#include "formats/sql/script.hpp"
#include "io/output/output_file.hpp"
#include "io/output/script_file.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

// The format detector also finds T-SQL in Markdown and notes, so the content alone is not enough.
bool is_blank_or_sql_script(std::string const& path) {
    std::ifstream file(path, std::ios::binary);
    if (!file) return false;
    auto const found = formats::recognize({path, {std::istreambuf_iterator<char>(file), {}}});
    if (!found) return found.error().kind == formats::Unrecognized::Kind::empty;
    auto const* script = std::get_if<formats::ScriptText>(&found->content);
    return script != nullptr &&
           (ascii::lower(path).ends_with(".sql") || script->text.starts_with(sql::signature));
}

bool is_replaceable(std::string const& path) {
    if (!formats::replaces_file(path)) return true;
    std::error_code ignored;
    return std::filesystem::file_size(path, ignored) <= formats::largest_source &&
           is_blank_or_sql_script(path);
}

}  // namespace

ExitStatus write_fix_file(std::string const& path, sql::FixPlan const& plan, UtcTime now,
                          sql::Login const& login) {
    auto const script = sql::fix_script(plan, now, login);
    if (path == "-") return replace_file(path, formats::script_file_content(script));
    if (auto const writable = formats::check_output(path); !writable) return complain(writable.error());
    if (!is_replaceable(path))
        return complain({"--fix", fmt::format("refusing to replace {}, which is not a .sql script; name the "
                                              "output file right after the option, as in --fix fix.sql",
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
