#pragma once

#include "actors/link/link_counters.hpp"
#include "actors/runtime/clock.hpp"
#include "messages/seal/node_list.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::sim {

/// ListVerifier checks node lists against the roots of a world. It remembers the last good one,
/// which thousands of nodes then share.
class ListVerifier {
 public:
  struct Signed {
    seal::SignedListBytes bytes;
    seal::NodeList list;
  };

  [[nodiscard]] Result<Signed> verify(const seal::SignedListBytes& signed_list);

  std::vector<SigningKey> roots;

 private:
  std::optional<Signed> last_;
};

/// ListKeeper keeps a simulated node on the newest node list. It stands in for the files and the
/// downloads of a process's `NodeListKeeper`; both decide by messages/seal/node_list_rules.hpp.
///
/// It outlives the node's processes. Call `load` at each start, then `poll` every second.
class ListKeeper {
 public:
  using Signed = ListVerifier::Signed;
  /// Returns the newest list that the servers of `known` hand out; empty if none answers.
  using Download = std::function<Bytes(const seal::NodeList& known)>;

  /// `verifier` and `clock` outlive the keeper.
  ListKeeper(ListVerifier& verifier, Role role, const WallClock& clock, Download download);

  /// Replaces the file that the operator maintains.
  void write_file(seal::SignedListBytes signed_list);
  /// Forgets what the node had stored in its data folder.
  void wipe();

  /// Errors: `identity_unknown`, `value_invalid`: the node must not start.
  [[nodiscard]] Result<void> load(const seal::Identity& self);
  /// Returns whether `current` has changed. Errors: `identity_unknown`: the file strikes the node.
  [[nodiscard]] Result<bool> poll(const link::LinkCounters& link, Instant now);

  [[nodiscard]] const Signed& current() const { return current_; }

 private:
  [[nodiscard]] Result<void> check_dates(const seal::NodeList& list) const;
  [[nodiscard]] Result<void> check_listed(const seal::NodeList& list) const;
  [[nodiscard]] Result<void> check_server();
  [[nodiscard]] Result<void> read_changed_file();
  void offer(const Bytes& signed_list);
  void download_if_cut_off(const link::LinkCounters& link, Instant now);

  ListVerifier& verifier_;
  Role role_;
  const WallClock& clock_;
  Download download_;
  seal::Identity self_;

  // What is on the node's disk.
  seal::SignedListBytes file_;
  std::optional<Signed> stored_;
  std::uint64_t serial_followed_ = 0;

  // What its process has in memory.
  Signed current_;
  bool has_file_changed_ = false;
  std::shared_ptr<const Bytes> from_link_;  ///< The last one that was looked at.
  seal::NodeListVersion struck_by_;         ///< The last list that omitted this node.
  Instant download_due_{};
  Millis download_pause_{0};
};

}  // namespace hearth::sim
