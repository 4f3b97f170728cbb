#include "io/line_reader.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sstream>
#include <string>
#include <vector>

namespace ssbroute::formats {
namespace {

std::vector<std::string> numbered_lines(std::string const& bytes, std::size_t limit = largest_document) {
    std::istringstream stream(bytes);
    LineReader reader(stream, limit);
    std::vector<std::string> lines;
    while (auto const* line = reader.next())
        lines.push_back(std::to_string(line->number) + " " + (line->error ? "error" : line->text));
    if (reader.error()) lines.emplace_back("stopped");
    return lines;
}

TEST(LineReader, ReadsLinesOfAnyLength) {
    for (std::size_t const length : {1U, 4094U, 4095U, 4096U, 8190U}) {
        std::string const text(length, 'x');
        EXPECT_THAT(numbered_lines(text + "\n" + text), testing::ElementsAre("1 " + text, "2 " + text));
    }
}

TEST(LineReader, CountsButSkipsBlankLines) {
    EXPECT_THAT(numbered_lines("\xEF\xBB\xBF\r\n \t\nx\n\n"), testing::ElementsAre("3 x"));
}

TEST(LineReader, ContinuesAfterAnOverlongLine) {
    EXPECT_THAT(numbered_lines("12345\n123456\nx\n", 5), testing::ElementsAre("1 12345", "2 error", "3 x"));
    EXPECT_THAT(numbered_lines(std::string(19000, ' ') + "\nx", 5000),
                testing::ElementsAre("1 error", "2 x"));
}

TEST(LineReader, StopsAtFourTimesTheLimit) {
    EXPECT_THAT(numbered_lines(std::string(21, 'x') + "\nx", 5), testing::ElementsAre("stopped"));
}

}  // namespace
}  // namespace ssbroute::formats
