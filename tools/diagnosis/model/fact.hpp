// A fact is known, not given, or in doubt.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "diagnosis/model/place.hpp"

namespace ssbroute {

/// A value and the statement or row that gives it.
template <typename T>
struct Known {
    T value = {};
    Place place = {};

    friend bool operator==(Known const&, Known const&) = default;
};

/// A statement that may have changed a fact: it may not have run, or its effect could not be evaluated.
struct Doubt {
    Place place = {};
    /// An excerpt, such as `IF EXISTS (SELECT * FROM dbo.Flags)`.
    std::string statement = {};

    friend bool operator==(Doubt const&, Doubt const&) = default;
};

/// Behaves like `std::optional<Known<T>>`. A fact that is not given and a fact in doubt both lack a value.
template <typename T>
class Fact {
public:
    Fact() = default;
    Fact(std::nullopt_t) {}
    Fact(T value, Place place) : state_(Known<T>{std::move(value), std::move(place)}) {}
    Fact(Known<T> known) : state_(std::move(known)) {}
    Fact(std::optional<Known<T>> known) {
        if (known) state_ = std::move(*known);
    }

    [[nodiscard]] bool has_value() const { return std::holds_alternative<Known<T>>(state_); }
    explicit operator bool() const { return has_value(); }
    [[nodiscard]] Known<T> const& value() const { return std::get<Known<T>>(state_); }
    Known<T> const& operator*() const { return value(); }
    Known<T> const* operator->() const { return &value(); }
    Known<T>* operator->() { return &std::get<Known<T>>(state_); }

    /// Null unless the fact is in doubt.
    [[nodiscard]] Doubt const* doubt() const { return std::get_if<Doubt>(&state_); }
    /// A fact that is already in doubt keeps its first statement.
    void put_in_doubt(Doubt const& cause) {
        if (doubt() == nullptr) state_ = cause;
    }
    /// Makes the fact not given.
    void reset() { state_ = std::monostate(); }

    friend bool operator==(Fact const&, Fact const&) = default;

private:
    std::variant<std::monostate, Known<T>, Doubt> state_;
};

/// Whether the input gives the fact, with this value.
template <typename T>
bool is_known_to_be(Fact<T> const& fact, T const& value) {
    return fact && fact->value == value;
}

/// `setup.sql:12`
inline std::string file_and_line(Place const& place) {
    return (place.file.empty() ? "line " : place.file + ":") + std::to_string(place.line);
}

/// Describes the doubt as an assumption. Imports from earlier releases store it without a place.
inline std::string assumption_about(Doubt const& doubt) {
    if (doubt.place == Place()) return doubt.statement;
    return "the effect of " + file_and_line(doubt.place) + " is not known (" + doubt.statement + ")";
}

}  // namespace ssbroute
