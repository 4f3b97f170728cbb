#include "formats/json/timelines/recording_json.hpp"

#include <fmt/format.h>
#include <optional>
#include <string>
#include <utility>

#include "formats/json/json_text.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "io/source.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats {
namespace {

// The text of a JSON value, and the number of lines and columns that precede it in the stream.
struct JsonPiece {
    std::size_t lines_before = 0;
    std::size_t columns_before = 0;
    std::string text = {};
};

// Errors give positions in the stream, not in the piece.
Expected<Json> parse_piece(JsonPiece const& piece) {
    if (auto json = parse_json(piece.text)) return json;
    return parse_json(std::string(piece.lines_before, '\n') + std::string(piece.columns_before, ' ') +
                      piece.text);
}

// Splits a stream into the texts of JSON values, without validating them.
class JsonSplitter {
public:
    explicit JsonSplitter(std::istream& stream) : stream_(*stream.rdbuf()) {}

    // Skips whitespace and returns the next character, or `end`.
    int peek() {
        for (auto next = stream_.sgetc();; next = stream_.sgetc()) {
            if (next == ' ' || next == '\t' || next == '\r' || next == '\n')
                advance();
            else if (!take_mark())
                return next;
        }
    }
    bool take(char wanted) {
        if (peek() != wanted) return false;
        advance();
        return true;
    }
    // Reads one value, up to the separator or closing bracket that follows it.
    JsonPiece value() {
        auto next = peek();
        JsonPiece piece{lines_, columns_};
        auto& text = piece.text;
        std::size_t depth = 0;
        bool in_string = false;
        for (; next != end; next = advance()) {
            auto const c = static_cast<char>(next);
            if (!in_string && depth == 0 && (c == ',' || c == ':' || c == ']' || c == '}')) break;
            text += c;
            if (is_past_limit(text)) return {};
            if (in_string && c == '\\') {
                next = advance();
                if (next != end) text += static_cast<char>(next);
            } else if (c == '"') {
                in_string = !in_string;
            } else if (!in_string && (c == '{' || c == '[')) {
                ++depth;
            } else if (!in_string && (c == '}' || c == ']')) {
                --depth;
            }
        }
        return piece;
    }
    // The position of the next character.
    [[nodiscard]] std::string position() const {
        return fmt::format("line {}, column {}", lines_ + 1, columns_ + 1);
    }
    std::string rest() {
        constexpr std::streamsize piece = 1 << 16;
        std::string text;
        for (auto count = piece; count == piece;) {
            auto const size = text.size();
            text.resize(size + piece);
            count = stream_.sgetn(text.data() + size, piece);
            text.resize(size + static_cast<std::size_t>(count));
            if (is_past_limit(text)) return {};
        }
        return text;
    }
    // A history can have any length, but each value in it is held in memory. An oversized value reads as
    // empty, because parsing a part of it would take many times its size.
    [[nodiscard]] bool has_oversized_value() const { return has_oversized_value_; }

    static constexpr auto end = std::char_traits<char>::eof();

private:
    bool take_mark() {
        std::size_t taken = 0;
        for (; taken < byte_order_mark.size(); ++taken, stream_.sbumpc())
            if (stream_.sgetc() != static_cast<unsigned char>(byte_order_mark[taken])) break;
        if (taken == byte_order_mark.size()) return true;
        for (; taken > 0; --taken) stream_.sungetc();
        return false;
    }
    // Consumes one character and returns the next.
    int advance() {
        bool const ends_line = stream_.sbumpc() == '\n';
        lines_ += ends_line ? 1 : 0;
        columns_ = ends_line ? 0 : columns_ + 1;
        return stream_.sgetc();
    }
    bool is_past_limit(std::string const& text) {
        has_oversized_value_ = has_oversized_value_ || text.size() > largest_document;
        return has_oversized_value_;
    }

    std::streambuf& stream_;
    std::size_t lines_ = 0;
    std::size_t columns_ = 0;
    bool has_oversized_value_ = false;
};

tl::unexpected<Error> fault(std::string where, std::string message) {
    return tl::unexpected(Error{std::move(where), std::move(message)});
}

class RecordingParser {
public:
    RecordingParser(std::istream& stream, RecordingReader const& reader)
        : splitter_(stream), reader_(reader) {}

