#pragma once
// The indexes of a flat apt repository. Source: Debian's "DebianRepository/Format".
// docs/dev/formats/packages.md lists the objects.

#include "messages/base/result.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::site {

inline constexpr std::string_view apt_prefix = "apt/";
inline constexpr const char* signed_release_file = "InRelease";
inline constexpr const char* public_key_file = "hearth.asc";
/// Tarballs are listed like packages of this name, in an index of their own that apt does not read.
inline constexpr const char* tarball_package = "hearth-tarball";
inline constexpr const char* tarball_index = "Tarballs";
inline constexpr std::size_t index_bytes_max = 4U << 20U;
inline constexpr std::size_t package_bytes_max = 256U << 20U;

/// A file that an index vouches for. The path is relative, and safe in a URL and in HTML.
struct IndexedFile {
  std::string path;
  std::uint64_t bytes = 0;
  std::string sha256;
  friend bool operator==(const IndexedFile&, const IndexedFile&) = default;

  [[nodiscard]] bool lists_packages() const { return path == "Packages" || path == tarball_index; }
  /// Where an index stays readable while a newer one takes its name.
  [[nodiscard]] std::string by_hash() const { return "by-hash/SHA256/" + sha256; }
};

/// Name, version and architecture are safe in HTML.
struct Package {
  std::string name;
  std::string version;
  std::string architecture;
  IndexedFile file;
  std::string stanza;  ///< Its whole paragraph, without the empty line that follows.
};

/// The SHA256 list of a Release or InRelease file. It checks no signature.
/// Errors: `message_malformed`.
[[nodiscard]] Result<std::vector<IndexedFile>> parse_release(std::string_view text);

/// Errors: `message_malformed`.
[[nodiscard]] Result<std::vector<Package>> parse_packages(std::string_view text);

/// The highest version of the package `hearth` for `architecture`, or null.
[[nodiscard]] const Package* newest_hearth(const std::vector<Package>& packages,
                                           std::string_view architecture);

}  // namespace hearth::site
