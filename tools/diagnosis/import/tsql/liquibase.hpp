// Recognizes the directives of a Liquibase formatted SQL changelog. They are not evaluated.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "diagnosis/model/fact.hpp"
#include "diagnosis/model/place.hpp"

namespace ssbroute::formats::liquibase {

bool is_changelog(std::string_view text);
bool starts_changeset(std::string_view line);
/// Whether the line ends a statement with `/`. In column one, a comment may follow it.
bool is_slash_line(std::string_view line);

/// The `${name}` at the start of the text. Empty if there is none.
std::string_view property_reference(std::string_view text);

/// Follows a changelog line by line, and describes the current changeset.
class Changelog {
public:
    void read(std::string_view line, Place const& place);

    /// The first directive that may keep the changeset from running as it is written.
    [[nodiscard]] std::optional<Doubt> const& doubt() const { return doubt_; }
    /// Empty for `GO` and `;`.
    [[nodiscard]] std::string const& custom_delimiter() const { return delimiter_; }
    /// Whether Liquibase splits the changeset at `;` and at a line that has only `/`.
    [[nodiscard]] bool splits_at_semicolons() const { return splits_at_semicolons_; }
    /// Whether `ignoreLines` covers the next line, which then need not be T-SQL.
    [[nodiscard]] bool ignores_next_line() const { return ignored_lines_ > 0; }

private:
    void read_attributes(std::string_view text, Place const& place);
    void put_in_doubt(std::string_view directive, Place const& place);

    std::optional<Doubt> doubt_;
    std::string delimiter_;
    bool splits_at_semicolons_ = false;
    std::size_t ignored_lines_ = 0;
};

}  // namespace ssbroute::formats::liquibase
