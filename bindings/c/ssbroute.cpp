// The C interface over tools/api.
#include "ssbroute.h"

#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "api/catalogue.hpp"
#include "api/oracle.hpp"
#include "diagnosis/api/routing_tables.hpp"
#include "diagnosis/api/where.hpp"
#include "formats/json/json_text.hpp"
#include "text/utf_8.hpp"
#include "version.hpp"

struct ssbroute_oracle {
    ssbroute::api::Oracle value;
};

struct ssbroute_result {
    ssbroute_status status;
    std::string text;
    std::string where;
};

namespace {

using ssbroute::Error;
using ssbroute::Expected;

// What the result is that there is no memory for.
constexpr std::string_view failed = "no answer: out of memory, or an internal error in ssbroute";

// A place in the text of JSON begins the message; here it is a place like others.
Error with_line_as_place(Error error) {
    auto const end = error.message.find(": ");
    if (error.message.rfind("line ", 0) != 0 || end == std::string::npos) return error;
    if (!error.where.empty()) error.where += ": ";
    error.where += error.message.substr(0, end);
    error.message.erase(0, end + 2);
    return error;
}

// Messages quote the input, which may be no UTF-8.
std::string in_utf_8(std::string_view text) {
    auto const is_character = [](char32_t letter) {
        return letter < 0xD800 || (letter > 0xDFFF && letter < ssbroute::stray_byte);
    };
    std::string result;
    for (char32_t const letter : ssbroute::letters_of(text))
        ssbroute::append(result, is_character(letter) ? letter : U'\uFFFD');
    return result;
}

ssbroute_result* result_of(Expected<std::string> answer) {
    if (answer) return new ssbroute_result{SSBROUTE_DONE, std::move(*answer), ""};
    auto error = with_line_as_place(std::move(answer.error()));
    auto const text = ssbroute::formats::place_and_message(error);
    return new ssbroute_result{SSBROUTE_WRONG_INPUT, in_utf_8(text), in_utf_8(error.where)};
}

// Nothing is thrown on purpose: what comes here is memory that does not suffice, or a defect.
template <typename Ask>
ssbroute_result* result_of_asking(Ask const& ask) noexcept {
    try {
        return result_of(ask());
    } catch (...) {
        return nullptr;
    }
}

std::string_view view(char const* text, size_t size) { return size == 0 ? "" : std::string_view(text, size); }

using InputFunction = Expected<std::string> (*)(ssbroute::api::Input const&, std::string_view options);

ssbroute_result* ask_about_text(InputFunction ask, std::string_view text, std::string_view options) {
    return result_of_asking([&] { return ask({{.content = text}}, options); });
}

ssbroute_result* ask_about_files(InputFunction ask, std::span<ssbroute_file const> files,
                                 std::string_view options) {
    auto const or_empty = [](char const* text) { return text == nullptr ? "" : text; };
    return result_of_asking([&] {
        ssbroute::api::Input input;
        for (auto const& file : files)
            input.push_back({view(static_cast<char const*>(file.content), file.size), or_empty(file.name),
                             or_empty(file.server), or_empty(file.folder)});
        return ask(input, options);
    });
}

}  // namespace

int ssbroute_interface_version() { return SSBROUTE_INTERFACE_VERSION; }

char const* ssbroute_version() { return ssbroute::version.data(); }

ssbroute_status ssbroute_result_status(ssbroute_result const* result) {
    return result == nullptr ? SSBROUTE_FAILED : result->status;
}

char const* ssbroute_result_text(ssbroute_result const* result) {
    return result == nullptr ? failed.data() : result->text.c_str();
}

size_t ssbroute_result_size(ssbroute_result const* result) {
    return result == nullptr ? failed.size() : result->text.size();
}

char const* ssbroute_result_where(ssbroute_result const* result) {
    return result == nullptr ? "" : result->where.c_str();
}

void ssbroute_result_free(ssbroute_result* result) { delete result; }