    Expected<void> read() {
        auto result = read_object();
        if (splitter_.has_oversized_value()) return fault("", "a value is " + too_large(largest_document));
        return result;
    }

private:
    Expected<void> read_object() {
        if (!splitter_.take('{')) return reject_non_object();
        if (!splitter_.take('}')) {
            do {
                if (splitter_.peek() == '}') return trailing_comma();
                auto const name = parse_piece(splitter_.value());
                if (!name) return tl::unexpected(name.error());
                if (!name->is_string() || !splitter_.take(':'))
                    return fault("", "expected the name of a member and a colon");
                if (auto done = member(name->get<std::string>()); !done || is_stopped_) return done;
            } while (splitter_.take(','));
            if (!splitter_.take('}'))
                return fault("", "expected ',' or '}' after a member; the text may be cut off");
        }
        if (splitter_.peek() != JsonSplitter::end) return fault("", "unexpected text after the recording");
        if (!has_timeline_) return fault("", "expected the member timeline");
        if (!has_history_) return fault("", "expected the member history");
        return {};
    }

    [[nodiscard]] Expected<void> trailing_comma() const {
        return fault("", fmt::format("{}: {}", splitter_.position(), trailing_comma_message));
    }

    // The input is not an object. Parsing all of it gives the best error message.
    Expected<void> reject_non_object() {
        auto const whole = parse_json(splitter_.rest());
        if (!whole) return tl::unexpected(whole.error());
        return fault("", expected_but_found("an object with timeline and history", *whole));
    }

    Expected<void> member(std::string const& name) {
        if (name == "$schema") return parse_piece(splitter_.value()).map([](Json const& /*ignored*/) {});
        if (name == "timeline" && !std::exchange(has_timeline_, true)) return timeline();
        if (name == "history" && !std::exchange(has_history_, true)) return history();
        return fault(pointer_token(name), has_timeline_ || has_history_
                                              ? "expected timeline and history, each once, and nothing else"
                                              : "expected timeline or history");
    }

    Expected<void> timeline() {
        auto json = parse_piece(splitter_.value());
        auto timeline =
            json ? read_timeline(*json) : Expected<delivery::Timeline>(tl::unexpected(json.error()));
        if (!timeline) return tl::unexpected(below("/timeline", std::move(timeline.error())));
        reader_.timeline(std::move(*timeline));
        for (auto const& text : buffered_steps_)
            if (auto result = read_step(text); !result || is_stopped_) return result;
        buffered_steps_.clear();
        return {};
    }

    Expected<void> history() {
        if (!splitter_.take('[')) return fault("/history", "expected an array");
        if (splitter_.take(']')) return {};
        do {
            if (splitter_.peek() == ']') return trailing_comma();
            auto text = splitter_.value();
            if (!has_timeline_) {
                buffered_steps_.push_back(std::move(text));
                continue;
            }
            if (auto result = read_step(text); !result || is_stopped_) return result;
        } while (splitter_.take(','));
        if (!splitter_.take(']'))
            return fault("/history", "expected ',' or ']' after an element; the text may be cut off");
        return {};
    }

    Expected<void> read_step(JsonPiece const& text) {
        auto const json = parse_piece(text);
        auto const one =
            json ? read_observation(*json) : Expected<delivery::Observation>(tl::unexpected(json.error()));
        if (!one) return tl::unexpected(below(fmt::format("/history/{}", step_count_), one.error()));
        ++step_count_;
        is_stopped_ = !reader_.observation(*one);
        return {};
    }

    JsonSplitter splitter_;
    RecordingReader const& reader_;
    bool has_timeline_ = false;
    bool has_history_ = false;
    bool is_stopped_ = false;
    std::size_t step_count_ = 0;
    std::vector<JsonPiece> buffered_steps_;  // used if the history precedes the timeline
};

}  // namespace

Expected<void> read_recording(std::istream& stream, RecordingReader const& reader) {
    return RecordingParser(stream, reader).read();
}

}  // namespace ssbroute::formats
