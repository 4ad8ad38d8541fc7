#include "sim/run/screen_workload.hpp"

#include "actors/access/screen_policy.hpp"
#include "messages/base/check.hpp"
#include "messages/home/access_commands.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {

namespace {

constexpr Millis screen_step{100};
constexpr std::uint64_t steps_between_checks = 15;
constexpr Millis streams_end_within{5000};
constexpr std::chrono::minutes code_lasts{10};
constexpr int screen_wrong_codes_max = 10;
constexpr int screens_max = 4;

using Via = home::Network;

class SimScreens final : public std::enable_shared_from_this<SimScreens> {
 public:
  SimScreens(People& people, SimNode& home)
      : people_(people), home_(home), life_(home.lives()), began_(now()) {}

  void sign_in() {
    const bool in_lan = people_.random().chance(0.3);
    const auto redeem = [this, in_lan](const Answer& invitation) {
      if (invitation) {
        manage({home::RedeemInvitation{invitation.value().id, invitation.value().secret, "Phone"},
                in_lan},
               [this](const Answer& login) { login_ = login ? login.value() : login_; });
      }
    };
    manage({home::CreateInvitation{}, in_lan}, redeem);
  }

  void step() {
    const bool is_over = revoked_at_ ? now() > *revoked_at_ + 2 * streams_end_within
                                     : login_.id.is_zero() && steps_ > steps_between_checks;
    if (!home_.up() || home_.lives() != life_ || is_over) {
      return keep_using_screens(people_);
    }
    policy_.expire(now(), wall());
    if (++steps_ % steps_between_checks == 0 && !login_.id.is_zero()) {
      check_login();
    }
    if (!login_.id.is_zero() && !people_.shelf(home_).media().empty()) {
      act();
    }
    people_.later(screen_step, [self = shared_from_this()] { self->step(); });
  }

 private:
  using Answer = Result<home::Grant>;
  struct Tv {
    home::ScreenKey id;
    std::string code;
    Via network = Via::outside;
    bool is_household = false;
    std::optional<Instant> ends_at = {};                        ///< Once it is approved.
    std::vector<std::pair<home::ScreenKey, ItemId>> urls = {};  ///< Only the last one is played.
  };

  [[nodiscard]] Instant now() const { return people_.scene().now(); }
  [[nodiscard]] WallTime wall() const {
    return SimClock::beginning + std::chrono::duration_cast<Millis>(now().time_since_epoch());
  }

  void manage(home::AccessQuestion question, const std::function<void(const Answer&)>& then) {
    question.nonce = people_.draw_id<home::ChangeId>();
    if (home_.up()) {
      const auto tell = [self = shared_from_this(), then](const auto& told) {
        then(told ? Answer(std::get<home::AccessShown>(told.value()).grants.at(0))
                  : Answer(told.error()));
      };
      home_.home()->ask(std::move(question), {}, tell);
    }
  }

  void check_login() {
    manage({home::CheckGrant{login_.id}}, [this](const Answer& held) {
      if (!held && held.error().code == ErrorCode::login_needed) {
        policy_.end_with(login_.id);
      }
    });
  }

  void act() {
    auto& random = people_.random();
    if (tvs_.empty() || random.chance(0.05)) {
      const auto& tv = tvs_.emplace_back(
          Tv{people_.draw_id<home::ScreenKey>(), std::to_string(tvs_.size()), draw_network()});
      HEARTH_CHECK(policy_.knock(tv.id, tv.code, tv.code, tv.network, now()).ok());
      if (policy_.knock({}, tv.code, "", Via::outside, now()) ||
          policy_.admit(tv.id, Via::home) != nullptr) {
        people_.scene().violate("P13", home_.name(), "gives a code twice, or admits who waits");
      }
      policy_.end_with(tv.id);  // No login has this id.
    }
    auto& tv = tvs_[tvs_.size() - 1 - random.below(std::min<std::size_t>(tvs_.size(), 3))];
    const auto what = random.below(100);
    if (what < 5 && !tv.ends_at) {
      adopt(tv);
    } else if (what < 15) {
      approve(tv);
    } else if (what < 35 && tv.ends_at) {
      policy_.play(tv.id, {tv.urls.emplace_back(people_.draw_id<home::ScreenKey>(), draw_media())});
    } else if (what == 35 && tv.ends_at) {
      policy_.end(tv.id);
      tv.ends_at = std::min(*tv.ends_at, now());
    } else if (what == 36 && !std::exchange(is_revoking_, true)) {
      manage({home::RevokeGrant{home::GrantKind::login, login_.id}},
             [this](const Answer& ended) { revoked_at_ = ended ? now() : revoked_at_; });
    } else if (what < 50 && tv.ends_at > now()) {
      give_order(tv);
    } else if (!tv.urls.empty()) {
      fetch(tv);
    }
  }

  [[nodiscard]] ItemId draw_media() { return people_.pick(people_.shelf(home_).media()); }

  [[nodiscard]] Via draw_network() {
    return people_.pick(std::vector{Via::outside, Via::vpn, Via::home, Via::home});
  }

  /// The phone's own login, or another of the owner, of a person or of a friend.
  [[nodiscard]] home::Grant draw_login() {
    const auto id = people_.draw_id<home::GrantId>();
    return people_.pick(std::vector<home::Grant>{
        login_, {.id = id}, {.id = id, .person = "Ben"}, {.id = id, .account = AccountId{{1}}}});
  }

