#include "nodes/home/roles/home_health.hpp"

#include "actors/home/closing_page.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/rejoin.hpp"
#include "nodes/home/media/library.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace hearth::cli {
namespace {

constexpr const char* rejoin_remedy =
    "join again with an invitation (`hearth home --join`), which keeps its library and playlists";

std::string refusal_text(ErrorCode refusal) {
  switch (refusal) {
    case ErrorCode::stopping:
      return "the super-peer is draining: its operator must run `hearth node undrain`";
    case ErrorCode::limit_reached: return "the super-peer is full: its operator must add another";
    case ErrorCode::clock_wrong: return "the super-peer's clock is wrong: its operator must set it";
    default:
      return "the super-peer did not attach it (" + std::string(name_of(refusal)) +
             "): if this lasts, its operator should run `hearth cluster check`";
  }
}

std::string obstacle_text(const home::Reachability& state) {
  using home::Obstacle;
  switch (state.obstacle) {
    case Obstacle::none: break;
    case Obstacle::account_closed: return std::string("its account was deleted: ") + rejoin_remedy;
    case Obstacle::not_in_account:
      return std::string("it was revoked or never paired: ") + rejoin_remedy;
    case Obstacle::no_super_peer:
      return "no super-peer is connected: check the network and that the server runs; `hearth "
             "doctor` tests each port";
    case Obstacle::refused: return refusal_text(state.refusal);
    case Obstacle::not_registered:
      return "it is not registered yet: if this lasts, `hearth doctor` tests the directories";
    case Obstacle::grace_over:
      return "no directory has answered within home.offline_grace: `hearth doctor` tests them";
  }
  return {};
}

}  // namespace

void show_streams(Metrics& metrics, const home::StreamServerStats& stats) {
  metrics.set_gauge("hearth_streams_open", {}, static_cast<double>(stats.streams_open));
  for (const auto& [result, count] :
       {std::pair{"served", stats.streams_served}, std::pair{"failed", stats.streams_failed},
        std::pair{"refused", stats.streams_refused}}) {
    metrics.set_counter("hearth_streams_total", {{"result", result}}, static_cast<double>(count));
  }
  metrics.set_counter("hearth_media_bytes_total", {}, static_cast<double>(stats.media_bytes));
}

HealthChecks with_problems(HealthChecks checks,
                           const std::map<std::string, std::string>& problems) {
  for (const auto& [name, problem] : problems) {
    if (!problem.empty()) {
      checks.push_back({name, {problem}});
    }
  }
  return checks;
}

void log_notice(const home::LibraryNotice& notice) {
  using Kind = decltype(notice.kind);
  if (notice.kind == Kind::folder_missing) {
    logs::warning("library.folder_missing",
                  "a folder is missing: its items are unavailable until it is back",
                  {{"path", notice.folder.path}});
  } else if (notice.kind == Kind::folder_back) {
    logs::info("library.folder_back", "a missing folder is back", {{"path", notice.folder.path}});
  }
}

std::string log_alarm(const Error& why) {
  if (why.code == ErrorCode::account_closed) {
    const auto* closed =
        "the account was deleted: this home serves nobody any more; join another account "
        "with an invitation";
    logs::warning("account.closed", closed);
    return closed;
  }
  if (why.code == ErrorCode::version_unsupported) {
    auto told = "the device \"" + printable(why.detail) +
                "\" runs Hearth 0.7 or older, and is refused: upgrade Hearth there, and restart it";
    logs::warning("device.outdated", told);
    return told;
  }
  if (why.detail == home::unverified_closing) {
    auto told = why.detail +
                ": it serves nobody until a directory says otherwise; see `hearth account show` on "
                "a manager";
    logs::error("account.alarm", told);
    return told;
  }
  const auto* forked =
      "the account's history cannot be trusted: nothing new is, those known are served; compare "
      "`hearth account show` on your devices and tell the operator";
  logs::error("account.alarm", forked,
              {{"error", std::string(name_of(why.code))}, {"detail", why.detail}});
  return forked;
}

