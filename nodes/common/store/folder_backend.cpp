// A store in a folder, which several processes may share: docs/dev/formats/store.md.
//
// At every moment, also after a crash, the hash file of an object lists the hash of its current
// bytes. Writers take turns by a lock. Readers need none.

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
  if (auto above = make_durable_folder(folder.parent_path()); !above) {
    return above;
  }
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
    if (auto name = entry->path().filename().string(); check_key(name)) {
      names.push_back(is_folder ? name + "/" : std::move(name));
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
    auto sink = keeps_hashes_ ? temporary_file() : part_file(path);
    if (!sink) {
      return sink.error();
    }
    auto& file = sink.value();
    auto done = source.visit(deadline, [&file](BytesView bytes) { return file.write(bytes); });
    done = done ? file.sync() : done;
    if (!done || !keeps_hashes_) {
      return done ? file.move_to(path) : done;
    }
    const auto lock = take_lock(deadline);
    auto hashes = lock ? hashes_of(key) : lock.error();
    if (!hashes) {
      return hashes.error();
    }
    if (!is_there(path)) {
      hashes.value().clear();
    }
    const auto hash = file.hash();
    std::erase(hashes.value(), hash);
    hashes.value().push_back(hash);
    done = make_durable_folder(path.parent_path());
    done = done ? write_hashes(key, hashes.value()) : done;
    done = done ? file.move_to(path) : done;
    return done && hashes.value().size() > 1 ? write_hashes(key, {hash}) : done;
  }

  Result<std::vector<std::string>> read(const std::string& key, Sink& sink,
                                        const Deadline& deadline) override {
    while (true) {
      const auto source = open(key, deadline);
      auto hashes = source ? hashes_of(key) : source.error();
      if (hashes && source.value().was_replaced()) {
        continue;  // The hashes may be those of its successor.
      }
      const auto copied = hashes ? copy(source.value(), sink, deadline) : hashes.error();
      return copied ? std::move(hashes) : copied.error();
    }
  }

  Result<void> read_start(const std::string& key, std::size_t bytes, Sink& sink,
                          const Deadline& deadline) override {
    const auto source = open(key, deadline);
    return source ? copy(source.value().part(0, bytes), sink, deadline) : source.error();
  }

  Result<ObjectPage> list(const ListQuery& query, const Deadline& deadline) override {
    ObjectPage page;
    if (auto walked = walk("", query, deadline, page.objects); !walked) {
      return walked.error();
    }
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
    const auto removed = lock ? remove_and_prune(root_, key) : lock.error();
    return removed ? remove_and_prune(hashes_, key) : removed;
  }

  [[nodiscard]] std::string location() const override { return root_.string(); }

 private:
  static Result<void> copy(const Source& source, Sink& sink, const Deadline& deadline) {
    return source.visit(deadline, [&sink](BytesView bytes) { return sink.write(bytes); });
  }

  static Result<Sink> part_file(const fs::path& path) {
    const auto made = make_durable_folder(path.parent_path());
    return made ? Sink::create(path.string() + ".part") : made.error();
  }

  /// Also removes what killed processes have left.
  [[nodiscard]] Result<Sink> temporary_file() const {
    const auto folder = root_ / ".tmp";
    if (const auto made = make_durable_folder(folder); !made) {
      return made.error();
    }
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
    if (const auto going = deadline.check(); !going) {
      return going.error();
    }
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
      if (const auto waited = deadline.wait(Millis{2}); !waited) {
        return waited.error();
      }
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
    auto done = make_durable_folder(path.parent_path());
    auto sink = done ? Sink::create(root_ / ".tmp" / unique_name()) : done.error();
    if (!sink) {
      return sink.error();
    }
    for (const auto& hash : hashes) {
      done = done ? sink.value().write(bytes_in(hash + "\n")) : done;
    }
    done = done ? sink.value().sync() : done;
    return done ? sink.value().move_to(path) : done;
  }

  /// Adds the objects below `folder`, a key's beginning, until there is one more than the limit.
  Result<void> walk(const std::string& folder, const ListQuery& query, const Deadline& deadline,
                    std::vector<ObjectInfo>& found) const {
    auto done = deadline.check();
    const auto names = done ? sorted_entries(root_ / folder) : done.error();
    if (!names) {
      return names.error();
    }
    for (auto name = names.value().begin();
         done && name != names.value().end() && found.size() <= query.limit; ++name) {
      const auto key = folder + *name;
      const bool is_wanted = key.starts_with(query.prefix);
      struct stat status {};
      if (key.ends_with('/')) {
        const bool has_more = key > query.cursor || query.cursor.starts_with(key);
        if ((is_wanted || query.prefix.starts_with(key)) && has_more) {
          done = walk(key, query, deadline, found);
        }
      } else if (is_wanted && key > query.cursor && ::lstat((root_ / key).c_str(), &status) == 0) {
        found.push_back({key, static_cast<std::uint64_t>(status.st_size),
                         WallTime(std::chrono::seconds(status.st_mtime))});
      }
    }
    return done;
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
