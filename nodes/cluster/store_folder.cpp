#include "nodes/cluster/store_folder.hpp"

#include "messages/base/little_endian.hpp"
#include "nodes/support/files.hpp"
#include "nodes/support/unique_fd.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <fcntl.h>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace hearth::cli::exports {

namespace {

namespace fs = std::filesystem;

/// A file that consists of lengths and what is as long.
class Reader {
 public:
  explicit Reader(const fs::path& path)
      : path_(path),
        file_(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)),
        open_error_(file_ ? 0 : errno) {}

  [[nodiscard]] std::uint64_t size() const {
    struct stat status {};
    return ::fstat(file_.get(), &status) == 0 ? static_cast<std::uint64_t>(status.st_size) : 0;
  }

  /// Errors: `message_malformed` where the file ends before, or it would have more than
  /// `bytes_max`; those of opening it.
  Result<Bytes> next(std::size_t bytes_max) {
    auto length = read(sizeof(std::uint32_t));
    if (!length) {
      return length;
    }
    const std::size_t size = get_le<std::uint32_t>(length.value().data());
    return size > bytes_max ? damaged("it is damaged") : read(size);
  }

 private:
  static Result<Bytes> damaged(const char* how) { return Error{ErrorCode::message_malformed, how}; }

  Result<Bytes> read(std::size_t size) {
    if (!file_) {
      return file_error(open_error_, path_, "cannot open");
    }
    Bytes bytes(size);
    std::size_t filled = 0;
    while (filled < size) {
      const auto count = ::read(file_.get(), &bytes[filled], size - filled);
      if (count < 0 && errno != EINTR) {
        return file_error(errno, path_, "cannot read");
      }
      if (count == 0) {
        return damaged("it is cut short");
      }
      filled += static_cast<std::size_t>(std::max<ssize_t>(count, 0));
    }
    return bytes;
  }

  fs::path path_;
  UniqueFd file_;
  int open_error_;
};

Result<StoredFile> read_header(const fs::path& folder, const std::string& file,
                               const seal::NodeList& list, const ExchangeKey& reader) {
  Reader content(folder / file);
  const auto bytes = content.next(replication::export_header_bytes_max);
  auto header = bytes ? replication::verify_export_header(bytes.value(), list) : bytes.error();
  if (!header) {
    return header.error();
  }
  if (file_name(header.value()) != file) {
    return Error{ErrorCode::message_malformed, "it is another file, " + file_name(header.value())};
  }
  if (header.value().reader != reader) {
    return Error{ErrorCode::decryption_failed, "it is sealed to another key"};
  }
  return StoredFile{content.size(), std::move(header.value())};
}

/// Of all that is in it, in order.
Result<std::vector<std::string>> names_in(const fs::path& folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator file(folder, error), end; !error && file != end;
       file.increment(error)) {
    names.push_back(file->path().filename().string());
  }
  if (error) {
    return file_error(error.value(), folder, "cannot read");
  }
  std::sort(names.begin(), names.end());
  return names;
}

constexpr std::string_view list_prefix = "node_list-";

}  // namespace

std::string list_name(const seal::NodeList& list) {
  return std::string(list_prefix) + std::to_string(list.serial);
}

Result<std::vector<SignedList>> load_lists(const fs::path& folder, const Cluster& cluster) {
  const auto names = names_in(folder);
  if (!names) {
    return names.error();
  }
  std::vector<SignedList> lists;
  for (const auto& name : names.value()) {
    // A FIFO that somebody has put into the store must not be waited for.
    std::error_code unknown;
    const bool is_list =
        name.starts_with(list_prefix) && fs::is_regular_file(folder / name, unknown);
    auto list = is_list ? load_node_list(folder / name, cluster) : Error{ErrorCode::not_found, ""};
    if (list && list_name(list.value().list) == name) {
      lists.push_back(std::move(list.value()));
    }
  }
  std::sort(lists.begin(), lists.end(), [](const SignedList& one, const SignedList& other) {
    return one.list.serial > other.list.serial;
  });
  return lists;
}

Result<std::vector<std::string>> list_files(const fs::path& folder) {
  auto names = names_in(folder);
  if (names) {
    std::erase_if(names.value(), [](const auto& name) { return export_of(name).empty(); });
  }
  return names;
}

Store read_headers(const fs::path& folder, const std::vector<std::string>& files,
                   const seal::NodeList& list, const ExchangeKey& reader) {
  Store store;
  for (const auto& file : files) {
    if (is_unfinished(file)) {
      continue;
    }
    auto header = read_header(folder, file, list, reader);
    if (header) {
      store.files.push_back(std::move(header.value()));
    } else {
      store.bad.push_back({file, header.error().detail});
    }
  }
  return store;
}

Result<void> read_pieces(const fs::path& folder, const StoredFile& file, const seal::Identity& key,
                         const replication::PieceVisitor& visit) {
  Reader reader(folder / file_name(file.header));
  const auto header = reader.next(replication::export_header_bytes_max);
  auto content = header ? replication::ExportOpener::open(file.header, key)
                        : Result<replication::ExportOpener>(header.error());
  if (!content) {
    return content.error();
  }
  while (true) {
    const auto frame = reader.next(replication::export_frame_bytes_max);
    const auto piece = frame ? content.value().open(frame.value()) : frame.error();
    if (!piece) {
      return piece.error();
    }
    if (content.value().is_over()) {
      return {};
    }
    if (static_cast<std::size_t>(piece.value().group) >= file.header.groups.size()) {
      return Error{ErrorCode::message_malformed, "it has a group that there is not"};
    }
    if (auto visited = visit(piece.value()); !visited) {
      return visited;
    }
  }
}

}  // namespace hearth::cli::exports
