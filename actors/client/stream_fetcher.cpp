#include "actors/client/stream_fetcher.hpp"

#include "messages/home/library_question.hpp"

#include <utility>

namespace hearth::client {

namespace {

constexpr Millis plan_budget{5000};

}  // namespace

StreamFetcher::StreamFetcher(std::shared_ptr<HomePaths> paths, FetchOrder order,
                             StreamConsumer& consumer)
    : paths_(std::move(paths)),
      port_(paths_->port()),
      order_(std::move(order)),
      consumer_(&consumer),
      policy_(port_.now(), order_.is_transcode) {}

bool StreamFetcher::is_media() const {
  return order_.is_transcode || order_.request.rendition.format == home::RenditionFormat::original;
}

relay::StreamPurpose StreamFetcher::purpose() const {
  const auto& request = order_.request;
  if (request.part != home::StreamPart::media || !is_media()) {
    return relay::StreamPurpose::extra;
  }
  if (header_told_) {
    return relay::StreamPurpose::resume;
  }
  return request.offset == 0 && request.rendition.start_ms == 0 ? relay::StreamPurpose::play
                                                                : relay::StreamPurpose::seek;
}

void StreamFetcher::start() {
  plan();
}

void StreamFetcher::cancel() {
  consumer_ = nullptr;
  connection_.reset();
  retry_.reset();
}

void StreamFetcher::plan() {
  port_.ask(
      policy_.question(paths_->home_id(), order_.request),
      [weak = weak_from_this()](Result<Answer> answer) {
        if (const auto self = weak.lock(); self && self->consumer_ != nullptr) {
          self->on_plan(std::move(answer));
        }
      },
      plan_budget);
}

void StreamFetcher::on_plan(Result<Answer> answer) {
  if (!answer) {
    on_broken({answer.error(), worth_retrying(answer.error().code)});
    return;
  }
  auto* plan = std::get_if<StreamPlan>(&answer.value());
  if (plan == nullptr) {
    fail({ErrorCode::message_malformed, "the client session answered something else"});
    return;
  }
  paths_->route(*plan);
  heard_at_ = port_.now();
  policy_.planned(plan->route, heard_at_);
  retry_ = port_.after(ResumePolicy::watch_after, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) {
      self->watch(self->policy_.watch(self->paths_->home_id()));
    }
  });
  relay::OpenStream open{plan->home, plan->ticket, plan->sealed_request};
  open.purpose = purpose();
  link::DataRequest request{{plan->data, plan->data_key},
                            plan->home,
                            std::move(open),
                            plan->route.direct ? limits::stream_silence_max : stream_opening_max};
  connection_ = port_.connect(std::move(request), std::move(*plan),
                              [weak = weak_from_this()](ReceiverEffects effects) {
                                if (const auto self = weak.lock()) {
                                  self->on_effects(std::move(effects));
                                }
                              });
}

void StreamFetcher::watch(const std::optional<PlanStream>& question) {
  if (!question || !connection_) {
    return;
  }
  port_.ask(
      *question,
      [weak = weak_from_this(), asked = *question](const Result<Answer>& answer) {
        const auto self = weak.lock();
        const auto lost =
            self && self->connection_ ? self->policy_.watched(asked, answer) : std::nullopt;
        if (lost) {
          self->on_broken(*lost);
        }
      },
      plan_budget);
}

void StreamFetcher::on_effects(ReceiverEffects effects) {
  if (effects.header && consumer_ != nullptr) {
    on_header(*effects.header);
  }
  for (auto& bytes : effects.media) {
    if (consumer_ == nullptr) {
      return;
    }
    const auto now = port_.now();
    policy_.received(bytes.size(), now);
    if (const auto& route = policy_.route()) {
      paths_->received(*route, bytes.size(), now - std::exchange(heard_at_, now));
    }
    order_.request.offset += bytes.size();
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
  watch(policy_.follow_up(paths_->home_id(), port_.now()));
}

/// Asks once, and only when the path limits the stream. An encoder, not the path, sets the pace of
/// a transcode.
void StreamFetcher::ask_needed_rate() {
  if (std::exchange(rate_asked_, true) || order_.request.part != home::StreamPart::media ||
      order_.request.rendition.format != home::RenditionFormat::original) {
    return;
  }
  port_.ask(
      AskHome{paths_->home_id(), home::ShowItem{order_.request.item}},
      [weak = weak_from_this()](const Result<Answer>& answer) {
        if (const auto self = weak.lock(); self && self->consumer_ != nullptr) {
          self->on_item(answer);
        }
      },
      plan_budget);
}

void StreamFetcher::on_item(const Result<Answer>& answer) {
  rate_asked_ = answer.ok();
  const auto* page = answer ? std::get_if<home::ItemsPage>(&answer.value()) : nullptr;
  if (page != nullptr && !page->items.empty() && page->items.front().duration_ms > 0) {
    const auto& item = page->items.front();
    policy_.set_needed_rate(item.size / item.duration_ms * 1000);
    leave_if_slow();
  }
}

void StreamFetcher::leave_if_slow() {
  const auto slow = policy_.too_slow(port_.now());
  if (const auto& route = policy_.route(); slow && route) {
    paths_->was_slow(*route, pace_);
    on_broken(*slow);
  }
}

void StreamFetcher::move_if_better() {
  const auto now = port_.now();
  const auto& route = policy_.route();
  if (!route || !paths_->choice().is_better_than(*route, now)) {
    return;
  }
  if (const auto move = policy_.move(now)) {
    on_broken(*move);
  }
}

void StreamFetcher::on_header(const home::StreamHeader& header) {
  if (!order_.version.is_zero() && order_.version != header.version) {
    fail({ErrorCode::item_changed, ""});
    return;
  }
  order_.version = header.version;
  if (is_media()) {
    order_.request.version = header.version;
  }
  if (!std::exchange(header_told_, true)) {
    // A resume asks for the same bytes even if a cover has grown meanwhile.
    order_.request.end = order_.request.end == 0 ? header.size : order_.request.end;
    consumer_->on_header(header);
  }
}

void StreamFetcher::on_broken(const StreamBroken& broken) {
  connection_.reset();
  if (const auto& route = policy_.route()) {
    paths_->broke(*route, broken);
  }
  const auto next = policy_.after_break(broken, port_.now());
  if (next.step == Resume::Step::give_up) {
    fail(broken.error);
    return;
  }
  if (next.step == Resume::Step::retry) {
    retry_ = port_.after(next.delay, [weak = weak_from_this()] {
      if (const auto self = weak.lock()) {
        self->plan();
      }
    });
  }
  if (consumer_ != nullptr) {
    consumer_->on_interrupted(broken.error);
  }
}

void StreamFetcher::taken(std::uint64_t bytes) {
  const auto taken = policy_.taken(bytes, port_.now());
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

}  // namespace hearth::client
