#pragma once

#include "messages/home/access_commands.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/message.hpp"
#include "nodes/home/auth/guess_pacer.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::gateway {

/// What a home answered to a valid credential.
struct Verified {
  NodeId home;
  home::AccessShown shown;
};

/// CredentialCheck takes a stranger's credential to the home that issued it, at the pace that the
/// stranger's address has earned. It caches no verdict. Use it on the loop's thread, and destroy it
/// after the loop has stopped.
class CredentialCheck {
 public:
  /// `is_home`: `source` has a single home, which never changes. Both references outlive this.
  CredentialCheck(http::EventLoop& loop, media::MediaSource& source, bool is_home)
      : loop_(loop), source_(source), is_home_(is_home) {}

  /// Asks `command` for the sender of `request`. No command stands for a malformed
  /// credential. Errors: those of `AccessQuestion`, `too_many_attempts` in place of `login_needed`
  /// once the address has guessed too often, and `overloaded` while too many of its attempts wait.
  /// Dropping the task cancels no attempt, so a wrong guess also counts if its client has left.
  Task<Verified> ask(std::optional<home::AccessCommand> command, const http::Request& request);

 private:
  Task<Verified> verify(std::optional<home::AccessQuestion> question, std::string source);
  /// The homes that may have issued the credential. The last one is asked first.
  Task<std::vector<NodeId>> find_homes(const home::AccessQuestion& question);
  void remember(const home::GrantId& key);

  http::EventLoop& loop_;
  media::MediaSource& source_;
  bool is_home_;
  std::optional<NodeId> home_;
  GuessPacer pacer_;
  /// Digests of credentials that were valid once, and of who showed them. They skip the queue.
  std::set<home::GrantId> known_;
  std::deque<home::GrantId> known_order_;
};

}  // namespace hearth::gateway
