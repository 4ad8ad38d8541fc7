#include "nodes/common/import/database_export.hpp"

#include "nodes/common/import/playlist_parts.hpp"
#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
#include <linux/openat2.h>
#include <nlohmann/json.hpp>
#include <poll.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/syscall.h>

namespace hearth::moving {
namespace {

namespace fs = std::filesystem;
using DatabaseClock = std::chrono::steady_clock;

constexpr std::uintmax_t database_bytes_max = std::uintmax_t{8} << 30U;
/// The home's own log must not find its disk full.
constexpr std::uintmax_t scratch_reserve_bytes = std::uintmax_t{256} << 20U;
constexpr std::string_view sqlite_magic = "SQLite format 3";
constexpr const char* plex_name = "com.plexapp.plugins.library.db";

Error database_refusal(const fs::path& file, std::string_view why) {
  return {ErrorCode::value_invalid, fmt::format("{} {}", file.native(), why)};
}

/// Opens a regular file, and follows no symlink. Otherwise it sets `errno`.
UniqueFd open_plain(const fs::path& file) {
  const open_how how{O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK, 0, RESOLVE_NO_SYMLINKS};
  UniqueFd opened(
      static_cast<int>(::syscall(SYS_openat2, AT_FDCWD, file.c_str(), &how, sizeof how)));
  if (struct stat status{};
      opened && (::fstat(opened.get(), &status) != 0 || !S_ISREG(status.st_mode))) {
    opened.reset();
    errno = S_ISDIR(status.st_mode) ? EISDIR : EINVAL;
  }
  return opened;
}

Error unreadable_database(const fs::path& file, int number) {
  switch (number) {
    case ENOENT: return database_refusal(file, "does not exist: check the spelling");
    case EACCES:
      return database_refusal(
          file,
          "may not be read by the user who runs Hearth: stop that server, copy "
          "the folder of this file to a place of your own, and choose the copy");
    case ELOOP: return database_refusal(file, "is a symbolic link: choose the file itself");
    case EINVAL:
    case EISDIR: return database_refusal(file, no_server_database);
    default:
      return database_refusal(file, "cannot be read: " + std::generic_category().message(number));
  }
}

std::string first_bytes(const UniqueFd& file, std::size_t count) {
  std::string bytes(count, '\0');
  bytes.resize(
      static_cast<std::size_t>(std::max<ssize_t>(::pread(file.get(), bytes.data(), count, 0), 0)));
  return bytes;
}

/// The database in one of its server's folders, or else `path`.
fs::path database_in(const fs::path& path) {
  if (open_plain(path) || errno != EISDIR) {
    return path;
  }
  const fs::path plex = "Plug-in Support/Databases";
  for (const auto& file :
       {path / plex_name, path / plex / plex_name, path / "jellyfin.db", path / "data/jellyfin.db",
        path / "data/data/jellyfin.db", path / "library.db",
        path / "Library/Application Support/Plex Media Server" / plex / plex_name}) {
    if (open_plain(file) || errno == EACCES) {
      return file;
    }
  }
  return path;
}

/// DatabaseCopy holds nameless copies, which vanish however this process ends.
class DatabaseCopy {
 public:
  explicit DatabaseCopy(fs::path scratch, std::function<bool()> stopped = {})
      : scratch_(std::move(scratch)), stopped_(std::move(stopped)) {}

  /// Copies `file` and then its write-ahead log. A running server changes the file only by moving
  /// pages there from the log, and the log keeps them until it begins anew with another header. So
  /// the copies are one committed state if that header has stayed.
  Result<void> add(const fs::path& file) {
    constexpr int attempts = 3;
    const auto count = copies_.size();
    for (int attempt = 0; attempt < attempts; ++attempt) {
      copies_.resize(count);
      const auto before = generation_of(file);
      HEARTH_TRY(copy(file));
      HEARTH_TRY(copy(file.native() + "-wal"));
      if (generation_of(file) == before) {
        return {};
      }
    }
    return database_refusal(file, "keeps changing: wait until its server is idle, or stop it");
  }

