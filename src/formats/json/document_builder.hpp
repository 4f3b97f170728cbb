// Builds a JSON document while its text is parsed.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "formats/json/json_text.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// The position of the text's last byte: `line 2, column 7`.
std::string end_of(std::string_view text);

/// A SAX handler for nlohmann's parser. It returns false to reject a duplicate member, which the finished
/// document would hide, and nesting that is deep enough to overflow a reader's stack.
class DocumentBuilder {
public:
    explicit DocumentBuilder(std::string_view text) : text_(text) { open_.reserve(deepest_nesting); }

    bool null() { return add(nullptr); }
    bool boolean(bool value) { return add(value); }
    bool number_integer(Json::number_integer_t value) { return add(value); }
    bool number_unsigned(Json::number_unsigned_t value) { return add(value); }
    bool number_float(Json::number_float_t value, std::string const& /*text*/) { return add(value); }
    // Strings and names are copied. Moving one would make the parser grow a new buffer for the next.
    bool string(std::string const& value) { return add(value); }
    bool binary(Json::binary_t& value) { return add(std::move(value)); }

    bool start_object(std::size_t /*size*/) { return start(Json::value_t::object); }
    bool start_array(std::size_t /*size*/) { return start(Json::value_t::array); }
    bool end_object() { return end(); }
    bool end_array() { return end(); }

    bool key(std::string const& name) {
        auto const [member, is_new] = open_.back().value->get_ref<Json::object_t&>().try_emplace(name);
        open_.back().name = &member->first;
        if (!is_new) return fail({pointer(), "duplicate member"});
        slot_ = &member->second;
        return true;
    }

    bool parse_error(std::size_t position, std::string const& token, Json::exception const& error);

    /// Adds a scalar or a complete container.
    template <typename Value>
    bool add(Value&& value) {
        place(Json(std::forward<Value>(value)));
        return true;
    }

    /// The error that stopped the parser.
    [[nodiscard]] std::optional<Error> const& error() const { return error_; }
    Json take() { return std::move(root_); }

private:
    struct Open {
        Json* value;
        std::string const* name = nullptr;  // the member being read
    };

    bool fail(Error error) {
        error_ = std::move(error);
        return false;
    }

    Json* place(Json&& value) {
        if (open_.empty()) {
            root_ = std::move(value);
            return &root_;
        }
        if (open_.back().value->is_array()) {
            open_.back().value->push_back(std::move(value));
            return &open_.back().value->back();
        }
        *slot_ = std::move(value);
        return slot_;
    }

    bool start(Json::value_t container);
    bool end() {
        open_.pop_back();
        return true;
    }

    // The JSON pointer of the value being read, which has not been added to its array yet.
    [[nodiscard]] std::string pointer() const;

    std::string_view text_;
    Json root_;
    Json* slot_ = nullptr;
    std::vector<Open> open_;
    std::optional<Error> error_;
};

}  // namespace ssbroute::formats
