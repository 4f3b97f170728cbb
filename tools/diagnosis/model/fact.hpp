// A fact is known, not given, or in doubt.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "diagnosis/model/doubt.hpp"
#include "diagnosis/model/place.hpp"

namespace ssbroute {

/// A value and the statement or row that gives it.
template <typename T>
struct Known {
    T value = {};
    Place place = {};

    friend bool operator==(Known const&, Known const&) = default;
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
    [[nodiscard]] Doubt const* doubt() const {
        auto const* doubted = std::get_if<Doubted>(&state_);
        return doubted != nullptr ? doubted->cause.get() : nullptr;
    }
    /// A fact that is already in doubt keeps its first statement.
    void put_in_doubt(Doubt const& cause) {
        if (doubt() == nullptr) state_ = Doubted{std::make_shared<Doubt const>(cause)};
    }
    /// Makes the fact not given.
    void reset() { state_ = std::monostate(); }

    friend bool operator==(Fact const&, Fact const&) = default;

private:
    // A doubt is rare, and larger than a value.
    struct Doubted {
        std::shared_ptr<Doubt const> cause;

        friend bool operator==(Doubted const& a, Doubted const& b) { return *a.cause == *b.cause; }
    };

    std::variant<std::monostate, Known<T>, Doubted> state_;
};

/// Whether the input gives the fact, with this value.
template <typename T>
bool is_known_to_be(Fact<T> const& fact, T const& value) {
    return fact && fact->value == value;
}

}  // namespace ssbroute
