#include "diagnosis/cli/options/import_options.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <set>
#include <unordered_map>
#include <utility>

#include "cli/options/numbers.hpp"
#include "cli/text/output.hpp"
#include "diagnosis/api/system_clock.hpp"
#include "diagnosis/cli/text/remark_summary.hpp"
#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/files/disk.hpp"
#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/files/paths.hpp"
#include "diagnosis/import/tsql/broker_text.hpp"
#include "model/ascii.hpp"

namespace ssbroute::cli {
namespace {

// A pattern matches a path from its start, or at any depth below the folder that was given.
bool matches_exclusion(std::string const& pattern, formats::Source const& source) {
    namespace paths = formats::paths;
    auto const path = paths::normalized(source.name);
    auto const folder = paths::normalized(source.folder);
    auto const below = paths::is_inside(path, folder) ? path.substr(folder.size()) : path;
    auto const with_contents = paths::normalized(pattern) + "/**";
    return paths::matches(with_contents, path) || paths::matches("**/" + with_contents, below);
}

// The given folder, or folder of a given file, that contains the file. Empty if there is none.
std::string given_folder(std::string const& file, std::vector<std::string> const& given) {
    namespace paths = formats::paths;
    for (auto const& path : given)
        for (auto const& folder : {paths::normalized(path), paths::beside(path, "")})
            if (paths::is_inside(paths::normalized(file), folder)) return folder;
    return "";
}

// Collects sources under the names of their servers, in the order in which those are first named.
class SourceGroups {
public:
    explicit SourceGroups(std::vector<std::string> const& exclusions)
        : exclusions_(exclusions), unused_(exclusions.begin(), exclusions.end()) {}

    std::optional<Error> add(std::string const& server, std::string const& path) {
        auto read = reader_.read(path);
        if (!read) return std::move(read.error());
        // A project or `:r` can read files that are not listed here.
        auto const reads_others = [](formats::Source const& one) {
            return one.folder.empty() &&
                   (formats::is_project_file(one.name) || formats::has_phrase(one.text, ":r"));
        };
        if (!unused_.empty() && std::any_of(read->begin(), read->end(), reads_others)) unused_.clear();
        std::erase_if(*read, [&](formats::Source const& source) { return is_excluded(source); });
        if (read->empty()) return std::nullopt;
        auto const [entry, is_new] = indexes_.emplace(ascii::lower(server), groups_.size());
        if (is_new) groups_.push_back({server, {}});
        std::move(read->begin(), read->end(), std::back_inserter(groups_[entry->second].sources));
        return std::nullopt;
    }

    std::vector<formats::InstanceSources> take() { return std::move(groups_); }
    [[nodiscard]] std::set<std::string> const& unused_exclusions() const { return unused_; }

private:
    bool is_excluded(formats::Source const& source) {
        bool is_matched = false;
        for (auto const& pattern : exclusions_) {
            if (!matches_exclusion(pattern, source)) continue;
            unused_.erase(pattern);
            is_matched = true;
        }
        return is_matched;
    }

