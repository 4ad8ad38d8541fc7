#include "actors/link/twin_arbiter.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>
#include <string>
#include <string_view>

namespace hearth::link {

namespace {

/// Closer start times count as equal, because ages are sent in whole seconds and arrive delayed.
constexpr std::chrono::seconds ages_differ_after{2};
/// If two processes with the same keys are both told to stop, the one with the lower `run` id
/// ignores that for this long. The other has stopped by then.
constexpr Millis told_in_vain_for{5000};
constexpr Millis word_forgotten_after{60'000};

/// Whether `one`'s process started first. In a near tie, the one with the lower `run` id wins.
bool is_elder(const LinkSession& one, const LinkSession& other) {
  const bool is_close = one.started < other.started + ages_differ_after &&
                        other.started < one.started + ages_differ_after;
  return is_close ? one.run < other.run : one.started < other.started;
}

/// Whether a peer in role `judge` may tell us to stop because another process has our keys. A
/// directory may tell any node, a super-peer only a home. Nobody may if our `run` id is 0, which
/// marks a process whose keys others may share.
bool may_judge(Role judge, const LinkSelf& self) {
  return self.run != 0 &&
         (judge == Role::directory || (judge == Role::super_peer && self.role == Role::home));
}

bool is_address(std::string_view text) {
  return text.size() <= limits::host_bytes_max &&
         std::all_of(text.begin(), text.end(), [](char each) {
           return (each >= '0' && each <= '9') || (each >= 'a' && each <= 'z') ||
                  (each >= 'A' && each <= 'Z') || each == '.' || each == ':' || each == '-' ||
                  each == '_';
         });
}

std::string way_out_of(Role role) {
  return role == Role::home
             ? "if this is a copy of its disk, give it keys of its own: remove the data folder "
               "here, start again, and pair it"
             : "stop one of the two; a copy of its data folder cannot run, a new " +
                   std::string(name_of(role)) + " is made with `hearth node init`";
}

/// Returns the peer's address for the message that stops its duplicate. It is empty unless the peer
/// is a server, so that stolen keys do not reveal where a home is.
std::string address_to_tell(const LinkSession& session, const seal::NodeList& nodes) {
  const auto* node = nodes.find(session.peer ? session.peer->node : session.waiting->node);
  if (node == nullptr) {
    return {};
  }
  return session.source.empty() && !node->control.empty() ? node->control.front().host
                                                          : session.source;
}

}  // namespace

LinkSession* TwinArbiter::hold(LinkSession& fresh, const PeerProven& proven, Instant now) {
  fresh.run = proven.run;
  fresh.started = now - proven.age;
  auto* old = sessions_.of_peer(proven.node);
  if (old == nullptr || fresh.via || old->run == 0 || fresh.run == 0 || old->run == fresh.run) {
    return nullptr;
  }
  fresh.waiting = proven;
  fresh.waits_since = now;
  old->heir = fresh.number;
  old->asked = old->sent;
  return old;
}

TwinArbiter::Verdict TwinArbiter::judge(LinkSession& old) {
  old.asked.reset();
  const auto* fresh = sessions_.find(old.heir);
  if (fresh == nullptr || !fresh->waiting) {
    return Verdict::none;
  }
  HEARTH_PROBE(true, "link: two processes run with the same keys");
  if (is_elder(*fresh, old)) {
    // `fresh`'s process started first, so `old`'s is told to stop. But if our handshake with
    // `fresh` predates `old`'s session, that process may have exited, so we only close `fresh`.
    return fresh->spoke < old.up_since ? Verdict::drop_fresh : Verdict::refuse_old;
  }
  old.heir = 0;
  return Verdict::refuse_fresh;
}

OutFrame TwinArbiter::refusal(const LinkSession& elder) const {
  const auto address = address_to_tell(elder, nodes_);
  return {{.kind = FrameKind::duplicate, .correlation = elder.run},
          {},
          Bytes(address.begin(), address.end())};
}

std::vector<std::uint64_t> TwinArbiter::overdue(Instant now) const {
  const auto has_waited = [&](const LinkSession& session) {
    return session.waiting && now - session.waits_since > limits_.twin_patience;
  };
  std::vector<std::uint64_t> gone;
  for (const auto number : sessions_.select_unproven(has_waited)) {
    const auto* old = sessions_.of_peer(sessions_.at(number).waiting->node);
    if (old != nullptr && old->heir == number) {
      gone.push_back(old->number);
    }
  }
  return gone;
}

/// Whether to ignore, for now, an order to stop as a duplicate of the process `elder`. Each server
/// measures ages itself, so two processes that started about `ages_differ_after` apart may both be
/// refused. The one with the lower `run` id then waits for the other to stop.
bool TwinArbiter::may_outlive(std::uint64_t elder, Instant now) {
  if (self_.run >= elder) {
    return false;
  }
  if (!twin_met_at_ || now - *twin_met_at_ > word_forgotten_after) {
    twin_met_at_ = now;
  }
  return now - *twin_met_at_ < told_in_vain_for;
}

std::optional<LinkOutput> TwinArbiter::on_duplicate(const PeerInfo& judge,
                                                    const FrameReceived& frame, Instant now) {
  const std::string address(frame.body.begin(), frame.body.end());
  if (!is_address(address)) {
    return Rejected{Rejection::malformed};
  }
  if (!may_judge(judge.role, self_)) {
    return Rejected{Rejection::not_allowed};
  }
  if (may_outlive(frame.header.correlation, now)) {
    HEARTH_PROBE(true, "link: a twin asks whether it is told to end by all");
    return std::nullopt;
  }
  const std::string role(name_of(self_.role));
  return IdentityTaken{{ErrorCode::duplicate_identity,
                        "another " + role + " runs with the keys of this one, " +
                            to_text(self_.identity.id) +
                            (address.empty() ? "" : ", at " + address) +
                            ", and was there first, says " + std::string(name_of(judge.role)) +
                            " " + to_text(judge.node) + ": " + way_out_of(self_.role)}};
}

}  // namespace hearth::link
