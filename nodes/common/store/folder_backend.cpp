// A store in a folder, which several processes may share: docs/dev/formats/store.md.
//
// At every moment, also after a crash, the hash file of an object lists the hash of its current
// bytes. Writers take turns by a lock. Readers need none.

#include "messages/base/result.hpp"
#include "nodes/common/store/backend.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <sstream>
#include <sys/file.h>
#include <sys/stat.h>
#include <system_error>
#include <utility>

namespace hearth::store {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t hash_file_bytes_max = 64U << 10U;
constexpr std::chrono::hours left_over_after{24};

Result<void> make_durable_folder(const fs::path& folder) {
  std::error_code unknown;
  if (fs::is_directory(folder, unknown)) {
    return {};
  }
  HEARTH_TRY(make_durable_folder(folder.parent_path()));
  if (::mkdir(folder.c_str(), 0777) != 0 && errno != EEXIST) {
    return file_error(errno == ENOENT ? EPERM : errno, folder, "cannot make");
  }
  return sync_folder(folder.parent_path());
}

/// Removes a file, and the folders between it and `top` that it leaves empty.
Result<void> remove_and_prune(const fs::path& top, const std::string& key) {
  const auto path = top / key;
  if (::unlink(path.c_str()) != 0) {
    const bool is_absent = errno == ENOENT || errno == ENOTDIR || errno == EISDIR;
    return is_absent ? Result<void>() : file_error(errno, path, "cannot remove");
  }
  auto synced = sync_folder(path.parent_path());
  for (auto folder = fs::path(key).parent_path();
       !folder.empty() && ::rmdir((top / folder).c_str()) == 0;) {
    folder = folder.parent_path();
  }
  return synced;
}

/// The names in `folder` in the order of keys: that of a folder ends in a slash.
Result<std::vector<std::string>> sorted_entries(const fs::path& folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    std::error_code unknown;
    const bool is_folder = !entry->is_symlink(unknown) && entry->is_directory(unknown);
    if (const auto name = entry->path().filename().string(); check_key(name)) {
      names.push_back(is_folder ? name + "/" : name);
    }
  }
  if (error && error != std::errc::no_such_file_or_directory) {
    return file_error(error.value(), folder, "cannot read");
  }
  std::sort(names.begin(), names.end());
  return names;
}

class FolderBackend final : public Backend {
 public:
  FolderBackend(fs::path root, bool keeps_hashes)
      : root_(std::move(root)), hashes_(root_ / ".sha256"), keeps_hashes_(keeps_hashes) {}

  Result<void> write(const std::string& key, const Source& source,
                     const Deadline& deadline) override {
    const auto path = root_ / key;
    HEARTH_TRY_VALUE(file, keeps_hashes_ ? temporary_file() : part_file(path));
    HEARTH_TRY(copy(source, file, deadline));
    HEARTH_TRY(file.sync());
    if (!keeps_hashes_) {
      return file.move_to(path);
    }
    const auto lock = take_lock(deadline);
    HEARTH_TRY(lock);
    HEARTH_TRY_VALUE(hashes, hashes_of(key));
    if (!is_there(path)) {
      hashes.clear();
    }
    const auto hash = file.hash();
    std::erase(hashes, hash);
    hashes.push_back(hash);
    HEARTH_TRY(make_durable_folder(path.parent_path()));
    HEARTH_TRY(write_hashes(key, hashes));
    HEARTH_TRY(file.move_to(path));
    return hashes.size() > 1 ? write_hashes(key, {hash}) : Result<void>();
  }

  Result<std::vector<std::string>> read(const std::string& key, Sink& sink,
                                        const Deadline& deadline) override {
    while (true) {
      HEARTH_TRY_VALUE(source, open(key, deadline));
      HEARTH_TRY_VALUE(hashes, hashes_of(key));
      if (source.was_replaced()) {
        continue;  // The hashes may be those of its successor.
      }
      HEARTH_TRY(copy(source, sink, deadline));
      return std::move(hashes);
    }
  }

  Result<void> read_start(const std::string& key, std::size_t bytes, Sink& sink,
                          const Deadline& deadline) override {
    HEARTH_TRY_VALUE(source, open(key, deadline));
    return copy(source.part(0, bytes), sink, deadline);
  }

  Result<ObjectPage> list(const ListQuery& query, const Deadline& deadline) override {
    ObjectPage page;
    HEARTH_TRY(walk("", query, deadline, page.objects));
    if (page.objects.size() > query.limit) {
      page.objects.pop_back();
      page.next = page.objects.back().key;
    }
    return page;
  }

