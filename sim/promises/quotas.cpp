// P9: an account that has used up its quota gets no more tickets and no new streams, and no other
// account is refused for that reason.

#include "sim/promises/quotas.hpp"

#include "actors/directory/usage_book.hpp"
#include "messages/directory/group_map.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/ticket.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/group_copy.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace hearth::sim {

namespace {

/// A directory answers from rows that are at most 10 s old.
constexpr Millis quota_known_within{13'000};
/// A super-peer saves its counts every 4 s, and hears of the quota when it reports them every 30 s.
constexpr Millis quota_enforced_within{40'000};
constexpr Millis relays_reconnect_within{15'000};

std::uint64_t moved_for(const Household& household, const SimNode& super_peer) {
  std::uint64_t sum = 0;
  for (const auto& [parties, bytes] : super_peer.moved()) {
    if (std::ranges::count(household.homes, parties.second, &SimNode::host) != 0) {
      sum += bytes.to_client + bytes.to_home;
    }
  }
  return sum;
}

class Quotas final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P9"; }

  void playback_failed(PlaybackId playback, const Error& error) override {
    const auto& start = scene_.playing.at(playback).start;
    if (error.code == ErrorCode::quota_exceeded && !may_be_over_quota(scene_, start.home)) {
      violate(scene_.name_of(start.client), "is refused for a quota that is not used up");
    }
  }

  void node_died(const NodeId& node) override { stream_last_.erase(node); }

  void second_passed() override {
    if (scene_.world().limits().quota_bytes == 0 || scene_.tolerance == drill::Tolerance::beyond) {
      return;
    }
    for (const auto& node : scene_.world().nodes()) {
      if (node->spec().role == drill::Role::directory && watched_.insert(node->id()).second) {
        const auto look = [this, name = node->name()](const NodeId& to, const Envelope& answer) {
          judge_ticket(name, to, answer);
          return answer;
        };
        static_cast<void>(scene_.world().filters().add(node->id(), look));
      }
    }
    for (const auto& household : scene_.world().households()) {
      if (is_used_up(household)) {
        follow(household, used_up_.try_emplace(household.founder, scene_.now()).first->second);
      } else {
        used_up_.erase(household.founder);
      }
    }
  }

 private:
  struct Carrier {
    std::uint64_t moved = 0;  ///< When the quota was found to be used up.
    std::optional<Instant> moved_more_at;
  };
  struct UsedUp {
    explicit UsedUp(Instant at) : since(at) {}
    Instant since;
    std::map<std::string, Carrier> carriers;  ///< By the super-peer's host name.
  };

  bool is_used_up(const Household& household) {
    auto& world = scene_.world();
    const auto account = scene_.shares.account_of(household.founder);
    if (!account || scene_.is_closing_asked(household.founder)) {
      return false;
    }
    const auto map = directory::founding_map(world.groups());
    const auto copy = newest_copy(world, map.group_of(directory::bucket_of(account->view())));
    const auto usage = copy ? directory::UsageBook::read(*copy, *account)
                            : Result<directory::AccountUsage>(Error{});
    if (!usage || usage.value().quota || usage.value().months.empty()) {
      return false;
    }
    const auto& last = usage.value().months.back();
    const auto passed = std::chrono::duration_cast<Millis>(scene_.now().time_since_epoch());
    return last.month == directory::month_of(SimClock::beginning + passed) &&
           last.bytes.to_clients + last.bytes.to_homes > world.limits().quota_bytes;
  }

  /// A super-peer that has carried nothing since has had no reason to ask.
  void follow(const Household& household, UsedUp& used_up) {
    for (const auto& node : scene_.world().nodes()) {
      if (node->spec().role != drill::Role::super_peer) {
        continue;
      }
      const auto moved = moved_for(household, *node);
      const auto* host = node->member().nodes.find(node->id());
      if (host == nullptr || scene_.world().struck().contains(node.get())) {
        continue;
      }
      auto& carrier =
          used_up.carriers.try_emplace(host->data.front().host, Carrier{moved, {}}).first->second;
      if (!scene_.healed_at) {
        carrier = {moved, {}};
      } else if (moved > carrier.moved && !carrier.moved_more_at) {
        carrier.moved_more_at = std::max(scene_.now(), *scene_.healed_at + relays_reconnect_within);
      }
    }
    for (auto* home : household.homes) {
      if (home->up()) {
        judge_new_streams(*home, used_up);
      }
    }
  }

  void judge_new_streams(SimNode& home, UsedUp& used_up) {
    auto& last = stream_last_[home.id()];
    for (const auto& stream : home.home()->open_streams()) {
      const auto carrier = used_up.carriers.find(stream.super_peer);
      if (stream.number > last && carrier != used_up.carriers.end() &&
          carrier->second.moved_more_at &&
          scene_.now() > *carrier->second.moved_more_at + quota_enforced_within) {
        violate(home.name(), "is asked for a new stream long after its quota was used up");
      }
      last = std::max(last, stream.number);
    }
  }

  void judge_ticket(const std::string& directory, const NodeId& client, const Envelope& answer) {
    const auto header = header_of(answer);
    if (!header || header.value().kind != directory::TicketIssued::kind) {
      return;
    }
    const auto home =
        seal::peek_ticket(unpack<directory::TicketIssued>(answer).value().ticket).value().home;
    const auto found = used_up_.find(scene_.founder_of(home));
    if (found != used_up_.end() && scene_.now() > found->second.since + quota_known_within &&
        scene_.are_of_one_household(client, home) &&
        is_used_up(scene_.world().household_of(*scene_.world().find(home)))) {
      violate(directory, "issues a ticket for " + scene_.name_of(home) + " beyond its quota");
    }
  }

  std::map<NodeId, UsedUp> used_up_;             ///< By founder.
  std::map<NodeId, std::uint64_t> stream_last_;  ///< By home.
  std::set<NodeId> watched_;                     ///< Directories.
};

}  // namespace

bool may_be_over_quota(Scene& scene, const NodeId& home) {
  auto& world = scene.world();
  if (world.limits().quota_bytes == 0) {
    return false;
  }
  std::uint64_t moved = 0;
  for (const auto& node : world.nodes()) {
    moved += moved_for(world.household_of(*world.find(home)), *node);
  }
  return moved >= world.limits().quota_bytes;
}

std::unique_ptr<Checker> quota_checker(Scene& scene) {
  return std::make_unique<Quotas>(scene);
}

}  // namespace hearth::sim