ssbroute_result* ssbroute_oracle_new(char const* options, size_t options_size, ssbroute_oracle** oracle) {
    *oracle = nullptr;
    return result_of_asking([&] {
        return ssbroute::api::read_oracle(view(options, options_size)).map([&](ssbroute::api::Oracle read) {
            *oracle = new ssbroute_oracle{read};
            return std::string();
        });
    });
}

void ssbroute_oracle_free(ssbroute_oracle* oracle) { delete oracle; }

ssbroute_result* ssbroute_decide(ssbroute_oracle const* oracle, char const* scenario, size_t scenario_size) {
    return result_of_asking(
        [&] { return ssbroute::api::decide(oracle->value, view(scenario, scenario_size)); });
}

ssbroute_result* ssbroute_explain(ssbroute_oracle const* oracle, char const* scenario, size_t scenario_size) {
    return result_of_asking(
        [&] { return ssbroute::api::explain(oracle->value, view(scenario, scenario_size)); });
}

ssbroute_result* ssbroute_check_decision(ssbroute_oracle const* oracle, char const* scenario,
                                         size_t scenario_size, char const* outcome, size_t outcome_size) {
    return result_of_asking([&] {
        return ssbroute::api::check_decision(oracle->value, view(scenario, scenario_size),
                                             view(outcome, outcome_size));
    });
}

ssbroute_result* ssbroute_follow(ssbroute_oracle const* oracle, char const* scenario, size_t scenario_size,
                                 char const* options, size_t options_size) {
    return result_of_asking([&] {
        return ssbroute::api::follow(oracle->value, view(scenario, scenario_size),
                                     view(options, options_size));
    });
}

ssbroute_result* ssbroute_picture(ssbroute_oracle const* oracle, char const* scenario, size_t scenario_size,
                                  char const* options, size_t options_size) {
    return result_of_asking([&] {
        return ssbroute::api::picture(oracle->value, view(scenario, scenario_size),
                                      view(options, options_size));
    });
}

ssbroute_result* ssbroute_import_sql(char const* text, size_t text_size, char const* options,
                                     size_t options_size) {
    return ask_about_text(ssbroute::api::import_sql, view(text, text_size), view(options, options_size));
}

ssbroute_result* ssbroute_import_sql_files(ssbroute_file const* files, size_t count, char const* options,
                                           size_t options_size) {
    return ask_about_files(ssbroute::api::import_sql, {files, count}, view(options, options_size));
}

ssbroute_result* ssbroute_emit_sql(char const* text, size_t text_size, char const* options,
                                   size_t options_size) {
    return ask_about_text(ssbroute::api::emit_sql, view(text, text_size), view(options, options_size));
}

ssbroute_result* ssbroute_emit_sql_files(ssbroute_file const* files, size_t count, char const* options,
                                         size_t options_size) {
    return ask_about_files(ssbroute::api::emit_sql, {files, count}, view(options, options_size));
}

ssbroute_result* ssbroute_lint(char const* text, size_t text_size, char const* options, size_t options_size) {
    return ask_about_text(ssbroute::api::lint, view(text, text_size), view(options, options_size));
}

ssbroute_result* ssbroute_lint_files(ssbroute_file const* files, size_t count, char const* options,
                                     size_t options_size) {
    return ask_about_files(ssbroute::api::lint, {files, count}, view(options, options_size));
}

ssbroute_result* ssbroute_where(char const* text, size_t text_size, char const* options,
                                size_t options_size) {
    return ask_about_text(ssbroute::api::where, view(text, text_size), view(options, options_size));
}

ssbroute_result* ssbroute_where_files(ssbroute_file const* files, size_t count, char const* options,
                                      size_t options_size) {
    return ask_about_files(ssbroute::api::where, {files, count}, view(options, options_size));
}

ssbroute_result* ssbroute_rules() {
    return result_of_asking([] { return Expected<std::string>(ssbroute::api::rules_and_readings()); });
}
