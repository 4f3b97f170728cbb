// Any bytes as a .sqlproj in a folder of scripts. The result must not depend on the order of the files.
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "fuzzing/expect.hpp"

using namespace ssbroute;

namespace {

std::string result_of(std::vector<formats::Source> const& files) {
    auto const import = formats::import({{"", files}}, {.now = UtcTime::from_unix_seconds(0)});
    if (import) return formats::to_line(formats::write_import(*import));
    fuzzing::expect(!import.error().where.empty() && !import.error().message.empty(), "a file and a reason");
    return import.error().message;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size) {
    std::vector<formats::Source> files = {
        {"Sales/Sales.sqlproj", std::string(fuzzing::text_of(data, size))},
        {"Sales/Before.sql", ":r Routes.sql\n"},
        {"Sales/Routes.sql", "CREATE ROUTE R WITH ADDRESS = '$(PartsAddress)'"},
        {"Sales/Broker/Service.sql", "CREATE SERVICE S ON QUEUE Q"},
        {"Core/Core.sqlproj", R"(<Project Sdk="Microsoft.Build.Sql"/>)"},
        {"Core/Queue.sql", "CREATE QUEUE Q"}};
    for (auto& file : files) file.folder = std::string(".");
    auto const result = result_of(files);
    std::reverse(files.begin(), files.end());
    fuzzing::expect(result_of(files) == result, "the same result in any order");
    return 0;
}
