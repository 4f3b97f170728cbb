// Building blocks of the HTML reports.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/verdicts/verdict.hpp"

namespace ssbroute::conformance {

/// All untrusted text must go through this.
std::string escaped(std::string_view text);

/// The CSS class of a verdict: `good`, `open` or `bad`.
std::string_view class_of(Verdict verdict);
std::string badge(std::string_view style_class, std::string_view words);
/// Table parts. `table` scrolls horizontally if it is too wide.
std::string header(std::vector<std::string_view> const& names);
std::string cell(std::optional<std::string> const& value);
std::string table(std::string const& rows);
/// Escapes a message. Any lines after the first are preformatted.
std::string with_details(std::string_view message);
/// A heading and a list of messages. Empty if there are none.
std::string bullet_section(std::string_view title, std::vector<std::string> const& items);
/// An entry of a <dl>.
std::string entry_of(std::string_view name, std::string_view value);
/// A link to the case on the same page.
std::string link_to(std::string_view case_id);

/// The elements of an array that a page shows. A case can have a thousand routes.
std::span<formats::OrderedJson const> first_of(formats::OrderedJson const& array);
/// A paragraph that counts the other elements, if there are any.
std::string omitted(formats::OrderedJson const& array, std::string_view plural);

/// A self-contained page without scripts.
std::string page(std::string_view title, std::string_view body, std::string_view more_style = "");

}  // namespace ssbroute::conformance