  /// Returns what the reader has written, or nothing if that is too much or too late. `mode` is
  /// the argument of `hearth-prober`.
  [[nodiscard]] Result<std::string> read(const char* mode) const {
    std::array<int, 2> ends{-1, -1};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
      return Error{ErrorCode::overloaded, "cannot start the reader of databases"};
    }
    const UniqueFd output(ends[0]);
    UniqueFd childs_end(ends[1]);
    sandbox::ChildStreams streams{.output = childs_end.get()};
    std::ranges::transform(copies_, std::back_inserter(streams.more), &UniqueFd::get);
    const auto child =
        sandbox::ChildProcess::spawn({companion_program("hearth-prober"), mode}, streams);
    HEARTH_TRY(child);  // The reader runs for as long as `child` exists.
    childs_end.reset();
    std::string text;
    std::vector<char> chunk(std::size_t{64} << 10U);
    while (!is_over() && text.size() <= 2 * database_export_bytes_max) {
      if (pollfd readable{output.get(), POLLIN, 0}; ::poll(&readable, 1, 1000) <= 0) {
        continue;
      }
      const auto count = ::read(output.get(), chunk.data(), chunk.size());
      if (count <= 0) {
        return text;
      }
      text.append(chunk.data(), static_cast<std::size_t>(count));
    }
    return std::string();
  }

 private:
  [[nodiscard]] bool is_over() const {
    return DatabaseClock::now() > deadline_ || (stopped_ && stopped_());
  }

  /// The header of the log, or without one, when the file itself last changed.
  static std::string generation_of(const fs::path& file) {
    constexpr std::size_t header_bytes = 32;
    const auto header = first_bytes(open_plain(file.native() + "-wal"), header_bytes);
    struct stat status {};
    ::fstat(open_plain(file).get(), &status);
    return header.empty() ? fmt::format("{} {}", status.st_mtim.tv_sec, status.st_mtim.tv_nsec)
                          : header;
  }

  /// A file that does not exist gives an empty copy.
  Result<void> copy(const fs::path& file) {
    const auto source = open_plain(file);
    if (!source && errno != ENOENT) {
      return unreadable_database(file, errno);
    }
    const auto size = source ? static_cast<std::uintmax_t>(::lseek(source.get(), 0, SEEK_END)) : 0;
    if (size > database_bytes_max) {
      return database_refusal(file, "is larger than 8 GiB: optimise the database at its server");
    }
    if (std::error_code unknown;
        fs::space(scratch_, unknown).available < size + scratch_reserve_bytes) {
      return Error{ErrorCode::disk_full,
                   fmt::format("a copy of the database needs {} MiB in {}: free some space",
                               (size + scratch_reserve_bytes) >> 20U, scratch_.native())};
    }
    auto name = (scratch_ / ".import-XXXXXX").native();
    const UniqueFd made(::mkostemp(name.data(), O_CLOEXEC));
    // The reader gets four descriptors from 3 on, and none of them may be in that range here.
    constexpr int descriptor_min = 7;
    const auto& target = copies_.emplace_back(
        made && ::unlink(name.c_str()) == 0 ? ::fcntl(made.get(), F_DUPFD_CLOEXEC, descriptor_min)
                                            : -1);
    ssize_t sent = target ? 1 : -1;
    constexpr std::size_t step_bytes = std::size_t{16} << 20U;
    for (off_t at = 0; sent > 0 && static_cast<std::uintmax_t>(at) < size;) {
      if (is_over()) {
        return database_refusal(file, "is not copied within five minutes: put it on a faster disk");
      }
      sent = ::sendfile(target.get(), source.get(), &at, step_bytes);
    }
    return sent >= 0 ? Result<void>() : file_error(errno, scratch_, "copy the database to");
  }

  fs::path scratch_;
  std::function<bool()> stopped_;
  DatabaseClock::time_point deadline_ = DatabaseClock::now() + database_patience;
  std::vector<UniqueFd> copies_;
};

}  // namespace

