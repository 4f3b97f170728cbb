// Results on standard output, diagnostics on standard error.
#pragma once

#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>

#include "cli/exit_status.hpp"
#include "model/error.hpp"
#include "text/escape.hpp"

namespace ssbroute::cli {

/// Whether the stream is a terminal that can show colors and redraw a line. With `TERM=dumb`, none is.
bool is_interactive(std::FILE* stream);

/// Writes to standard output. Once it cannot, because it is closed or full, it stays silent.
class Output {
public:
    void write(std::string_view text);
    void line(std::string_view text);
    void flush();

    /// False once standard output has taken no more.
    [[nodiscard]] bool works() const { return works_; }
    /// `done`, or `unusable` with a diagnostic if not everything could be written. A closed pipe is not
    /// an error to report: `| head` closes it on purpose.
    ExitStatus finish();

private:
    void fail();

    bool works_ = true;
    bool is_pipe_closed_ = false;
};

/// Writes a file with formats::write_output and reports any error. `-` is written like any other result, so a
/// closed pipe is not reported.
ExitStatus replace_file(std::string const& name, std::string_view text);

/// `ssbroute: PLACE: MESSAGE` on standard error.
ExitStatus complain(Error const& error);

enum class Style : std::uint8_t { plain, bold, dim, good, bad, open };

/// Marks text for a terminal; leaves it as it is where standard output is none, or NO_COLOR is set.
std::string styled(std::string_view text, Style style);
inline std::string unstyled(std::string_view text, Style /*style*/) { return std::string(text); }
using Styler = std::string (*)(std::string_view, Style);

}  // namespace ssbroute::cli
