#include "conformance/runner/error_case.hpp"

#include "formats/json/object_reader.hpp"

namespace ssbroute::conformance {
namespace {

Expected<ErrorCase> read_error_case(formats::Json const& value) {
    formats::ObjectReader reader(value, {"id", "title", "scenario", "control", "optional"});
    ErrorCase one{reader.required_text("id"), reader.required_text("title"), reader.required_text("scenario"),
                  reader.flag("control", false), reader.text("optional").value_or("")};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return one;
}

}  // namespace

Expected<std::vector<ErrorCase>> read_error_cases(formats::Json const& value) {
    formats::ObjectReader reader(value, {"cases"});
    auto cases = reader.list("cases", reader.require("cases"), read_error_case);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return cases;
}

}  // namespace ssbroute::conformance
