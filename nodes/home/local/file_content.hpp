#pragma once

#include "nodes/home/local/disks.hpp"
#include "nodes/home/local/stream_content.hpp"
#include "nodes/home/scan/media_file.hpp"

#include <functional>
#include <memory>
#include <vector>

namespace hearth::home {

/// FileContent is an open file that must stay as it was. One that is unlinked or renamed can still
/// be read. One whose size or mtime changes gives `item_changed`.
class FileContent final : public StreamContent, public std::enable_shared_from_this<FileContent> {
 public:
  /// Blocks. Errors: `item_gone`, `item_changed`, `item_unavailable`, `not_readable`, `overloaded`,
  /// and `in_use` while another process holds a lease on the file.
  [[nodiscard]] static Result<std::shared_ptr<FileContent>> open(const StreamSource& source,
                                                                 const Disk& disk);

  FileContent(MediaFile file, Disk disk);
  ~FileContent() override;

  [[nodiscard]] int fd() const { return file_.fd.get(); }
  [[nodiscard]] const FileIdentity& identity() const { return file_.identity; }
  [[nodiscard]] std::int64_t ctime_ns() const { return file_.ctime_ns; }
  [[nodiscard]] const Disk& disk() const { return disk_; }
  /// The open files of `StreamSource::more`.
  [[nodiscard]] const std::vector<std::shared_ptr<FileContent>>& more() const { return more_; }

  void read(std::uint64_t offset, std::size_t bytes, OnRead done) override;
  [[nodiscard]] std::optional<Bytes> read_cached(std::uint64_t offset, std::size_t bytes) override;

  // These block: call them on a thread of the disk.
  [[nodiscard]] Result<Bytes> read_now(std::uint64_t offset, std::size_t bytes) const;
  [[nodiscard]] Result<void> check_unchanged() const;
  /// Writes a range that is not empty to a non-blocking TCP socket with sendfile(2). The last byte
  /// is sent only if the file is unchanged after the others have left. To cancel, shut the socket
  /// down.
  [[nodiscard]] Result<void> send_now(int socket, std::uint64_t offset, std::uint64_t end) const;

 private:
  [[nodiscard]] Result<void> send_range(int socket, std::uint64_t offset, std::uint64_t end) const;

  MediaFile file_;
  Disk disk_;
  std::vector<std::shared_ptr<FileContent>> more_;
  bool reads_without_waiting_ = true;  ///< Until the file system says that it cannot.
};

}  // namespace hearth::home
