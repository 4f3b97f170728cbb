// A table as someone printed or saved it: named columns, and rows of strings.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace ssbroute::formats {

/// SQL Server's column limit, and a row limit far above any real number of routes.
inline constexpr std::size_t most_columns = 4096;
inline constexpr std::size_t most_rows = 500'000;
inline constexpr auto too_many_rows =
    "more than the limit of 500,000 rows; group waiting messages with COUNT(*) AS message_count";
inline constexpr auto too_many_columns =
    "more than the limit of 4,096 columns; export only the Service Broker views";
inline constexpr auto too_many_tables = "more than the limit of 4,096 tables in one file; split the file";
/// Appended to an error about the columns of a table that was printed on a console.
inline constexpr auto console_advice =
    "; if the console cut off the table, as PowerShell's Format-Table does, use Export-Csv";

/// A position in a text. Lines and columns count from 1, and columns count characters.
struct Position {
    std::size_t line = 1;
    std::size_t column = 1;

    friend bool operator==(Position const&, Position const&) = default;
};

/// A part of the input that cannot be read.
struct Fault {
    Position position;
    std::string message;
    /// The rest of the file was not read.
    bool is_final = false;

    friend bool operator==(Fault const&, Fault const&) = default;
};

/// A quoted value keeps its spaces and is known to be complete.
enum class Quoted : bool { no, yes };

struct Cell {
    /// An index into the table's columns.
    std::size_t column = 0;
    std::string text;
    Quoted quoted = Quoted::no;
    Position position;
};

struct Row {
    Position position;
    /// Empty cells are omitted, except in JSON and XML, where an empty unquoted cell is a written NULL.
    std::vector<Cell> cells = {};
    /// The number of columns that this row has, if it ends early.
    std::size_t length = std::string::npos;
};

/// JSON and XML may omit NULL values. Other layouts have a cell for them.
enum class Nulls : bool { shown, left_out };

struct Table {
    Position position;
    /// The headers as written. For JSON and XML, in order of first appearance.
    std::vector<std::string> columns = {};
    std::vector<Row> rows = {};
    Nulls nulls = Nulls::shown;
    /// For JSON and XML, the path of the rows, such as `sys.routes`. Empty at the top level.
    std::string name = {};
    /// Printed with a line of dashes under the header, so limited by the width of a console.
    bool is_ruled = false;
    /// Which result of the collection query in the file contains this table, counted from 1. Zero if none
    /// does.
    std::size_t result = 0;
    /// The server that a client printed beside that result.
    std::string server_label = {};
};

}  // namespace ssbroute::formats
