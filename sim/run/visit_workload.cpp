#include "sim/run/visit_workload.hpp"

#include "actors/visit/visit_policy.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace hearth::sim {

namespace {

constexpr Millis visit_step{250};
/// The policy takes a gap of more than 10 s for a suspend.
constexpr Millis shortest_suspend{10'001};
constexpr std::uint64_t steps_between_surveys = 8;
/// The gateway asks for its homes anew, and takes two refusals for a revocation.
constexpr Millis visit_hears_within{20'000};
/// The devices go on asking for so many steps after the end.
constexpr std::uint64_t steps_after_the_end = 12;

class SimVisit final : public std::enable_shared_from_this<SimVisit> {
 public:
  SimVisit(People& people, SimNode& client, SimNode& home, const client::HomeView& view)
      : people_(people),
        client_(client),
        home_(home),
        life_(client.lives()),
        began_(people.scene().now()),
        length_(people.random().chance(0.5) ? people.random().between(2000, 15'000) : 3'600'000),
        start_(moment()),
        observed_at_(start_.since_boot),
        shares_(view.shares),
        policy_(start_, length_, {network_.subnet, ""}, {view}) {
    for (auto left = people.random().between(1, 2); left > 0; --left) {
      chosen_.push_back(people.pick(people.shelf(home).folders()));
    }
    std::erase_if(shares_, [this](const auto& share) { return has_expired(share, start_.wall); });
  }

  void step() {
    if (!client_.up() || client_.lives() != life_ ||
        (policy_.ended() && ++steps_ended_ > steps_after_the_end)) {
      return keep_visiting(people_);
    }
    observe();
    const std::string address = "192.168.1." + std::to_string(people_.random().between(2, 4));
    if (people_.random().chance(0.1)) {
      allow(address);
    } else if (people_.random().chance(0.01) && is_connected_ && !policy_.ended()) {
      let_a_crowd_knock();
    }
    knock(address);
    people_.later(visit_step, [self = shared_from_this()] { self->step(); });
  }

 private:
  struct LanDevice {
    std::string mac;  ///< The last that was seen at the address.
    bool is_allowed = false;
    bool has_knocked = false;
  };

  [[nodiscard]] visit::Moment moment() const {
    const auto passed =
        std::chrono::duration_cast<Millis>(people_.scene().now().time_since_epoch()) + slept_;
    return {passed, SimClock::beginning + passed + wall_set_by_};
  }
  [[nodiscard]] static bool has_expired(const directory::Share& share, WallTime time) {
    const auto expires_ms = share.granted.expires_ms;
    return expires_ms != 0 && time.time_since_epoch().count() >= expires_ms;
  }
  void forget_devices_without_mac() {
    std::erase_if(lan_, [](const auto& each) { return each.second.mac.empty(); });
  }

  void disconnect() {
    is_connected_ = false;
    forget_devices_without_mac();
    policy_.observe_network({});
  }

  /// Now and then the computer sleeps, or its wall clock is set.
  void observe_time() {
    auto& random = people_.random();
    slept_ += random.chance(0.01) ? shortest_suspend : Millis{0};
    if (random.chance(0.02)) {
      wall_set_by_ += random.chance(0.5) ? Millis{3000} : Millis{-3000};
    }
    const auto now = moment();
    if (now.since_boot - std::exchange(observed_at_, now.since_boot) >= shortest_suspend) {
      forget_devices_without_mac();
    }
    policy_.observe_time(now);
    const auto passed = std::max(now.since_boot - start_.since_boot, now.wall - start_.wall);
    const auto is_over = [&](const auto& share) {
      return has_expired(share, start_.wall + passed);
    };
    if (passed >= length_ || std::ranges::any_of(shares_, is_over)) {
      over_because_ = "its time is up, or that of a share";
    }
  }

  /// Now and then the interface is down, or the router's address cannot be read.
  void observe_network() {
    auto& random = people_.random();
    if (random.chance(0.05)) {
      return disconnect();
    }
    is_connected_ = true;
    const bool moves = length_ < std::chrono::minutes(1) && knows_router_ && random.chance(0.01);
    if (moves) {
      (random.chance(0.5) ? network_.subnet : network_.router_mac) += "0";
      over_because_ = "the computer is in another network";
    }
    const bool sees_router = moves || random.chance(0.9);
    knows_router_ = knows_router_ || sees_router;
    policy_.observe_network({network_.subnet, sees_router ? network_.router_mac : ""});
  }

  void observe() {
    auto& scene = people_.scene();
    observe_time();
    observe_network();
    policy_.observe_homes(Error{ErrorCode::timed_out, ""});
    if (policy_.ended() && over_because_.empty()) {
      scene.violate("P13", client_.name(), "ends a visit without a reason");
    }
    const auto refusal = scene.entitlements().of(client_.id(), home_.id()).refusal;
    if (!refusal.empty() && scene.now() > began_ + visit_hears_within) {
      over_because_ = refusal;
    }
    if (++steps_ % steps_between_surveys == 0) {
      client_.client()->ask(client::ShowHomes{}, [self = shared_from_this()](const auto& answer) {
        if (!answer) {
          return self->surveyed(answer.error());
        }
        self->surveyed(std::get<client::HomesView>(answer.value()));
      });
    }
  }

  void surveyed(const Result<client::HomesView>& view) {
    policy_.observe_homes(view);
    if (!view) {
      if (view.error().code == ErrorCode::not_allowed) {
        over_because_ = "the computer is revoked";
      }
      return;
    }
    const auto& homes = view.value().homes;
    const auto found = std::ranges::find(homes, home_.id(), &client::HomeView::home);
    const auto is_gone = [&found](const directory::Share& share) {
      return std::ranges::count(found->shares, share.number, &directory::Share::number) == 0;
    };
    if (found == homes.end() || std::ranges::any_of(shares_, is_gone)) {
      over_because_ = "a share was revoked";
    }
  }

  /// A device that has knocked is allowed by its name.
  void allow(const std::string& address) {
    const auto named = policy_.address_of("TV at " + address);
    const auto known = lan_.find(address);
    const bool has_knocked = known != lan_.end() && known->second.has_knocked;
    const auto by_part = policy_.address_of("TV");
    const auto knocked =
        std::ranges::count(lan_, true, [](const auto& each) { return each.second.has_knocked; });
    if ((named ? named.value() : "") != (has_knocked ? address : "") ||
        by_part.ok() != (knocked == 1) || !policy_.allow(address)) {
      people_.scene().violate("P13", client_.name(), "does not allow the device that is meant");
    }
    lan_[address].is_allowed = true;
  }

  /// It displaces the devices that wait, and none that is allowed. It leaves with the connection.
  void let_a_crowd_knock() {
    for (std::size_t each = 0; each < visit::devices_max; ++each) {
      static_cast<void>(policy_.admit({fmt::format("10.0.{}.{}", steps_, each)}));
    }
    std::erase_if(lan_, [](const auto& each) { return !each.second.is_allowed; });
    disconnect();
  }

  /// Now and then another device has the address, or its MAC address cannot be read.
  void knock(const std::string& address) {
    auto& device = lan_[address];
    std::string mac = device.mac.empty() ? "02:00" : device.mac;
    if (people_.random().chance(0.08)) {
      mac = people_.random().chance(0.5) ? "" : mac + "1";
    }
    const bool is_same = device.mac.empty() || mac == device.mac;
    const bool is_heard = is_connected_ && !policy_.ended();
    if (is_heard && (is_same || !mac.empty())) {
      device = {mac, device.is_allowed && is_same, true};
    }
    const bool is_due = is_heard && device.is_allowed && is_same;
    if (!policy_.admit({address, mac, "TV at " + address})) {
      if (is_due) {
        people_.scene().violate("P13", client_.name(), "refuses a device that is allowed");
      }
      return;
    }
    people_.record().count("requests in visits");
    if (!over_because_.empty()) {
      people_.scene().violate("P13", client_.name(), "goes on with a visit, but " + over_because_);
    } else if (!is_due) {
      people_.scene().violate("P13", client_.name(), "serves a device that nobody has allowed");
    }
    ask();
  }

  void ask() {
    const auto judge = [self = shared_from_this()](const auto& given) {
      const Portion chosen{false, {self->chosen_.begin(), self->chosen_.end()}};
      self->people_.expect_no_leak("a device in a visit",
                                   self->people_.shelf(self->home_).leak_in(given, chosen));
    };
    if (home_.up() && people_.random().chance(0.3)) {
      home_.home()->locate(people_.draw_stream_request(home_, chosen_), {},
                           [judge](const home::StreamLocated& located) {
                             if (located.header.error == 0) {
                               judge(located.source);
                             }
                           });
      return;
    }
    client_.client()->ask(client::AskHome{home_.id(), people_.draw_question(home_, chosen_)},
                          [judge](const Result<client::Answer>& answer) {
                            if (answer) {
                              judge(std::get<home::ItemsPage>(answer.value()));
                            }
                          });
  }

  People& people_;
  SimNode& client_;
  SimNode& home_;
  std::uint64_t life_;
  Instant began_;
  Millis length_;
  Millis slept_{0};
  Millis wall_set_by_{0};
  visit::Moment start_;
  Millis observed_at_;
  bool is_connected_ = true;
  bool knows_router_ = false;
  std::vector<directory::Share> shares_;  ///< That were live at its start.
  visit::Network network_{"192.168.1.0/24", "02:01"};
  visit::VisitPolicy policy_;
  std::vector<ItemId> chosen_;
  std::map<std::string, LanDevice> lan_;  ///< By address.
  std::string over_because_;
  std::uint64_t steps_ = 0;
  std::uint64_t steps_ended_ = 0;
};

void try_to_visit(People& people) {
  const auto pair = people.draw_pair(0.6);
  auto& client = *pair.first;
  auto& home = *pair.second;
  // The answer comes within three seconds, or never if the client dies.
  const auto has_begun = std::make_shared<bool>(false);
  people.later(Millis{4000}, [&people, has_begun] {
    if (!std::exchange(*has_begun, true)) {
      try_to_visit(people);
    }
  });
  if (!client.up() || people.shelf(home).folders().empty()) {
    return;
  }
  client.client()->ask(client::ShowHomes{}, [&people, &client, &home, has_begun](const auto& told) {
    const auto homes = told ? std::get<client::HomesView>(told.value()) : client::HomesView{};
    const auto view = std::ranges::find(homes.homes, home.id(), &client::HomeView::home);
    if (view != homes.homes.end() && !std::exchange(*has_begun, true)) {
      const auto visit = std::make_shared<SimVisit>(people, client, home, *view);
      people.later(visit_step, [visit] { visit->step(); });
    }
  });
}

}  // namespace

void keep_visiting(People& people) {
  people.later(visit_step, [&people] { try_to_visit(people); });
}

}  // namespace hearth::sim
