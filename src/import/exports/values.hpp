// The cells of a row, to values.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "import/exports/table.hpp"
#include "import/exports/views.hpp"
#include "model/broker_identifier.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::formats {

template <typename Value>
using Read = tl::expected<Value, Fault>;

/// The values of a row of a view, by column. NULL is nothing: no cell, or one of the words that tools write
/// for it, which is a name where a column cannot be NULL and the word is in quotes.
class RowValues {
public:
    RowValues(CatalogueView view, Row const& row, KnownColumns const& columns);

    [[nodiscard]] Position position() const { return row_.position; }
    [[nodiscard]] Position position(Column column) const;

    [[nodiscard]] std::optional<std::string> text(Column column) const;
    [[nodiscard]] Read<std::string> required(Column column) const;
    [[nodiscard]] Read<std::optional<bool>> bit(Column column) const;
    [[nodiscard]] Read<std::optional<std::uint32_t>> count(Column column) const;
    [[nodiscard]] Read<std::optional<int>> port(Column column) const;
    [[nodiscard]] Read<std::optional<BrokerIdentifier>> guid(Column column) const;
    /// Year 1 is how .NET writes that there is none.
    [[nodiscard]] Read<std::optional<UtcTime>> time(Column column) const;

    /// Whether a row of sys.routes or sys.services says no more than which database it is of.
    [[nodiscard]] bool has_only_its_database() const;
    /// What is wrong with the row as a whole: a name or an address that a tool cut off, columns that are
    /// missing.
    [[nodiscard]] std::optional<Fault> fault_of_row() const;

    /// `sys.routes, address: MESSAGE`.
    [[nodiscard]] Fault fault(Column column, std::string_view message) const;

private:
    template <typename Value, typename Parse>
    [[nodiscard]] Read<std::optional<Value>> parsed(Column column, std::string_view expected,
                                                    Parse const& parse) const;

    CatalogueView view_;
    Row const& row_;
    std::array<Cell const*, column_count> cells_{};
    std::optional<Column> missing_;
};

}  // namespace ssbroute::formats
