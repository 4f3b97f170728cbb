// T-SQL for sqlcmd, which looks for variables in it.
#pragma once

#include <string>
#include <string_view>

namespace ssbroute::formats {

/// A statement or comment, in which sqlcmd finds nothing of its own: `$(` begins one of its variables, and
/// `<` may begin a template parameter of SSMS. Variables stand for such characters.
std::string for_sqlcmd(std::string_view text);

/// The line that connects to a server.
std::string sqlcmd_connect(std::string_view server);

/// What defines the variables that stand in a script; it has to stand before them. Empty: there are none.
std::string sqlcmd_definitions(std::string_view script);

}  // namespace ssbroute::formats
