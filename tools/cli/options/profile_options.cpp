#include "cli/options/profile_options.hpp"

#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <system_error>
#include <utility>

#include "api/embedded.hpp"
#include "conformance/verdicts/profile.hpp"
#include "conformance/verdicts/settled_readings.hpp"

namespace ssbroute::cli {
namespace {

Expected<conformance::PartialProfile> parse_reading_options(std::vector<std::string> const& values) {
    conformance::PartialProfile all;
    for (auto const& value : values) {
        auto const invalid = [&](std::string message) {
            return tl::unexpected(Error{"--reading " + value, std::move(message)});
        };
        auto const equals = value.find('=');
        auto const* reading = conformance::find_any_reading(value.substr(0, equals));
        if (equals == std::string::npos || reading == nullptr)
            return invalid("expected ID=ANSWER with the id of a reading; `ssbroute rules` lists them");
        auto const given = value.substr(equals + 1);
        if (given != reading->answers[0] && given != reading->answers[1])
            return invalid(fmt::format("expected one of {}", fmt::join(reading->answers, ", ")));
        conformance::PartialProfile const one{reading->mask,
                                              given == reading->answers[1] ? reading->mask : 0};
        if (all.conflicts_with(one) != 0) return invalid("this reading was already given a different answer");
        all.fixed |= one.fixed;
        all.answers |= one.answers;
    }
    return all;
}

std::optional<std::string> built_in_profile(std::string const& name) {
    if (name == "preferred") return embedded::preferred_profile();
    if (name == "literal") return embedded::literal_profile();
    if (name == "reported") return embedded::reported_profile();
    return std::nullopt;
}

}  // namespace

Expected<conformance::PartialProfile> load_profile(std::string const& name) {
    auto from_file = conformance::read_profile_file(name);
    std::error_code ignored;
    auto const status = std::filesystem::symlink_status(name, ignored);
    bool const is_file = name == "-" || (exists(status) && !is_directory(status));
    if (from_file || is_file) return from_file;
    if (auto const text = built_in_profile(name))
        return formats::parse_json(*text).and_then(conformance::read_profile);
    from_file.error().message += "; the built-in profiles are preferred, literal and reported";
    return from_file;
}

Expected<conformance::PartialProfile> load_required_profile(std::string const& name) {
    if (name.empty()) return conformance::default_profile();
    return load_profile(name).map(conformance::over_default_profile);
}

std::string profile_help(std::string const& effect) {
    return "Answers to readings (open questions): a JSON file, preferred, literal or reported; " + effect;
}

void ProfileOptions::add_to(CLI::App& command) {
    command
        .add_option("--reading", fixed_readings,
                    "Choose how to read an ambiguity in the documentation; see `ssbroute rules`")
        ->type_name("ID=ANSWER")
        ->take_all()
        ->expected(1);
    command
        .add_option_function<std::string>(
            "--profile", [this](std::string const& path) { profile_file = path; },
            profile_help("--reading overrides it"))
        ->type_name("FILE");
}

Expected<delivery::ProfileOverTime> ProfileOptions::profile() const {
    auto const overrides = parse_reading_options(fixed_readings);
    if (!overrides) return tl::unexpected(overrides.error());
    auto const base = profile_file ? load_profile(*profile_file) : conformance::PartialProfile();
    if (!base) return tl::unexpected(base.error());
    return conformance::profile_over_time(overrides->open_among(base->answers) | overrides->answers);
}

}  // namespace ssbroute::cli
