#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"

#include <algorithm>
#include <cstdint>
#include <taglib/tiostream.h>

namespace hearth::home {

/// SourceStream lets TagLib read a `ByteSource` from `start` on. TagLib's own stream makes system
/// calls for each of its many seeks.
class SourceStream final : public TagLib::IOStream {
 public:
#if TAGLIB_MAJOR_VERSION >= 2
  using Offset = TagLib::offset_t;
  using Start = TagLib::offset_t;
  using Count = std::size_t;
#else
  using Offset = long;
  using Start = unsigned long;
  using Count = unsigned long;
#endif

  explicit SourceStream(const ByteSource& source, std::uint64_t start = 0)
      : source_(source), start_(std::min(start, source.size())) {}

  [[nodiscard]] TagLib::FileName name() const override {
    return "";
  }
  [[nodiscard]] bool readOnly() const override {
    return true;
  }
  [[nodiscard]] bool isOpen() const override {
    return true;
  }
  [[nodiscard]] Offset tell() const override {
    return at_;
  }
  Offset length() override {
    return static_cast<Offset>(source_.size() - start_);
  }

  TagLib::ByteVector readBlock(Count bytes) override {
    const auto left = static_cast<Count>(std::clamp<Offset>(length() - at_, 0, INT32_MAX));
    TagLib::ByteVector block(static_cast<unsigned>(std::min(bytes, left)));
    const auto got =
        source_.read_into(start_ + static_cast<std::uint64_t>(at_), {block.data(), block.size()});
    at_ += static_cast<Offset>(got);
    return block.resize(static_cast<unsigned>(got));
  }

  /// As with a file, a seek to before the start does nothing.
  void seek(Offset offset, Position from) override {
    const auto base = from == Beginning ? 0 : (from == Current ? at_ : length());
    if (offset >= -base && offset <= INT64_MAX / 2 - base) {
      at_ = base + offset;
    }
  }

  // TagLib calls none of these on a stream that is read-only.
  void writeBlock(const TagLib::ByteVector& /*data*/) override {}
  void insert(const TagLib::ByteVector& /*data*/, Start /*start*/, Count /*replace*/) override {}
  void removeBlock(Start /*start*/, Count /*length*/) override {}
  void truncate(Offset /*length*/) override {}

 private:
  const ByteSource& source_;
  std::uint64_t start_;
  Offset at_ = 0;
};

}  // namespace hearth::home
