#include "nodes/home/screen/screen_service.hpp"

#include "actors/access/credentials.hpp"
#include "actors/library/changes/sent_changes.hpp"
#include "messages/base/names.hpp"
#include "messages/home/library_question.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/media/progress_rule.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

namespace hearth::screen {

namespace {

constexpr Millis tick_period{1500};

}  // namespace

/// Running is its own player's source, so that it stays alive until every question is answered.
class ScreenService::Running final : public renderer::ListenerSource,
                                     public std::enable_shared_from_this<Running> {
 public:
  Running(ScreenService& service, const home::Screen& screen)
      : ListenerSource(service.context_.loop, service.context_.source,
                       [&service, id = screen.id](const ItemId& item) {
                         const auto* found = service.policy().find(id);
                         return found != nullptr &&
                                std::ranges::any_of(found->played,
                                                    [&](auto each) { return each.second == item; });
                       }),
        device(service.context_.loop, {to_text(screen.id), screen.name, "Screen"},
               [&service, id = screen.id](auto played) {
                 service.policy_.play(id, std::move(played));
               }),
        player(service.context_.loop, *this, device),
        own_login_(screen.login) {}

  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override {
    ListenerSource::ask(home, question, [self = shared_from_this(), reply](auto answer) {
      reply(std::move(answer));
    });
    const auto* change = std::get_if<home::PersonalChange>(&question);
    if (change != nullptr && is_also_for_tv(*change)) {
      auto copy = *change;
      const auto& sender = listener().login.person;
      copy.id = home::sent_change_id(
          copy.id, sender.empty() ? AccountId{} : home::account_of_person(sender));
      media::Library(*view_of({home, own_login_}), home).record(copy).detach();
    }
  }

  ScreenDevice device;
  renderer::Player player;
  /// The renderers' list has the player for as long as this is set.
  std::shared_ptr<renderer::Player> listed{&player, [](renderer::Player* /*not_owned*/) {}};
  /// Asks the home whether the screen's grant still holds. The local token needs none.
  std::optional<home::AccessQuestion> check;
  std::string new_token;

 private:
  /// The household's TV continues what a phone has played on it, so its own person gets the places,
  /// the queue, the tracks and what was watched too, but no plays of songs. The home refuses a
  /// change outside that person's folders, and drops one in a work that they have begun.
  [[nodiscard]] bool is_also_for_tv(const home::PersonalChange& change) const {
    return own_login_.kind == home::GrantKind::screen &&
           listener().login.kind != home::GrantKind::screen &&
           name_key(listener().login.person) != name_key(own_login_.person) &&
           (!change.is<home::CountPlay>() ||
            media::progress_rule(player.queue().current()).resume_from);
  }

  home::Grant own_login_;
};

Result<home::Screen> ScreenService::approve(const std::string& code, const std::string& name,
                                            const home::Grant& login, Millis length) {
  const auto now = http::EventLoop::now();
  // A TV whose browser was closed comes back as a new screen.
  std::vector<home::ScreenKey> replaced;
  for (const auto& [id, old] : policy().screens()) {
    if (old.login.id == login.id && old.name == name && !running_.at(id)->device.is_online()) {
      replaced.push_back(id);
    }
  }
  auto screen = policy().approve(
      code,
      {.name = name, .login = login, .ends_at = wall_now() + length, .deadline = now + length}, now,
      replaced);
  if (screen) {
    auto& running = run(screen.value());
    if (!login.id.is_zero()) {
      running.check = home::AccessQuestion{home::CheckGrant{login.id}};
    }
  }
  return screen;
}

void ScreenService::sign_in(const home::ScreenKey& key, home::Grant grant, Token token) {
  const auto text = home::token_of(grant);
  const auto secret = std::exchange(grant.secret, {});
  auto& running = run(policy().sign_in(key, grant, http::EventLoop::now()));
  running.new_token = token == Token::is_new ? text : "";
  // Unlike a check, this counts as a use, so a TV that is never switched off does not expire.
  running.check = home::AccessQuestion{
      .command = home::VerifyToken{home::GrantKind::screen, grant.id, secret}, .in_lan = true};
}

ScreenService::Running& ScreenService::run(const home::Screen& screen) {
  auto& running = running_[screen.id];
  if (!running) {
    running = std::make_shared<Running>(*this, screen);
    context_.renderers.add_screen(running->listed, [screen](const home::Grant& sender) {
      return screen.takes_orders_from(sender);
    });
  }
  timer_ = context_.loop.after(Millis{0}, [this] { tick(); });
  return *running;
}

void ScreenService::end(const home::ScreenKey& id) {
  policy_.end(id);
  follow_policy();
}

home::ScreenPolicy& ScreenService::policy() {
  policy_.expire(http::EventLoop::now(), wall_now());
  return policy_;
}

ScreenService::Parts ScreenService::parts_of(const home::ScreenKey& id) const {
  const auto& running = running_.at(id);
  return {{running, &running->device},
          {running, &running->player},
          running,
          {running, &running->new_token}};
}

void ScreenService::follow_policy() {
  for (auto each = running_.begin(); each != running_.end();) {
    if (policy().screens().contains(each->first)) {
      ++each;
      continue;
    }
    const auto ended = each->second;
    each = running_.erase(each);
    ended->listed.reset();
    ended->device.close();
    ended->player.close();  // This saves the position.
  }
}

void ScreenService::tick() {
  follow_policy();
  for (const auto& [id, screen] : policy_.screens()) {
    auto& running = *running_.at(id);
    running.device.beat();
    if (running.device.is_online()) {
      policy_.renew(id, http::EventLoop::now());
    }
    if (!running.check) {
      continue;
    }
    const auto login = screen.login.id;
    media::Library(context_.source, context_.home)
        .manage(*running.check)
        .then([this, login](const Result<home::AccessShown>& held) {
          if (!held && held.error().code == ErrorCode::login_needed) {
            policy_.end_with(login);
            follow_policy();
          }
        });
  }
  timer_ = running_.empty() ? nullptr : context_.loop.after(tick_period, [this] { tick(); });
}

}  // namespace hearth::screen
