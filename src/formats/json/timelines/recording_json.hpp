// Reads a timeline and its recorded history as a stream, because a history can be very long.
#pragma once

#include <functional>
#include <istream>

#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

/// Callbacks for the parts of a recording.
struct RecordingReader {
    /// Called first, even if the timeline follows the history in the file.
    std::function<void(delivery::Timeline)> timeline;
    /// Returns false to stop reading.
    std::function<bool(delivery::Observation const&)> observation;
};

/// Reads `{"timeline": ..., "history": [...]}`. The JSON pointer of an Error is relative to that object.
Expected<void> read_recording(std::istream& stream, RecordingReader const& reader);

}  // namespace ssbroute::formats
