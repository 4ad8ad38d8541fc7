#pragma once

#include "actors/home/trust_machine.hpp"
#include "messages/home/access_messages.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::home {

/// GuestAccounts tracks the accounts that a home is shared with. It decides which shares each may
/// use now, and when to poll a directory for its signed history. An account has no shares while
/// that history may lack revocations, or once no directory has sent it for `offline_grace`.
///
/// Whenever the shares may have changed, call `follow` and then `review` for each of `accounts`.
/// Send a request for `next_due` and call `asked`, until none is due. Pass each answer's token to
/// `answered`, and then report a usable page with `heard` or `closed`.
class GuestAccounts {
 public:
  /// The polling interval. While directories answer, a guest's revoked device is cut off this soon.
  static constexpr Millis period{20'000};
  static constexpr Millis retry{5000};
  /// The least time between polls that unknown devices trigger, so they cannot flood directories.
  static constexpr Millis pause_least{2000};
  static constexpr std::ptrdiff_t asked_at_once_max = 8;

  struct Question {
    AccountId account;
    NodeId directory;
  };

  explicit GuestAccounts(Millis offline_grace) : grace_(offline_grace) {}

  /// Starts to track the accounts in `shares`. Returns true if one is new, and so due for a poll.
  [[nodiscard]] bool follow(const TrustMachine::Shares& shares, Instant now);
  /// Updates the shares that `account` may use, and returns true if they have changed. It gets none
  /// if its history may lack revocations (`!is_confirmed`), and is forgotten if `shares` omit it.
  [[nodiscard]] bool review(const AccountId& account, const TrustMachine::Shares& shares,
                            bool is_confirmed, Instant now);
  [[nodiscard]] bool empty() const { return followed_.empty(); }
  [[nodiscard]] std::vector<AccountId> accounts() const;
  /// The folders that `account` may see. Shares that have expired at `time` are left out.
  [[nodiscard]] GivenFolders<FolderId> folders_of(const AccountId& account,
                                                  std::optional<WallTime> time) const;

  /// The account to poll now. Nothing if none is due, or `asked_at_once_max` requests are pending.
  [[nodiscard]] std::optional<AccountId> next_due(Instant now) const;
  void asked(const Question& question, std::uint64_t token, Instant now);
  /// Ends and returns the pending poll with `token`, if any, and schedules the next within `retry`.
  [[nodiscard]] std::optional<Question> answered(std::uint64_t token, Instant now);
  /// Restarts `offline_grace`, the time for which the account's shares work without a directory.
  /// Call it when a directory's copy of the account's history is at least as long as the home's.
  void heard(const AccountId& account, Instant now);
  /// Puts off the next poll of a deleted account by a full `period`: it has no devices to revoke.
  void closed(const AccountId& account, Instant now) { followed_.at(account).due = now + period; }
  void ask_at(const AccountId& account, Instant when) { followed_.at(account).due = when; }
  void ask_all_at(Instant when);
  /// Brings each account's next poll forward to `pause_least` after its last poll. Call it when an
  /// unknown device connects, because a guest may just have enrolled that device.
  void hasten();

  /// Whether another poll may be due right after the answer about `account`: that account is due
  /// again, or the limit `asked_at_once_max` may have held other accounts back.
  [[nodiscard]] bool has_more_to_ask(const AccountId& account, Instant now) const;
  /// Whether all guest accounts are up to date: no poll is pending, failed or due within `retry`.
  [[nodiscard]] bool are_known(Instant now) const;
  /// Whether a directory has answered, for each guest account, a poll that began at `since` or
  /// later.
  [[nodiscard]] bool were_polled_since(Instant since) const;
  /// Whether the latest request for some guest account's history was sent to `directory`.
  [[nodiscard]] bool rely_on(const NodeId& directory) const;

 private:
  struct Followed {
    Instant due{};
    Instant heard{};  ///< When a directory last sent the account's history, or tracking began.
    Instant asked{};
    std::vector<directory::Share> shares = {};  ///< The shares that the account may use now.
    std::uint64_t token = 0;                    ///< The pending request's token, or 0.
    NodeId directory = {};                      ///< The directory that was asked last.
  };

  Millis grace_;
  std::map<AccountId, Followed> followed_;
};

}  // namespace hearth::home
