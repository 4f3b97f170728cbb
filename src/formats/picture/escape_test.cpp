#include "formats/picture/escape.hpp"

#include <gtest/gtest.h>
#include <string>

namespace ssbroute::picture {
namespace {

TEST(ForXml, EscapesMarkup) {
    EXPECT_EQ(for_xml(R"(<a b="c">&amp;]]>)"), "&lt;a b=&quot;c&quot;&gt;&amp;amp;]]&gt;");
    EXPECT_EQ(for_xml("a\x1b"), R"(a\u001b)");
}

TEST(ForMermaid, EscapesWhatEndsALabelOrIsMarkup) {
    EXPECT_EQ(for_mermaid(R"(a;#<>"&`)"), "a#59;#35;#60;#62;#34;#38;#96;");
    EXPECT_EQ(for_mermaid("a\nb%$"), R"(a\u000ab#37;#36;)");
    EXPECT_EQ(for_mermaid("mystyle classDef class"), "my#115;tyle #99;lassDef class");
}

TEST(ForDot, EscapesQuotesBackslashesAndEntities) {
    EXPECT_EQ(for_dot(R"(a"b\lc&lt;)"), R"(a\"b\\lc&amp;lt;)");
    EXPECT_EQ(for_dot("a\nb"), R"(a\\u000ab)");
}

TEST(ForMermaid, KeepsLineBreakAndIconSyntaxAsText) {
    EXPECT_EQ(for_mermaid(R"(SQL01\north fa:fa-car)"), "SQL01#92;north fa#58;fa-car");
}

}  // namespace
}  // namespace ssbroute::picture
