#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/invariant.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace hearth::edge {

/// A visitor of the edge's site has typed DOMAIN/NAME. The answer is one `NameFound`.
struct NameWanted {
  std::uint64_t visitor = 0;
  std::string name;
};

struct NameFound {
  std::uint64_t visitor = 0;
  std::optional<NodeId> home = {};  ///< Empty if no directory found a home that uses the name.
};

/// NameLookups merges directories' answers on which home the short URL DOMAIN/NAME leads to. All
/// are asked, so that one that is silent or has just restarted does not hide the home.
class NameLookups {
 public:
  static constexpr std::size_t questions_max = 512;

  [[nodiscard]] bool is_full() const { return visitors_.size() >= questions_max; }
  [[nodiscard]] bool has(std::uint64_t token) const { return visitors_.contains(token); }
  void asked(std::uint64_t token, std::uint64_t visitor) {
    visitors_.emplace(token, visitor);
    ++unanswered_[visitor];
  }

  /// Returns the visitor's result at the first answer that names a home, or else at the last
  /// answer. Any other answer returns nothing. Requires `has(token)`.
  [[nodiscard]] std::optional<NameFound> answered(std::uint64_t token,
                                                  const std::optional<NodeId>& home) {
    const auto visitor = visitors_.extract(token).mapped();
    const auto open = unanswered_.find(visitor);
    const bool decides = open != unanswered_.end() && (--open->second == 0 || home);
    if (decides) {
      unanswered_.erase(open);
    }
    HEARTH_INVARIANT(!visitors_.empty() || unanswered_.empty());
    return decides ? std::optional(NameFound{visitor, home}) : std::nullopt;
  }

 private:
  std::map<std::uint64_t, std::uint64_t> visitors_;  ///< Which browser asked, by request token.
  std::map<std::uint64_t, std::size_t> unanswered_;  ///< Pending request counts, by visitor id.
};

}  // namespace hearth::edge
