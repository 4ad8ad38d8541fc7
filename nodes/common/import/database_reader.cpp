#include "nodes/common/import/database_reader.hpp"

#include "messages/base/limits.hpp"
#include "messages/home/item_details.hpp"
#include "nodes/common/import/database_export.hpp"
#include "nodes/common/import/embedded_files.hpp"
#include "nodes/common/import/playlist_parts.hpp"
#include "nodes/common/sandbox/sandbox.hpp"
#include "nodes/common/support/files/files.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <csignal>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <sqlite3.h>
#include <sys/prctl.h>
#include <unistd.h>

namespace hearth::moving {
namespace {

using Row = nlohmann::ordered_json;

/// The sandbox lets SQLite neither open nor lock a file. So its files are the inherited
/// descriptors: the database "3" is descriptor 3, and its "3-wal" is the next one.
struct InheritedFile {
  sqlite3_file base;
  int descriptor;
};

int descriptor_of(sqlite3_file* file) {
  return reinterpret_cast<InheritedFile*>(file)->descriptor;
}

int read_inherited(sqlite3_file* file, void* into, int count, sqlite3_int64 offset) {
  const auto wanted = static_cast<std::size_t>(count);
  std::fill_n(static_cast<char*>(into), wanted, '\0');  // SQLite relies on it after a short read.
  const auto got = ::pread(descriptor_of(file), into, wanted, offset);
  if (got < 0) {
    return SQLITE_IOERR_READ;
  }
  return got == count ? SQLITE_OK : SQLITE_IOERR_SHORT_READ;
}

int open_inherited(sqlite3_vfs* /*vfs*/, const char* name, sqlite3_file* file, int flags,
                   int* granted) {
  constexpr auto zero = [](auto...) { return 0; };
  constexpr auto refuse = [](auto...) { return SQLITE_READONLY; };
  static const sqlite3_io_methods methods = [&] {
    sqlite3_io_methods made{};
    made.iVersion = 1;
    made.xRead = read_inherited;
    made.xFileSize = [](sqlite3_file* opened, sqlite3_int64* size) {
      *size = ::lseek(descriptor_of(opened), 0, SEEK_END);
      return *size < 0 ? SQLITE_IOERR_FSTAT : SQLITE_OK;
    };
    made.xWrite = refuse;
    made.xTruncate = refuse;
    made.xFileControl = [](auto...) { return SQLITE_NOTFOUND; };
    made.xClose = made.xSectorSize = made.xDeviceCharacteristics = zero;
    made.xSync = made.xLock = made.xUnlock = zero;
    made.xCheckReservedLock = refuse;
    return made;
  }();
  file->pMethods = nullptr;
  if ((flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL)) == 0) {
    return SQLITE_CANTOPEN;
  }
  const int descriptor = *name - '0' + ((flags & SQLITE_OPEN_WAL) != 0 ? 1 : 0);
  *reinterpret_cast<InheritedFile*>(file) = {{&methods}, descriptor};
  if (granted != nullptr) {
    *granted = SQLITE_OPEN_READONLY;
  }
  return SQLITE_OK;
}

void use_inherited_files() {
  static sqlite3_vfs vfs = *sqlite3_vfs_find(nullptr);
  vfs.zName = "inherited";
  vfs.xOpen = open_inherited;
  vfs.xDelete = [](auto...) { return SQLITE_OK; };
  // No journal is there. A database's header tells SQLite to open its log.
  vfs.xAccess = [](sqlite3_vfs*, const char*, int, int* exists) { return *exists = 0; };
  vfs.xFullPathname = [](sqlite3_vfs*, const char* name, int size, char* full) {
    sqlite3_snprintf(size, full, "%s", name);
    return SQLITE_OK;
  };
  sqlite3_vfs_register(&vfs, 1);
}

/// Leaves out what is empty, zero or negative, and the ids.
Row members_of(sqlite3_stmt* row) {
  auto members = Row::object();
  for (int at = 0; at < sqlite3_column_count(row); ++at) {
    const std::string name = sqlite3_column_name(row, at);
    const int type = sqlite3_column_type(row, at);
    if (name == "id" || name == "user" || name == "child") {
      continue;
    }
    if (type == SQLITE_INTEGER && sqlite3_column_int64(row, at) > 0) {
      members[name] = name == "favourite" ? Row(true) : Row(sqlite3_column_int64(row, at));
    } else if (type == SQLITE_TEXT && sqlite3_column_bytes(row, at) > 0) {
      const std::string_view text = reinterpret_cast<const char*>(sqlite3_column_text(row, at));
      members[name] = text.substr(0, limits::path_bytes_max);
    }
  }
  return members;
}

/// ServerDatabase reads the copy of one server's database. After its first failure, it does
/// nothing.
class ServerDatabase {
 public:
  /// Returns the export, or the reason why there is none.
  std::string read() {
    open();
    const auto* server = has("metadata_item_settings") ? prepare_plex() : prepare_jellyfin();
    run(embedded_file("history.sql"));
    text_ = fmt::format(R"({{"server":"{}","users":[)", server);
    each(
        "SELECT id, iif(count(*) OVER (PARTITION BY name) = 1 AND name <> '', name, "
        "trim(printf('%s #%s', name, place))) AS name FROM old_users WHERE id IN "
        "(SELECT user FROM new_marks UNION SELECT user FROM old_playlists) ORDER BY place",
        nullptr, [this](sqlite3_stmt* user) { write_user(user); });
    if (text_.ends_with('[')) {
      fail("holds nobody's history or playlists");
    }
    return problem_.empty() ? std::move(text_) + "]}" : problem_;
  }

