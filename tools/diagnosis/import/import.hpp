// T-SQL scripts and exports of catalog views to instances (spec/schema/import.schema.json).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "diagnosis/import/catalog/reported.hpp"
#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/catalog/server_binding.hpp"
#include "diagnosis/import/option_names.hpp"
#include "diagnosis/model/background.hpp"
#include "formats/json/json_text.hpp"
#include "io/source.hpp"
#include "model/instance.hpp"
#include "model/message.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::formats {

struct ImportedInstance {
    std::string name;
    Instance instance;
    /// What was assumed of it, and what else is known.
    Background background = {};
    /// By database. The JSON of an import does not keep it.
    ByName<DiscardedMessages> discarded = {};
};

/// The input of a diagnosis::Preview. `baseline` has the instances that may differ from the final ones, and
/// the other maps have those that differ from the baseline.
struct ImportedPreview {
    using Instances = std::map<std::string, ImportedInstance>;
    Instances baseline = {};
    Instances before_folder_scripts = {};
    struct FixStates {
        Instances before;
        Instances after;
    };
    std::vector<FixStates> fixes = {};
    std::vector<std::string> scripts = {};
};

/// A message that a script would send, a row of sys.transmission_queue, or the message of a scenario.
struct ImportedMessage {
    /// The name of the instance that it is in.
    std::string instance;
    Message message;
    /// `transmission_status`, where the message is a row of sys.transmission_queue.
    std::optional<std::string> transmission_status = std::nullopt;
    /// Where it was read; the JSON of an import does not keep it.
    Place place = {};
    /// The service that sends it, where that was read.
    std::optional<ServiceName> from_service_name = std::nullopt;
    DialogFacts dialog = {};

    [[nodiscard]] bool is_waiting() const {
        return transmission_status || dialog.source == MessageSource::transmission_queue;
    }
};

/// What a source was taken for.
struct ImportedSource {
    std::string file;
    /// `T-SQL`, `rows of sys.routes, sys.services`; or why it was skipped.
    std::string read_as;
    /// The instances that it was read into.
    std::vector<std::string> servers = {};
    /// Neither the file nor the caller named the server.
    bool is_by_default = false;
    /// The file was not applied by itself.
    bool is_skipped = false;
    /// The project or including script that decides whether and when a skipped file is read.
    std::string part_of = {};
    /// As in Source.
    std::string folder = {};
    /// A script or a project, as opposed to an export or JSON.
    bool is_script = false;
    /// A script that is not part of the Service Broker setup, so the rest can be checked without it.
    bool is_dispensable = false;
    /// The server names in an export or a saved import, even if the caller gave it another.
    std::vector<std::string> own_servers = {};
};

/// The files whose server only the user can name.
struct ServerQuestion {
    /// Empty if there is no question. Members of projects and included scripts follow their owners.
    std::vector<std::string> files = {};
    /// The servers that the input already has.
    std::vector<std::string> servers = {};
    /// One sentence, without a remedy or a period.
    std::string reason = {};
};

struct ImportError : Error {
    /// Has files if naming their servers is the remedy.
    ServerQuestion question = {};
    /// The error of each file, if files cannot be read.
    std::vector<Error> unreadable = {};
};

/// What was read. The names of instances differ even without regard to case (ASCII), and each message is in
/// one of them, as its origin database is, if it has one.
struct Import {
    /// At least one, in the order in which they were met.
    std::vector<ImportedInstance> instances;
    std::vector<ImportedMessage> messages;
    std::vector<Reported> reported;
    /// The JSON of an import does not keep it.
    std::vector<ImportedSource> sources = {};
    /// The time that replaced ImportOptions::now. The JSON of an import does not keep it.
    std::optional<UtcTime> scenario_time = {};
    /// The server names under which files were applied. The JSON of an import does not keep them.
    std::vector<std::string> used_names = {};
    /// The JSON of an import does not keep it.
    ImportedPreview preview = {};
    /// The files whose server was assumed, if that can matter. The JSON of an import does not keep it.
    ServerQuestion server_question = {};
};

/// Where there are no files: the Error of each.
Expected<Source> no_included_files(std::string const& path, std::string const& including);

struct ImportOptions {
    /// sqlcmd's variables, `-v NAME=VALUE`. A script's own `:setvar` replaces them, from there on.
    std::map<std::string, std::string> variables = {};
    /// The database that a script starts in, and that exports without a column for it are of.
    std::optional<std::string> database = std::nullopt;
    /// What LIFETIME counts from.
    UtcTime now;
    Strictness strictness = Strictness::as_the_server;
    /// Reads files that `:r` or a project refers to. The given sources are available without it.
    ReadIncluded read_included = no_included_files;
    /// Expands a wildcard of a project. If unset, wildcards match the given sources.
    std::function<Expected<std::vector<std::string>>(std::string const& pattern)> find_files = {};
    OptionNames option_names = {};
    /// Overrides `database` for a named server, or for a file, folder or wildcard.
    std::map<std::string, std::string> scoped_databases = {};
    /// `now` is only the system clock, so the `now` of a scenario file replaces it.
    bool prefers_scenario_time = false;
    /// Other names under which scripts can connect to a server.
    std::vector<HostAlias> aliases = {};
    /// Whether the user can give aliases, so that a warning may recommend one.
    bool accepts_aliases = false;
    /// Whether a script from --fix, and the scripts after it, are read after the files of named servers.
    bool reads_fixes_last = false;
};

/// Files of one instance, in their order.
struct InstanceSources {
    /// `(local)`, or empty, names no server: exports and imports go to the servers that they name.
    std::string name;
    std::vector<Source> sources;
    /// The sources were just collected from the server. Files without a server name can apply to it.
    bool is_live = false;
    /// The position of each source in the whole input. Without positions, the input is read server by server.
    std::vector<std::size_t> positions = {};
};

/// Reads scripts, exports, database projects, an import's own output, or the JSON of an instance or a
/// scenario. docs/guide/sources.md describes which files count and which server each one goes to.
///
/// Files of one instance build on each other: a script changes what the files before it have said. An
/// instance in JSON comes first.
///
/// An Error for a source that is none of these, for rows of an export that cannot be read (unless lenient),
/// and for instances that cannot be (two enabled databases with one identifier); everything else that is
/// wrong is reported.
tl::expected<Import, ImportError> import(std::vector<InstanceSources> const& sources,
                                         ImportOptions const& options);

/// The JSON of an import. An Error's place is the pointer inside it. A message without `instance` is in the
/// first.
Expected<Import> read_import(Json const& value);
OrderedJson write_import(Import const& import);
/// `file`, `line`, `column`, `severity`, `message`.
OrderedJson write_reported(Reported const& reported);
/// `id`, `database` and `message`.
OrderedJson write_assumption(Doubt const& assumption);

}  // namespace ssbroute::formats
