#include "actors/directory/account_sessions.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/probe.hpp"

#include <range/v3/algorithm/find_if.hpp>
#include <range/v3/algorithm/min_element.hpp>

#include <utility>

namespace hearth::directory {

namespace {

Millis unused_for(const AccountSession& session, WallTime now) {
  return now - WallTime(Millis(session.used_ms));
}

AccountSession* find_session(AccountPage& page, const SessionId& id, const NodeId& client) {
  const auto found = ranges::find_if(page.sessions, [&](const AccountSession& session) {
    return session.id == id && session.client == client;
  });
  return found == page.sessions.end() ? nullptr : &*found;
}

/// Else it is there for looking alone, and nothing is done twice where it goes.
bool has_commands(const AccountSession& session) {
  return !session.by_password || session.counter_last != 0;
}

/// What is still on its way to a session that is pushed out must not find it open again. Whoever
/// has the password can open many: those never keep a manager out, who may want to change it.
Result<void> make_room(AccountPage& page, WallTime now) {
  std::erase_if(page.sessions, [now](const AccountSession& session) {
    return unused_for(session, now) >= limits::session_life;
  });
  if (page.sessions.size() < limits::account_sessions_max) {
    return {};
  }
  const auto oldest = ranges::min_element(page.sessions, {}, [](const AccountSession& session) {
    return std::pair(has_commands(session), session.used_ms);
  });
  if (has_commands(*oldest) && unused_for(*oldest, now) < limits::request_budget_max) {
    return Error{ErrorCode::limit_reached, "too many sessions in a minute: try again later"};
  }
  HEARTH_PROBE(true, "directory: a session makes room for another");
  page.sessions.erase(oldest);
  return {};
}

}  // namespace

AccountSession* find_open_session(AccountPage& page, const SessionId& id, const NodeId& client,
                                  WallTime now) {
  auto* session = find_session(page, id, client);
  const bool is_open = session != nullptr && !session->ended &&
                       unused_for(*session, now) < life_of_session(session->by_password);
  return is_open ? session : nullptr;
}

Result<void> open_session(AccountPage& page, AccountSession wanted, WallTime now) {
  auto* known = find_session(page, wanted.id, wanted.client);
  if (known == nullptr) {
    if (auto room = make_room(page, now); !room) {
      return room;
    }
    known = &page.sessions.emplace_back(std::move(wanted));
  } else {
    known->by_password = wanted.by_password;  // and its commands stay done
    known->ended = false;
  }
  known->used_ms = now.time_since_epoch().count();
  return {};
}

Result<bool> was_done(const AccountSession& session, std::uint64_t counter) {
  if (counter > session.counter_last) {
    return false;
  }
  const auto back = session.counter_last - counter;
  if (counter == 0 || back >= limits::session_commands_max) {
    return Error{ErrorCode::request_too_old, "nobody knows any more whether this was done"};
  }
  return (session.done >> back & 1U) != 0;
}

void note_done(AccountSession& session, std::uint64_t counter, WallTime now) {
  if (counter > session.counter_last) {
    const auto ahead = counter - session.counter_last;
    session.done = ahead < limits::session_commands_max ? session.done << ahead : 0;
    session.counter_last = counter;
  }
  session.done |= 1U << (session.counter_last - counter);
  session.used_ms = now.time_since_epoch().count();
}

}  // namespace hearth::directory
