// The version and commit of this build.
#pragma once

#include <string>

namespace ssbroute::cli {

/// `ssbroute VERSION (fa7b24a6)`. The commit is omitted if it was unknown at build time.
std::string version_and_commit();

}  // namespace ssbroute::cli
