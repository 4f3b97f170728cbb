#pragma once

#include <string>

namespace ssbroute::embedded {

/// The text of recorder.sql.
std::string sql_server_recorder();

}  // namespace ssbroute::embedded
