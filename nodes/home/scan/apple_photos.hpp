#pragma once
// The libraries of Apple Photos, iPhoto and Aperture. Only a library's database tells which of its
// originals are hidden or recently deleted.

#include "actors/library/catalogue/scan_ports.hpp"
#include "messages/base/result.hpp"
#include "nodes/home/scan/folder_watcher.hpp"
#include "nodes/home/scan/sidecars.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace hearth::home {

/// The caseless stems of the originals that a library hides, by their caseless folder in it. The
/// UUIDs of hidden assets stand under the empty folder.
using HiddenAssets = std::map<std::string, PathSet, std::less<>>;

/// ApplePlace is a folder of a library. The default lies in none, and hides nothing.
struct ApplePlace {
  std::shared_ptr<const HiddenAssets> assets = {};
  std::string folder = {};              ///< Its caseless path in the library.
  std::uint64_t missing_originals = 0;  ///< Only the library's own folder states them.

  /// The place of the folder at the relative `path` below this one.
  [[nodiscard]] ApplePlace below(std::string_view path) const;
  /// Whether `name` is a hidden original, a companion of one, or a folder without originals.
  [[nodiscard]] bool hides(std::string_view name, bool is_folder) const;
};

/// The cause and the remedy.
[[nodiscard]] std::string missing_originals_text(std::uint64_t count);

/// AppleLibraries reads the databases of the libraries in or around one media folder, and reads one
/// again only after it has changed. One thread uses it.
class AppleLibraries {
 public:
  /// The databases are copied to the folder `scratch`. `watcher` must outlive this.
  AppleLibraries(std::filesystem::path scratch, FolderWatcher& watcher,
                 std::function<bool()> stopped);

  /// Forgets the libraries that two walks in a row have not met.
  void begin_walk(const ScanScope& scope);
  /// The place of the folder `path`, if it is a library. With `may_lie_inside`, the library may
  /// also be a folder above it. The error tells the owner why the library has to be left out.
  [[nodiscard]] Result<ApplePlace> enter(const StartScan& order, const std::string& path,
                                         const FolderListing& listing, bool may_lie_inside);

 private:
  using Assets = Result<std::shared_ptr<const HiddenAssets>>;

  struct Reading {
    Assets assets = std::shared_ptr<const HiddenAssets>();
    std::uint64_t database_state = 0;  ///< Zero: it has to be read again.
    bool was_met = true;
    std::uint64_t shown = 0;  ///< As in `moving::AppleAssets`.
  };

  [[nodiscard]] Reading read(const std::filesystem::path& database) const;

  std::filesystem::path scratch_;
  FolderWatcher& watcher_;
  std::function<bool()> stopped_;
  std::map<std::string, Reading> readings_;  ///< By the path in the media folder.
};

}  // namespace hearth::home
