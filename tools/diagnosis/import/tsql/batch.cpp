#include "diagnosis/import/tsql/batch.hpp"

#include <algorithm>
#include <utility>

namespace ssbroute::formats {
namespace {

// How far a place is looked up from the last known one.
constexpr std::size_t stride = 256;

bool begins_character(char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }

}  // namespace

Batch::Position behind(Batch::Position position, std::string_view text) {
    for (char const c : text) {
        if (c == '\n') {
            ++position.line;
            position.column = 1;
        } else if (begins_character(c)) {
            ++position.column;
        }
    }
    return position;
}

Batch Batch::of_string(std::string_view text, Place const& place) {
    Batch batch;
    batch.append(text, {batch.add_file(place.file), place.line, place.column}, Piece::in_its_place);
    return batch;
}

std::uint32_t Batch::add_file(std::string name) {
    files_.push_back(std::move(name));
    return static_cast<std::uint32_t>(files_.size() - 1);
}

void Batch::append(std::string_view text, Position position, Piece piece) {
    if (piece == Piece::in_its_place) {
        add_origin(position, piece);
        text_ += text;
        return;
    }
    // Consecutive lines share an origin, up to the stride.
    if (origins_.empty() || origins_.back().piece != piece || position != end_) add_origin(position, piece);
    while (!text.empty()) {
        if (text_.size() - origins_.back().offset >= stride) add_origin(position, piece);
        auto const next = text.substr(0, stride);
        text_ += next;
        position = behind(position, next);
        text.remove_prefix(next.size());
    }
    end_ = position;
}

void Batch::replace_and_refuse(std::set<std::size_t> const& pieces, std::string_view text) {
    auto const old_text = std::exchange(text_, {});
    auto const old_refused = std::exchange(refused_, {});
    auto refused = old_refused.begin();
    for (std::size_t i = 0; i < origins_.size(); ++i) {
        auto const begin = std::exchange(origins_[i].offset, text_.size());
        auto const end = i + 1 < origins_.size() ? origins_[i + 1].offset : old_text.size();
        bool const is_replaced = pieces.contains(i);
        if (is_replaced) refuse_end();
        for (; refused != old_refused.end() && *refused < end; ++refused)
            if (!is_replaced) refused_.push_back(text_.size() + *refused - begin);
        text_ += is_replaced ? text : std::string_view(old_text).substr(begin, end - begin);
    }
}

Place Batch::place_of(std::size_t offset) const {
    auto const next =
        std::upper_bound(origins_.begin(), origins_.end(), offset,
                         [](std::size_t value, Origin const& origin) { return value < origin.offset; });
    if (next == origins_.begin()) return {files_.empty() ? "" : files_.front()};
    // Of several that begin here the last one has the text; at the very end, there is none.
    auto const& origin = *std::prev(next);
    auto position = origin.position;
    if (origin.piece == Piece::as_in_the_file)
        position = behind(position, std::string_view(text_).substr(origin.offset, offset - origin.offset));
    return {files_[position.file], position.line, position.column};
}

bool Batch::is_refused(std::size_t begin, std::size_t end) const {
    auto const first = std::lower_bound(refused_.begin(), refused_.end(), begin);
    return first != refused_.end() && *first < end;
}

}  // namespace ssbroute::formats
