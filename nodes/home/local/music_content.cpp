#include "nodes/home/local/music_content.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t raw_music_bytes = 65'536;

Bytes take_front(Bytes& bytes, std::uint64_t count) {
  const auto end =
      bytes.begin() + static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(count, bytes.size()));
  Bytes front(bytes.begin(), end);
  bytes.erase(bytes.begin(), end);
  return front;
}

}  // namespace

MusicContent::MusicContent(transcode::MusicLayout layout, std::uint64_t offset,
                           std::unique_ptr<transcode::Output> output,
                           std::shared_ptr<FileContent> input)
    : layout_(std::move(layout)),
      output_(std::move(output)),
      input_(std::move(input)),
      block_(layout_.block_at(offset)),
      skipped_(offset - std::min(offset, layout_.offset_of(block_))),
      is_complete_(output_ == nullptr) {}

void MusicContent::read(std::uint64_t offset, std::size_t bytes, OnRead done) {
  if (const BytesView head = layout_.head(); offset < head.size()) {
    const auto part = head.subspan(offset, std::min<std::size_t>(bytes, head.size() - offset));
    done(Bytes(part.begin(), part.end()));
    return;
  }
  fill([weak = weak_from_this(), bytes, reply = std::move(done)](const Result<Bytes>& filled) {
    if (const auto self = weak.lock()) {
      filled ? reply(take_front(self->packed_, bytes)) : reply(filled.error());
    }
  });
}

void MusicContent::fill(const OnRead& done) {
  if (!packed_.empty() || is_complete_) {
    done(Bytes());
    return;
  }
  const auto go_on = [weak = weak_from_this(), done](const Result<Bytes>& checked) {
    if (const auto self = weak.lock()) {
      checked ? self->fill(done) : done(checked.error());
    }
  };
  output_->read(raw_music_bytes, [weak = weak_from_this(), go_on](const Result<Bytes>& raw) {
    if (const auto self = weak.lock()) {
      const auto taken = raw ? self->take(raw.value()) : raw.error();
      // FFmpeg ends without an error on an input that was truncated. An empty read checks that.
      taken ? self->input_->read(0, 0, go_on) : go_on(taken.error());
    }
  });
}

Result<void> MusicContent::take(BytesView raw) {
  if (raw.empty() && layout_.raw_bytes() != size_unknown) {
    return Error{ErrorCode::not_convertible, "FFmpeg ended before the song did: use the original"};
  }
  raw_.insert(raw_.end(), raw.begin(), raw.end());
  BytesView rest = raw_;
  while (!is_complete_) {
    const auto left =
        raw.empty() ? rest.size() : layout_.raw_bytes() - block_ * layout_.block_bytes();
    const auto bytes = std::min(left, layout_.block_bytes());
    if (rest.size() < bytes) {
      break;
    }
    layout_.pack(block_++, rest.first(bytes), packed_);
    rest = rest.subspan(bytes);
    is_complete_ = bytes == left;
  }
  raw_ = Bytes(rest.begin(), rest.end());
  skipped_ -= take_front(packed_, skipped_).size();
  return {};
}

}  // namespace hearth::home
