#include "diagnosis/import/project/project_file.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <deque>
#include <fmt/format.h>
#include <optional>
#include <pugixml.hpp>
#include <set>
#include <utility>

#include "diagnosis/import/catalog/in_order.hpp"
#include "diagnosis/import/exports/text_lines.hpp"
#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/tsql/broker_text.hpp"
#include "diagnosis/import/tsql/statement.hpp"
#include "io/text_encoding.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

// Properties that refer to each other can grow exponentially.
constexpr std::size_t longest_property = 65'536;

// MSBuild writes special characters as `%3b`.
std::string without_percent_escapes(std::string_view text) {
    std::string result;
    for (std::size_t i = 0; i < text.size(); ++i) {
        unsigned char code = 0;
        auto const* const digits = text.data() + i + 1;
        bool const is_escape = text[i] == '%' && i + 2 < text.size() &&
                               std::from_chars(digits, digits + 2, code, 16).ptr == digits + 2 &&
                               code < 0x80U;
        result += is_escape ? static_cast<char>(code) : text[i];
        if (is_escape) i += 2;
    }
    return result;
}

// The result of `'a' == 'b'` or `'a' != 'b'`; nothing for any other condition.
std::optional<bool> compare_operands(std::string_view condition) {
    auto const at = std::min(condition.find("=="), condition.find("!="));
    if (at == std::string_view::npos || std::count(condition.begin(), condition.end(), '\'') != 4)
        return std::nullopt;
    auto const left = trimmed(condition.substr(0, at));
    auto const right = trimmed(condition.substr(at + 2));
    if (!left.starts_with('\'') || !right.ends_with('\'') || has_lost_characters(condition))
        return std::nullopt;
    return ascii::equal_without_case(left, right) == (condition[at] == '=');
}

// The path in a lowercase condition that is only `exists('path')`.
std::optional<std::string_view> tested_path(std::string_view condition) {
    auto const begin = condition.find('\'');
    auto const end = condition.rfind('\'');
    if (std::count(condition.begin(), condition.end(), '\'') != 2) return std::nullopt;
    auto rest = std::string(condition.substr(0, begin)).append(condition.substr(end + 1));
    std::erase(rest, ' ');
    return rest == "exists()" ? std::optional(condition.substr(begin + 1, end - begin - 1)) : std::nullopt;
}

// The build tools' own files define nothing of the database.
bool is_tool_import(pugi::xml_node import) {
    auto const path = ascii::lower(import.attribute("Project").value());
    return !import.attribute("Sdk").empty() || paths::file_name(path).starts_with("microsoft.") ||
           path.starts_with("$(msbuildextensionspath");
}

// The project file, or a file that it imports.
struct BuildFile {
    std::string name;
    // Its path from the project's folder.
    std::string relative_path;
    // Why it may not be imported.
    std::optional<Doubt> doubt;
    std::vector<std::ptrdiff_t> line_starts;
    pugi::xml_document document;

    [[nodiscard]] Place place_at(std::ptrdiff_t offset) const {
        auto const line =
            std::upper_bound(line_starts.begin(), line_starts.end(), offset) - line_starts.begin();
        return {name, static_cast<std::size_t>(std::max<std::ptrdiff_t>(line, 1))};
    }
};

// As in MSBuild, a first pass evaluates the properties and imports, and a second one the items.
class ProjectEvaluator {
public:
    ProjectEvaluator(Source const& source, FileSet const& files) : source_(source), files_(files) {}

    Expected<ProjectFile> evaluate() {
        auto const file_name = paths::file_name(source_.name);
        result_.properties = {
            {"MSBuildProjectName", {std::string(file_name.substr(0, file_name.rfind('.')))}},
            {"MSBuildProjectDirectory", {"."}},
            {"Configuration", {"Debug"}},
            {"Platform", {"AnyCPU"}}};
        seen_.insert(paths::key(source_.name));
        read_file(source_, std::string(file_name), std::nullopt);
        if (!fault_) read_items(build_files_.front().document.child("Project"));
        if (fault_) return tl::unexpected(*fault_);
        return std::move(result_);
    }

private:
    using Items = InOrder<std::string, WithoutCase>;

    [[nodiscard]] BuildFile const& file_of(pugi::xml_node node) const { return *by_root_.at(node.root()); }
    [[nodiscard]] Place place_of(pugi::xml_node node) const {
        return file_of(node).place_at(node.offset_debug());
    }

