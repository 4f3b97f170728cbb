#include "diagnosis/cli/commands/import.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string>
#include <vector>

#include "cli/text/output.hpp"
#include "diagnosis/import/emit_tsql.hpp"
#include "diagnosis/import/exports/queries.hpp"
#include "diagnosis/import/import.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "io/output/script_file.hpp"

namespace ssbroute::cli {
namespace {

using formats::OrderedJson;

constexpr auto tsql = "tsql";

// Indented, for people look at it too.
void print(Output& output, formats::Import const& import) {
    constexpr int indentation = 2;
    output.line(
        formats::write_import(import).dump(indentation, ' ', false, OrderedJson::error_handler_t::replace));
}

// One line for each file, project, or run of similar files in a folder.
void describe_sources(formats::Import const& import) {
    auto sources = import.sources;
    std::erase_if(sources, [](auto const& source) { return !source.part_of.empty(); });
    bool const has_several_servers = import.instances.size() > 1;
    for (auto first = sources.begin(), end = first; first != sources.end(); first = end) {
        end = std::find_if(first + 1, sources.end(), [&](auto const& next) {
            return next.folder.empty() || next.folder != first->folder || next.read_as != first->read_as ||
                   (!next.servers.empty() && next.servers != first->servers);
        });
        auto text = (first->is_skipped ? "skipped: " : "read as ") + first->read_as;
        if (has_several_servers && !first->servers.empty())
            text += fmt::format(" for {}", fmt::join(first->servers, ", "));
        complain({end - first == 1 ? formats::known_as(first->file)
                                   : fmt::format("{} ({} files)", first->folder, end - first),
                  text});
    }
}

Expected<formats::RouteHosts> read_route_hosts(std::vector<std::string> const& pairs, bool keeps_others) {
    formats::RouteHosts hosts{.keeps_others = keeps_others};
    for (auto const& text : pairs) {
        auto const pair = name_and_value("--route-host", text);
        auto const is_host = [](std::string const& host) {
            return host.find_first_of("\\,/") == std::string::npos &&
                   diagnosis::tcp_address(host, 1).is_well_formed();
        };
        if (!pair || !is_host(pair->name) || !is_host(pair->value))
            return tl::unexpected(Error{"--route-host " + text,
                                        "expected OLD=NEW, two host names without a port or an instance"});
        hosts.replacements[pair->name] = pair->value;
    }
    return hosts;
}

void print_tsql(Output& output, formats::TsqlScript const& script) {
    for (auto const& remark : script.left_out) complain({"left out of the T-SQL", remark});
    output.write(formats::with_encoding_mark(script.text));
}

}  // namespace

ImportCommand::ImportCommand(CLI::App& program)
    : command_(
          program.add_subcommand("import", "Convert scripts, exports, projects or live servers to JSON")) {
    options_.add_to(*command_);
    auto* emit = command_
                     ->add_option("--emit", emitted_,
                                  "Print a script that creates copies on test servers (tsql) instead of JSON")
                     ->type_name("FORM")
                     ->check(CLI::IsMember({tsql}));
    command_
        ->add_option("--route-host", route_hosts_,
                     "In the copies' routes, replace the host OLD with NEW (repeatable)")
        ->type_name("OLD=NEW")
        ->take_all()
        ->expected(1)
        ->needs(emit);
    command_
        ->add_flag("--keep-hosts", keeps_hosts_, "Let the copies' other routes lead to their original hosts")
        ->needs(emit);
    command_->add_flag("--queries", queries_, "Print the read-only query that exports a server");
}

ExitStatus ImportCommand::run() const {
    Output output;
    if (queries_) {
        output.write(embedded::catalogue_queries());
        return output.finish();
    }
    auto const reading = options_.reading();
    if (!reading) return complain(reading.error());
    auto const hosts = read_route_hosts(route_hosts_, keeps_hosts_);
    if (!hosts) return complain(hosts.error());
    auto const sources = options_.sources();
    if (!sources) return complain(sources.error());
    auto const import = import_sources(*sources, *reading);
    if (!import) return complain(import.error());

    describe_sources(*import);
    tell(import->reported);
    if (emitted_ == tsql)
        print_tsql(output, formats::write_tsql(import->instances, reading->now, *hosts, options_.live.user));
    else
        print(output, *import);
    return output.finish();
}

}  // namespace ssbroute::cli
