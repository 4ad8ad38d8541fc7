#include "nodes/home/scan/skip_rules.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/name_pattern.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <array>
#include <fnmatch.h>
#include <utility>

namespace hearth::home {

namespace {

// clang-format off
constexpr auto housekeeping_names = std::to_array<std::string_view>({
    // Synology, QNAP, Asustor, TerraMaster, Western Digital, Buffalo, Samba and others.
    "#recycle", "#snapshot", "@eadir", "@tmp", "@sharebin", "@sharesnap", "@synologydrive",
    "@recycle", "@recycle.bin", "@recently-snapshot", "@transcode", "@__thumb", "@thumbnail",
    ".streams", ".qsync", ".wdmc", ".wdphotos", ".webaxs", ".twonky", "trashbox", ".recycle",
    ".recycle.bin", ".recyclebin", ".recycle_bin", "network recycle bin", ".deleted",
    // Snapshots of ZFS, Btrfs, NetApp, CephFS and GlusterFS.
    ".zfs", ".snapshot", ".snapshots", "~snapshot", "@snapshots", ".snap", ".snaps", ".ckpt",
    // Windows.
    "$recycle.bin", "system volume information", "found.000", "thumbs.db", "desktop.ini",
    // macOS and Netatalk.
    ".appledouble", ".appledb", ".appledesktop", "__macosx", ".trashes", ".ds_store", ".fseventsd",
    ".spotlight-v100", ".temporaryitems", ".documentrevisions-v100", "backups.backupdb",
    "network trash folder", "temporary items",
    // Linux, Android and photo managers.
    ".trash", "lost+found", "lost.dir", ".thumbnails", ".thumbnail", ".thumbs", ".thumb", ".cache",
    ".sh_thumbnails", ".dtrash", ".picasaoriginals", ".actors", "extrathumbs",
    // The bins of Android's galleries, WhatsApp's statuses, and Plex's unfinished files.
    ".globaltrash", ".trashbin", ".dustbin", ".statuses", ".grab", ".inprogress",
    // Sync tools.
    ".stversions", ".stfolder", ".sync", ".dropbox.cache", ".git", ".svn", ".rsync-partial"});
constexpr auto housekeeping_prefixes = std::to_array<std::string_view>({
    "._", ".@", ".trash-", ".trashed-", ".pending-", "@gmt-", ".synology", ".syncthing.",
    ".fuse_hidden", ".tmp.drive", ".webaxs_"});
// clang-format on

std::string comparable_name(std::string_view text) {
  const auto name = display_name(text);
  return fold_case(name).value_or(name);
}

/// A part "**" matches any number of names. Only the last one is retried, which bounds the time.
bool matches_parts(const std::vector<std::string>& parts, const std::vector<std::string>& names) {
  std::size_t part = 0;
  std::size_t retry_part = 0;
  std::size_t retry_name = 0;
  for (std::size_t name = 0; name < names.size();) {
    if (part < parts.size() && parts[part] == "**") {
      retry_part = ++part;
      retry_name = name;
    } else if (part < parts.size() &&
               (parts[part] == names[name] ||
                ::fnmatch(parts[part].c_str(), names[name].c_str(), 0) == 0)) {
      ++part;
      ++name;
    } else if (retry_part != 0) {
      part = retry_part;
      name = ++retry_name;
    } else {
      return false;
    }
  }
  return part == parts.size();
}

}  // namespace

const ExclusionFile* exclusion_file_named(std::string_view name) {
  if (!name.starts_with('.')) {
    return nullptr;
  }
  if (name == ".hearthignore.txt") {  // Notepad adds ".txt" to the name, and Windows hides that.
    name = name.substr(0, name.rfind('.'));
  }
  const auto* found = std::ranges::find(exclusion_files, name, &ExclusionFile::name);
  return found == exclusion_files.end() ? nullptr : found;
}

bool is_hidden_name(std::string_view name) {
  static const NamePattern shown(R"(^\.(?:\.\.+[^.]|\d{1,3}[:_-]? |(?:folder|cover)\.\w+$))");
  return name.starts_with('.') && !shown.find(display_name(name));
}

bool is_takeout_bin(std::string_view name, bool in_takeout) {
  static const auto locked = split_at_any(
      fold_letters("locked folder,gesperrter ordner,dossier verrouillé,carpeta bloqueada,"
                   "cartella bloccata,vergrendelde map,pasta trancada,pasta bloqueada,"
                   "folder zablokowany,zablokowany folder,låst mapp,låst mappe,lukittu kansio,"
                   "uzamčená složka,zárolt mappa,kilitli klasör,"
                   "заблокированная папка,ロックされたフォルダ,"
                   "잠긴 폴더,已锁定的文件夹,已上鎖的資料夾"),
      ",");
  static const auto common = split_at_any(
      fold_letters("trash,bin,papierkorb,corbeille,papelera,paperera,cestino,prullenbak,lixeira,"
                   "lixo,kosz,papperskorg,papperskorgen,papirkurv,roskakori,koš,kuka,çöp kutusu,"
                   "корзина,кошик,ゴミ箱,휴지통,回收站,垃圾桶,"
                   "carpeta privada,cartella protetta,личная папка"),
      ",");
  const auto folded = fold_letters(name);
  return std::ranges::count(locked, folded) != 0 ||
         (in_takeout && std::ranges::count(common, folded) != 0);
}

bool is_housekeeping(std::string_view name) {
  // Only in capitals, because "Recycler" and "Recycled" are albums too.
  if (name == "RECYCLER" || name == "RECYCLED") {
    return true;
  }
  const auto lower = ascii_lower(name);
  return std::find(housekeeping_names.begin(), housekeeping_names.end(), lower) !=
             housekeeping_names.end() ||
         std::ranges::any_of(housekeeping_prefixes,
                             [&](auto prefix) { return lower.starts_with(prefix); }) ||
         lower.ends_with(".lrdata") || lower.ends_with(".trickplay");
}

bool is_wastebasket(std::string_view path, const std::vector<std::string>& subfolders) {
  return (path == "Trash" || path.ends_with("/Trash")) &&
         std::ranges::binary_search(subfolders, "files");
}

IgnoreRules::IgnoreRules(std::string_view content, std::string folder,
                         std::shared_ptr<const IgnoreRules> outer, PatternSyntax syntax)
    : folder_(std::move(folder)), outer_(std::move(outer)) {
  for (const auto& raw : split_at_any(decode_name_list(content), "\r\n")) {
    const auto line = trim(raw);
    is_blank_ = is_blank_ && line.empty();
    if (!line.empty() && line.front() != '#') {
      add(comparable_name(line), syntax);
    }
  }
}

void IgnoreRules::add(std::string line, PatternSyntax syntax) {
  const bool is_plex = syntax == PatternSyntax::plex;
  Pattern pattern;
  pattern.is_negated = !is_plex && line.starts_with('!');
  line.erase(0, pattern.is_negated ? 1 : 0);
  for (auto at = line.find('\\'); at != std::string::npos; at = line.find('\\', at + 1)) {
    if (std::string_view("#![]? ").find(line[at + 1]) == std::string_view::npos) {
      line[at] = '/';
    }
  }
  pattern.is_for_folders = line.ends_with('/');
  pattern.parts = split_at_any(line, "/");
  pattern.is_for_files = is_plex && line.find('/') == std::string::npos;
  if (is_plex ? pattern.is_for_files : pattern.parts.size() == 1 && !line.starts_with('/')) {
    pattern.parts.insert(pattern.parts.begin(), "**");
  }
  std::erase(pattern.parts, ".");
  patterns_.push_back(std::move(pattern));
}

void IgnoreRules::drop_catch_alls() {
  const auto is_wildcard = [](const std::string& part) {
    return part == "*" || part == "**" || part == "*.*";
  };
  if (std::ranges::none_of(patterns_, &Pattern::is_negated)) {
    std::erase_if(patterns_, [&](const Pattern& pattern) {
      const auto& parts = pattern.parts;
      return !pattern.is_for_folders && std::ranges::all_of(parts, is_wildcard) &&
             std::ssize(parts) - std::ranges::count(parts, "**") <= 1;
    });
  }
}

void IgnoreRules::move_above(std::string_view path) {
  way_down_ = split_at_any(comparable_name(path), "/");
  auto any_file = way_down_;
  any_file.emplace_back("\x01.\x01");  // Only wildcards match this name.
  std::erase_if(patterns_,
                [&](const Pattern& pattern) { return matches_parts(pattern.parts, any_file); });
}

bool IgnoreRules::ignores(std::string_view path, bool is_folder) const {
  auto names = split_at_any(path.substr(folder_.size()), "/");
  std::ranges::transform(names, names.begin(), comparable_name);
  names.insert(names.begin(), way_down_.begin(), way_down_.end());
  for (auto pattern = patterns_.rbegin(); pattern != patterns_.rend(); ++pattern) {
    const bool applies = is_folder ? !pattern->is_for_files : !pattern->is_for_folders;
    if (applies && matches_parts(pattern->parts, names)) {
      return !pattern->is_negated;
    }
  }
  return outer_ != nullptr && outer_->ignores(path, is_folder);
}

}  // namespace hearth::home