  Result<void> remove(const std::string& key, const Deadline& deadline) override {
    if (auto going = deadline.check(); !going || !is_there(root_)) {
      return going;
    }
    if (!keeps_hashes_) {
      return remove_and_prune(root_, key);
    }
    const auto lock = take_lock(deadline);
    HEARTH_TRY(lock);
    HEARTH_TRY(remove_and_prune(root_, key));
    return remove_and_prune(hashes_, key);
  }

  [[nodiscard]] std::string location() const override { return root_.string(); }

 private:
  static Result<void> copy(const Source& source, Sink& sink, const Deadline& deadline) {
    return source.visit(deadline, [&sink](BytesView bytes) { return sink.write(bytes); });
  }

  static Result<Sink> part_file(const fs::path& path) {
    HEARTH_TRY(make_durable_folder(path.parent_path()));
    return Sink::create(path.string() + ".part");
  }

  /// Also removes what killed processes have left.
  [[nodiscard]] Result<Sink> temporary_file() const {
    const auto folder = root_ / ".tmp";
    HEARTH_TRY(make_durable_folder(folder));
    const auto oldest = fs::file_time_type::clock::now() - left_over_after;
    std::error_code error;
    for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
      std::error_code gone;
      if (entry->last_write_time(gone) < oldest && !gone) {
        fs::remove(entry->path(), gone);
      }
    }
    return Sink::create(folder / unique_name());
  }

  [[nodiscard]] Result<Source> open(const std::string& key, const Deadline& deadline) const {
    HEARTH_TRY(deadline.check());
    std::error_code unknown;
    if (fs::is_directory(root_ / key, unknown)) {
      return file_error(ENOENT, root_ / key, "cannot open");
    }
    return Source::open(root_ / key);
  }

  [[nodiscard]] Result<UniqueFd> take_lock(const Deadline& deadline) const {
    const auto path = root_ / ".lock";
    UniqueFd lock(::open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0666));
    while (!lock || ::flock(lock.get(), LOCK_EX | LOCK_NB) != 0) {
      if (!lock || errno != EWOULDBLOCK) {
        return file_error(errno, path, "cannot lock");
      }
      HEARTH_TRY(deadline.wait(Millis{2}));
    }
    return lock;
  }

  /// A hash file that is too long is damaged, and lists nothing.
  [[nodiscard]] Result<std::vector<std::string>> hashes_of(const std::string& key) const {
    std::vector<std::string> hashes;
    const auto bytes = read_file(hashes_ / key, hash_file_bytes_max);
    if (!bytes) {
      const auto code = bytes.error().code;
      const bool has_none = code == ErrorCode::not_found || code == ErrorCode::value_invalid;
      return has_none ? Result<std::vector<std::string>>(hashes) : bytes.error();
    }
    std::istringstream lines(std::string(bytes.value().begin(), bytes.value().end()));
    for (std::string line; std::getline(lines, line);) {
      hashes.push_back(line);
    }
    return hashes;
  }

  [[nodiscard]] Result<void> write_hashes(const std::string& key,
                                          const std::vector<std::string>& hashes) const {
    const auto path = hashes_ / key;
    HEARTH_TRY(make_durable_folder(path.parent_path()));
    HEARTH_TRY_VALUE(sink, Sink::create(root_ / ".tmp" / unique_name()));
    for (const auto& hash : hashes) {
      HEARTH_TRY(sink.write(bytes_in(hash + "\n")));
    }
    HEARTH_TRY(sink.sync());
    return sink.move_to(path);
  }

  /// Adds the objects below `folder`, a key's beginning, until there is one more than the limit.
  Result<void> walk(const std::string& folder, const ListQuery& query, const Deadline& deadline,
                    std::vector<ObjectInfo>& found) const {
    HEARTH_TRY(deadline.check());
    HEARTH_TRY_VALUE(names, sorted_entries(root_ / folder));
    for (auto name = names.begin(); name != names.end() && found.size() <= query.limit; ++name) {
      const auto key = folder + *name;
      const bool is_wanted = key.starts_with(query.prefix);
      struct stat status {};
      const bool is_folder = key.ends_with('/');
      if (!is_folder && is_wanted && key > query.cursor &&
          ::lstat((root_ / key).c_str(), &status) == 0) {
        found.push_back({key, static_cast<std::uint64_t>(status.st_size),
                         WallTime(std::chrono::seconds(status.st_mtime))});
      }
      const bool has_more = key > query.cursor || query.cursor.starts_with(key);
      if (!is_folder || !has_more || !(is_wanted || query.prefix.starts_with(key))) {
        continue;
      }
      HEARTH_TRY(walk(key, query, deadline, found));
    }
    return {};
  }

  fs::path root_;
  fs::path hashes_;
  bool keeps_hashes_;
};

}  // namespace

std::unique_ptr<Backend> folder_backend(fs::path root, bool keeps_hashes) {
  return std::make_unique<FolderBackend>(std::move(root), keeps_hashes);
}

}  // namespace hearth::store
