// Collects the files that cannot be read, so that one refusal names them all.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/import/sets/inputs.hpp"

namespace ssbroute::formats {

class UnreadableFiles {
public:
    /// Adds the files that the selection could not parse.
    void add(std::vector<InputGroup> const& groups);
    /// Adds the files that make the import refuse a script or a project. Returns whether there are any.
    bool add(Source const& source, ScriptResult const& script, FileSet const& files);

    [[nodiscard]] std::optional<ImportError> refusal(OptionNames const& option_names) const;

private:
    void add(Source const& source, Error error);

    std::vector<Error> errors_;
    std::set<std::string> files_;
    bool has_other_input_ = false;
    bool suggests_exclusion_ = false;
};

}  // namespace ssbroute::formats