    void enter_file_of(pugi::xml_node node) {
        auto const folder = paths::beside(file_of(node).relative_path, "");
        result_.properties["MSBuildThisFileDirectory"] = {(folder.empty() ? "." : folder) + "/"};
    }

    void read_file(Source const& source, std::string relative_path, std::optional<Doubt> doubt) {
        auto& file = build_files_.emplace_back();
        file.name = source.name;
        file.relative_path = std::move(relative_path);
        file.doubt = std::move(doubt);
        for (TextLines lines(source.text); !lines.at_end(); lines.advance())
            file.line_starts.push_back(static_cast<std::ptrdiff_t>(lines.here().offset));
        auto const parsed = file.document.load_buffer(source.text.data(), source.text.size(),
                                                      pugi::parse_default, pugi::encoding_utf8);
        by_root_[file.document.root()] = &file;
        auto const root = file.document.child("Project");
        if (parsed.status != pugi::status_ok)
            fault_ = {source.name, fmt::format("line {}: invalid XML: {}", file.place_at(parsed.offset).line,
                                               parsed.description())};
        else if (root.empty())
            fault_ = {source.name, "not a database project: the <Project> element is missing"};
        for (auto const node : root.children()) read_element(node);
    }

    void read_element(pugi::xml_node node) {
        if (fault_) return;
        enter_file_of(node);
        std::string_view const name = node.name();
        if (name == "PropertyGroup") read_properties(node);
        if (name == "ItemGroup" || name == "Choose") deferred_.push_back(node);
        if (name == "Import" && !is_tool_import(node) && condition_of(node).value_or(true)) read_import(node);
        if (name == "ImportGroup" && condition_of(node).value_or(true))
            for (auto const import : node.children("Import")) read_element(import);
    }

    // The path from the project's folder. A relative import starts in the folder of its own file.
    std::string import_path(pugi::xml_node import, std::string_view written) {
        auto const path = without_percent_escapes(expand(written));
        return written.starts_with("$(") ? paths::normalized(path)
                                         : paths::beside(file_of(import).relative_path, path);
    }

    void read_import(pugi::xml_node import) {
        std::string const written = import.attribute("Project").value();
        if (!is_computable(written))
            return report_missing(import, written, "its path has a function or an undefined property");
        auto const relative_path = import_path(import, written);
        auto const pattern = paths::beside(source_.name, relative_path);
        auto const condition = ascii::lower(import.attribute("Condition").value());
        auto const conditions =
            condition + ' ' + ascii::lower(import.parent().attribute("Condition").value());
        bool const is_optional = has_phrase(conditions, "exists") && !has_phrase(conditions, "or") &&
                                 conditions.find("!exists") == std::string::npos;
        // A test for the imported file itself holds whenever there is a file to read.
        if (auto const tested = tested_path(condition);
            tested && paths::key(import_path(import, *tested)) == paths::key(relative_path))
            import.remove_attribute("Condition");
        auto const doubt = doubt_on(import);
        std::vector const itself = {pattern};
        for (auto const& path :
             paths::has_wildcard(pattern) ? files_.matching(pattern).value_or(itself) : itself) {
            if (!seen_.insert(paths::key(path)).second) continue;
            auto const source = files_.read(path);
            if (!source && is_optional && files_.matching(path) == std::vector<std::string>()) continue;
            if (!source) {
                report_missing(import, path, source.error().message);
                continue;
            }
            result_.imports.push_back(path);
            // An excluded file is empty.
            if (!source->text.empty()) read_file(*source, relative_path, doubt);
        }
    }

    void report_missing(pugi::xml_node import, std::string const& path, std::string_view reason) {
        warn(import, fmt::format("cannot read {}, which the project imports: {}", path, reason));
        result_.doubted_files.emplace(path, Doubt{place_of(import), "a missing import"});
    }

    void warn(pugi::xml_node node, std::string message) {
        result_.reported.push_back({place_of(node), Severity::warning, std::move(message)});
    }

    // Whether `expand` knows the value of each `$(...)`.
    [[nodiscard]] bool is_computable(std::string_view text) const {
        for (auto at = text.find("$("); at != std::string_view::npos; at = text.find("$(", at + 2)) {
            auto const name = text.substr(at + 2, text.find(')', at) - at - 2);
            if (!result_.properties.contains(name) || uncomputable_.contains(name)) return false;
        }
        return true;
    }

