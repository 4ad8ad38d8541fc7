#include "sim/promises/share_record.hpp"

#include <range/v3/algorithm/find.hpp>

#include <algorithm>
#include <fmt/format.h>

namespace hearth::sim {

namespace {

template <class Wish>
const Wish* wished(const client::AccountCommand& command) {
  const auto* wish = std::get_if<client::Wish>(&command.request);
  return wish == nullptr ? nullptr : std::get_if<Wish>(wish);
}

}  // namespace

void ShareRecord::sent(const NodeId& founder, const client::AccountCommand& command, Instant at) {
  if (const auto* grant = wished<client::GrantShare>(command)) {
    kept_.push_back({0, founder, grant->share, at, {}, {}, {}});
  } else if (const auto* revoke = wished<client::RevokeShare>(command)) {
    for (auto& kept : kept_) {
      if (kept.founder == founder && kept.number == revoke->share && !kept.revoke_sent_at) {
        kept.revoke_sent_at = at;
      }
    }
  }
  waiting_.emplace(command.id, Sent{founder, command, at});
}

void ShareRecord::answered(const client::AccountAnswer& answer, Instant at) {
  const auto found = waiting_.extract(answer.id);
  if (!found || !answer.answer) {
    return;
  }
  const auto& sent = found.mapped();
  const auto& reply = answer.answer.value();
  if (wished<client::CreateAccount>(sent.command) != nullptr) {
    if (const auto* appended = std::get_if<directory::EventAppended>(&reply)) {
      account_by_founder_[sent.founder] = appended->account;
    }
  } else if (wished<client::GrantShare>(sent.command) != nullptr) {
    granted(sent, reply, at);
  } else if (const auto* revoke = wished<client::RevokeShare>(sent.command)) {
    for (auto& kept : kept_) {
      if (kept.founder == sent.founder && kept.number == revoke->share) {
        kept.revoked_at = kept.revoked_at.value_or(at);
      }
    }
  } else if (const auto* listed = std::get_if<client::DevicesListed>(&reply)) {
    compare(sent, *listed);
  }
}

void ShareRecord::granted(const Sent& sent, const client::AccountReply& reply, Instant at) {
  const auto* appended = std::get_if<directory::EventAppended>(&reply);
  const auto& wanted = wished<client::GrantShare>(sent.command)->share;
  for (auto& kept : kept_) {
    if (appended != nullptr && kept.number == 0 && kept.founder == sent.founder &&
        kept.sent_at == sent.at && kept.granted == wanted) {
      kept.number = appended->number;
      kept.granted_at = at;
      return;
    }
  }
}

std::optional<AccountId> ShareRecord::account_of(const NodeId& founder) const {
  const auto found = account_by_founder_.find(founder);
  return found == account_by_founder_.end() ? std::nullopt : std::optional(found->second);
}

/// Of what was acknowledged before the list was asked for. The same share, wished again, has one
/// number.
void ShareRecord::compare(const Sent& sent, const client::DevicesListed& listed) {
  for (const auto& kept : kept_) {
    if (kept.founder != sent.founder || !kept.granted_at || *kept.granted_at >= sent.at) {
      continue;
    }
    const bool is_listed =
        ranges::find(listed.shares, kept.number, &directory::Share::number) != listed.shares.end();
    const bool is_revoked = kept.revoked_at && *kept.revoked_at < sent.at;
    const bool is_waited_for = kept.revoke_sent_at && !is_revoked;
    if (is_listed == is_revoked && !is_waited_for) {
      lost_ = fmt::format("share {} was {} and the list says otherwise", kept.number,
                          is_revoked ? "revoked" : "granted");
    }
  }
}

}  // namespace hearth::sim
