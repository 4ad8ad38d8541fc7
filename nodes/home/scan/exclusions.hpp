#pragma once

#include "nodes/home/scan/apple_photos.hpp"
#include "nodes/home/scan/media_file.hpp"
#include "nodes/home/scan/sidecars.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace hearth::home {

using ExclusionText = std::variant<std::string, OpenFailure>;

/// Reads the exclusion file at `path` in the media folder `root`. One of over 64 KiB is unreadable.
[[nodiscard]] ExclusionText read_exclusion_file(const std::string& root, const std::string& path,
                                                bool is_linked);

/// Exclusions are what the `exclusion_files` in a folder and above it say. Each program's files
/// count by themselves, so one cannot take back what another has hidden. They also know whether the
/// folder belongs to Apple Photos or to an export of Google Photos.
class Exclusions {
 public:
  using Read = std::function<ExclusionText(const std::string& path)>;

  /// Those from which the media folder `root` is entered. Jellyfin obeys the nearest `.ignore`
  /// above a library too. One in a user's home directory, or above it, does not count.
  [[nodiscard]] static Exclusions above(const std::string& root);

  /// Those of the folder `path`, which is the media folder or lies in the folder of these.
  /// Nothing: a file that may hide anything there cannot be read.
  [[nodiscard]] std::optional<Exclusions> enter(const std::string& path,
                                                const FolderListing& listing,
                                                const Read& read) const;

  /// Takes the result of `AppleLibraries::enter` for the folder.
  void enter_library(const ApplePlace& place) { apple_ = place.assets ? place : apple_; }

  /// Whether the folder is the bin or the locked folder of Google Takeout, or lies in one.
  [[nodiscard]] bool is_in_takeout_bin() const { return is_in_takeout_bin_; }
  /// Why nothing in the folder is read. Empty: it is read.
  [[nodiscard]] std::string_view reason_for_folder() const;
  /// Why `name` in the folder is hidden if it is of that kind. Empty: it is not.
  [[nodiscard]] std::string_view reason_for(const std::string& name, bool is_folder,
                                            Hides kind) const;

 private:
  struct OfProgram {
    std::shared_ptr<const IgnoreRules> rules;
    bool covers_folder = false;
  };

  [[nodiscard]] bool add(const ExclusionFile& file, const std::string& name, const Read& read);
  [[nodiscard]] bool matches(std::size_t program, const std::string& path, bool is_folder) const;

  std::string root_;
  std::string folder_;
  std::array<OfProgram, exclusion_files.size()> programs_;  ///< Beside `exclusion_files`.
  ApplePlace apple_;
  bool is_on_phone_ = false;
  bool is_takeout_ = false;  ///< The folder holds the albums of an export of Google Photos.
  bool is_in_takeout_bin_ = false;
};

}  // namespace hearth::home