  /// Somebody tries to make it the household's TV. `GrantWorkload` tries the grant of such a TV.
  void adopt(Tv& tv) {
    const auto login = draw_login();
    if (now() >= began_ + code_lasts || wrong_codes_ >= screen_wrong_codes_max) {
      return;
    }
    const bool may = login.account.is_zero() && login.person.empty() && tv.network == Via::home;
    const auto key = policy_.find_household_tv(tv.code, login, now());
    if (key.ok() != may) {
      people_.scene().violate(
          "P13", home_.name(),
          may ? "refuses the owner a TV in the home's network"
              : "adds a household's TV that is elsewhere, or not for the owner");
    }
    if (key) {
      const home::Grant grant{.id = people_.draw_id<home::GrantId>(),
                              .kind = home::GrantKind::screen,
                              .person = "Family"};
      tv.id = policy_.sign_in(key.value(), grant, now()).id;
      tv.is_household = true;
      tv.ends_at = now() + home::ScreenPolicy::absence_max;
    }
  }

  void give_order(Tv& tv) {
    const auto login = draw_login();
    const auto* screen = policy_.find(tv.id);
    const bool may = tv.is_household ? login.account.is_zero() : login.id == login_.id;
    if (screen != nullptr && screen->takes_orders_from(login) != may) {
      people_.scene().violate(
          "P13", home_.name(),
          may ? "keeps a screen from who may play on it" : "lets somebody else play on a screen");
    }
    policy_.renew(tv.id, now());
    if (tv.is_household) {
      tv.ends_at = now() + home::ScreenPolicy::absence_max;
    }
  }

  void approve(Tv& tv) {
    if (is_revoking_) {
      return;  // The home refuses the phone's request.
    }
    const Millis length(people_.random().chance(0.5) ? 3000 : 3'600'000);
    // The wall clock may be set in either direction, so the earlier of the two ends counts.
    const auto wall_gains = people_.random().chance(0.5) ? length : Millis{0};
    const home::Screen wanted{.login = login_,
                              .ends_at = wall() + 2 * length - wall_gains,
                              .deadline = now() + length + wall_gains};
    const auto is_on = [this](const Tv& each) {
      return each.ends_at > now() && !each.is_household;
    };
    const bool is_young = now() < began_ + code_lasts;
    const char* refusal = nullptr;
    if (is_young && wrong_codes_ >= screen_wrong_codes_max) {
      refusal = "too many codes were wrong";
    } else if (tv.ends_at) {
      refusal = "its code was used";
      ++wrong_codes_;
    } else if (login_.is_lan_only && tv.network == Via::outside) {
      refusal = "the login is for the LAN";
    } else if (is_young && std::ranges::count_if(tvs_, is_on) >= screens_max) {
      refusal = "the login has four";
    }
    if (!policy_.approve(tv.code, wanted, now())) {
      if (is_young && refusal == nullptr) {
        people_.scene().violate("P13", home_.name(), "refuses a screen's right code");
      }
      return;
    }
    if (refusal != nullptr) {
      people_.scene().violate("P13", home_.name(),
                              std::string("approves a screen, but ") + refusal);
    }
    tv.ends_at = now() + length;
  }

  void fetch(const Tv& tv) {
    auto& random = people_.random();
    const auto& [url, played] = random.chance(0.7) ? tv.urls.back() : people_.pick(tv.urls);
    const auto item = random.chance(0.8) ? played : draw_media();
    const auto from = random.chance(0.7) ? tv.network : draw_network();
    const bool has_left_lan = tv.network != Via::outside && from == Via::outside;
    const bool has_left_home = tv.is_household && from != Via::home;
    const bool is_revoked =
        !tv.is_household && revoked_at_ && now() > *revoked_at_ + streams_end_within;
    const auto* refusal = now() >= tv.ends_at           ? "it has ended"
                          : is_revoked                  ? "its login has ended"
                          : url != tv.urls.back().first ? "that is no longer played to it"
                          : item != played              ? "that was never played to it"
                          : has_left_lan                ? "its secret is for the LAN"
                          : has_left_home               ? "the household's TV is behind a VPN"
                                                        : nullptr;
    people_.record().count("requests of screens");
    const bool is_admitted = policy_.admit(url, item, from) != nullptr;
    if (is_admitted && refusal != nullptr) {
      people_.scene().violate("P13", home_.name(), std::string("serves a screen, but ") + refusal);
    } else if (!is_admitted && refusal == nullptr && (tv.is_household || !is_revoking_)) {
      people_.scene().violate("P13", home_.name(), "refuses a screen what is played to it");
    }
  }

  People& people_;
  SimNode& home_;
  std::uint64_t life_;
  Instant began_;
  int wrong_codes_ = 0;
  home::ScreenPolicy policy_;
  home::Grant login_;
  bool is_revoking_ = false;
  std::optional<Instant> revoked_at_;
  std::vector<Tv> tvs_;
  std::uint64_t steps_ = 0;
};

}  // namespace

void keep_using_screens(People& people) {
  people.later(screen_step, [&people] {
    const auto screens = std::make_shared<SimScreens>(people, *people.draw_pair(0).second);
    screens->sign_in();
    screens->step();
  });
}

}  // namespace hearth::sim
