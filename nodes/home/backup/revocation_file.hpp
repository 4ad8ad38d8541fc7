#pragma once
// A home keeps what it has taken away in the file `revocations`: in its data folder, and again in
// the user's state folder and the backup folder, from which an older data folder learns. See
// docs/dev/formats/backup.md.

#include "actors/home/revocation_port.hpp"
#include "messages/base/ids.hpp"
#include "nodes/home/backup/choice_limits.hpp"
#include "nodes/home/backup/home_files.hpp"

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

namespace hearth::backup {

inline constexpr const char* revocations_file = "revocations";
inline constexpr std::size_t revocations_bytes_max = std::size_t{16} << 20U;

/// RevocationFile is the content of one file `revocations`: the latest revocation of each subject,
/// and the limit of each choice. It holds no credential and no path, and applying it can only take
/// access away. Any of a home's files may be the newest for some subject, so `merge` all that can
/// be read before calling `narrow`.
struct RevocationFile {
  NodeId home = {};  ///< Zero in a file of release 0.10.
  home::Revocations entries = {};
  std::map<std::string, ChoiceLimit> choices = {};  ///< By their file.
  /// The `folder_since` of the record in the state folder that was written with this file, or zero.
  std::int64_t record = 0;
  bool is_paused = false;  ///< The data folder is a copy that waits for its owner.

  /// Whether this file, which is in `folder`, was written by the home `id`.
  [[nodiscard]] bool is_of(const NodeId& id, const std::filesystem::path& folder) const;
  /// Adds to the limit of a choice what its `text` gives beyond that, as given at `since_ms`.
  void admit(const std::string& file, const std::string& text, std::int64_t since_ms);
  /// Takes the entries and limits of `other`.
  home::MergedRevocations merge(const RevocationFile& other);
  /// Takes from a backup's `files` what the limits lack.
  void narrow(HomeFiles& files) const;
  [[nodiscard]] std::string text() const;
};

/// Both return nothing for a file that is missing or damaged.
[[nodiscard]] std::optional<RevocationFile> parse_revocations(BytesView bytes);
[[nodiscard]] std::optional<RevocationFile> read_revocations(const std::filesystem::path& folder);

/// The home's folder below the XDG state folder. Empty if there is none.
[[nodiscard]] std::filesystem::path record_folder(const NodeId& home);

enum class CopyState : std::uint8_t {
  complete,    ///< It is no copy, or the record outside has every revocation since it was made.
  paused,      ///< No record can tell what was revoked since.
  unrecorded,  ///< Likewise, but it comes from a release that kept no record, and paused nothing.
};

/// `outside` is the `record_folder` of the home in `data`.
[[nodiscard]] CopyState copy_state(const std::filesystem::path& data,
                                   const std::filesystem::path& outside);

/// What it means for the owner that `data` is a copy, as "cause: remedy". Empty if it is none, or
/// if this computer's record has all that was revoked since.
[[nodiscard]] std::string copy_warning(const std::filesystem::path& data);

}  // namespace hearth::backup
