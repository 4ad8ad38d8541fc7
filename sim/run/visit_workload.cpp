#include "sim/run/visit_workload.hpp"

#include "actors/visit/visit_policy.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace hearth::sim {

namespace {

constexpr Millis visit_step{250};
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
        shares_(view.shares),
        policy_(moment(), length_, network_, {view}) {
    for (auto left = people.random().between(1, 2); left > 0; --left) {
      chosen_.push_back(people.pick(people.shelf(home).folders()));
    }
    std::erase_if(shares_, [this](const auto& share) { return has_expired(share); });
  }

  void step() {
    if (!client_.up() || client_.lives() != life_ ||
        (policy_.ended() && ++steps_ended_ > steps_after_the_end)) {
      return keep_visiting(people_);
    }
    observe();
    const std::string address = "192.168.1." + std::to_string(people_.random().between(2, 4));
    if (people_.random().chance(0.1) && policy_.allow(address)) {
      lan_[address].is_allowed = true;
    }
    knock(address);
    people_.later(visit_step, [self = shared_from_this()] { self->step(); });
  }

 private:
  struct LanDevice {
    std::string mac;  ///< The last that was seen at the address.
    bool is_allowed = false;
  };

  [[nodiscard]] visit::Moment moment() const {
    const auto passed =
        std::chrono::duration_cast<Millis>(people_.scene().now().time_since_epoch());
    return {passed, SimClock::beginning + passed};
  }
  [[nodiscard]] bool has_expired(const directory::Share& share) const {
    const auto expires_ms = share.granted.expires_ms;
    return expires_ms != 0 && moment().wall.time_since_epoch().count() > expires_ms;
  }

  void observe() {
    auto& scene = people_.scene();
    policy_.observe_time(moment());
    if (scene.now() > began_ + length_ + Millis{1}) {
      over_because_ = "its time is up";
    }
    if (std::ranges::any_of(shares_, [this](const auto& share) { return has_expired(share); })) {
      over_because_ = "a share has expired";
    }
    if (length_ < std::chrono::minutes(1) && people_.random().chance(0.01)) {
      (people_.random().chance(0.5) ? network_.subnet : network_.router_mac) += "0";
      over_because_ = "the computer is in another network";
    }
    policy_.observe_network(network_);
    const auto refusal = scene.entitlements().of(client_.id(), home_.id()).refusal;
    if (!refusal.empty() && scene.now() > began_ + visit_hears_within) {
      over_because_ = refusal;
    }
    if (++steps_ % steps_between_surveys == 0) {
      client_.client()->ask(client::ShowHomes{}, [self = shared_from_this()](const auto& answer) {
        self->surveyed(answer
                           ? Result<client::HomesView>(std::get<client::HomesView>(answer.value()))
                           : Result<client::HomesView>(answer.error()));
      });
    }
  }

  void surveyed(const Result<client::HomesView>& view) {
    policy_.observe_homes(view);
    if (!view) {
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

  /// Now and then another device has the address, or its MAC address cannot be read.
  void knock(const std::string& address) {
    auto& device = lan_[address];
    std::string mac = device.mac.empty() ? "02:00" : device.mac;
    if (people_.random().chance(0.08)) {
      mac = people_.random().chance(0.5) ? "" : mac + "1";
    }
    const bool is_same = device.mac.empty() || mac == device.mac;
    if (!mac.empty()) {
      device = {mac, device.is_allowed && is_same};
    }
    if (!policy_.admit({address, mac})) {
      return;
    }
    people_.record().count("requests in visits");
    if (!over_because_.empty()) {
      people_.scene().violate("P13", client_.name(), "goes on with a visit, but " + over_because_);
    } else if (!device.is_allowed || !is_same) {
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
