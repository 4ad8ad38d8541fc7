#include "nodes/home/gateway/stream_fetcher.hpp"

#include "messages/home/library_question.hpp"
#include "nodes/home/media/encoding.hpp"

#include <utility>

namespace hearth::gateway {

namespace {

constexpr Millis plan_budget{5000};

relay::StreamPurpose purpose_of(const media::Fetch& fetch, bool has_begun) {
  const auto format = fetch.rendition.format;
  const bool is_media = format == home::RenditionFormat::original || media::is_transcoded(format);
  if (fetch.part != home::StreamPart::media || !is_media) {
    return relay::StreamPurpose::extra;
  }
  if (has_begun) {
    return relay::StreamPurpose::resume;
  }
  return fetch.offset == 0 && fetch.rendition.start_ms == 0 ? relay::StreamPurpose::play
                                                            : relay::StreamPurpose::seek;
}

}  // namespace

StreamFetcher::StreamFetcher(std::shared_ptr<HomePaths> paths, media::Fetch fetch,
                             media::StreamConsumer& consumer)
    : paths_(std::move(paths)),
      loop_(paths_->context().loop),
      pool_(paths_->context().pool),
      library_(paths_->context().library),
      fetch_(std::move(fetch)),
      consumer_(&consumer),
      policy_(http::EventLoop::now(), media::is_transcoded(fetch_.rendition.format)) {}

void StreamFetcher::start() {
  plan();
}

void StreamFetcher::cancel() {
  consumer_ = nullptr;
  connection_.reset();
  retry_.reset();
}

void StreamFetcher::plan() {
  auto request = media::request_of(fetch_);
  request.offers_gcm = seal::has_hardware_gcm();
  library_.ask(
      policy_.question(fetch_.home, std::move(request)),
      [weak = weak_from_this()](Result<client::Answer> answer) {
        if (const auto self = weak.lock(); self && self->consumer_ != nullptr) {
          self->on_plan(std::move(answer));
        }
      },
      plan_budget);
}

void StreamFetcher::on_plan(Result<client::Answer> answer) {
  if (!answer) {
    on_broken({answer.error(), client::worth_retrying(answer.error().code)});
    return;
  }
  auto* plan = std::get_if<client::StreamPlan>(&answer.value());
  if (plan == nullptr) {
    fail({ErrorCode::message_malformed, "the client session answered something else"});
    return;
  }
  paths_->route(*plan);
  heard_at_ = http::EventLoop::now();
  policy_.planned(plan->route, heard_at_);
  retry_ = loop_.after(client::ResumePolicy::watch_after, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) {
      self->watch(self->policy_.watch(self->fetch_.home));
    }
  });
  connection_ = connect_stream(loop_, pool_, std::move(*plan), purpose_of(fetch_, header_told_),
                               [weak = weak_from_this()](client::ReceiverEffects effects) {
                                 if (const auto self = weak.lock()) {
                                   self->on_effects(std::move(effects));
                                 }
                               });
}

void StreamFetcher::watch(const std::optional<client::PlanStream>& question) {
  if (!question || !connection_) {
    return;
  }
  library_.ask(
      *question,
      [weak = weak_from_this(), asked = *question](const Result<client::Answer>& answer) {
        const auto self = weak.lock();
        const auto lost =
            self && self->connection_ ? self->policy_.watched(asked, answer) : std::nullopt;
        if (lost) {
          self->on_broken(*lost);
        }
      },
      plan_budget);
}

