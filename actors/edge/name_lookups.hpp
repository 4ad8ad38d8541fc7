#pragma once

#include "messages/base/ids.hpp"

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
  std::optional<NodeId> home = {};  ///< Empty if the name is unknown or its use is turned off.
};

/// NameLookups gathers the directories' answers to lookups of DOMAIN/NAME. All directories are
/// asked, because only one that has a session with the home knows that it uses its account's name.
class NameLookups {
 public:
  static constexpr std::size_t questions_max = 512;

  [[nodiscard]] bool is_full() const { return visitors_.size() >= questions_max; }
  [[nodiscard]] bool has(std::uint64_t token) const { return visitors_.contains(token); }
  void asked(std::uint64_t token, std::uint64_t visitor) {
    visitors_.emplace(token, visitor);
    ++unanswered_[visitor];
  }

  /// Returns a result for the first answer with a home, or else the last. Requires `has(token)`.
  [[nodiscard]] std::optional<NameFound> answered(std::uint64_t token,
                                                  const std::optional<NodeId>& home) {
    const auto visitor = visitors_.extract(token).mapped();
    const auto open = unanswered_.find(visitor);
    if (open == unanswered_.end() || (--open->second > 0 && !home)) {
      return std::nullopt;
    }
    unanswered_.erase(open);
    return NameFound{visitor, home};
  }

 private:
  std::map<std::uint64_t, std::uint64_t> visitors_;  ///< By request token.
  std::map<std::uint64_t, std::size_t> unanswered_;  ///< By visitor.
};

}  // namespace hearth::edge
