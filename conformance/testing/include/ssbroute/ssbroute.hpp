// Makes <ssbroute/ssbroute.hpp> available in the source tree and in a Meson subproject. Not installed.
#pragma once

#include "../../../../src/ssbroute.hpp"
