#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::outside {

/// ListenOrder says which of one person's waiting listens are sent next. A listen that fails by
/// itself goes behind the others. It is given up only if it fails again after another one has
/// arrived, because a server may be failing all of them.
class ListenOrder {
 public:
  /// What a failure says about the listens that were sent.
  enum class Blame : std::uint8_t { none, suspected, refused };
  enum class Step : std::uint8_t { go_on, pause, drop };

  ListenOrder() = default;
  explicit ListenOrder(std::set<std::string> names) : fresh_(std::move(names)) {}

  void add(const std::string& name);
  [[nodiscard]] std::size_t size() const { return fresh_.size() + doubted_.size(); }
  /// Returns one to `most` names, the oldest first. Precondition: some are waiting.
  [[nodiscard]] std::vector<std::string> next(std::size_t most) const;

  // These take what `next` has returned.

  void note_arrival(const std::vector<std::string>& names);
  /// With `drop`, the one name has left.
  [[nodiscard]] Step note_failure(const std::vector<std::string>& names, Blame blame);

 private:
  struct Doubt {
    std::uint64_t arrivals = 0;  ///< `arrivals_` at its last failure.
    unsigned strikes = 0;        ///< Its failures that followed the arrival of another.
  };

  std::set<std::string> fresh_;
  std::map<std::string, Doubt> doubted_;
  std::string last_doubted_;  ///< The doubted ones take turns.
  std::size_t singly_ = 0;    ///< So many are sent one by one, to find the one that fails a batch.
  std::uint64_t arrivals_ = 0;
};

}  // namespace hearth::outside