std::vector<fs::path> usual_databases(const fs::path& home) {
  const fs::path plex = fs::path("Library/Application Support/Plex Media Server") /
                        "Plug-in Support/Databases" / plex_name;
  const fs::path jellyfin = "data/jellyfin.db";
  std::vector<fs::path> found;
  for (const auto& [folder, inner] : std::initializer_list<std::pair<fs::path, fs::path>>{
           {"/var/lib/plexmediaserver", plex},
           {"/var/snap/plexmediaserver/common", plex},
           {"/var/lib/jellyfin", jellyfin},
           {home / ".local/share/jellyfin", jellyfin},
           {home / ".var/app/org.jellyfin.JellyfinServer/data/jellyfin", jellyfin}}) {
    std::error_code why;
    if (fs::exists(folder / inner, why) ||
        (why == std::errc::permission_denied && is_there(folder))) {
      found.push_back(folder / inner);
    }
  }
  return found;
}

bool may_be_database(const fs::path& path) {
  std::error_code unknown;
  // Opening a pipe, even to look at it, would take what its writer sends.
  return path.extension() == ".db" || fs::is_directory(path, unknown) ||
         (fs::is_regular_file(path, unknown) &&
          first_bytes(open_plain(fs::canonical(path, unknown)), sqlite_magic.size()) ==
              sqlite_magic);
}

Result<std::string> export_database(const fs::path& path, const fs::path& scratch) {
  const auto file = database_in(path);
  const auto opened = open_plain(file);
  if (!opened) {
    return unreadable_database(file, errno);
  }
  if (first_bytes(opened, sqlite_magic.size()) != sqlite_magic) {
    return database_refusal(file, no_server_database);
  }
  DatabaseCopy copy(scratch);
  HEARTH_TRY(copy.add(file));
  // Up to 10.10, Jellyfin has its users in one file and their history in another.
  if (const auto name = file.filename().native(); name.starts_with("library.db")) {
    HEARTH_TRY(copy.add(file.parent_path() / "jellyfin.db"));
  } else if (name == "jellyfin.db") {
    HEARTH_TRY(copy.add(file.parent_path() / "library.db"));
  }
  HEARTH_TRY_VALUE(text, copy.read("database"));
  if (text.starts_with('{') && input::check_json(text)) {
    return std::move(text);
  }
  constexpr std::size_t refusal_bytes_max = 300;
  const bool is_refusal = !text.empty() && !text.starts_with('{');
  return database_refusal(file, is_refusal
                                    ? shortened(text, refusal_bytes_max)
                                    : "could not be read within five minutes and 2 GiB of memory: "
                                      "choose one of that server's backups");
}

Result<AppleAssets> assets_of_apple_photos(const fs::path& file, const fs::path& scratch,
                                           const std::function<bool()>& stopped) {
  for (const auto& part : {file, fs::path(file.native() + "-wal")}) {
    if (open_plain(part)) {
      continue;
    }
    if (const int number = errno; number != ENOENT || part == file) {
      return database_refusal(
          part, fmt::format("cannot be opened ({}): copy the whole library, and let the user who "
                            "runs Hearth read it",
                            std::generic_category().message(number)));
    }
  }
  DatabaseCopy copy(scratch, stopped);
  const auto added = copy.add(file);
  const auto text = added ? copy.read("photos") : Result<std::string>(added.error());
  if (stopped()) {
    return Error{ErrorCode::stopping, "the scan was interrupted"};
  }
  HEARTH_TRY(text);
  if (text.value().empty()) {
    return Error{ErrorCode::timed_out, "hearth-prober gave no answer: scan again"};
  }
  const auto answer = input::json_or_null<nlohmann::json>(text.value());
  if (!answer.contains("hidden")) {
    return database_refusal(file,
                            "is damaged, or from a version of Photos that Hearth does not know: "
                            "copy the library again while Photos is closed, or export its photos");
  }
  AppleAssets assets;
  for (const auto& name : answer.at("hidden")) {
    if (name.is_string()) {
      assets.hidden.push_back(name.get<std::string>());
    }
  }
  if (const auto shown = answer.find("shown");
      shown != answer.end() && shown->is_number_unsigned()) {
    assets.shown = shown->get<std::uint64_t>();
  }
  return assets;
}

}  // namespace hearth::moving
