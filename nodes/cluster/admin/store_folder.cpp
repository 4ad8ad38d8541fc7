#include "nodes/cluster/admin/store_folder.hpp"

#include "messages/base/little_endian.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/temporary_folder.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <fcntl.h>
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

Result<Bytes> header_bytes(store::ObjectStore& folder, const std::string& file) {
  constexpr auto length_bytes = sizeof(std::uint32_t);
  auto start = folder.peek(file, length_bytes + replication::export_header_bytes_max, {});
  if (!start) {
    return start;
  }
  const BytesView bytes = start.value();
  const std::size_t size = bytes.size() < length_bytes ? 0 : get_le<std::uint32_t>(bytes.data());
  if (length_bytes + size > bytes.size()) {
    return Error{ErrorCode::message_malformed,
                 size > replication::export_header_bytes_max ? "it is damaged" : "it is cut short"};
  }
  const auto header = bytes.subspan(length_bytes, size);
  return Bytes(header.begin(), header.end());
}

Result<StoredFile> read_header(store::ObjectStore& folder, const store::ObjectInfo& object,
                               const seal::NodeList& list, const ExchangeKey& reader) {
  const auto& file = object.key;
  const auto bytes = header_bytes(folder, file);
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
  return StoredFile{object.bytes, std::move(header.value())};
}

/// A trouble with TMPDIR must not be taken for a damaged export.
Error scratch_error(const Error& cause) {
  return {ErrorCode::disk_full, cause.detail + ": set TMPDIR to a folder with room for one export"};
}

Error scratch_error(int error_number) {
  return scratch_error(file_error(error_number, temporary_root(), "cannot write in"));
}

constexpr std::size_t stored_list_bytes_max = std::size_t{1} << 20U;
constexpr std::string_view list_prefix = "node_list-";

}  // namespace

Result<std::shared_ptr<store::ObjectStore>> open_exports(const std::string& location,
                                                         const std::string& cluster) {
  auto whole = store::open_store(location.empty() ? "." : location);
  return whole ? store::open_store(whole.value()->location() + "/" + cluster,
                                   {.objects_verify_themselves = true})
               : std::move(whole);
}

bool is_outage(const Error& error) {
  return kind_of(error.code) == ErrorKind::transient || error.code == ErrorCode::not_allowed ||
         error.code == ErrorCode::disk_full;
}

Result<ScratchFile> ScratchFile::create() {
  auto name = (temporary_root() / "hearth-XXXXXX").string();
  UniqueFd file(::mkostemp(name.data(), O_CLOEXEC));
  if (!file) {
    return scratch_error(errno);
  }
  ::unlink(name.c_str());
  return ScratchFile(std::move(file));
}

Result<ScratchFile> ScratchFile::fetch(store::ObjectStore& folder, const std::string& key) {
  const auto scratch = TemporaryFolder::create();
  if (!scratch) {
    return scratch_error(scratch.error());
  }
  const auto copy = scratch.value().path() / "export";
  if (const auto fetched = folder.get_file(key, copy, {transfer_timeout}); !fetched) {
    return fetched.error();
  }
  UniqueFd file(::open(copy.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file) {
    return scratch_error(errno);
  }
  return ScratchFile(std::move(file));
}

Result<void> ScratchFile::append(BytesView bytes) {
  while (!bytes.empty()) {
    const auto count = ::write(file_.get(), bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) {
      return scratch_error(errno);
    }
    bytes = bytes.subspan(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  }
  return {};
}

fs::path ScratchFile::path() const {
  return "/proc/self/fd/" + std::to_string(file_.get());
}

std::string list_name(const seal::NodeList& list) {
  return std::string(list_prefix) + std::to_string(list.serial);
}

Result<std::vector<SignedList>> load_lists(store::ObjectStore& folder, const Cluster& cluster) {
  const auto objects = store::list_all(folder, std::string(list_prefix), {});
  if (!objects) {
    return objects.error();
  }
  std::vector<SignedList> lists;
  for (const auto& object : objects.value()) {
    auto bytes = folder.get(object.key, stored_list_bytes_max, {});
    if (!bytes && is_outage(bytes.error())) {
      return bytes.error();
    }
    auto list =
        bytes ? seal::verify_node_list(bytes.value(), cluster.roots, WallTime{}) : bytes.error();
    if (list && list_name(list.value()) == object.key) {
      lists.push_back({std::move(bytes.value()), std::move(list.value())});
    }
  }
  std::sort(lists.begin(), lists.end(), [](const SignedList& one, const SignedList& other) {
    return std::pair(seal::generation_of(one.bytes), one.list.serial) >
           std::pair(seal::generation_of(other.bytes), other.list.serial);
  });
  return lists;
}

Result<std::vector<store::ObjectInfo>> list_files(store::ObjectStore& folder) {
  auto objects = store::list_all(folder, "", {});
  if (objects) {
    std::erase_if(objects.value(), [](const auto& file) { return export_of(file.key).empty(); });
  }
  return objects;
}

std::vector<std::string> file_names(const std::vector<store::ObjectInfo>& files) {
  std::vector<std::string> names(files.size());
  std::transform(files.begin(), files.end(), names.begin(),
                 [](const auto& file) { return file.key; });
  return names;
}

Result<Store> read_headers(store::ObjectStore& folder, const std::vector<store::ObjectInfo>& files,
                           const seal::NodeList& list, const ExchangeKey& reader) {
  Store found;
  for (const auto& file : files) {
    if (is_unfinished(file.key)) {
      continue;
    }
    auto header = read_header(folder, file, list, reader);
    if (header) {
      found.files.push_back(std::move(header.value()));
    } else if (is_outage(header.error())) {
      return header.error();
    } else {
      found.bad.push_back({file.key, header.error().detail});
    }
  }
  return found;
}

Result<void> read_pieces(store::ObjectStore& folder, const StoredFile& file,
                         const seal::Identity& key, const replication::PieceVisitor& visit) {
  const auto copy = ScratchFile::fetch(folder, file_name(file.header));
  if (!copy) {
    return copy.error();
  }
  Reader reader(copy.value().path());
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