    // Replaces `$(Name)`. An undefined property is empty.
    std::string expand(std::string_view text) {
        std::string result;
        for (text = trimmed(text); !fault_;) {
            auto const begin = text.find("$(");
            auto const end = text.find(')', begin);
            if (end == std::string_view::npos) return result.append(text);
            result += text.substr(0, begin);
            if (auto const property = result_.property(text.substr(begin + 2, end - begin - 2)))
                result += property->value;
            text.remove_prefix(end + 1);
            if (result.size() > longest_property)
                fault_ = {source_.name, "a property expands to more than 65,536 characters"};
        }
        return "";
    }

    std::optional<bool> condition_of(pugi::xml_node node) {
        auto const condition = expand(node.attribute("Condition").value());
        return condition.empty() ? true : compare_operands(condition);
    }

    bool is_included(pugi::xml_node node) {
        auto const holds = condition_of(node);
        if (!holds)
            warn(node, fmt::format("the condition {} is not evaluated and is assumed to be true",
                                   trimmed(node.attribute("Condition").value())));
        return holds.value_or(true);
    }

    // Why a property or item may not apply, whatever was assumed.
    std::optional<Doubt> doubt_on(pugi::xml_node element) {
        for (auto const node : {element, element.parent()})
            if (!condition_of(node))
                return Doubt{place_of(node),
                             fmt::format("the condition {}", trimmed(node.attribute("Condition").value()))};
        return file_of(element).doubt;
    }

    void doubt_item(pugi::xml_node item, Doubt const& doubt) {
        std::string_view const type = item.name();
        if (type == "SqlCmdVariable") result_.variables[item.attribute("Include").value()] = unknown_text;
        if (type != "Build" && type != "PreDeploy" && type != "PostDeploy" && type != "None" &&
            type != "ProjectReference")
            return;
        for (auto const* list : {"Include", "Remove"})
            for (auto const& path : files_in(item.attribute(list).value()))
                if (has_script_extension(path) || paths::extension(path) == ".sqlproj")
                    result_.doubted_files.emplace(path, doubt);
    }

    void doubt_choice(pugi::xml_node choice) {
        warn(choice, "<Choose> is not evaluated; its files and properties are skipped");
        Doubt const doubt{place_of(choice), "<Choose>"};
        choice.find_node([&](pugi::xml_node node) {
            std::string_view const group = node.parent().name();
            if (group == "PropertyGroup") result_.doubted_properties.emplace(node.name(), doubt);
            if (group == "ItemGroup") doubt_item(node, doubt);
            return false;
        });
    }

    void read_properties(pugi::xml_node group) {
        if (!is_included(group)) return;
        // Visual Studio's boilerplate has conditions on properties that do not matter here.
        for (auto const property : group.children()) {
            if (!condition_of(property).value_or(true)) continue;
            result_.doubted_properties.erase(property.name());
            if (auto doubt = doubt_on(property))
                result_.doubted_properties.emplace(property.name(), std::move(*doubt));
            if (is_computable(property.child_value()))
                uncomputable_.erase(property.name());
            else
                uncomputable_.emplace(property.name());
            result_.properties[property.name()] = {expand(property.child_value()), place_of(property)};
        }
    }

    void read_items(pugi::xml_node root) {
        bool const is_sdk_style = !root.attribute("Sdk").empty() || !root.child("Sdk").empty() ||
                                  !root.child("Import").attribute("Sdk").empty();
        auto const defaults = result_.property("EnableDefaultSqlItems");
        if (is_sdk_style && !(defaults && ascii::equal_without_case(defaults->value, "false")))
            include(items_["Build"], "**/*.sql", "bin/**;obj/**");
        for (auto const group : deferred_) {
            enter_file_of(group);
            if (std::string_view(group.name()) == "Choose")
                doubt_choice(group);
            else if (is_included(group))
                for (auto const item : group.children()) {
                    read_item(item, is_sdk_style);
                    if (auto const doubt = doubt_on(item); doubt && condition_of(item).value_or(true))
                        doubt_item(item, *doubt);
                }
        }
        if (is_sdk_style)
            for (auto const* type : {"PreDeploy", "PostDeploy", "None"})
                for (auto const& path : paths_of(type)) items_["Build"].remove(path);
        result_.objects = paths_of("Build");
        result_.pre_deployment = paths_of("PreDeploy");
        result_.post_deployment = paths_of("PostDeploy");
        result_.unbuilt = paths_of("None");
        std::erase_if(result_.unbuilt, [](std::string const& path) { return !has_script_extension(path); });
        result_.parts = paths_of("ProjectReference");
        // References to .NET projects contribute only assemblies.
        std::erase_if(result_.parts,
                      [](std::string const& path) { return paths::extension(path) != ".sqlproj"; });
    }

