// A recorded history with its timeline, read piece by piece: it may be long.
#pragma once

#include <functional>
#include <istream>

#include "delivery/simulation/observation.hpp"
#include "delivery/simulation/timeline.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// Who reads a recording.
struct RecordingReader {
    /// Comes first, wherever it stands.
    std::function<void(delivery::Timeline)> timeline;
    /// False: no more is needed.
    std::function<bool(delivery::Observation const&)> observation;
};

/// `{"timeline": ..., "history": [...]}`. An Error's place is the pointer inside it.
Expected<void> read_recording(std::istream& stream, RecordingReader const& reader);

}  // namespace ssbroute::formats
