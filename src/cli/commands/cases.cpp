#include "cli/commands/cases.hpp"

#include "cli/case_script.hpp"
#include "cli/corpus.hpp"
#include "cli/text/output.hpp"
#include "conformance/runner/runner.hpp"
#include "json/corpus.hpp"

namespace ssbroute::cli {

Cases::Cases(CLI::App& program)
    : command_(program.add_subcommand("cases", "Print the golden cases for a harness or a server")) {
    command_->add_option("--filter", globs_, "Print only cases whose id matches; * matches / too")
        ->type_name("GLOB")
        ->take_all()
        ->expected(1);
    command_
        ->add_option(
            "--format", format_,
            "jsonl: a self-contained case per line; tsql: a script per case that sets it up and sends "
            "the message")
        ->type_name("FORMAT")
        ->check(CLI::IsMember({"jsonl", "tsql"}));
}

ExitStatus Cases::run() const {
    auto const corpus = formats::decisions_of(golden_corpus());
    if (!corpus) return complain(corpus.error());
    std::vector<std::string> ids;
    ids.reserve(corpus->size());
    for (auto const& golden : *corpus) ids.push_back(golden.id);
    auto const places = conformance::select(ids, globs_, {});
    if (places.empty()) return complain({"", "expected at least one case, found none"});
    Output output;
    for (auto const place : places) {
        auto const& golden = (*corpus)[place];
        output.line(format_ == "tsql" ? case_script(golden).text
                                      : formats::to_line(formats::write_flat(golden)));
    }
    return output.finish();
}

}  // namespace ssbroute::cli