    void read_item(pugi::xml_node item, bool is_sdk_style) {
        std::string const type = item.name();
        if (type == "SqlCmdVariable" && is_included(item)) return read_variable(item);
        bool const is_part = type == "ProjectReference" && metadata(item, "DatabaseSqlCmdVariable").empty() &&
                             metadata(item, "DatabaseVariableLiteralValue").empty();
        bool const is_script =
            type == "Build" || type == "PreDeploy" || type == "PostDeploy" || type == "None";
        if ((!is_part && !is_script) || !is_included(item)) return;
        for (auto const* name : {"Include", "Exclude", "Remove"}) {
            auto const list = ascii::lower(expand(item.attribute(name).value()));
            bool const may_name_sql = list.find(".sql") != std::string::npos || paths::has_wildcard(list);
            bool const is_used = type == "None" ? is_sdk_style && may_name_sql : is_script || may_name_sql;
            if (is_used && has_lost_characters(list)) fault_ = files_.lost_character_error(place_of(item));
        }
        include(items_[type], item.attribute("Include").value(), item.attribute("Exclude").value());
        for (auto const& path : files_in(item.attribute("Remove").value())) items_[type].remove(path);
    }

    void read_variable(pugi::xml_node item) {
        for (auto const* name : {"DefaultValue", "Value"})
            if (auto value = metadata(item, name); !value.empty())
                result_.variables[item.attribute("Include").value()] = std::move(value);
    }

    std::string metadata(pugi::xml_node item, char const* name) {
        return without_percent_escapes(expand(item.attribute(name).as_string(item.child_value(name))));
    }

    void include(Items& items, std::string_view included, std::string_view excluded) {
        Items exceptions;
        for (auto const& path : files_in(excluded)) exceptions.add(path, path);
        for (auto const& path : files_in(included))
            if (exceptions.find(path) == nullptr) items.add(path, path);
    }

    // Expands a list such as `a.sql;Routes\*.sql`.
    std::vector<std::string> files_in(std::string_view list) {
        auto const expanded = expand(list);
        std::vector<std::string> found;
        for (std::size_t at = 0, end = 0; at < expanded.size(); at = end + 1) {
            end = std::min(expanded.find(';', at), expanded.size());
            auto const item = trimmed(std::string_view(expanded).substr(at, end - at));
            if (item.empty()) continue;
            auto const path = paths::beside(source_.name, without_percent_escapes(item));
            auto const matches = paths::has_wildcard(item) ? files_.matching(path) : std::vector{path};
            if (!matches) fault_ = matches.error();
            for (auto const& match : matches.value_or(std::vector<std::string>())) {
                found.push_back(match);
                // All files of a folder that cannot be listed include its scripts.
                if (match.ends_with("/**")) found.push_back(match + "/*.sql");
            }
        }
        return found;
    }

    std::vector<std::string> paths_of(std::string const& type) {
        std::vector<std::string> result;
        items_[type].for_each([&](std::string const& path) { result.push_back(path); });
        return result;
    }

    Source const& source_;
    FileSet const& files_;
    std::deque<BuildFile> build_files_;
    std::map<pugi::xml_node, BuildFile const*> by_root_;
    std::set<std::string> seen_;
    std::set<std::string, LessWithoutCase> uncomputable_;  // properties
    std::vector<pugi::xml_node> deferred_;                 // for the second pass
    std::map<std::string, Items> items_;                   // by item type
    ProjectFile result_;
    std::optional<Error> fault_;
};

}  // namespace

Fact<std::string> ProjectFile::property(std::string_view name) const {
    auto const found = properties.find(name);
    if (found == properties.end() || found->second.value.empty()) return std::nullopt;
    return found->second;
}

Expected<ProjectFile> read_project_file(Source const& source, FileSet const& files) {
    return ProjectEvaluator(source, files).evaluate();
}

}  // namespace ssbroute::formats
