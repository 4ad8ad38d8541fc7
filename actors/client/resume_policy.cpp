#include "actors/client/resume_policy.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

namespace {

constexpr Millis delay_min{100};
constexpr std::uint32_t doublings_max = 3;
/// Ultra HD Blu-ray's 128 Mbit/s. A file beyond it, such as a camera's original, outruns most good
/// paths too. Each move would restart TCP for nothing, so 20 Mbit/s is enough to stay.
constexpr std::uint64_t playable_rate_max = 16'000'000;
constexpr std::uint64_t download_rate_min = 2'500'000;
/// The next super-peer must bring so much, and so soon, to show that the first was at fault.
constexpr std::uint64_t proof_bytes = credit_min / 4;
constexpr Millis proof_within{2000};
/// As long as a question waits for its answer.
constexpr Millis watch_period{5000};

}  // namespace

PlanStream ResumePolicy::question(const NodeId& home, home::StreamRequest request) const {
  request.credit = credit_min;
  return {home, std::move(request), attempt_, slow_};
}

void ResumePolicy::planned(const StreamRoute& route, Instant now) {
  route_ = route;
  planned_at_ = now;
  has_media_ = false;
  slow_.reset();
}

void ResumePolicy::received(std::uint64_t bytes, Instant now) {
  if (suspect_ && has_media_) {
    suspect_->bytes += bytes;
  } else if (suspect_) {
    *suspect_ = {suspect_->super_peer, suspect_->left_at, now, 0};
  }
  new_untaken_ += bytes;
  progress_at_ = now;
  in_vain_ = 0;
  begun_ = true;
  has_media_ = true;
}

ResumePolicy::Taken ResumePolicy::taken(std::uint64_t bytes, Instant now) {
  if (old_untaken_ >= full_bytes) {
    progress_at_ = now;
  }
  const auto old = std::min(bytes, old_untaken_);
  const auto fresh = std::min(bytes - old, new_untaken_);
  old_untaken_ -= old;
  new_untaken_ -= fresh;
  taken_at_ = now;
  const bool resumes = resting_ && !must_rest(now);
  resting_ = resting_ && !resumes;
  return {fresh, resumes};
}

std::uint64_t ResumePolicy::enough() const {
  return needed_ > playable_rate_max ? download_rate_min : needed_;
}

std::optional<StreamBroken> ResumePolicy::too_slow(Instant now) {
  if (!route_ || !pace_ || needed_ == 0) {
    return std::nullopt;
  }
  const auto pace = *std::exchange(pace_, std::nullopt);
  const bool may_leave = now - planned_at_ >= route_->stay_for || pace < route_->unless_below;
  if (pace >= enough() || !may_leave) {
    return std::nullopt;
  }
  HEARTH_PROBE(true, "client: a stream leaves a slow super-peer");
  if (!route_->direct) {
    slow_ = SlowRelay{route_->super_peer, std::max<std::uint64_t>(pace, 1)};
    suspect_ = Suspect{route_->super_peer, now};
  }
  return StreamBroken{{ErrorCode::overloaded, "the stream is slower than its media"}, true};
}

std::optional<StreamBroken> ResumePolicy::move(Instant now) {
  if (!route_ || now - planned_at_ < move_after || progress_at_ < planned_at_) {
    return std::nullopt;
  }
  HEARTH_PROBE(true, "client: a stream moves to a better path");
  moving_ = true;
  return StreamBroken{{ErrorCode::overloaded, "the stream moves to a better path"}, true};
}

std::optional<PlanStream> ResumePolicy::watch(const NodeId& home) const {
  if (!route_ || route_->direct || has_media_) {
    return std::nullopt;
  }
  auto asked = question(home, {});
  asked.attempt = 0;
  asked.once_lost = route_->super_peer;
  return asked;
}

std::optional<PlanStream> ResumePolicy::follow_up(const NodeId& home, Instant now) {
  if (!route_ || route_->direct) {
    return std::nullopt;
  }
  PlanStream asked{home, {}};
  asked.request.credit = credit_min;
  if (is_transcode_ && pace_ && now >= watch_due_) {
    pace_.reset();
    watch_due_ = now + watch_period;
    asked.once_lost = route_->super_peer;
    return asked;
  }
  if (!suspect_ || suspect_->bytes < proof_bytes) {
    return std::nullopt;
  }
  const auto suspect = *std::exchange(suspect_, std::nullopt);
  const auto took = std::chrono::ceil<Millis>(now - suspect.first_media_at);
  const bool keeps_up = suspect.bytes * 1000 >= enough() * static_cast<std::uint64_t>(took.count());
  if (!keeps_up || now - suspect.left_at > proof_within ||
      suspect.super_peer == route_->super_peer) {
    return std::nullopt;
  }
  asked.blamed = suspect.super_peer;
  return asked;
}

std::optional<StreamBroken> ResumePolicy::watched(const PlanStream& question,
                                                  const Result<Answer>& answer) const {
  const auto* plan = answer ? std::get_if<StreamPlan>(&answer.value()) : nullptr;
  if (plan == nullptr || !route_ || (has_media_ && !is_transcode_) ||
      question.once_lost != route_->super_peer || plan->route.super_peer == route_->super_peer) {
    return std::nullopt;
  }
  HEARTH_PROBE(true, "client: a stream that is opening leaves a silent super-peer");
  return StreamBroken{{ErrorCode::timed_out, "the stream's super-peer is silent"}, true};
}

bool ResumePolicy::must_rest(Instant now) const {
  const bool is_paused = old_untaken_ >= full_bytes && now - taken_at_ >= pause_after;
  return old_untaken_ >= untaken_max || (is_paused && !is_transcode_);
}

Resume ResumePolicy::after_break(const StreamBroken& broken, Instant now) {
  const auto route = std::exchange(route_, std::nullopt);
  // Neither a move nor the end of a direct connection says anything against a super-peer.
  const bool blames_relay = !std::exchange(moving_, false) && !(route && route->direct);
  if (route && blames_relay && broken.error.code == ErrorCode::timed_out) {
    slow_ = SlowRelay{route->super_peer, 0};
    suspect_ = Suspect{route->super_peer, now};
  }
  pace_.reset();
  old_untaken_ += std::exchange(new_untaken_, 0);
  if (!broken.resumable) {
    return {Resume::Step::give_up};
  }
  attempt_ += blames_relay ? 1 : 0;
  resting_ = must_rest(now);
  if (resting_) {
    return {Resume::Step::rest};
  }
  if (old_untaken_ >= full_bytes || (is_transcode_ && begun_ && in_vain_ == 0)) {
    progress_at_ = now;  // A full consumer, a pause or a slow encoder is no failure.
  }
  if (now - progress_at_ >= (begun_ ? patience_to_go_on : patience_to_begin)) {
    return {Resume::Step::give_up};
  }
  ++in_vain_;
  // The first try on the other path is at once: the break itself has cost time enough.
  return {Resume::Step::retry,
          in_vain_ == 1 ? Millis{0} : delay_min * (1U << std::min(in_vain_ - 2, doublings_max))};
}

}  // namespace hearth::client
