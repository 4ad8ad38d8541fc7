#include "actors/relay/usage_outbox.hpp"

#include "messages/base/invariant.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_events.hpp"
#include "messages/relay/relay_messages.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::relay {

using directory::ReportUsage;
using directory::UsageBill;
using directory::UsageBytes;
using directory::UsageMonth;

namespace {

constexpr std::string_view bills_prefix = "u";

std::string key_of(const UsageBill& bill) {
  std::string key(bills_prefix);
  key.append(bill.account.bytes.begin(), bill.account.bytes.end());
  for (int shift = 24; shift >= 0; shift -= 8) {
    key += static_cast<char>(bill.month >> shift);
  }
  return key;
}

}  // namespace

Result<void> UsageOutbox::recover(const storage::LogReader& log, storage::StreamId stream) {
  const auto take = [this](std::string_view, BytesView row) -> Result<void> {
    const auto event = decode<RelayEvent>(row);
    const auto* bill = event ? std::get_if<UsageBill>(&event.value()) : nullptr;
    if (bill == nullptr) {
      return Error{ErrorCode::log_corrupt, "row of a bill cannot be read"};
    }
    HEARTH_PROBE(true, "relay: a bill outlives its process");
    bills_[{bill->account, bill->month}].bill = *bill;
    return {};
  };
  auto read = log.rows(stream, bills_prefix, take);
  for (auto& [key, open] : bills_) {
    open.wait_ends = Instant::min();  // Nobody knows how long it has waited.
  }
  return read;
}

void UsageOutbox::Open::note_growth(Instant now) {
  if (std::exchange(seen, bill.bytes) != bill.bytes) {
    grew_at = now;
    wait_ends = wait_ends.value_or(now + wait_max);
  }
}

/// Waiting saves nothing once a bill has stopped growing: it costs one write either way.
bool UsageOutbox::Open::may_wait(Instant now) const {
  const auto uncounted =
      (bill.bytes.to_clients - counted.to_clients) + (bill.bytes.to_homes - counted.to_homes);
  return !is_used_up && uncounted < limits::small_bill_bytes && now < grew_at + told_every &&
         wait_ends && now < *wait_ends;
}

void UsageOutbox::meter(const AccountId& account, const UsageBytes& bytes) {
  if (bytes == UsageBytes{}) {
    return;
  }
  metered_[account] += bytes;
}

void UsageOutbox::write(UsageMonth month, storage::Sequence next, storage::Append& append) {
  for (const auto& [account, bytes] : std::exchange(metered_, {})) {
    auto& bill = bills_[{account, month}].bill;
    if (bill.number == 0) {
      bill = {account, month, next + append.records.size(), {}};
    }
    bill.bytes += bytes;
    append.records.push_back(encode(RelayEvent(bill)));
    append.rows.push_back({key_of(bill), append.records.back()});
  }
  std::erase_if(bills_, [&](const auto& each) {
    const auto& open = each.second;
    const auto& bill = open.bill;
    const bool is_over = open.counted == bill.bytes && (!open.is_used_up || bill.month != month);
    if (is_over) {
      append.rows.push_back({key_of(bill), std::nullopt});
    }
    return is_over;
  });
}

/// A round begins when the one before it is over, so that nothing is under way twice. Whether an
/// account that has used up its quota may use more is asked in each.
std::vector<ReportUsage> UsageOutbox::due(Instant now, bool in_haste) {
  // Bills that wait must not take the room that an outage of the directories needs.
  const bool has_room_to_wait = !in_haste && 2 * bills_.size() <= bills_max_;
  const auto waits = [&](Open& open) {
    open.note_growth(now);
    return has_room_to_wait && open.may_wait(now);
  };
  const auto pause = in_haste || was_refused_ ? told_every_in_haste : told_every;
  if (waiting_.empty() && under_way_ == 0 && now >= round_began_ + pause) {
    for (auto& [key, open] : bills_) {
      const auto& known = waits(open) ? open.accepted : open.counted;
      if (known != open.bill.bytes || open.is_used_up) {
        waiting_.push_back(key);
      }
    }
    if (!waiting_.empty()) {
      round_began_ = now;
      was_refused_ = false;
    }
  }
  std::vector<ReportUsage> bills;
  for (; !waiting_.empty() && under_way_ < under_way_max; waiting_.pop_back()) {
    if (const auto found = bills_.find(waiting_.back()); found != bills_.end()) {
      ++under_way_;
      bills.push_back({found->second.bill, waits(found->second)});
    }
  }
  return bills;
}

bool UsageOutbox::answered(const ReportUsage& told, ErrorCode answer) {
  const bool is_taken = answer == ErrorCode::none || answer == ErrorCode::quota_exceeded ||
                        answer == ErrorCode::account_closed;  // Nobody is left to count it for.
  --under_way_;
  if (!is_taken) {
    HEARTH_PROBE(true, "relay: a bill is not taken");
    was_refused_ = true;
    return false;
  }
  const auto found = bills_.find({told.bill.account, told.bill.month});
  if (found == bills_.end() || found->second.bill.number != told.bill.number) {
    return true;
  }
  auto& open = found->second;
  // More counted bytes than the bill has would keep later ones from being billed.
  if (!HEARTH_INVARIANT(told.bill.bytes.to_clients <= open.bill.bytes.to_clients &&
                        told.bill.bytes.to_homes <= open.bill.bytes.to_homes)) {
    return false;
  }
  open.accepted = told.bill.bytes;
  open.is_used_up = answer == ErrorCode::quota_exceeded;
  if (!told.may_wait || answer != ErrorCode::none) {
    open.counted = told.bill.bytes;
    open.wait_ends.reset();
  }
  return true;
}

bool UsageOutbox::has_room_for(const AccountId& account, UsageMonth month) const {
  return bills_.size() < bills_max_ || bills_.contains({account, month});
}

bool UsageOutbox::has_used_up(const AccountId& account, UsageMonth month) const {
  const auto found = bills_.find({account, month});
  return found != bills_.end() && found->second.is_used_up;
}

void UsageOutbox::forget_used_up(const AccountId& account, UsageMonth month) {
  if (const auto found = bills_.find({account, month}); found != bills_.end()) {
    found->second.is_used_up = false;
  }
}

std::size_t UsageOutbox::open_bills() const {
  const auto is_open = [](const auto& each) {
    return each.second.counted != each.second.bill.bytes;
  };
  return metered_.size() +
         static_cast<std::size_t>(std::count_if(bills_.begin(), bills_.end(), is_open));
}

}  // namespace hearth::relay
