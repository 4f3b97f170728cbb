// For tests: a batch that skips the sqlcmd preprocessor.
#pragma once

#include <string_view>

#include "diagnosis/import/tsql/batch.hpp"

namespace ssbroute::formats {

/// The text as the whole of a file named `a.sql`.
inline Batch test_batch(std::string_view text) {
    Batch batch;
    batch.append(text, {batch.add_file("a.sql")}, Batch::Piece::as_in_the_file);
    return batch;
}

}  // namespace ssbroute::formats