home::LocalAnswer ConversionHealth::marked(home::LocalAnswer given) const {
  const auto now = steady_now();
  auto* page = given.answer ? std::get_if<home::ItemsPage>(&given.answer.value()) : nullptr;
  if (page == nullptr || !speed_if_too_slow({}, now)) {
    return given;
  }
  const auto mark = [this, now](home::Item& film) {
    if (const auto speed = speed_if_too_slow(film.id, now)) {
      film.context.slow_percent = static_cast<std::uint8_t>(std::max(*speed, 1U));
    }
  };
  for (auto& item : page->items) {
    mark(item);
    std::ranges::for_each(item.versions, mark);
  }
  return given;
}

HealthChecks ConversionHealth::checks() const {
  HealthCheck check{"conversion"};
  if (const auto speed = speed_if_too_slow({}, steady_now())) {
    check.problems.push_back(
        "this computer converted a film at only " + std::to_string(*speed) +
        " % of the speed of playing: use a TV app that plays the file as it is, add a smaller "
        "version of the film, or keep it on the device before you watch");
  }
  return {check};
}

void FolderHealth::follow(const home::LibraryNotice& notice, http::EventLoop& loop,
                          media::MediaSource& library, const NodeId& home) {
  const auto take = [this](const Result<home::ScanShown>& scan) {
    if (scan) {
      has_missing_ = !scan.value().missing.empty();
    }
  };
  // The end of a scan counts too, because one follows the removal of a missing folder.
  if (notice.kind != home::LibraryNotice::Kind::changed) {
    loop.post([&library, home, take] { media::Library(library, home).show_scan().then(take); });
  }
}

HealthChecks FolderHealth::checks() const {
  HealthCheck check{"folders"};
  if (has_missing_) {
    check.problems.emplace_back(
        "a media folder is missing: connect its disk, or remove the folder in the settings; "
        "`hearth doctor` names it");
  }
  return {check};
}

HomeHealth::HomeHealth(std::filesystem::path data, std::function<void()> revoked)
    : data_(std::move(data)), revoked_(std::move(revoked)) {}

void HomeHealth::poll(Instant /*now*/) {
  using home::Obstacle;
  std::unique_lock lock(mutex_);
  const auto obstacle = state_.obstacle;
  lock.unlock();
  const bool is_out = obstacle == Obstacle::account_closed || obstacle == Obstacle::not_in_account;
  // Any other obstacle tells nothing about the account.
  if ((is_out || obstacle == Obstacle::none) && is_revoked_ != is_out &&
      backup::note_revoked(data_, is_out)) {
    is_revoked_ = is_out;
    revoked_();
  }
}

void HomeHealth::take(const home::Reachability& state) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(state_, state).time_corrections != state.time_corrections) {
    logs::info("clock.corrected",
               "the service time was corrected, as after a suspend or when a server's clock is set",
               {{"by_ms", std::to_string(state.last_correction.count())}});
  }
}

HealthChecks HomeHealth::checks() const {
  using home::Obstacle;
  const std::lock_guard lock(mutex_);
  HealthCheck account{"account", {}, true};
  HealthCheck reachable{"reachable", {}, true};
  if (state_.obstacle == Obstacle::account_closed || state_.obstacle == Obstacle::not_in_account) {
    account.problems.push_back("this home is in no account, because " + obstacle_text(state_));
    reachable.problems.emplace_back("nobody can reach this home until it is in an account");
  } else if (state_.obstacle != Obstacle::none) {
    reachable.problems.push_back("nobody can reach this home, because " + obstacle_text(state_));
  }
  return {account, reachable};
}

void HomeHealth::publish(Metrics& metrics) const {
  const std::lock_guard lock(mutex_);
  publish_gauge(metrics, "hearth_home_attachments", "Super-peers that have attached this home.",
                state_.attachments);
  metrics.describe("hearth_clock_corrections_total", "Steps of the service time beyond a second.");
  metrics.set_counter("hearth_clock_corrections_total", {},
                      static_cast<double>(state_.time_corrections));
}

}  // namespace hearth::cli