  /// Returns the UUIDs and the paths of the assets that Apple Photos hides or has recently deleted.
  /// It also counts the others. The tables are as the program osxphotos reads them.
  std::string read_apple_photos() {
    open();
    std::string query =
        "SELECT 'Masters/' || imagePath AS path FROM RKMaster WHERE uuid IN "
        "(SELECT masterUuid FROM RKVersion WHERE isHidden <> 0 OR isInTrash <> 0)";
    std::int64_t shown = 0;
    if (const auto* table = has("ZASSET") ? "ZASSET" : "ZGENERICASSET"; has(table)) {
      query = fmt::format(
          "SELECT ZUUID AS uuid, 'originals/' || ZDIRECTORY || '/' || ZFILENAME AS path FROM {} "
          "WHERE ZHIDDEN <> 0 OR ZTRASHEDSTATE <> 0",
          table);
      // The library's own originals lie in folders that are named by one digit.
      each(fmt::format("SELECT count(*) FROM {} WHERE ZHIDDEN = 0 AND ZTRASHEDSTATE = 0 AND "
                       "length(ZDIRECTORY) = 1",
                       table),
           nullptr, [&shown](sqlite3_stmt* row) { shown = sqlite3_column_int64(row, 0); });
    } else {
      need({"RKMaster", "RKVersion"});
    }
    text_ = fmt::format(R"({{"shown":{},"hidden":[)", shown);
    each(query, nullptr, [this](sqlite3_stmt* asset) {
      for (const auto& name : members_of(asset)) {
        write(name);
      }
    });
    return problem_.empty() ? std::move(text_) + "]}" : problem_;
  }

 private:
  void open() {
    sqlite3_open_v2("3", &db_, SQLITE_OPEN_READONLY, nullptr);
    // Plex sorts an index with a collation of its own. No query here depends on that order.
    sqlite3_create_collation(db_, "icu_root", SQLITE_UTF8, nullptr, [](auto...) { return 0; });
    // With an exclusive lock, SQLite keeps the index of the log in memory instead of a file.
    run("PRAGMA locking_mode = EXCLUSIVE; PRAGMA temp_store = MEMORY; PRAGMA trusted_schema = OFF");
  }

  void fail(std::string problem) {
    if (problem_.empty()) {
      problem_ = std::move(problem);
    }
  }