    std::vector<std::string> const& exclusions_;
    std::set<std::string> unused_;
    formats::InputReader reader_;
    std::vector<formats::InstanceSources> groups_;
    std::unordered_map<std::string, std::size_t> indexes_;
};

void add_live_options(CLI::App& command, LiveOptions& live) {
    auto* server =
        command.add_option("--server", live.servers, "Query a live server through sqlcmd (repeatable)")
            ->type_name("SERVER")
            ->take_all()
            ->expected(1);
    command
        .add_option("--user", live.user,
                    "SQL login for --server and generated scripts; the password is in SQLCMDPASSWORD")
        ->type_name("LOGIN");
    command
        .add_flag("--trust-server-certificate", live.trusts_certificate,
                  "Accept the server's certificate without validating it")
        ->needs(server);
    command
        .add_option("--server-timeout", live.timeout_seconds,
                    fmt::format("Time limit for each server (default: {})", live.timeout_seconds))
        ->type_name("SECONDS")
        ->transform(whole_number_between(1, 86'400))
        ->needs(server);
    command.add_option("--sqlcmd", live.sqlcmd, "The sqlcmd program (default: found in PATH)")
        ->type_name("PATH")
        ->needs(server);
}

void print_remark(formats::Reported const& one) {
    bool const is_about_whole_file = one.is_advisory && one.place == Place{one.place.file};
    complain({is_about_whole_file ? one.place.file
                                  : fmt::format("{}:{}:{}", one.place.file, one.place.line, one.place.column),
              fmt::format("{}: {}", name(one.weight()), one.message)});
}

}  // namespace

// Of the options that may be given several times each takes one value: what stands behind it is a FILE.
void ImportOptions::add_to(CLI::App& command) {
    command.add_option("FILE", files, "Scripts, exports, database projects or folders; - is standard input");
    add_assignments_to(command);
    add_live_options(command, live);
    add_reading_to(command);
}

void ImportOptions::add_assignments_to(CLI::App& command) {
    command
        .add_option("--instance", files_of_instances,
                    "Read a file, folder or wildcard as the server NAME (repeatable)")
        ->type_name("NAME=FILE")
        ->take_all()
        ->expected(1);
    command
        .add_option("--database-for", scoped_databases,
                    "Like --database, for one named server, file, folder or wildcard (repeatable)")
        ->type_name("WHERE=DATABASE")
        ->take_all()
        ->expected(1);
}

void ImportOptions::add_reading_to(CLI::App& command) {
    command.add_option("-v", variables, "Set a SQLCMD variable (repeatable)")
        ->type_name("NAME=VALUE")
        ->take_all()
        ->expected(1);
    command.add_option("--database", database, "Database to use when the input names none")
        ->type_name("DATABASE");
    command
        .add_option("--now", now,
                    "Time for route lifetimes (RFC 3339; default: now, or that of a diagnosed scenario)")
        ->type_name("TIME");
    command.add_flag("--lenient", lenient,
                     "Accept statements that SQL Server would reject, and skip unreadable rows");
    command
        .add_option("--exclude", exclusions,
                    "Leave out files and folders that match this name or wildcard (repeatable)")
        ->type_name("PATTERN")
        ->take_all()
        ->expected(1);
}

Expected<NameAndValue> name_and_value(std::string_view option, std::string const& text,
                                      std::string_view form) {
    auto const equals = text.find('=');
    if (equals == std::string::npos || equals == 0)
        return tl::unexpected(Error{fmt::format("{} {}", option, text), fmt::format("expected {}", form)});
    return NameAndValue{text.substr(0, equals), text.substr(equals + 1)};
}

Expected<formats::ImportOptions> ImportOptions::reading() const {
    formats::ImportOptions options{.now = UtcTime::from_unix_seconds(0)};
    options.database = database;
    options.reads_fixes_last = true;
    options.strictness = lenient ? formats::Strictness::lenient : formats::Strictness::as_the_server;
    auto given = files;
    for (auto const& text : files_of_instances) given.push_back(text.substr(text.find('=') + 1));
    options.read_included = [patterns = exclusions, given](std::string const& path,
                                                           std::string const& including) {
        auto source = formats::read_included_file(path, including);
        formats::Source empty{source ? source->name : path, ""};
        empty.folder = given_folder(empty.name, given);
        if (std::any_of(patterns.begin(), patterns.end(),
                        [&](auto const& one) { return matches_exclusion(one, empty); }))
            source = std::move(empty);
        return source;
    };
    options.find_files = formats::find_matching_files;
    for (auto const& text : variables) {
        auto variable = name_and_value("-v", text);
        if (!variable) return tl::unexpected(std::move(variable.error()));
        options.variables[std::move(variable->name)] = std::move(variable->value);
    }
    for (auto const& text : scoped_databases) {
        auto scoped = name_and_value("--database-for", text);
        if (!scoped || scoped->value.empty())
            return tl::unexpected(
                Error{"--database-for " + text, "expected SERVER=DATABASE or PATH=DATABASE"});
        options.scoped_databases[std::move(scoped->name)] = std::move(scoped->value);
    }
    auto const time = now ? UtcTime::parse(*now) : api::system_clock();
    if (!time) return tl::unexpected(Error{"--now " + *now, "expected a time such as 2026-01-01T00:00:00Z"});
    options.now = *time;
    return options;
}

Expected<std::vector<formats::InstanceSources>> ImportOptions::sources() const {
    if (files.empty() && files_of_instances.empty() && live.servers.empty())
        return tl::unexpected(
            Error{"FILE", "no input; give a file or folder, --instance NAME=FILE, or --server SERVER"});
    SourceGroups groups(exclusions);
    for (auto const& path : files)
        if (auto fault = groups.add(std::string(formats::local_server), path))
            return tl::unexpected(std::move(*fault));
    for (auto const& text : files_of_instances) {
        auto const named = name_and_value("--instance", text, "NAME=FILE");
        if (!named) return tl::unexpected(named.error());
        if (auto fault = groups.add(named->name, named->value)) return tl::unexpected(std::move(*fault));
    }
    auto from_files = groups.take();
    if (from_files.empty() && live.servers.empty())
        return tl::unexpected(Error{"--exclude", "every input file is excluded"});
    for (auto const& pattern : groups.unused_exclusions())
        if (checks_exclusions)
            complain({"--exclude " + pattern, "warning: no input file matches this pattern"});
    if (live.servers.empty()) return from_files;
    auto all = export_servers(live);
    if (all) std::move(from_files.begin(), from_files.end(), std::back_inserter(*all));
    return all;
}

Expected<formats::Import> import_sources(std::vector<formats::InstanceSources> const& sources,
                                         formats::ImportOptions const& options) {
    auto import = formats::import(sources, options);
    if (import) return std::move(*import);
    Error pending{import.error().where, import.error().message};
    auto const& files = import.error().unreadable;
    for (std::size_t i = 1; i < files.size(); ++i) complain(std::exchange(pending, files[i]));
    return tl::unexpected(std::move(pending));
}

void tell(std::vector<formats::Reported> const& reported) {
    for (auto const& one : reported) print_remark(one);
}

void tell_important(std::vector<formats::Reported> reported) {
    std::erase_if(reported, [](formats::Reported const& one) { return !one.is_always_shown(); });
    tell(summarized(std::move(reported)));
}

}  // namespace ssbroute::cli
