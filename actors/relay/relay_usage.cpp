// The part of the relay machine that is about bills: who pays for a stream, and that the account's
// group hears of it.

#include "actors/relay/relay_machine.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <utility>

namespace hearth::relay {

/// Who pays is what the home's certificate says.
Result<void> RelayMachine::check_quota(const Peer& home) const {
  if (usage_.has_used_up(home.account, this_month())) {
    HEARTH_PROBE(true, "relay: an account has used up its quota");
    return Error{ErrorCode::quota_exceeded, "the home's account has used up its quota"};
  }
  return {};
}

Result<void> RelayMachine::check_outbox(const Peer& home) const {
  if (!usage_.has_room_for(home.account, this_month())) {
    HEARTH_PROBE(true, "relay: no stream begins, as bills wait for directories");
    return Error{ErrorCode::overloaded, "too many bills wait for directories"};
  }
  return {};
}

/// A refuted clock dates no bill, because directories refuse one whose month is yet to come.
directory::UsageMonth RelayMachine::this_month() const {
  return billed_month_ && !clock_.trusted() ? *billed_month_ : directory::month_of(clock_.now());
}

void RelayMachine::charge(const PairMetered& metered) {
  if (const auto pair = pairs_.find(metered.pair); pair != pairs_.end()) {
    usage_.meter(pair->second.account, browsers_.charge(metered));
  }
}

void RelayMachine::write_bills(Effects& out) {
  storage::Append append;
  append.stream = stream;
  billed_month_ = this_month();
  usage_.write(*billed_month_, sequence_ + 1, append);
  if (append.rows.empty()) {
    return;
  }
  sequence_ += append.records.size();
  HEARTH_PROBE(sequence_ - snapshot_at_ >= limits_.snapshot_after, "relay: the log is trimmed");
  if (sequence_ - snapshot_at_ >= limits_.snapshot_after) {
    snapshot_into(append);
  }
  out.appends.push_back(std::move(append));
}

NodeId RelayMachine::choose_directory(const std::vector<NodeId>& directories,
                                      std::size_t failures) const {
  const auto place = std::ranges::count_if(admission_.nodes().nodes, [this](const auto& node) {
    return node.role == Role::super_peer && node.id() < self_;
  });
  return directories[(static_cast<std::size_t>(place) + failures) % directories.size()];
}

/// Any directory will do; one that does not take a bill is left for the next.
void RelayMachine::tell_bills(Instant now, Effects& out) {
  if (usage_.empty()) {
    return;
  }
  std::vector<NodeId> directories;
  for (const auto& directory : presence_.directories()) {
    if (peers_.contains(directory)) {
      directories.push_back(directory);
    }
  }
  if (directories.empty()) {
    return;
  }
  const auto to = choose_directory(directories, bills_refused_);
  for (const auto& report : usage_.due(now, draining_)) {
    ask(BillTold{report, to},
        {.to = to,
         .traffic = link::TrafficClass::bulk,
         .envelope = pack(header_to(to, "accounts"), report)},
        out);
  }
}

/// Its homes have certificates for up to a month more, and nobody pays for them.
void RelayMachine::end_account(const BillTold& told, Effects& out) {
  const auto& account = told.report.bill.account;
  HEARTH_PROBE(true, "relay: a home outlives its account");
  closed_[account] = {clock_.now() + limits::certificate_life, told.to};
  CutPairs cut;
  for (const auto& [pair, each] : pairs_) {
    if (each.account == account) {
      cut.pairs.push_back(pair);
    }
  }
  if (!cut.pairs.empty()) {
    out.commands.emplace_back(std::move(cut));
  }
  for (auto& [id, peer] : peers_) {
    if (peer.certified_until && peer.account == account) {
      detach(id, peer, out);
    }
  }
}

void RelayMachine::on(const BillTold& told, const Answered& answer, Instant now, Effects& out) {
  const auto code = answer.answer ? ErrorCode::none : answer.answer.error().code;
  if (code == ErrorCode::account_closed) {
    end_account(told, out);
  }
  bills_refused_ += usage_.answered(told.report, code) ? 0 : 1;
  tell_bills(now, out);
}

}  // namespace hearth::relay
