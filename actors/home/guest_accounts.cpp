#include "actors/home/guest_accounts.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

bool GuestAccounts::follow(const TrustMachine::Shares& shares, Instant now) {
  const auto before = followed_.size();
  for (const auto& [account, live] : shares) {
    followed_.try_emplace(account, Followed{now, now});
  }
  return followed_.size() > before;
}

bool GuestAccounts::review(const AccountId& account, const TrustMachine::Shares& shares,
                           bool is_confirmed, Instant now) {
  auto& followed = followed_.at(account);
  const auto found = shares.find(account);
  const bool is_live = found != shares.end() && now - followed.heard < grace_ && is_confirmed;
  const auto live = is_live ? found->second : std::vector<directory::Share>{};
  const bool has_changed = live != std::exchange(followed.shares, live);
  if (found == shares.end()) {
    followed_.erase(account);
  }
  return has_changed;
}

std::vector<AccountId> GuestAccounts::accounts() const {
  std::vector<AccountId> accounts;
  accounts.reserve(followed_.size());
  for (const auto& [account, followed] : followed_) {
    accounts.push_back(account);
  }
  return accounts;
}

GivenFolders<FolderId> GuestAccounts::folders_of(const AccountId& account,
                                                 std::optional<WallTime> time) const {
  GivenFolders<FolderId> given;
  if (const auto followed = followed_.find(account); followed != followed_.end()) {
    for (const auto& share : followed->second.shares) {
      if (!chain::is_live(share.granted, time)) {
        continue;
      }
      if (share.granted.folder.is_zero()) {
        given.is_everything = true;
      } else {
        given.some.push_back(share.granted.folder);
      }
    }
  }
  return given;
}

/// The longest overdue account goes first, so that a few accounts cannot starve the rest.
std::optional<AccountId> GuestAccounts::next_due(Instant now) const {
  const auto is_asked = [](const auto& entry) { return entry.second.token != 0; };
  const auto due = [&](const auto& entry) {
    return is_asked(entry) ? Instant::max() : entry.second.due;
  };
  const auto next = std::ranges::min_element(followed_, {}, due);
  if (next == followed_.end() || now < due(*next) ||
      std::ranges::count_if(followed_, is_asked) >= asked_at_once_max) {
    return std::nullopt;
  }
  return next->first;
}

void GuestAccounts::asked(const Question& question, std::uint64_t token, Instant now) {
  auto& followed = followed_.at(question.account);
  followed.asked = now;
  followed.directory = question.directory;
  followed.due = now + period;
  followed.token = token;
}

std::optional<GuestAccounts::Question> GuestAccounts::answered(std::uint64_t token, Instant now) {
  for (auto& [account, followed] : followed_) {
    if (followed.token == token) {
      followed.token = 0;
      followed.due = std::min(followed.due, now + retry);
      return Question{account, followed.directory};
    }
  }
  return std::nullopt;
}

void GuestAccounts::heard(const AccountId& account, Instant now) {
  followed_.at(account).heard = now;
  ask_at(account, now + period);
}

void GuestAccounts::ask_all_at(Instant when) {
  for (auto& [account, followed] : followed_) {
    followed.due = when;
  }
}

void GuestAccounts::hasten() {
  for (auto& [account, followed] : followed_) {
    followed.due = std::min(followed.due, followed.asked + pause_least);
  }
}

bool GuestAccounts::has_more_to_ask(const AccountId& account, Instant now) const {
  return followed_.at(account).due <= now || std::ssize(followed_) > asked_at_once_max;
}

bool GuestAccounts::are_known(Instant now) const {
  return std::ranges::all_of(followed_, [now](const auto& entry) {
    return entry.second.token == 0 && entry.second.due > now + retry;
  });
}

bool GuestAccounts::were_polled_since(Instant since) const {
  return std::ranges::all_of(followed_, [since](const auto& entry) {
    return entry.second.token == 0 && entry.second.asked >= since;
  });
}

bool GuestAccounts::rely_on(const NodeId& directory) const {
  return std::ranges::any_of(
      followed_, [&](const auto& entry) { return entry.second.directory == directory; });
}

}  // namespace hearth::home
