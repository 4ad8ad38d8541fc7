#include "actors/relay/browser_pairs.hpp"

#include <algorithm>

namespace hearth::relay {

std::vector<PairId> BrowserPairs::add(PairId pair, Opened opened) {
  std::vector<PairId> displaced;
  const auto home = homes_.find(opened.home);
  if (home != homes_.end() && home->second.strangers.size() >= limits_.strangers_per_home) {
    displaced.push_back(unlist(home->second.strangers.victim()));
  } else if (strangers_.size() >= limits_.strangers) {
    displaced.push_back(unlist(strangers_.victim()));
  }
  homes_[opened.home].strangers.add(pair, opened.source);
  strangers_.add(pair, opened.source);
  pairs_.emplace(pair, Pair{std::move(opened)});
  return displaced;
}

void BrowserPairs::dialled(PairId pair, Instant now) {
  if (const auto found = pairs_.find(pair); found != pairs_.end()) {
    found->second.new_until = now + first_request_time;
    found->second.used_until = now + unused_patience;
  }
}

BrowserPairs::Vouched BrowserPairs::vouch(PairId pair, const NodeId& home) {
  const auto found = pairs_.find(pair);
  if (found == pairs_.end() || found->second.opened.home != home || found->second.is_vouched) {
    return {};
  }
  auto& known = found->second;
  known.is_vouched = true;
  Vouched due{known.opened.account, std::exchange(known.unpaid, {}), {}};
  if (!known.is_over) {
    unlist(pair);
    auto& vouched = homes_[home].vouched;
    vouched.add(pair, known.opened.source);
    if (vouched.size() > limits_.vouched_per_home) {
      due.displaced.push_back(unlist(vouched.victim()));
    }
  }
  return due;
}

directory::UsageBytes BrowserPairs::charge(const PairMetered& metered) {
  const auto found = pairs_.find(metered.pair);
  if (found == pairs_.end() || found->second.is_vouched) {
    return {metered.to_client, metered.to_home};
  }
  auto& unpaid = found->second.unpaid;
  const auto waived = std::min(metered.to_client, stranger_bytes_free - unpaid.to_clients);
  unpaid.to_clients += waived;
  unpaid.to_homes += metered.to_home;
  return {metered.to_client - waived, 0};
}

void BrowserPairs::note_use(const PairMetered& metered, Instant now) {
  const auto found = pairs_.find(metered.pair);
  if (found != pairs_.end() && metered.to_client + metered.to_home >= use_bytes_min) {
    found->second.used_until = now + unused_patience;
  }
}

void BrowserPairs::end(PairId pair, Instant now) {
  const auto found = pairs_.find(pair);
  if (found == pairs_.end()) {
    return;
  }
  unlist(pair);
  released_.erase(pair);
  if (found->second.is_vouched) {
    pairs_.erase(found);
  } else {
    found->second.is_over = true;
    ended_.emplace_back(now, pair);
  }
  while (!ended_.empty() &&
         (ended_.size() > limits_.strangers || now - ended_.front().first > vouch_patience)) {
    pairs_.erase(ended_.front().second);
    ended_.pop_front();
  }
}

bool BrowserPairs::has_listeners(const NodeId& home) const {
  const auto found = homes_.find(home);
  return found != homes_.end() && found->second.vouched.size() > 0;
}

void BrowserPairs::abandon(const NodeId& node, bool spares_new) {
  for (const auto& [id, pair] : pairs_) {
    if (!pair.is_over && (pair.opened.home == node || pair.opened.edge == node)) {
      abandoned_.emplace(spares_new ? pair.new_until : Instant{}, id);
    }
  }
}

void BrowserPairs::release_home(const NodeId& home) {
  for (const auto& [id, pair] : pairs_) {
    if (!pair.is_over && pair.opened.home == home) {
      released_.insert(id);
    }
  }
}

std::vector<PairId> BrowserPairs::release_edge(const NodeId& edge, Instant now) {
  std::vector<PairId> released;
  for (const auto& [id, pair] : pairs_) {
    const bool is_new = pair.new_until == Instant{} || now < pair.new_until;
    if (!pair.is_over && pair.opened.edge == edge && !is_new && released_.insert(id).second) {
      released.push_back(id);
    }
  }
  return released;
}

std::vector<PairId> BrowserPairs::take_overdue(Instant now) {
  std::vector<PairId> overdue;
  for (const auto id : released_) {
    if (pairs_.at(id).used_until <= now) {
      overdue.push_back(id);
    }
  }
  for (const auto id : overdue) {
    released_.erase(id);
  }
  while (!abandoned_.empty() && abandoned_.begin()->first <= now) {
    overdue.push_back(abandoned_.extract(abandoned_.begin()).mapped());
  }
  return overdue;
}

PairId BrowserPairs::unlist(PairId pair) {
  strangers_.remove(pair);
  const auto home = homes_.find(pairs_.at(pair).opened.home);
  if (home != homes_.end()) {
    auto& [strangers, vouched] = home->second;
    strangers.remove(pair);
    vouched.remove(pair);
    if (strangers.size() + vouched.size() == 0) {
      homes_.erase(home);
    }
  }
  return pair;
}

}  // namespace hearth::relay
