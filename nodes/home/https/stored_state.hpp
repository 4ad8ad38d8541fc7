#pragma once
// What a home remembers about HTTPS across restarts. docs/dev/formats/https.md has the format.

#include "messages/base/result.hpp"
#include "messages/edge/renewal_schedule.hpp"
#include "nodes/home/https/https_status.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::https {

struct StoredState {
  /// What `hearth https on|off` said, and what the settings said at that time.
  struct Choice {
    bool is_enabled = false;
    bool setting = false;
    friend bool operator==(const Choice&, const Choice&) = default;
  };

  std::optional<Choice> choice = {};
  std::string url = {};     ///< At the edge, as the directories last told it.
  std::string issuer = {};  ///< The ACME directory that the stored certificate came from.
  WallTime obtained_at{};
  std::string failed_order = {};  ///< The name and settings that `retry` and `problem` are about.
  RetrySchedule retry = {};
  Problem problem = {};
  bool is_from_service = false;   ///< `issuer` was named by the service's operator.
  bool is_renewal_asked = false;  ///< By the owner, and not done yet.

  /// The owner's choice holds until the setting itself changes.
  [[nodiscard]] bool is_enabled(bool setting) const {
    return choice && choice->setting == setting ? choice->is_enabled : setting;
  }

  friend bool operator==(const StoredState&, const StoredState&) = default;
};

[[nodiscard]] std::string encode_state(const StoredState& state);
/// Errors: `value_invalid`, `format_newer`.
[[nodiscard]] Result<StoredState> decode_state(std::string_view text);

/// Both use the file state.json in `folder`. A missing file is the empty state.
[[nodiscard]] Result<StoredState> load_state(const std::filesystem::path& folder);
[[nodiscard]] Result<void> save_state(const std::filesystem::path& folder,
                                      const StoredState& state);

}  // namespace hearth::https
