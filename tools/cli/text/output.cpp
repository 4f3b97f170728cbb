#include "cli/text/output.hpp"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <fmt/format.h>

#include "formats/json/json_text.hpp"
#include "io/output/output_file.hpp"
#include "io/system/system.hpp"

namespace ssbroute::cli {
namespace {

bool use_color() {
    static bool const use = [] {
        char const* no_color = std::getenv("NO_COLOR");
        bool const refused = no_color != nullptr && *no_color != '\0';
        return !refused && is_interactive(stdout);
    }();
    return use;
}

std::string_view escape(Style style) {
    switch (style) {
        case Style::plain: return "";
        case Style::bold: return "\x1b[1m";
        case Style::dim: return "\x1b[2m";
        case Style::good: return "\x1b[32m";
        case Style::bad: return "\x1b[31m";
        case Style::open: return "\x1b[33m";
    }
    return "";
}

void print_diagnostic(std::string_view message) {
    std::fputs(fmt::format("ssbroute: {}\n", visible(message)).c_str(), stderr);
}

}  // namespace

bool is_interactive(std::FILE* stream) {
    char const* type = std::getenv("TERM");
    return system::is_terminal(stream) && (type == nullptr || std::string_view(type) != "dumb");
}

void Output::write(std::string_view text) {
    if (!works_) return;
    if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size()) fail();
}

void Output::line(std::string_view text) {
    write(text);
    write("\n");
}

void Output::flush() {
    if (works_ && std::fflush(stdout) != 0) fail();
}

void Output::fail() {
    works_ = false;
    is_pipe_closed_ = errno == EPIPE;
}

ExitStatus Output::finish() {
    flush();
    if (works_) return ExitStatus::done;
    if (is_pipe_closed_) return ExitStatus::broken_pipe;
    return complain({"standard output", "could not be written completely"});
}

ExitStatus replace_file(std::string const& name, std::string_view text) {
    if (name == "-") {
        Output output;
        output.write(text);
        return output.finish();
    }
    auto const written = formats::write_output(name, text);
    return written ? ExitStatus::done : complain(written.error());
}

ExitStatus complain(Error const& error) {
    print_diagnostic(formats::place_and_message(error));
    return ExitStatus::unusable;
}

std::string styled(std::string_view text, Style style) {
    if (style == Style::plain || !use_color()) return std::string(text);
    return fmt::format("{}{}\x1b[0m", escape(style), text);
}

}  // namespace ssbroute::cli
