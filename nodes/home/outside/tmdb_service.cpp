#include "nodes/home/outside/tmdb_service.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <utility>

namespace hearth::outside {

namespace {

constexpr Millis tmdb_patience{30'000};
constexpr std::chrono::hours answer_review_period{1};
/// While answers keep coming, they are scanned in batches.
constexpr Millis answer_scan_period{3000};
/// A title on which TMDB fails so often waits for the next review.
constexpr unsigned title_failures_max = 10;
constexpr unsigned picture_failures_max = 4;

}  // namespace

TmdbService::TmdbService(const std::filesystem::path& data, AskOutside ask, Rescan rescan)
    : data_(std::filesystem::absolute(data)),
      root_(data_ / "outside" / "tmdb"),
      ask_(std::move(ask)),
      rescan_(std::move(rescan)),
      access_(load_access(data_)),
      picks_(load_picks(data_)) {
  start();
}

void TmdbService::start() {
  if (!is_on()) {
    // A key that cannot be read was not taken back, so its answers stay.
    if (std::error_code ignored; read_choice(data_ / tmdb_access_file)) {
      std::filesystem::remove_all(root_, ignored);
    }
    return;
  }
  auto answers = load_answers(root_);
  const std::lock_guard lock(mutex_);
  answers_ = std::move(answers);
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

void TmdbService::stop() {
  thread_ = {};
  const std::lock_guard lock(mutex_);
  rescan_ = [](const home::ScanScope& /*scope*/) {};
}

// ---- the scanner's calls ----

bool TmdbService::is_on() const {
  return !access().key.empty();
}

home::KeptFiles TmdbService::find(const home::NamedVideo& video) {
  const auto key = key_of(video.query);
  const std::lock_guard lock(mutex_);
  if (const auto known = videos_.find(video.place); known != videos_.end()) {
    known->second.found_at = steady_now();
  }
  return kept_for(key, video.query.is_series, video.episode);
}

void TmdbService::want(const home::NamedVideo& video, const home::KeptFiles& taken) {
  const auto key = key_of(video.query);
  const std::lock_guard lock(mutex_);
  if (access_.key.empty()) {
    return;
  }
  auto& known = videos_[video.place];
  if (const auto before = wanted_.find(known.key); before != wanted_.end()) {
    before->second.places.erase(video.place);
  }
  known = {key, video.episode, steady_now()};
  auto& wanted = wanted_[key];
  wanted.query = video.query;
  wanted.places.insert(video.place);
  enqueue(key);
  if (taken != kept_for(key, video.query.is_series, video.episode)) {
    mark_changed(video.place);
  }
}

void TmdbService::forget(const home::ScanScope& scope, Instant since) {
  const std::lock_guard lock(mutex_);
  for (const auto& path : scope.paths) {
    auto at = videos_.lower_bound({scope.folder, path});
    while (at != videos_.end() && at->first.folder == scope.folder &&
           at->first.path.starts_with(path)) {
      if (at->second.found_at < since && scope.contains(at->first.path)) {
        wanted_.at(at->second.key).places.erase(at->first);
        at = videos_.erase(at);
      } else {
        ++at;
      }
    }
  }
}

home::KeptFiles TmdbService::kept_for(const std::string& key, bool is_series,
                                      const home::EpisodeNumbers& episode) const {
  const auto answer = answers_.find(key);
  return answer == answers_.end() || is_undone(key)
             ? home::KeptFiles()
             : answer->second.files_for(root_, is_series, episode);
}

// ---- the owner's calls ----

TmdbAccess TmdbService::access() const {
  const std::lock_guard lock(mutex_);
  return access_;
}

TmdbStatus TmdbService::status() const {
  const std::lock_guard lock(mutex_);
  TmdbStatus status{{}, problem_};
  for (const auto& [key, wanted] : wanted_) {
    if (!wanted.places.empty()) {
      status.titles.push_back(status_of(key));
    }
  }
  return status;
}

MatchStatus TmdbService::status_of(const home::VideoPlace& place) const {
  const std::lock_guard lock(mutex_);
  const auto video = videos_.find(place);
  if (video == videos_.end()) {
    return {access_.key.empty() ? MatchState::off : MatchState::not_wanted};
  }
  return status_of(video->second.key);
}

MatchStatus TmdbService::status_of(const std::string& key) const {
  MatchStatus status{MatchState::waiting, wanted_.at(key).query, {}, picked_id(key) != 0};
  const auto answer = answers_.find(key);
  if (is_undone(key)) {
    status.state = MatchState::undone;
  } else if (answer != answers_.end() && answer->second.picked_id == picked_id(key) &&
             answer->second.language == access_.language && lacking_episodes(key).empty()) {
    status.match = answer->second.match;
    status.state = status.match.id == 0 ? MatchState::unmatched : MatchState::matched;
  }
  return status;
}

Result<void> TmdbService::set_access(const TmdbAccess& access) {
  HEARTH_TRY(save_access(data_, access));
  thread_ = {};
  Lock lock(mutex_);
  const bool is_switched = access_.key.empty() != access.key.empty();
  access_ = access;
  pause_ = {};
  problem_.clear();
  if (is_switched) {
    answers_.clear();
    wanted_.clear();
    videos_.clear();
    queue_.clear();
    changed_.clear();
    rescan_({});
  }
  lock.unlock();
  start();
  return {};
}

Result<void> TmdbService::pick(const home::FilmQuery& query, std::optional<std::uint32_t> id) {
  const auto key = key_of(query);
  auto picks = picks_;
  picks.merge(load_picks(data_));  // The file may have been repaired since the start.
  picks.erase(key);
  if (id) {
    picks[key] = *id;
  }
  auto saved = save_picks(data_, picks);
  const std::lock_guard lock(mutex_);
  if (saved) {
    picks_ = std::move(picks);
  }
  if (saved && wanted_.contains(key)) {
    std::erase(queue_, key);
    queue_.push_front(key);  // The owner waits for it.
    wanted_.at(key).is_queued = true;
    has_news_ = true;
    news_.notify_all();
    // Until a new answer is there, a scan would bring back the match that the owner has undone.
    if (is_undone(key) || !needs_answer(key)) {
      mark_changed(key);
      request_scans();
    }
  }
  return saved;
}

// ---- the work ----

bool TmdbService::is_undone(const std::string& key) const {
  return picks_.contains(key) && picked_id(key) == 0;
}

std::uint32_t TmdbService::picked_id(const std::string& key) const {
  const auto pick = picks_.find(key);
  return pick == picks_.end() ? 0 : pick->second;
}

bool TmdbService::needs_answer(const std::string& key) const {
  const auto answer = answers_.find(key);
  return answer == answers_.end() || answer->second.picked_id != picked_id(key) ||
         answer->second.language != access_.language || answer->second.is_stale(wall_now());
}

/// Those of one season.
std::set<home::EpisodeNumbers> TmdbService::lacking_episodes(const std::string& key) const {
  std::set<home::EpisodeNumbers> lacking;
  for (const auto& place : wanted_.at(key).places) {
    const auto& episode = videos_.at(place).episode;
    if (answers_.at(key).lacks(episode) &&
        (lacking.empty() || lacking.begin()->season == episode.season)) {
      lacking.insert(episode);
    }
  }
  return lacking;
}

void TmdbService::enqueue(const std::string& key) {
  if (!std::exchange(wanted_.at(key).is_queued, true)) {
    queue_.push_back(key);
    has_news_ = true;
    news_.notify_all();
  }
}

void TmdbService::mark_changed(const home::VideoPlace& place) {
  changed_.try_emplace(place.folder, home::ScanScope{place.folder, {}})
      .first->second.add(place.path);
  has_news_ = true;
  news_.notify_all();
}

void TmdbService::mark_changed(const std::string& key) {
  if (const auto wanted = wanted_.find(key); wanted != wanted_.end()) {
    for (const auto& place : wanted->second.places) {
      mark_changed(place);
    }
  }
}

void TmdbService::request_scans() {
  for (const auto& [folder, scope] : std::exchange(changed_, {})) {
    rescan_(scope);
  }
}

void TmdbService::run(const std::stop_token& stop) {
  TmdbClient tmdb(ask_, access(), stop, tmdb_patience);
  Instant review_at{};
  Instant scan_at{};
  Lock lock(mutex_);
  while (!stop.stop_requested()) {
    has_news_ = false;
    const auto now = steady_now();
    const bool can_work = !queue_.empty() && pause_.until() <= now;
    if (!can_work || scan_at <= now) {
      request_scans();
      scan_at = now + answer_scan_period;
    }
    if (review_at <= now) {
      review_at = now + answer_review_period;
      expire_and_refresh(lock);
    } else if (can_work) {
      work_on_first(tmdb, lock);
    } else {
      const auto wake_at = queue_.empty() ? review_at : std::min(review_at, pause_.until());
      news_.wait_until(lock, stop, wake_at, [this] { return has_news_; });
    }
  }
}

void TmdbService::expire_and_refresh(Lock& lock) {
  std::vector<std::string> folders;
  std::erase_if(answers_, [&, now = wall_now()](const auto& each) {
    if (each.second.is_expired(now)) {
      folders.push_back(each.second.folder);
      mark_changed(each.first);
    }
    return each.second.is_expired(now);
  });
  for (const auto& each : wanted_) {
    enqueue(each.first);
  }
  lock.unlock();
  for (const auto& folder : folders) {
    delete_answer(root_, folder);
  }
  lock.lock();
}

/// The key stays first until nothing is left to ask about it.
void TmdbService::work_on_first(TmdbClient& tmdb, Lock& lock) {
  const auto key = queue_.front();
  const bool is_wanted = !wanted_.at(key).places.empty() && !is_undone(key);
  const bool is_whole = needs_answer(key);
  const auto episodes = is_whole ? std::set<home::EpisodeNumbers>() : lacking_episodes(key);
  if (!is_wanted || (!is_whole && episodes.empty())) {
    queue_.pop_front();
    wanted_.at(key).is_queued = false;
    return;
  }
  const auto query = wanted_.at(key).query;
  const auto picked = picked_id(key);
  const auto before = answers_.contains(key) ? answers_.at(key) : TmdbAnswer();
  // A match that was found once stays, also if TMDB has got a namesake since.
  const auto id = picked != 0 || before.picked_id != 0 ? picked : before.match.id;
  tmdb.may_skip_pictures = wanted_.at(key).failures >= picture_failures_max;
  lock.unlock();
  const auto answer = is_whole ? fetch_answer(tmdb, root_, query, id, picked != 0)
                               : fetch_episodes(tmdb, root_, before, episodes);
  lock.lock();
  if (!answer) {
    note_failure(key, answer.error(), tmdb.retry_after());
    return;
  }
  answers_[key] = answer.value();
  wanted_.at(key).failures = 0;
  pause_ = {};
  problem_.clear();
  mark_changed(key);
  if (is_whole) {
    lock.unlock();
    delete_answer(root_, before.folder);
    lock.lock();
  }
}

void TmdbService::note_failure(const std::string& key, const Error& error, Millis retry_after) {
  if (error.code == ErrorCode::stopping) {
    return;
  }
  pause_.fail(steady_now(),
              error.code == ErrorCode::not_allowed ? RetryPause::after_refusal : retry_after);
  if (std::exchange(problem_, error.detail).empty()) {
    logs::warning("tmdb.waiting", "films wait for their posters and plots",
                  {{"why", error.detail}});
  }
  // The others go first, so that one title on which TMDB fails does not hold them up.
  auto& wanted = wanted_.at(key);
  std::erase(queue_, key);
  wanted.is_queued = false;
  if (++wanted.failures < title_failures_max || kind_of(error.code) == ErrorKind::transient) {
    enqueue(key);
  }
}

}  // namespace hearth::outside
