// Files that are not applied, and how the user learns about them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/recognizer.hpp"
#include "io/source.hpp"

namespace ssbroute::formats {

/// A file that is not applied by itself.
struct Skipped {
    enum class Kind : std::uint8_t {
        routine,  ///< needs no warning, like a duplicate or a member of a project
        unrelated,
        unreadable,  ///< it may matter, so the input is refused
        generated,
    };

    std::string reason;
    /// The project or script that reads it instead.
    std::string part_of = {};
    Kind kind = Kind::routine;

    static Skipped unrelated(std::string reason) { return {std::move(reason), "", Kind::unrelated}; }
};

/// The number of bytes that skip_unread needs.
inline constexpr std::size_t screened_bytes = 64U << 10U;

/// Skips a file in a folder if its name, size or first bytes show that it need not be read.
std::optional<Skipped> skip_unread(Source const& source);

/// The other files of the input, as context for deciding whether to skip one. The sources must outlive it.
class Neighbors {
public:
    using Sources = std::vector<std::reference_wrapper<Source const>>;

    explicit Neighbors(Sources sources) : sources_(std::move(sources)) {}

    /// Whether a script in a normalized folder has Service Broker statements.
    [[nodiscard]] bool has_broker_script_in(std::string_view folder) const;
    bool has_broker_script();
    bool has_export();
    /// Whether one of the files has this path, as seen from any working directory.
    [[nodiscard]] bool has_file(std::string_view path) const;

private:
    Sources sources_;
    std::optional<bool> has_broker_script_;
    std::optional<bool> has_export_;
};

/// Skips a file in a folder if its content is unrelated. A damaged script or export is `unreadable`.
std::optional<Skipped> skip_recognized(Source const& source,
                                       tl::expected<Recognized, Unrecognized> const& recognized,
                                       Neighbors& neighbors);

/// A list such as `a.txt, b.csv and 12 more`.
std::string short_list(std::vector<std::string> const& names);
/// The same, without the files' folders.
std::string some_file_names(std::vector<std::string> paths);

/// The warning about all files of one kind that were skipped in a folder.
Reported skip_summary(std::string const& folder, Skipped::Kind kind, std::vector<std::string> const& paths);

}  // namespace ssbroute::formats
