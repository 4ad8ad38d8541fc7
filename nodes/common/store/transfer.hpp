#pragma once
// The parts of a call that the folder and S3 share: its deadline, and where bytes come from and go.

#include "nodes/common/store/object_store.hpp"
#include "nodes/common/store/sha256.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::store {

[[nodiscard]] inline BytesView bytes_in(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

class Deadline {
 public:
  explicit Deadline(const Call& call);

  /// Errors: `stopping`, `timed_out`.
  [[nodiscard]] Result<void> check() const;
  /// Waits for `pause`, or less if the call ends first. Errors: as `check`.
  [[nodiscard]] Result<void> wait(Millis pause) const;
  [[nodiscard]] Millis left() const;
  /// For a part of the call, which may take `time` at most.
  [[nodiscard]] Deadline within(Millis time) const;

 private:
  Instant end_;
  std::stop_token stop_;
};

/// Source is a range of memory or of a regular file, which can be read any number of times.
class Source {
 public:
  using Visitor = std::function<Result<void>(BytesView)>;

  Source() = default;
  /// `bytes` outlives the source.
  explicit Source(BytesView bytes) : memory_(bytes), size_(bytes.size()) {}
  /// Errors: those of support/files/files.hpp. It never waits for the writer of a FIFO.
  [[nodiscard]] static Result<Source> open(const std::filesystem::path& file);

  [[nodiscard]] std::uint64_t size() const { return size_; }
  /// At most `size` bytes from `offset`, which is within the source.
  [[nodiscard]] Source part(std::uint64_t offset, std::uint64_t size) const;
  /// Returns how many bytes it read, which is 0 only at the end.
  [[nodiscard]] Result<std::size_t> read(std::uint64_t offset, std::span<std::uint8_t> to) const;
  [[nodiscard]] Result<void> visit(const Deadline& deadline, const Visitor& visitor) const;
  [[nodiscard]] Result<std::string> hash(const Deadline& deadline) const;
  /// Whether another file, or none, now has the name that this one was opened by.
  [[nodiscard]] bool was_replaced() const;

 private:
  BytesView memory_;
  std::shared_ptr<const UniqueFd> file_;
  std::filesystem::path path_;
  std::uint64_t offset_ = 0;
  std::uint64_t size_ = 0;
};

/// Sink gathers and hashes bytes, in memory or in a temporary file that it removes unless
/// `move_to` has succeeded.
class Sink {
 public:
  explicit Sink(std::size_t bytes_max) : bytes_max_(bytes_max) {}
  /// Replaces whatever has the name `temporary`, and never writes through a link.
  [[nodiscard]] static Result<Sink> create(const std::filesystem::path& temporary);
  Sink(Sink&&) noexcept = default;
  Sink& operator=(Sink&&) = delete;
  Sink(const Sink&) = delete;
  Sink& operator=(const Sink&) = delete;
  ~Sink();

  /// Errors: `limit_reached`, and those of support/files/files.hpp.
  [[nodiscard]] Result<void> write(BytesView bytes);
  /// Forgets all that was written.
  [[nodiscard]] Result<void> restart();
  /// Call it once, after the last `write`.
  [[nodiscard]] std::string hash() { return hash_.finish(); }
  [[nodiscard]] Bytes take() { return std::move(memory_); }

  [[nodiscard]] Result<void> sync();
  /// Renames the file and syncs its new folder. Call `sync` first.
  [[nodiscard]] Result<void> move_to(const std::filesystem::path& path);

 private:
  std::size_t bytes_max_;
  Bytes memory_;
  UniqueFd file_;
  std::filesystem::path temporary_;
  Sha256 hash_;
};

[[nodiscard]] Result<void> sync_folder(const std::filesystem::path& folder);
/// A file name that no other thread or process chooses.
[[nodiscard]] std::string unique_name();

}  // namespace hearth::store
