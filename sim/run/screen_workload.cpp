#include "sim/run/screen_workload.hpp"

#include "actors/access/screen_policy.hpp"
#include "messages/base/check.hpp"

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

class SimScreens final : public std::enable_shared_from_this<SimScreens> {
 public:
  SimScreens(People& people, SimNode& home)
      : people_(people), home_(home), life_(home.lives()), began_(now()) {}

  void sign_in() {
    const bool in_lan = people_.random().chance(0.3);
    const auto redeem = [this, in_lan](const Answer& invitation) {
      if (invitation) {
        manage({.action = home::AccessAction::redeem,
                .grant = invitation.value().id,
                .name = "Phone",
                .secret = invitation.value().secret,
                .in_lan = in_lan},
               [this](const Answer& login) { login_ = login ? login.value() : login_; });
      }
    };
    manage({.action = home::AccessAction::create,
            .grant_kind = home::GrantKind::invitation,
            .in_lan = in_lan},
           redeem);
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
    bool in_lan = false;
    std::optional<Instant> ends_at = {};                        ///< Once it is approved.
    std::vector<std::pair<home::ScreenKey, ItemId>> urls = {};  ///< Only the last one is played.
  };

  [[nodiscard]] Instant now() const { return people_.scene().now(); }
  [[nodiscard]] WallTime wall() const {
    return SimClock::beginning + std::chrono::duration_cast<Millis>(now().time_since_epoch());
  }

  void manage(home::ManageAccess question, const std::function<void(const Answer&)>& then) {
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
    manage({.action = home::AccessAction::check, .grant = login_.id}, [this](const Answer& held) {
      if (!held && held.error().code == ErrorCode::login_needed) {
        policy_.end_with(login_.id);
      }
    });
  }

  void act() {
    auto& random = people_.random();
    if (tvs_.empty() || random.chance(0.05)) {
      const auto& tv = tvs_.emplace_back(
          Tv{people_.draw_id<home::ScreenKey>(), std::to_string(tvs_.size()), random.chance(0.5)});
      HEARTH_CHECK(policy_.knock(tv.id, tv.code, tv.code, tv.in_lan, now()).ok());
      if (policy_.knock({}, tv.code, "", false, now()) || policy_.admit(tv.id, true) != nullptr) {
        people_.scene().violate("P13", home_.name(), "gives a code twice, or admits who waits");
      }
      policy_.end_with(tv.id);  // No login has this id.
    }
    auto& tv = tvs_[tvs_.size() - 1 - random.below(std::min<std::size_t>(tvs_.size(), 3))];
    const auto what = random.below(100);
    if (what < 15) {
      approve(tv);
    } else if (what < 35 && tv.ends_at) {
      policy_.play(tv.id, {tv.urls.emplace_back(people_.draw_id<home::ScreenKey>(), draw_media())});
    } else if (what == 35 && tv.ends_at) {
      policy_.end(tv.id);
      tv.ends_at = std::min(*tv.ends_at, now());
    } else if (what == 36 && !std::exchange(is_revoking_, true)) {
      manage({.action = home::AccessAction::revoke, .grant = login_.id},
             [this](const Answer& ended) { revoked_at_ = ended ? now() : revoked_at_; });
    } else if (!tv.urls.empty()) {
      fetch(tv);
    }
  }

  [[nodiscard]] ItemId draw_media() { return people_.pick(people_.shelf(home_).media()); }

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
    const auto is_on = [this](const Tv& each) { return each.ends_at > now(); };
    const bool is_young = now() < began_ + code_lasts;
    const char* refusal = nullptr;
    if (is_young && wrong_codes_ >= screen_wrong_codes_max) {
      refusal = "too many codes were wrong";
    } else if (tv.ends_at) {
      refusal = "its code was used";
      ++wrong_codes_;
    } else if (login_.is_lan_only && !tv.in_lan) {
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
    const bool in_lan = random.chance(0.8) ? tv.in_lan : !tv.in_lan;
    const bool is_revoked = revoked_at_ && now() > *revoked_at_ + streams_end_within;
    const auto* refusal = now() >= tv.ends_at           ? "it has ended"
                          : is_revoked                  ? "its login has ended"
                          : url != tv.urls.back().first ? "that is no longer played to it"
                          : item != played              ? "that was never played to it"
                          : tv.in_lan && !in_lan        ? "its secret is for the LAN"
                                                        : nullptr;
    people_.record().count("requests of screens");
    const bool is_admitted = policy_.admit(url, item, in_lan) != nullptr;
    if (is_admitted && refusal != nullptr) {
      people_.scene().violate("P13", home_.name(), std::string("serves a screen, but ") + refusal);
    } else if (!is_admitted && refusal == nullptr && !is_revoking_) {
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
