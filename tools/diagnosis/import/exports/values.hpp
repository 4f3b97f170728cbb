// Converts the cells of a row to values.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "diagnosis/import/exports/table.hpp"
#include "diagnosis/import/exports/views.hpp"
#include "model/broker_identifier.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::formats {

template <typename Value>
using Read = tl::expected<Value, Fault>;

/// An optional value that cannot be read. The rest of its row is still used.
struct SkippedValue {
    Column column{};
    Fault fault;
};

/// NULL is an empty cell or a word such as `NULL`. In a column that cannot be NULL, such a word is a name if
/// it is quoted.
bool is_null(Cell const& cell, std::optional<Column> column);

/// The values of a row, by column. The row and the columns must outlive it.
class RowValues {
public:
    /// `skipped` receives the values that `skip` is called for.
    RowValues(CatalogueView view, Row const& row, KnownColumns const& columns,
              std::vector<SkippedValue>* skipped = nullptr);

    [[nodiscard]] CatalogueView view() const { return view_; }
    [[nodiscard]] Position position() const { return row_.position; }
    [[nodiscard]] Position position(Column column) const;

    [[nodiscard]] std::optional<std::string> text(Column column) const;
    [[nodiscard]] Read<std::string> required(Column column) const;
    [[nodiscard]] Read<std::optional<bool>> bit(Column column) const;
    [[nodiscard]] Read<std::optional<std::uint32_t>> count(Column column) const;
    [[nodiscard]] Read<std::optional<int>> port(Column column) const;
    [[nodiscard]] Read<std::optional<BrokerIdentifier>> guid(Column column) const;
    /// A time in year 1 counts as NULL, because .NET writes a missing time that way.
    [[nodiscard]] Read<std::optional<UtcTime>> time(Column column) const;

    /// Whether a row of sys.routes or sys.services has nothing but its database name.
    [[nodiscard]] bool has_only_its_database() const;
    /// A problem with the whole row: a truncated name or address, missing columns, or two values for one.
    [[nodiscard]] std::optional<Fault> fault_of_row(Nulls nulls, std::string_view lost_message) const;

    /// Formats a fault as `sys.routes, address: MESSAGE`.
    [[nodiscard]] Fault fault(Column column, std::string_view message) const;
    void skip(Column column, Fault why) const;

private:
    [[nodiscard]] std::optional<Column> column_with_two_values(Nulls nulls) const;
    /// Whether another cell of a column is read as the same value as the one that is used.
    [[nodiscard]] bool agrees_with(Cell const& cell, Column column) const;
    template <typename Value, typename Parse>
    [[nodiscard]] Read<std::optional<Value>> parsed(Column column, std::string_view expected,
                                                    Parse const& parse) const;

    CatalogueView view_;
    Row const& row_;
    KnownColumns const& columns_;
    std::vector<SkippedValue>* skipped_;
    std::array<Cell const*, column_count> cells_{};
    std::optional<Column> missing_;
};

}  // namespace ssbroute::formats
