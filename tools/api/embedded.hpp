// Texts that the build puts into the library.
#pragma once

#include <string>

namespace ssbroute::embedded {

/// spec/routing.md
std::string routing();
/// spec/readings.md
std::string readings();
/// The files in spec/profiles.
std::string literal_profile();
std::string preferred_profile();
std::string reported_profile();

}  // namespace ssbroute::embedded
