// HomeMachine: devices of other accounts, which see what is shared with them.

#include "actors/home/closing_page.hpp"
#include "actors/home/home_machine.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/identity.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

/// A device that its account revoked is cut within this time while a directory is in contact.
constexpr Millis guests_period{20'000};
constexpr Millis guests_first{500};
constexpr Millis guests_retry{5000};
constexpr Millis guests_pause_least{
    2000};  ///< A stranger who knocks must not keep directories busy.
constexpr Millis guests_budget{3000};
constexpr std::ptrdiff_t asked_at_once_max = 8;

}  // namespace

/// Shares come, go and expire; and a chain that nobody has told anything of for too long is good
/// for nothing.
void HomeMachine::review_guests(Instant now, HomeEffects& effects) {
  const auto time = time_.at(now);
  const auto shares = trust_.shares(time);
  for (const auto& [grantee, live] : shares) {
    if (followed_.try_emplace(grantee, Followed{now, now, {}, {}, 0}).second) {
      wake_within(guests_first, now, effects);
    }
  }
  for (auto& [grantee, followed] : followed_) {
    const auto found = shares.find(grantee);
    const bool is_live = found != shares.end() && now - followed.heard < config_.offline_grace &&
                         !unconfirmed_.contains(grantee);
    auto live = is_live ? found->second : std::vector<directory::Share>{};
    if (live != std::exchange(followed.shares, live)) {
      cut_guests(grantee, now, effects);
    }
  }
  std::erase_if(followed_, [&](const auto& entry) { return !shares.contains(entry.first); });
  trust(trust_.decide_to_forget(time), effects);
}

/// Streams outlive sessions: of those that go on, what is shared no longer ends.
void HomeMachine::cut_guests(const AccountId& grantee, Instant now, HomeEffects& effects) {
  for (const auto& device : trust_.devices_of(grantee)) {
    const auto id = seal::node_id_of(device.keys.signing);
    effects.commands.emplace_back(EndStreams{id, scope_of(id, now)});
  }
}

/// Ends the guests' streams of items that have left what is shared with them.
void HomeMachine::cut_moved(const std::vector<ItemId>& moved, Instant now,
                            HomeEffects& effects) const {
  for (const auto& [grantee, followed] : followed_) {
    for (const auto& device : trust_.devices_of(grantee)) {
      const auto id = seal::node_id_of(device.keys.signing);
      if (auto lost = library_.moved_out_of(scope_of(id, now), moved); !lost.empty()) {
        effects.commands.emplace_back(EndStreams{id, LibraryScope::all(), std::move(lost)});
      }
    }
  }
}

/// What is shared with the account of `client`, if that is a guest's device.
std::vector<FolderId> HomeMachine::folders_for(const NodeId& client, Instant now) const {
  std::vector<FolderId> folders;
  const auto guest = trust_.find_guest(client);
  const auto followed = guest ? followed_.find(guest->account) : followed_.end();
  if (followed == followed_.end()) {
    return folders;
  }
  const auto time = time_.at(now);
  for (const auto& share : followed->second.shares) {
    if (chain::is_live(share.granted, time)) {
      folders.push_back(share.granted.folder);
    }
  }
  return folders;
}

LibraryScope HomeMachine::scope_of(const NodeId& client, Instant now) const {
  if (!has_heard(now)) {
    return {};
  }
  return trust_.find(client) != nullptr ? LibraryScope::all()
                                        : library_.scope_of(folders_for(client, now));
}

// ---- their chains ----

/// The one that has been due for longest goes first, or a few could keep all others waiting.
void HomeMachine::ask_grantees(const NodeId& directory, Instant now, HomeEffects& effects) {
  const auto is_asked = [](const auto& entry) { return entry.second.token != 0; };
  const auto due = [&](const auto& entry) {
    return is_asked(entry) ? Instant::max() : entry.second.due;
  };
  for (auto under_way = std::ranges::count_if(followed_, is_asked); under_way < asked_at_once_max;
       ++under_way) {
    const auto next = std::ranges::min_element(followed_, {}, due);
    if (next == followed_.end() || now < due(*next)) {
      return;
    }
    auto& [grantee, followed] = *next;
    followed.asked = now;
    followed.directory = directory;
    followed.due = now + guests_period;
    followed.token = ++token_last_;
    effects.asks.push_back(
        {followed.token, directory, guests_budget, link::TrafficClass::command,
         pack(header_to(directory, "accounts"),
              directory::FetchChain{trust_.length_of(grantee), {}, {}, grantee})});
  }
}

/// True: it was the answer to a question about another account.
bool HomeMachine::take_grantee(const Answered& input, Instant now, HomeEffects& effects) {
  const auto found = std::find_if(followed_.begin(), followed_.end(), [&](const auto& entry) {
    return entry.second.token == input.token;
  });
  if (found == followed_.end()) {
    return false;
  }
  auto& [grantee, followed] = *found;
  followed.token = 0;
  followed.due = std::min(followed.due, now + guests_retry);
  const auto page = input.answer ? unpack<directory::ChainPage>(input.answer.value())
                                 : Result<directory::ChainPage>(input.answer.error());
  const auto fresh = page ? trust_.decide_on(grantee, page.value())
                          : Result<std::vector<TrustEvent>>(page.error());
  if (!fresh) {
    const bool is_closed = fresh.error().code == ErrorCode::account_closed;  // it has no devices
    HEARTH_PROBE(page.ok() && !is_closed, "home: a guest's account tells another history");
    followed.due = is_closed ? now + guests_period : followed.due;
    if (!page) {
      turn_from(followed.directory);
    } else if (tells_of_closing(page.value())) {
      unconfirmed_.add(grantee, effects.appends);
      drop_strangers(now, effects);
    }
    wake_within(guests_retry, now, effects);
    return true;
  }
  const bool is_behind = page.value().length < trust_.length_of(grantee);
  if (!is_behind) {
    followed.heard = now;
    followed.due = now + guests_period;
  }
  const auto length = page.value().length;
  const auto account = grantee;
  trust(fresh.value(), effects);
  if (!is_behind && length <= trust_.length_of(account)) {
    unconfirmed_.remove(account, effects.appends);
  }
  if (!fresh.value().empty() && length > trust_.length_of(account)) {
    followed.due = now;  // there is more
  }
  if (followed.due <= now || std::ssize(followed_) > asked_at_once_max) {
    ask_directory(now, effects);
  }
  drop_strangers(now, effects);
  return true;
}

/// The last question about each was answered, and a moment ago.
bool HomeMachine::are_guests_known(Instant now) const {
  return std::all_of(followed_.begin(), followed_.end(), [now](const auto& entry) {
    return entry.second.token == 0 && entry.second.due > now + guests_retry;
  });
}

/// A device of theirs may have been enrolled a moment ago.
void HomeMachine::hasten_grantees() {
  for (auto& [grantee, followed] : followed_) {
    followed.due = std::min(followed.due, followed.asked + guests_pause_least);
  }
}

}  // namespace hearth::home