  void check(int code) {
    if (code == SQLITE_NOTADB) {
      fail(std::string(no_server_database));
    } else if (code == SQLITE_ERROR) {
      fail(fmt::format("is damaged, or from a version of its server that Hearth does not know ({})",
                       sqlite3_errmsg(db_)));
    } else if (code == SQLITE_NOMEM) {
      fail("needs more than 2 GiB of memory to be read");
    } else if (code != SQLITE_OK && code != SQLITE_DONE) {
      fail("is damaged: choose one of that server's backups");
    }
  }

  void run(std::string_view script) {
    if (problem_.empty()) {
      check(sqlite3_exec(db_, std::string(script).c_str(), nullptr, nullptr, nullptr));
    }
  }

  /// Calls `take` with each row of `query`, whose one parameter is `key`, if it has one.
  void each(const std::string& query, sqlite3_value* key,
            const std::function<void(sqlite3_stmt*)>& take) {
    sqlite3_stmt* rows = nullptr;
    int code = sqlite3_prepare_v2(db_, query.c_str(), -1, &rows, nullptr);
    if (code == SQLITE_OK && key != nullptr) {
      sqlite3_bind_value(rows, 1, key);
    }
    while (rows != nullptr && problem_.empty() && (code = sqlite3_step(rows)) == SQLITE_ROW) {
      take(rows);
    }
    check(code);
    sqlite3_finalize(rows);
  }

  /// Whether a file has `table`, which is then checked. A query would skip the rows that damage has
  /// cut off, and a check of the whole file would need Plex's own modules.
  bool has(const char* table) {
    bool is_there = false;
    for (const auto& file : files_) {
      const auto check_table = [&](sqlite3_stmt*) {
        is_there = true;
        each(fmt::format("PRAGMA {}.quick_check({})", file, table), nullptr, [this](auto* said) {
          check(members_of(said).value("quick_check", "") == "ok" ? SQLITE_OK : SQLITE_CORRUPT);
        });
      };
      each(fmt::format("SELECT 1 FROM {}.sqlite_master WHERE name = '{}'", file, table), nullptr,
           check_table);
    }
    return is_there;
  }

  void need(std::initializer_list<const char*> tables) {
    if (!std::ranges::all_of(tables, [this](const char* table) { return has(table); })) {
      fail(std::string(no_server_database));
    }
  }

  const char* prepare_plex() {
    need({"accounts", "metadata_items", "media_items", "media_parts", "metadata_item_accounts",
          "play_queue_generators"});
    run(embedded_file("plex.sql"));
    return "Plex";
  }

  const char* prepare_jellyfin() {
    if (!has("BaseItems")) {
      const bool is_half = has("TypedBaseItems") || has("Users");
      if (::lseek(partner_descriptor, 0, SEEK_END) > 0) {
        run(fmt::format("ATTACH '{}' AS partner", partner_descriptor));
        files_.emplace_back("partner");
      }
      if (is_half && !(has("TypedBaseItems") && has("Users"))) {
        fail("is one half of Jellyfin's data: put library.db and jellyfin.db into one folder");
      }
      need({"TypedBaseItems", "UserDatas"});
      run(embedded_file("jellyfin_library.sql"));
      files_.resize(1);  // A later jellyfin.db may lie beside a library.db. Only its users count.
    } else {
      need({"Users", "UserData"});
    }
    if (!has("LinkedChildren")) {
      run(embedded_file("jellyfin_links.sql"));
    }
    run(embedded_file("jellyfin.sql"));
    return "Jellyfin";
  }

  /// Appends an element to the list that is open. The text takes a tenth of a tree's memory.
  void write(const Row& element) {
    text_ += text_.ends_with('[') ? "" : ",";
    text_ += input::dump_json(element);
    if (text_.size() > database_export_bytes_max) {
      fail("holds more than 128 MiB of history, which is more than an import takes");
    }
  }

  /// Writes the object `head`, and leaves it open in a last member, the list `name`.
  void write_head(Row head, const char* name) {
    head[name] = Row::array();
    write(head);
    text_.resize(text_.size() - std::string_view("]}").size());
  }

