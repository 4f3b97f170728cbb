#include "cli/help.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace ssbroute::cli {
namespace {

constexpr std::string_view for_implementers = "For implementers";
constexpr std::string_view for_reviewers = "For reviewers";
constexpr std::string_view for_dbas = "For DBAs";

struct CommandHelp {
    std::string_view command;
    std::string_view audience;
    /// Lines that alternate between a description and the command's arguments.
    std::string_view examples;
    /// A sample input, shown before the examples.
    std::string_view input = {};
};

// The help lists the commands in this order.
constexpr std::array command_help = {
    CommandHelp{"conform", for_implementers,
                "Run the suite against your router\n"
                "--impl 'python3 router.py'\n"
                "Rerun the cases of one rule\n"
                "--impl 'python3 router.py' --filter EXPIRY-1\n"
                "Record an unfinished router's failures, for --known\n"
                "--impl 'python3 router.py' --update-known known-failures.txt\n"
                "Test conversations over time, and write a report\n"
                "--timelines --impl ./my-broker --report html=report.html",
                R"(Your adapter reads one request per line (>), and prints and flushes one reply (<).
It logs to standard error, cannot use the terminal, and exits at the end of its input.
A run starts it several times, and the first exchange is always the handshake:
  > {"protocol": 1}
  < {"protocol": 1, "implementation": "my router", "version": "0.1"}

Return the id, an integer or a string, unchanged. This message is incoming; an
outgoing one also has "origin_database". Optional members can be missing or null.
  > {"id": 1, "scenario": {
       "instance": {"is_message_forwarding_enabled": false, "databases": [
          {"name": "msdb", "routes": [{"name": "Here", "address": "LOCAL"}]},
          {"name": "Sales", "services": ["Orders"]}]},
       "message": {"to_service_name": "Orders"}}}
  < {"id": 1, "outcome": {"outcome": "deliver", "database": "Sales"}}
A route can also have "remote_service_name", "broker_instance", "lifetime" and
"mirror_address". `ssbroute cases` prints scenarios with the other members.

The five outcomes:
  {"outcome": "deliver", "database": "Sales"}
  {"outcome": "send", "address": "TCP://a:4022"}     an outgoing message leaves
  {"outcome": "forward", "address": "TCP://a:4022"}  an incoming message leaves
  {"outcome": "delay"}
  {"outcome": "drop"}
For a mirrored route, add "mirror_address" to send or forward. Add
"route_requested": true to delay if the dynamic routing service is asked for a route.

Decline a scenario or "timeline" that you do not support. That fails the run,
unless --known lists the case:
  < {"id": 2, "unsupported": "mirrored routes"}
Reject any other request, and keep running, or the run fails:
  > {"id": "x", "unknown_request": {}}
  < {"id": "x", "error": "unknown request"}

A file for --cases has one or more cases like this. `ssbroute cases` prints more.
  {"id": "mine/no-route",
   "scenario": {"instance": {"databases": [{"name": "msdb"}, {"name": "Sales"}]},
                "message": {"origin_database": "Sales", "to_service_name": "Stock"}},
   "permitted": [{"outcome": "delay"}]}

`ssbroute help decide` shows an outgoing message, and `ssbroute rules` lists the rules.

)"},
    CommandHelp{"fuzz", for_implementers,
                "Compare your router with the oracle for a minute\n"
                "--impl 'python3 router.py' --time 60"},
    CommandHelp{"serve", for_implementers,
                "Answer the requests in a file\n"
                "< requests.jsonl",
                R"(Each request (>) needs an id and a scenario, and gets one reply (<):
  > {"id": 1, "scenario": {...}}
  < {"id": 1, "permitted": [{"outcome": "delay"}], "contested": []}
Add your router's "outcome" to a request to get a verdict on it. The handshake
{"protocol": 1} is optional. `ssbroute help decide` shows a scenario.

)"},
    CommandHelp{"cases", for_implementers,
                "Export Microsoft's examples for your own test harness\n"
                "--transcribed > cases.jsonl\n"
                "Write a script that runs the cases on a test server\n"
                "--format tsql > suite.sql"},
    CommandHelp{"check-decisions", for_implementers,
                "Check the decisions that your router logged\n"
                "decisions.jsonl\n"
                "Print a verdict for each record, using your answers to the readings\n"
                "--json --profile profile.json decisions.jsonl",
                R"(Each line is a record. The id is optional, and other members are ignored:
  {"id": 7, "scenario": {...}, "outcome": {"outcome": "delay"}}

A scenario that `conform` treats as optional, such as one with a GUID in braces, is
judged like any other. The log of a passing `conform` run can therefore fail here.

)"},
    CommandHelp{"check-history", for_implementers,
                "Check what your broker recorded, allowing two seconds of latency\n"
                "--tolerance 2 recorded.json\n"
                "Check the logs of several instances on a real network\n"
                "--merge-logs --network-timeout 25 recorded.json"},
    CommandHelp{"report", for_implementers,
                "Combine the reports of two shards\n"
                "merge shard1.json shard2.json --report junit=all.xml"},
    CommandHelp{"decide", for_reviewers,
                "Show every permitted outcome, and why each other route lost\n"
                "--explain scenario.json\n"
                "Run Microsoft's example 3\n"
                "--case 'examples/3-*'\n"
                "Read an ambiguous passage the other way\n"
                "--reading absent-service-outgoing=drop scenario.json",
                R"(A minimal scenario:
  {"instance": {"databases": [
     {"name": "msdb"},
     {"name": "Sales", "services": ["Orders"], "routes": [
        {"name": "ToParts", "remote_service_name": "Parts", "address": "TCP://parts01:4022"}]}]},
   "message": {"origin_database": "Sales", "to_service_name": "Parts"}}

A database has only the routes that you list; AutoCreatedLocal is not added.
A message without "origin_database" arrived from outside the instance.
A route's "lifetime" is the time of expiry, such as "2026-01-01T00:00:00Z", not a
number of seconds. If any route has one, set the scenario's "now" to the time of the decision.

Microsoft's examples and our variations are the groups 'examples/1-*' to 'examples/7-*':
  1  Default configuration
  2  Network route to a specific service
  3  Network route to a mirrored database
  4  Network route to all external services
  5  Network routes to different instances of a service (load balancing)
  6  Message forwarding for a specific service
  7  Message forwarding for all external services

)"},
    CommandHelp{"rules", for_reviewers,
                "Show a rule with its source, code and cases\n"
                "MATCH-3\n"
                "Search for a word\n"
                "expired\n"
                "Show an error in Microsoft's documentation\n"
                "C-1"},
    CommandHelp{"simulate", for_reviewers,
                "Play a timeline and draw it\n"
                "--diagram history.svg timeline.json\n"
                "Play a built-in failover; `ssbroute conform --timelines --list` lists the cases\n"
                "--case timelines/example-3-mirroring/principal-lost-and-partner-claims",
                R"(A minimal timeline:
  {"start": "2026-01-01T00:00:00Z",
   "instances": [{"name": "shop", "instance": {"databases": [
      {"name": "msdb"},
      {"name": "Sales", "services": ["Orders", "Parts"],
       "routes": [{"name": "Local", "address": "LOCAL"}]}]}}],
   "conversations": [{"id": "c1", "instance": "shop", "database": "Sales",
      "from_service_name": "Orders", "to_service_name": "Parts"}],
   "events": [
      {"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m1", "conversation": "c1"},
      {"at": "2026-01-01T00:05:00Z", "event": "advance"}]}

Time stops at the last event, so end with "advance" to allow for retries.

)"},
    CommandHelp{"where", for_dbas,
                "Explain the stuck messages in a folder of exports, and write the fixes\n"
                "--fix fix.sql exports\n"
                "Follow one message\n"
                "--from SALES01/Sales --to OrderParts exports"},
    CommandHelp{"lint", for_dbas,
                "Check a database project, and fail on warnings too\n"
                "--fail-on warning Sales.sqlproj"},
    CommandHelp{"diff", for_dbas,
                "Compare a server's export with the script that deploys it\n"
                "sales01.json sales.sql"},
    CommandHelp{"trace-route", for_dbas,
                "Follow a message and its reply, hop by hop\n"
                "--from SALES01/Sales --to OrderParts exports"},
    CommandHelp{"import", for_dbas,
                "Print the read-only query that exports a server\n"
                "--queries > export.sql\n"
                "Convert a script to JSON\n"
                "sales.sql > sales.json"},
};

constexpr std::string_view program_footer = R"(Exit status:
    0    The command succeeded
    1    A check failed, such as a conformance run or lint, or a simulation had too many paths
    2    The arguments or input could not be used, or the output could not be written
    141  The reader of standard output stopped early, as `head` does

Run `ssbroute help COMMAND` for a command's options and examples.)";

std::string examples_text(CommandHelp const& help) {
    auto text = std::string(help.input) + "Examples:";
    auto const lines = CLI::detail::split(std::string(help.examples), '\n');
    for (std::size_t i = 0; i + 1 < lines.size(); i += 2)
        text += fmt::format("\n  # {}\n  $ ssbroute {} {}", lines[i], help.command, lines[i + 1]);
    return text;
}

// CLI11 orders related options by pointer value, which varies between runs.
std::string sorted_names(std::set<CLI::Option*> const& options) {
    std::set<std::string> names;
    for (auto const* option : options) names.insert(option->get_name());
    return fmt::to_string(fmt::join(names, ", "));
}

// A long term has its description on the next line.
std::string help_entry(std::string term, std::string const& description) {
    constexpr std::size_t column = 30;
    term.insert(0, "  ");
    if (term.size() >= column) return fmt::format("{}\n{:{}}{}\n", term, "", column, description);
    return fmt::format("{:{}}{}\n", term, column, description);
}

std::string option_term(CLI::Option const& option) {
    if (!option.nonpositional())
        return option.get_name(true, false) + (option.get_expected_max() > 1 ? "..." : "");
    auto names = option.get_name(false, true);
    if (option.get_type_size() == 0) return names;
    // A validator's description follows the type, as in `FLOAT:SECONDS` or `FORMAT:{text,json}`.
    auto const type = option.get_type_name();
    return names + " " + type.substr(type.find(':') + 1);
}

std::string option_description(CLI::Option const& option) {
    auto text = option.get_description();
    if (option.nonpositional() && option.get_required()) text += " [required]";
    if (auto const needed = option.get_needs(); !needed.empty())
        text += fmt::format(" [needs {}]", sorted_names(needed));
    if (auto const excluded = option.get_excludes(); !excluded.empty())
        text += fmt::format(" [not with {}]", sorted_names(excluded));
    return text;
}

std::string option_entries(CLI::App const& command, bool positional) {
    std::string text;
    for (auto const* option : command.get_options())
        if (option->nonpositional() != positional)
            text += help_entry(option_term(*option), option_description(*option));
    return text;
}

// The program's own commands are grouped by audience.
std::string command_entries(CLI::App const& parent) {
    auto const commands = parent.get_subcommands({});
    std::string text;
    if (parent.get_parent() != nullptr) {
        for (auto const* command : commands)
            text += help_entry(command->get_name(), command->get_description());
        return text;
    }
    std::string_view audience;
    for (auto const& help : command_help) {
        auto const command = std::find_if(commands.begin(), commands.end(), [&](CLI::App const* one) {
            return one->get_name() == help.command;
        });
        if (command == commands.end()) continue;
        if (help.audience != audience) text += fmt::format(" {}\n", help.audience);
        audience = help.audience;
        text += help_entry((*command)->get_name(), (*command)->get_description());
    }
    return text;
}

std::string usage_arguments(CLI::App const& command) {
    std::string text = "[OPTIONS]";
    auto const add = [&](std::string const& term, bool is_required) {
        text += is_required ? " " + term : " [" + term + "]";
    };
    for (auto const* option : command.get_options())
        if (!option->nonpositional()) add(option_term(*option), option->get_required());
    if (!command.get_subcommands({}).empty()) add("SUBCOMMAND", command.get_require_subcommand_min() > 0);
    return text;
}

// CLI11's own layout changes between versions. The man page, the completion and docs/commands.md are made
// from this one.
class HelpFormatter : public CLI::FormatterBase {
public:
    std::string make_help(CLI::App const* command, std::string name, CLI::AppFormatMode) const override {
        auto text =
            fmt::format("{}\nUsage: {} {}\n\n", command->get_description(), name, usage_arguments(*command));
        auto const add_section = [&](std::string_view heading, std::string const& entries) {
            if (!entries.empty()) text += fmt::format("{}:\n{}\n", heading, entries);
        };
        add_section("Positionals", option_entries(*command, true));
        add_section("Options", option_entries(*command, false));
        add_section("Subcommands", command_entries(*command));
        auto const footer = command->get_footer();
        return footer.empty() ? text : text + footer + '\n';
    }
};

// Continuation lines start in the column of the description, which follows the first gap of two spaces.
std::string wrapped_line(std::string line, std::size_t width) {
    auto const indentation = std::min(line.find_first_not_of(' '), line.size());
    if (line.compare(indentation, 2, "$ ") == 0) return line + '\n';
    auto const gap = line.find("  ", indentation);
    auto const margin =
        std::min(line.find_first_not_of(' ', gap == std::string::npos ? 0 : gap), line.size());
    std::string text;
    while (line.size() > width) {
        auto space = line.rfind(' ', width);
        if (space == std::string::npos || space < margin) space = line.find(' ', margin);
        if (space == std::string::npos || space + 1 == line.size()) break;
        text += line.substr(0, space) + '\n';
        line.replace(0, space + 1, margin, ' ');
    }
    return text + line + '\n';
}

}  // namespace

std::string wrapped_help(std::string const& help, std::size_t width) {
    if (width == 0) return help;
    std::string text;
    std::istringstream lines(help);
    for (std::string line; std::getline(lines, line);) text += wrapped_line(line, width);
    return text;
}

void add_help(CLI::App& program) {
    auto const formatter = std::make_shared<HelpFormatter>();
    program.formatter(formatter);
    program.footer(std::string(program_footer));
    for (auto* command : program.get_subcommands({})) {
        command->formatter(formatter);
        for (auto* nested : command->get_subcommands({})) nested->formatter(formatter);
        for (auto const& help : command_help)
            if (help.command == command->get_name()) command->footer(examples_text(help));
    }
}

}  // namespace ssbroute::cli
