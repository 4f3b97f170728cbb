#include "conformance/reports/html.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "text/escape.hpp"

namespace ssbroute::conformance {
namespace {

// Supports light and dark modes. Tables scroll horizontally on narrow screens.
constexpr std::string_view style = R"(
:root { color-scheme: light dark; --ground: #fff; --ink: #1b1f24; --line: #d0d7de; --faint: #57606a; --panel: #f6f8fa; --link: #0550ae;
  --good: #116329; --open: #7d4e00; --bad: #a40e26; --good-ground: #dafbe1; --open-ground: #fff8c5; --bad-ground: #ffebe9; }
@media (prefers-color-scheme: dark) { :root { --ground: #0d1117; --ink: #e6edf3; --line: #30363d; --faint: #9198a1;
  --panel: #161b22; --link: #79c0ff; --good: #56d364; --open: #e3b341; --bad: #ff7b72; --good-ground: #12261e; --open-ground: #272115;
  --bad-ground: #2d1418; } }
* { box-sizing: border-box; }
body { margin: 0 auto; padding: 1rem; max-width: 70rem; background: var(--ground); color: var(--ink);
  font: 16px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
h1 { font-size: 1.5rem; } h2 { font-size: 1.2rem; margin-top: 2rem; } h4 { margin: 1rem 0 .3rem; font-size: .95rem; }
.scroll { overflow-x: auto; }
figure { margin: .5rem 0; }
table { border-collapse: collapse; font-size: .9rem; }
th, td { border: 1px solid var(--line); padding: .25rem .5rem; text-align: left; vertical-align: top;
  overflow-wrap: normal; }
th { background: var(--panel); }
td.number { text-align: right; font-variant-numeric: tabular-nums; }
.none { color: var(--faint); }
code, pre { font: .85rem/1.45 ui-monospace, monospace; }
pre { background: var(--panel); border: 1px solid var(--line); padding: .5rem; overflow-x: auto; white-space: pre-wrap; }
details { border: 1px solid var(--line); border-radius: 6px; margin: .4rem 0; }
summary { padding: .5rem .75rem; cursor: pointer; }
details > div { padding: 0 .75rem .75rem; }
.badge { display: inline-block; padding: 0 .5rem; border-radius: 1rem; font-size: .85rem; font-weight: 600; }
.good { color: var(--good); background: var(--good-ground); } .open { color: var(--open); background: var(--open-ground); }
.bad { color: var(--bad); background: var(--bad-ground); }
a { color: var(--link); }
blockquote { margin: .3rem 0; padding-left: .75rem; border-left: 3px solid var(--line); }
li + li { margin-top: .4rem; }
fieldset { display: grid; grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr)); gap: .3rem; border: 0; margin: 0; padding: 0; }
label { padding: .25rem .5rem; border: 1px solid var(--line); border-radius: 6px; font-size: .85rem; cursor: pointer; }
label small { display: block; font-size: .8rem; }
label input { margin: 0 .35rem 0 0; vertical-align: -.1em; }
label:has(:checked) { outline: 2px solid currentColor; }
.case { border-width: 1px 0 0; border-radius: 0; margin: 0; }
body:has(#all-rules:not(:checked)) .unfiltered { display: none; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .1rem 1rem; } dd { margin: 0; }
dt { color: var(--faint); }
@media (max-width: 40rem) { dl { grid-template-columns: 1fr; } dd { margin-bottom: .4rem; } }
)";

}  // namespace

std::string escaped(std::string_view text) { return escape_markup(printable(text)); }

std::string_view class_of(Verdict verdict) {
    if (verdict == Verdict::conforms) return "good";
    return is_failure(verdict) ? "bad" : "open";
}

std::string badge(std::string_view style_class, std::string_view words) {
    return fmt::format("<span class=\"badge {}\">{}</span>", style_class, escaped(words));
}

std::string header(std::vector<std::string_view> const& names) {
    std::string text = "<tr>";
    for (auto const name : names) text += fmt::format("<th scope=\"col\">{}</th>", escaped(name));
    return text + "</tr>\n";
}

std::string table(std::string const& rows) {
    return "<div class=\"scroll\"><table>\n" + rows + "</table></div>\n";
}

std::string with_details(std::string_view message) {
    auto const end = message.find('\n');
    if (end == std::string_view::npos) return escaped(message);
    return fmt::format("{}<pre>{}</pre>", escaped(message.substr(0, end)), escaped(message.substr(end + 1)));
}

std::string bullet_section(std::string_view title, std::vector<std::string> const& items) {
    if (items.empty()) return "";
    auto text = fmt::format("<h2>{}</h2>\n<ul>\n", title);
    for (auto const& item : items) text += fmt::format("<li>{}</li>\n", with_details(item));
    return text + "</ul>\n";
}

std::string entry_of(std::string_view name, std::string_view value) {
    return fmt::format("<dt>{}</dt><dd>{}</dd>\n", escaped(name), escaped(value));
}

std::string cell(std::optional<std::string> const& value) {
    if (!value) return "<td class=\"none\">NULL</td>";
    return fmt::format("<td>{}</td>", escaped(*value));
}

std::string link_to(std::string_view case_id) {
    return fmt::format("<a href=\"#{0}\">{0}</a>", escaped(case_id));
}

std::span<formats::OrderedJson const> first_of(formats::OrderedJson const& array) {
    constexpr std::size_t max_shown = 30;
    return std::span(array.get_ref<formats::OrderedJson::array_t const&>())
        .first(std::min(array.size(), max_shown));
}

std::string omitted(formats::OrderedJson const& array, std::string_view plural) {
    auto const more = array.size() - first_of(array).size();
    return more == 0 ? ""
                     : fmt::format("<p class=\"none\">{} of {} {} are not shown.</p>\n", more, array.size(),
                                   plural);
}

std::string page(std::string_view title, std::string_view body, std::string_view more_style) {
    return fmt::format(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
        "style-src 'unsafe-inline'\">\n<title>{}</title>\n<style>{}{}</style>\n</head>\n<body>\n{}</body>\n"
        "</html>\n",
        escaped(title), style, more_style, body);
}

}  // namespace ssbroute::conformance