void StreamFetcher::on_effects(client::ReceiverEffects effects) {
  if (effects.header && consumer_ != nullptr) {
    on_header(*effects.header);
  }
  for (auto& bytes : effects.media) {
    if (consumer_ == nullptr) {
      return;
    }
    const auto now = http::EventLoop::now();
    policy_.received(bytes.size(), now);
    if (const auto& route = policy_.route()) {
      paths_->received(*route, bytes.size(), now - std::exchange(heard_at_, now));
    }
    fetch_.offset += bytes.size();
    consumer_->on_media(std::move(bytes));
  }
  if (consumer_ == nullptr) {
    return;
  }
  if (effects.finished) {
    connection_.reset();
    std::exchange(consumer_, nullptr)->on_end();
  } else if (effects.broken) {
    on_broken(*effects.broken);
  } else if (effects.pace) {
    pace_ = *effects.pace;
    policy_.paced(pace_);
    ask_needed_rate();
    leave_if_slow();
  } else {
    move_if_better();
  }
  watch(policy_.follow_up(fetch_.home, http::EventLoop::now()));
}

/// Asks once, and only when the path limits the stream. An encoder, not the path, sets the pace of
/// a transcode.
void StreamFetcher::ask_needed_rate() {
  if (std::exchange(rate_asked_, true) || fetch_.part != home::StreamPart::media ||
      fetch_.rendition.format != home::RenditionFormat::original) {
    return;
  }
  library_.ask(
      client::AskHome{fetch_.home, home::ShowItem{fetch_.item}},
      [weak = weak_from_this()](const Result<client::Answer>& answer) {
        if (const auto self = weak.lock(); self && self->consumer_ != nullptr) {
          self->on_item(answer);
        }
      },
      plan_budget);
}

void StreamFetcher::on_item(const Result<client::Answer>& answer) {
  rate_asked_ = answer.ok();
  const auto* page = answer ? std::get_if<home::ItemsPage>(&answer.value()) : nullptr;
  if (page != nullptr && !page->items.empty() && page->items.front().duration_ms > 0) {
    const auto& item = page->items.front();
    policy_.set_needed_rate(item.size / item.duration_ms * 1000);
    leave_if_slow();
  }
}

void StreamFetcher::leave_if_slow() {
  const auto slow = policy_.too_slow(http::EventLoop::now());
  if (const auto& route = policy_.route(); slow && route) {
    paths_->was_slow(*route, pace_);
    on_broken(*slow);
  }
}

void StreamFetcher::move_if_better() {
  const auto now = http::EventLoop::now();
  const auto& route = policy_.route();
  if (!route || !paths_->choice().is_better_than(*route, now)) {
    return;
  }
  if (const auto move = policy_.move(now)) {
    on_broken(*move);
  }
}

void StreamFetcher::on_header(const home::StreamHeader& header) {
  if (!fetch_.version.is_zero() && fetch_.version != header.version) {
    fail({ErrorCode::item_changed, ""});
    return;
  }
  fetch_.version = header.version;
  if (!std::exchange(header_told_, true)) {
    // A resume asks for the same bytes even if a cover has grown meanwhile.
    fetch_.end = fetch_.end == 0 ? header.size : fetch_.end;
    consumer_->on_header(header);
  }
}

void StreamFetcher::on_broken(const client::StreamBroken& broken) {
  connection_.reset();
  if (const auto& route = policy_.route()) {
    paths_->broke(*route, broken);
  }
  const auto next = policy_.after_break(broken, http::EventLoop::now());
  if (next.step == client::Resume::Step::give_up) {
    fail(broken.error);
  } else if (next.step == client::Resume::Step::retry) {
    retry_ = loop_.after(next.delay, [weak = weak_from_this()] {
      if (const auto self = weak.lock()) {
        self->plan();
      }
    });
  }
}

void StreamFetcher::taken(std::uint64_t bytes) {
  const auto taken = policy_.taken(bytes, http::EventLoop::now());
  if (connection_ && taken.of_connection > 0) {
    connection_->taken(taken.of_connection);
  }
  if (taken.resumes) {
    plan();
  }
}

void StreamFetcher::fail(const Error& error) {
  connection_.reset();
  if (auto* consumer = std::exchange(consumer_, nullptr)) {
    consumer->on_failed(error);
  }
}

}  // namespace hearth::gateway
