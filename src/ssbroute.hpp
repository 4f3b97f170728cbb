// The umbrella header of the C++ library. It provides the names that docs/library.md describes.
#pragma once

#include "model/outcome.hpp"
#include "model/scenario.hpp"
#include "oracle/answer.hpp"
#include "oracle/sample.hpp"
