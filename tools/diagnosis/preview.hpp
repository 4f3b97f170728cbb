// A script that is given after the exports changes the configuration, but not the exported statuses.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

/// If the previews have removed the reason for a waiting message's status, the configuration that had it.
/// Otherwise null.
Estate const* repaired_baseline(Estate const& estate, Conversation const& waiting);

inline bool status_predates_script(Estate const& estate, Conversation const& waiting) {
    return repaired_baseline(estate, waiting) != nullptr;
}

/// Each baseline after the verified fixes for all of its waiting messages. It is planned on first use.
class FixedBaselines {
public:
    /// The baseline must outlive this object.
    Estate const& of(Estate const& baseline);

private:
    std::map<Estate const*, Estate> fixed_;
};

/// Whether the status reports a security fault that the changes since `baseline` neither repair nor avoid.
bool security_fault_remains(Estate const& baseline, Estate const& estate, Conversation const& waiting,
                            FixedBaselines& fixed);

/// One assumption for each server with stuck messages whose status predates the scripts.
std::map<ServerId, Doubt> preview_assumptions(Estate const& estate);

/// The assumption for a database in the server's `discarded`.
Doubt discard_assumption(Server const& server, std::string const& database);

}  // namespace ssbroute::diagnosis
