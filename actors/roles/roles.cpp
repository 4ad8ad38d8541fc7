#include "actors/roles/roles.hpp"

#include "actors/client/client_machine.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/relay/relay_machine.hpp"
#include "actors/roles/home_role.hpp"
#include "actors/roles/relay_role.hpp"
#include "messages/home/list_messages.hpp"

#include <memory>
#include <utility>
#include <variant>

namespace hearth {

namespace {

template <class M>
NodeActor actor_of(std::shared_ptr<M> machine, MachineDoor<typename M::Command> door) {
  return node_actor<M>(std::move(machine), std::move(door.command), std::move(door.spawned));
}

home::HomeMachine::Config home_config(const Membership& member, HomeSettings settings) {
  home::HomeMachine::Config config;
  config.self = member.self;
  config.home_name = std::move(settings.name);
  config.media_folders = std::move(settings.media_folders);
  config.library = settings.library;
  config.offline_grace = settings.offline_grace;
  config.revocations = std::move(settings.revocations);
  config.region = member.region;
  config.nodes = member.nodes;
  return config;
}

bool is_browsing(MessageKind kind) {
  return kind == home::BrowseItems::kind || kind == home::SearchItems::kind ||
         kind == home::ShowItem::kind;
}

bool is_browsing(const Delivered& input) {
  const auto header = header_of(input.envelope);
  return header && is_browsing(header.value().kind);
}

bool is_browsing(const home::HomeExternal& input) {
  const auto* local = std::get_if<home::LocalQuestion>(&input);
  return local != nullptr && is_browsing(home::message_kind_of(*local->question));
}

/// WatchedHome shows every step of a home to a ReachabilityTracker, and reports what changes.
class WatchedHome : public home::HomeMachine {
 public:
  WatchedHome(const Config& config, const WallClock& clock, ReachabilityPort report,
              BrowsePort browsed)
      : HomeMachine(config, clock),
        tracker_(config.self.id),
        report_(std::move(report)),
        browsed_(std::move(browsed)) {}
  WatchedHome(const WatchedHome&) = delete;
  WatchedHome& operator=(const WatchedHome&) = delete;
  ~WatchedHome() { save_index(); }

  template <class Input>
  requires StepsOn<home::HomeMachine, Input>
  auto step(const Input& input, Instant now) {
    if constexpr (requires { is_browsing(input); }) {
      if (is_browsing(input)) {
        browsed_();
      }
    }
    tracker_.observe(input, now);
    auto effects = HomeMachine::step(input, now);
    const auto state = tracker_.assess(*this, effects, now);
    if (state != std::exchange(reported_, state)) {
      report_(state);
    }
    return effects;
  }

 private:
  home::ReachabilityTracker tracker_;
  ReachabilityPort report_;
  BrowsePort browsed_;
  home::Reachability reported_;
};

}  // namespace

NodeActor super_peer_actor(const Membership& member, const WallClock& clock,
                           MachineDoor<relay::RelayCommand> door,
                           const relay::RelayLimits& limits) {
  return actor_of(
      std::make_shared<relay::RelayMachine>(member.self.id, member.nodes, clock, limits),
      std::move(door));
}

NodeActor home_actor(const Membership& member, HomeSettings settings, const WallClock& clock,
                     MachineDoor<home::HomeCommand> door) {
  auto config = home_config(member, std::move(settings));
  return actor_of(std::make_shared<home::HomeMachine>(std::move(config), clock), std::move(door));
}

NodeActor watched_home_actor(const Membership& member, HomeSettings settings,
                             const WallClock& clock, MachineDoor<home::HomeCommand> door,
                             ReachabilityPort report, BrowsePort browsed) {
  return node_actor<WatchedHome>(
      std::make_shared<WatchedHome>(home_config(member, std::move(settings)), clock,
                                    std::move(report), std::move(browsed)),
      std::move(door.command), std::move(door.spawned));
}

NodeActor client_actor(const Membership& member, MachineDoor<client::UiAnswer> door) {
  client::ClientMachine::Config config;
  config.self = member.self.id;
  config.region = member.region;
  config.nodes = member.nodes;
  return actor_of(std::make_shared<client::ClientMachine>(std::move(config)), std::move(door));
}

}  // namespace hearth
