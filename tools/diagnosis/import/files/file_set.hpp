// The files that a script or a project can refer to.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "diagnosis/import/tsql/sqlcmd.hpp"
#include "io/source.hpp"

namespace ssbroute::formats {

/// Finds files among the given sources, and on disk if the options allow it. The arguments must outlive it.
class FileSet {
public:
    FileSet(std::vector<InstanceSources> const& sources, ImportOptions const& options);

    /// The given source at this path, or null.
    [[nodiscard]] Source const* find(std::string const& path) const;
    /// The file at this path, in UTF-8. Case is ignored.
    [[nodiscard]] Expected<Source> read(std::string const& path) const;
    /// Resolves `:r` as sqlcmd does, then from the including file, then by the ending of its path.
    [[nodiscard]] ReadIncluded as_sqlcmd() const;
    /// Resolves `:r` from the including file first, as the build of a database project does.
    [[nodiscard]] ReadIncluded as_project() const;
    /// The files that match a normalized pattern, in path order.
    [[nodiscard]] Expected<std::vector<std::string>> matching(std::string const& pattern) const;
    /// The error for a character that was lost in decoding.
    [[nodiscard]] Error lost_character_error(Place const& place) const;

private:
    [[nodiscard]] Expected<Source> included(std::string const& path, std::string const& including) const;
    /// The source whose ending is the longest that ends this path, or null.
    [[nodiscard]] Source const* substitute_for(std::string const& path) const;

    ImportOptions const& options_;
    std::map<std::string, Source const*> by_path_;
    /// A source's ending is its path below the common folder of all sources with its file name.
    std::map<std::string, Source const*, std::less<>> by_ending_;
};

/// Checks a file that is read without being recognized, and removes its console codes.
Expected<Source> as_script_text(Source source);

/// Every file that a script in UTF-8 includes with `:r`, directly or not.
std::vector<std::string> included_by(Source const& script, ScriptVariables& variables,
                                     ReadIncluded const& read_included);

}  // namespace ssbroute::formats