  /// The first column of `row` is the item's id.
  Row item_with_versions(sqlite3_stmt* row) {
    auto item = members_of(row);
    if (item.value("kind", "") == "video") {
      each("SELECT * FROM new_versions WHERE id = ?", sqlite3_column_value(row, 0),
           [&item](sqlite3_stmt* version) { item["versions"].push_back(members_of(version)); });
    }
    return item;
  }

  void write_user(sqlite3_stmt* user) {
    auto* id = sqlite3_column_value(user, 0);
    write_head({{"name", members_of(user).value("name", "")}}, "marks");
    each("SELECT id, child, * FROM new_marks WHERE user = ?", id, [this](sqlite3_stmt* row) {
      auto mark = item_with_versions(row);
      // The home finds an album or a series by one of its files, whatever it is called there.
      if (auto* child = sqlite3_column_value(row, 1); sqlite3_value_type(child) != SQLITE_NULL) {
        each("SELECT * FROM new_items WHERE id = ? AND path NOT NULL", child, [&](auto* file) {
          mark[mark["collection"] == "album" ? "song" : "episode"] = members_of(file);
        });
      }
      write(mark);
    });
    text_ += R"(],"playlists":[)";
    std::map<std::string, std::size_t> namesakes;
    std::vector<std::string> left_out;
    each("SELECT id, name, comment FROM old_playlists WHERE user = ? ORDER BY id", id,
         [&](sqlite3_stmt* list) {
           const auto name = playlist_name(members_of(list).value("name", ""), 1);
           if (!write_playlist(list, name, namesakes[name])) {
             left_out.push_back(name);
           }
         });
    text_ += R"(],"notes":[)";
    for (const auto& name : left_out) {
      write(fmt::format(R"(The playlist "{}" is left out, because it is smart or empty.)", name));
    }
    each("SELECT count(*) FROM unread_marks WHERE user = ? GROUP BY user", id,
         [this](sqlite3_stmt* row) {
           write(fmt::format(
               "Marks that were not read, because the server lists no file for them: {}.",
               sqlite3_column_int64(row, 0)));
         });
    text_ += "]}";
  }

  /// Returns whether it has entries. `written` counts the playlists of this name, among them the
  /// further parts of one that is too long for a home.
  bool write_playlist(sqlite3_stmt* list, const std::string& name, std::size_t& written) {
    const auto comment =
        shortened(members_of(list).value("comment", ""), home::playlist_comment_bytes_max);
    std::size_t count = 0;
    each(
        "SELECT new_items.* FROM old_entries CROSS JOIN new_items ON new_items.id = item "
        "WHERE playlist = ? AND path NOT NULL ORDER BY place",
        sqlite3_column_value(list, 0), [&](sqlite3_stmt* entry) {
          if (count % home::playlist_items_max == 0) {
            text_ += count == 0 ? "" : "]}";
            write_head({{"name", playlist_name(name, ++written)}, {"comment", comment}}, "items");
          }
          ++count;
          write(item_with_versions(entry));
        });
    text_ += count == 0 ? "" : "]}";
    return count != 0;
  }

  /// The chosen file and its log come first.
  static constexpr int partner_descriptor = 5;

  sqlite3* db_ = nullptr;  ///< It is never closed, because that would try to write.
  std::vector<std::string> files_{"main"};
  std::string text_;
  std::string problem_;
};

}  // namespace

int run_database_reader(DatabaseOf program) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  use_inherited_files();
  if (!sandbox::confine({.memory_bytes_max = std::uint64_t{2} << 30U})) {
    return sandbox::exit_not_confined;
  }
  ServerDatabase database;
  const auto text = program == DatabaseOf::server ? database.read() : database.read_apple_photos();
  const BytesView bytes(reinterpret_cast<const std::uint8_t*>(text.data()), text.size());
  return write_all_bytes(STDOUT_FILENO, bytes) ? EXIT_SUCCESS : EXIT_FAILURE;
}

}  // namespace hearth::moving
