#include "diagnosis/api/input.hpp"

#include <cstddef>
#include <map>
#include <set>
#include <utility>

#include "diagnosis/api/system_clock.hpp"
#include "diagnosis/import/catalog/servers.hpp"
#include "io/text_encoding.hpp"
#include "model/ascii.hpp"

namespace ssbroute::api {
namespace {

using formats::Json;

Expected<std::map<std::string, std::string>> read_variables(Json const& value) {
    if (!value.is_object()) return tl::unexpected(Error{"", formats::expected_but_found("an object", value)});
    std::map<std::string, std::string> variables;
    for (auto const& [name, member] : value.get_ref<Json::object_t const&>()) {
        auto text = formats::read_string(member);
        if (!text)
            return tl::unexpected(formats::below(formats::pointer_token(name), std::move(text.error())));
        variables.emplace(name, std::move(*text));
    }
    return variables;
}

Expected<diagnosis::Alias> read_alias(Json const& value) {
    formats::ObjectReader reader(value, {"host", "server"});
    diagnosis::Alias alias{reader.required_text("host"), reader.required_text("server")};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return alias;
}

}  // namespace

formats::ImportOptions read_import_options(formats::ObjectReader& reader) {
    auto const time = reader.time("now");
    formats::ImportOptions options{.database = reader.text("database"), .now = time ? *time : system_clock()};
    if (auto variables = reader.made("variables", reader.find("variables"), read_variables))
        options.variables = std::move(*variables);
    if (auto databases = reader.made("database_for", reader.find("database_for"), read_variables))
        options.scoped_databases = std::move(*databases);
    if (reader.flag("lenient", false)) options.strictness = formats::Strictness::lenient;
    options.option_names = {"the file's server field", "the database option", "the lenient option",
                            "the alias", "remove it"};
    return options;
}

formats::ImportOptions read_diagnosis_options(formats::ObjectReader& reader) {
    auto options = read_import_options(reader);
    options.prefers_scenario_time = !reader.time("now");
    return options;
}

std::vector<diagnosis::Alias> read_aliases(formats::ObjectReader& reader) {
    return reader.list("aliases", reader.find("aliases"), read_alias);
}

tl::expected<formats::Import, formats::ImportError> import_input(Input const& input,
                                                                 formats::ImportOptions const& options) {
    if (input.empty()) return tl::unexpected(formats::ImportError{{"", "no files were given"}});
    std::vector<formats::InstanceSources> servers;
    std::map<std::string, std::size_t> indexes;
    for (std::size_t position = 0; position < input.size(); ++position) {
        auto const& file = input[position];
        auto const key = ascii::lower(file.server.empty() ? formats::local_server : file.server);
        auto const [index, is_new] = indexes.try_emplace(key, servers.size());
        if (is_new) servers.push_back({file.server, {}});
        auto& server = servers[index->second];
        server.sources.push_back(
            formats::decoded({.name = file.name, .text = std::string(file.content), .folder = file.folder}));
        server.positions.push_back(position);
    }
    return formats::import(servers, options);
}

formats::OrderedJson write_files(formats::Import const& import) {
    std::set<std::string> const assumed(import.server_question.files.begin(),
                                        import.server_question.files.end());
    auto files = formats::OrderedJson::array();
    for (auto const& source : import.sources)
        files.push_back({{"name", source.file},
                         {"read_as", source.read_as},
                         {"servers", source.servers},
                         {"is_skipped", source.is_skipped},
                         {"part_of", source.part_of},
                         {"is_server_assumed", assumed.contains(source.file)}});
    return files;
}

formats::OrderedJson write_server_question(formats::ServerQuestion const& question) {
    return {{"files", question.files}, {"servers", question.servers}, {"reason", question.reason}};
}

}  // namespace ssbroute::api
