#pragma once

#include "actors/home/trust_machine.hpp"
#include "messages/home/access_messages.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::home {

/// GuestAccounts are the accounts that a home is shared with. It decides which shares each of them
/// may use now, and when the home asks a directory for its chain. An account has no shares while it
/// is unconfirmed, or once no directory has told its chain for the offline grace.
///
/// Whenever the shares may have changed, call `follow` and then `review` for each of `accounts`.
/// Ask about `next_due` and call `asked`, until none is due. Pass each answer's token to
/// `answered`, and then report a page that was of use with `heard` or `closed`. It is pure.
class GuestAccounts {
 public:
  /// A device that its account revoked is cut within this time while a directory is in contact.
  static constexpr Millis period{20'000};
  static constexpr Millis retry{5000};
  /// A stranger who knocks must not keep directories busy.
  static constexpr Millis pause_least{2000};
  static constexpr std::ptrdiff_t asked_at_once_max = 8;

  struct Question {
    AccountId account;
    NodeId directory;
  };

  explicit GuestAccounts(Millis offline_grace) : grace_(offline_grace) {}

  /// Returns true if `shares` name a new account, which is due at once.
  [[nodiscard]] bool follow(const TrustMachine::Shares& shares, Instant now);
  /// Returns true if the shares that `account` may use have changed. It is forgotten if `shares` do
  /// not name it.
  [[nodiscard]] bool review(const AccountId& account, const TrustMachine::Shares& shares,
                            bool is_confirmed, Instant now);
  [[nodiscard]] bool empty() const { return followed_.empty(); }
  [[nodiscard]] std::vector<AccountId> accounts() const;
  /// What `account` may see. See `chain::is_live` for `time`.
  [[nodiscard]] GivenFolders<FolderId> folders_of(const AccountId& account,
                                                  std::optional<WallTime> time) const;

  /// Returns nothing while `asked_at_once_max` questions are under way.
  [[nodiscard]] std::optional<AccountId> next_due(Instant now) const;
  void asked(const Question& question, std::uint64_t token, Instant now);
  /// Returns the question that has `token`, if any. It is repeated within `retry`.
  [[nodiscard]] std::optional<Question> answered(std::uint64_t token, Instant now);
  /// The directory knew as much of the chain as the home, or more.
  void heard(const AccountId& account, Instant now);
  /// The account was deleted, so it has no devices and there is no hurry.
  void closed(const AccountId& account, Instant now) { followed_.at(account).due = now + period; }
  void ask_at(const AccountId& account, Instant when) { followed_.at(account).due = when; }
  void ask_all_at(Instant when);
  /// Makes each due `pause_least` after its last question: a device may just have been enrolled.
  void hasten();

  /// After an answer about `account`: it is due again, or others may be waiting for their turn.
  [[nodiscard]] bool has_more_to_ask(const AccountId& account, Instant now) const;
  /// The last question about each was answered, and a moment ago.
  [[nodiscard]] bool are_known(Instant now) const;
  /// Whether the last question about any account went to `directory`.
  [[nodiscard]] bool rely_on(const NodeId& directory) const;

 private:
  struct Followed {
    Instant due{};
    Instant heard{};  ///< When a directory last told of its devices.
    Instant asked{};
    std::vector<directory::Share> shares = {};  ///< That its devices see.
    std::uint64_t token = 0;                    ///< Of the question under way; 0: none.
    NodeId directory = {};                      ///< That was asked last.
  };

  Millis grace_;
  std::map<AccountId, Followed> followed_;
};

}  // namespace hearth::home
