// A diagnostic as JSON: the same object in the output of `where` and of `lint`.
#pragma once

#include "diagnosis/diagnostic.hpp"
#include "formats/json/json_text.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::api {

formats::OrderedJson write_diagnostic(diagnosis::Diagnostic const& diagnostic, UtcTime now);
/// The diagnostic must have a fix.
formats::OrderedJson write_fix(diagnosis::Diagnostic const& diagnostic, UtcTime now);
formats::OrderedJson write_assumed(Doubt const& assumed);

}  // namespace ssbroute::api
