#include "actors/home/super_peer_choice.hpp"

#include "messages/base/probe.hpp"
#include "messages/link/frame.hpp"

#include <range/v3/algorithm/count_if.hpp>
#include <range/v3/algorithm/find.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

namespace hearth::home {
namespace {

constexpr Millis look_patience{3000};
/// How long clients get to move their tunnels before the home leaves a super-peer that drains.
constexpr Millis clients_move_within{2000};

bool contains(const std::vector<NodeId>& ids, const NodeId& id) {
  return ranges::find(ids, id) != ids.end();
}

bool is_anyone(const NodeId&) {
  return true;
}

}  // namespace

SuperPeerChoice::SuperPeerChoice(Neighbourhood around) : around_(std::move(around)) {
  choose_again();
}

std::vector<NodeId> SuperPeerChoice::chosen() const {
  std::vector<NodeId> chosen(candidates_.begin(),
                             candidates_.begin() + static_cast<std::ptrdiff_t>(chosen_));
  chosen.insert(chosen.end(), leaving_.begin(), leaving_.end());
  return chosen;
}

std::vector<NodeId> SuperPeerChoice::nearest_first() const {
  auto ids = chosen();
  std::stable_partition(ids.begin(), ids.end(), [this](const auto& id) {
    return !is_being_left(id) && around_.share_a_region(id, candidates_.front());
  });
  return ids;
}

std::size_t SuperPeerChoice::neighbour_rank() const {
  for (std::size_t rank = 1; rank < candidates_.size(); ++rank) {
    if (around_.share_a_region(candidates_[rank], candidates_.front())) {
      return rank;
    }
  }
  return 0;
}

bool SuperPeerChoice::is_chosen(const NodeId& id) const {
  return contains(chosen(), id);
}

/// That includes a stand-in that is no longer needed, so that its clients move before it goes.
bool SuperPeerChoice::is_being_left(const NodeId& id) const {
  const auto rank = static_cast<std::size_t>(ranges::find(candidates_, id) - candidates_.begin());
  return contains(leaving_, id) || (state_ == State::too_many && rank >= enough_ && rank < chosen_);
}

std::vector<NodeId> SuperPeerChoice::connected() const {
  if (only_) {
    return {*only_};
  }
  auto connected = chosen();
  for (const auto& id : looked_at_) {
    if (!contains(connected, id)) {
      connected.push_back(id);
    }
  }
  return connected;
}

/// Behind the best come those that the home is at: they may go when the best have been enough.
void SuperPeerChoice::choose_again() {
  const auto before = chosen();
  const std::vector<NodeId> own(
      before.begin(), before.begin() + static_cast<std::ptrdiff_t>(std::min(wanted, chosen_)));
  const auto is_own = [&own](const auto& id) { return contains(own, id); };
  candidates_ =
      around_.order([this](const auto& id) { return !closed_since_.contains(id); }, is_own);
  if (candidates_.empty()) {  // a closed one may have opened, and no other is left
    candidates_ = around_.order(is_anyone, is_own);
  }
  std::erase_if(leaving_,
                [this](const auto& id) { return contains(candidates_, id) || !around_.has(id); });
  const auto best = std::min(wanted, candidates_.size());
  const auto others = std::stable_partition(
      candidates_.begin() + static_cast<std::ptrdiff_t>(best), candidates_.end(),
      [&before](const auto& id) { return contains(before, id); });
  chosen_ = static_cast<std::size_t>(std::distance(candidates_.begin(), others));
  look_due_ = {};
}

void SuperPeerChoice::replace(std::vector<PlacedNode> places) {
  around_.replace(std::move(places));
  std::erase_if(closed_since_, [this](const auto& each) { return !around_.has(each.first); });
  std::erase_if(looked_since_, [this](const auto& each) { return !around_.has(each.first); });
  choose_again();
}

/// A crowded one would soon send it away again.
void SuperPeerChoice::met(const NodeId& id, Millis round_trip, std::uint16_t load, Instant now) {
  around_.met(id, round_trip, load);
  refusals_.erase(id);
  looked_since_.erase(id);
  std::erase(looked_at_, id);
  const auto others = candidates_.size() - (contains(candidates_, id) ? 1 : 0);
  if (load >= link::load_crowded && others >= wanted) {
    close(id, now);
  } else {
    choose_again();
  }
  if (!is_chosen(id) || is_being_left(id)) {
    return;
  }
  const auto since = std::exchange(cut_off_since_, std::nullopt);
  if (since && now - *since >= cut_off_least && load >= load_busy) {
    yield_to_others(id, now);
  }
}

void SuperPeerChoice::expect(const NodeId& id, Millis wait, Instant now) {
  if (is_chosen(id)) {
    refusals_.try_emplace(id, Refusals{now, now}).first->second.answer_due = now + wait + patience;
  }
}

bool SuperPeerChoice::expects_one(Instant now) const {
  return std::ranges::any_of(refusals_, [&](const auto& each) {
    const auto& [id, refusals] = each;
    return now < refusals.answer_due && now < refusals.first + expected_for && is_chosen(id) &&
           !is_being_left(id);
  });
}

/// Connected stand-ins stay for `calm`, because clients may be using them. So does one that was
/// lost: a client's ticket may name no other, and without directories it gets no new one.
void SuperPeerChoice::drop_unconnected(std::size_t enough, const Predicate& is_up) {
  const auto stays = [&](const NodeId& id) { return is_up(id) || contains(used_, id); };
  const auto begin = candidates_.begin();
  const auto end = std::stable_partition(begin + static_cast<std::ptrdiff_t>(enough),
                                         begin + static_cast<std::ptrdiff_t>(chosen_), stays);
  chosen_ = static_cast<std::size_t>(end - begin);
}

/// Of the stand-ins, only `met` stays.
void SuperPeerChoice::yield_to_others(const NodeId& met, Instant now) {
  chosen_ = std::min(wanted, candidates_.size());
  const auto first = candidates_.begin() + static_cast<std::ptrdiff_t>(chosen_);
  if (const auto stand_in = std::find(first, candidates_.end(), met);
      stand_in != candidates_.end()) {
    std::rotate(first, stand_in, std::next(stand_in));
    ++chosen_;
  }
  looked_at_.clear();
  only_ = met;
  returned_at_ = now;
}

void SuperPeerChoice::close(const NodeId& id, Instant now) {
  if (!around_.has(id)) {
    return;
  }
  if (contains(chosen(), id) && !contains(leaving_, id)) {
    leaving_.push_back(id);
  }
  closed_since_[id] = now;
  only_.reset();
  returned_at_.reset();
  around_.forget_load(id);
  choose_again();
}

void SuperPeerChoice::open(const NodeId& id) {
  if (closed_since_.erase(id) > 0) {
    choose_again();
  }
}

/// It may take homes again; else it says so once more.
void SuperPeerChoice::reopen(Instant now) {
  const auto closed = candidates_.size() < wanted ? closed_for_want : closed_for;
  if (std::erase_if(closed_since_, [&](const auto& each) { return now - each.second >= closed; }) >
      0) {
    choose_again();
  }
}

/// Who does not come up in time is tried again after ten minutes.
void SuperPeerChoice::look_around(Instant now) {
  if (now < look_due_) {
    return;
  }
  std::erase_if(looked_since_, [&](const auto& each) { return now - each.second >= closed_for; });
  looked_at_ = around_.unmet([&](const auto& id) {
    const auto since = looked_since_.find(id);
    const bool is_patient = since == looked_since_.end() || now - since->second < look_patience;
    return is_patient && !closed_since_.contains(id);
  });
  for (const auto& id : looked_at_) {
    looked_since_.try_emplace(id, now);
  }
  if (looked_at_.empty()) {
    look_due_ = looked_since_.empty() ? Instant::max() : now + closed_for;
  }
}

void SuperPeerChoice::enter(State state, std::size_t enough, Instant now) {
  if (state != state_ || enough < enough_) {
    state_ = state;
    since_ = now;
  }
  enough_ = enough;
}

void SuperPeerChoice::review_return(bool is_connected, Instant now) {
  cut_off_since_ = is_connected ? std::nullopt : std::optional(cut_off_since_.value_or(now));
  if (!returned_at_) {
    return;
  }
  const auto back_for = now - *returned_at_;
  if (only_ && (!is_connected || back_for >= yield_for || !is_chosen(*only_))) {
    only_.reset();
  }
  if (!is_connected || back_for >= returning_for) {
    returned_at_.reset();
  }
}

void SuperPeerChoice::review(const Predicate& is_up, const Predicate& is_attached, Instant now) {
  reopen(now);
  auto used = chosen();
  std::erase_if(used, [&](const auto& id) { return !is_attached(id) && !contains(used_, id); });
  used_ = std::move(used);
  std::erase_if(refusals_,
                [now](const auto& each) { return now > each.second.answer_due + expected_for; });
  if (!returned_at_) {
    look_around(now);
  }
  std::size_t up = 0;
  std::size_t enough = 0;
  while (enough < chosen_ && up < wanted) {
    up += is_up(candidates_[enough++]) ? 1 : 0;
  }
  review_return(up > 0, now);
  if (std::ranges::any_of(leaving_, is_up)) {
    cut_off_since_.reset();  // Clients still reach the home at a super-peer that it is leaving.
  }
  // While the primary is down, the candidate of this rank is needed too. Zero means that none is.
  const auto near = candidates_.empty() || is_up(candidates_.front()) ? 0 : neighbour_rank();
  enough = std::max(enough, std::min(std::max(wanted, near + 1), chosen_));
  if (up < std::min(wanted, candidates_.size()) || (near > 0 && near >= chosen_)) {
    enter(State::too_few, enough, now);
  } else {
    drop_unconnected(enough, is_up);
    enter(enough < chosen_ ? State::too_many : State::enough, enough, now);
  }
  const auto bearable = up == 0 ? patience_alone : patience;
  if (state_ == State::too_few && now - since_ >= bearable && chosen_ < candidates_.size() &&
      !returned_at_) {
    HEARTH_PROBE(true, "home: a further super-peer stands in");
    since_ = now;
    chosen_ += up == 0 || (up < wanted && !expects_one(now)) ? 1 : 0;
    if (near >= chosen_) {
      const auto neighbour = candidates_.begin() + static_cast<std::ptrdiff_t>(near);
      std::rotate(candidates_.begin() + static_cast<std::ptrdiff_t>(chosen_++), neighbour,
                  std::next(neighbour));
    }
  } else if (up == 0 && now - since_ >= patience && !closed_since_.empty()) {
    HEARTH_PROBE(true, "home: it tries a super-peer that had sent it away");
    closed_since_.clear();
    choose_again();
  } else if (state_ == State::too_many && now - since_ >= calm) {
    HEARTH_PROBE(true, "home: a stand-in among super-peers may go");
    chosen_ = enough;
  }
  const auto may_carry_clients = [&](const NodeId& id) {
    const auto closed = closed_since_.find(id);
    return is_attached(id) && closed != closed_since_.end() &&
           now - closed->second < clients_move_within;
  };
  if (std::none_of(leaving_.begin(), leaving_.end(), may_carry_clients)) {
    leave_closed(is_attached);
  }
}

/// Not before the home can be met elsewhere.
void SuperPeerChoice::leave_closed(const Predicate& is_attached) {
  const auto attached = static_cast<std::size_t>(
      ranges::count_if(candidates_.begin(),
                       candidates_.begin() + static_cast<std::ptrdiff_t>(chosen_), is_attached));
  if (!leaving_.empty() && attached >= std::min(wanted, candidates_.size())) {
    HEARTH_PROBE(true, "home: it leaves a super-peer that drains or is full");
    leaving_.clear();
  }
}

}  // namespace hearth::home
