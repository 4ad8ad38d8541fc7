#include "actors/home/stream_sender_machine.hpp"

#include "messages/base/check.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace hearth::home {

namespace {

using namespace std::chrono_literals;

/// The first frames are small, so that the first bytes are there soon; the last size is for rates
/// at which a frame takes no time. One further step reads several frames of that size at once.
constexpr std::array<std::size_t, 3> frame_steps{4U << 10U, 16U << 10U, limits::frame_bytes_max};
constexpr auto frame_quick = 50ms;  ///< A frame taken sooner may be followed by a larger one.
constexpr auto frame_slow = 400ms;  ///< One taken later is followed by a smaller one.

constexpr std::size_t length_bytes = 4;
constexpr std::size_t grant_bytes = 8;

std::uint64_t read_number(BytesView bytes) {
  std::uint64_t number = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    number |= std::uint64_t{bytes[i]} << (8 * i);
  }
  return number;
}

seal::MediaCipher cipher_of(const StreamPlan& plan) {
  return plan.may_use_gcm && plan.request.offers_gcm ? seal::MediaCipher::aes_gcm
                                                     : seal::MediaCipher::secretstream;
}

}  // namespace

StreamSenderMachine::StreamSenderMachine(StreamPlan plan)
    : plan_(std::move(plan)),
      sealer_(plan_.context, cipher_of(plan_)),
      request_data_(seal::stream_associated_data(plan_.context, {}, 0)),
      media_data_(seal::stream_associated_data(plan_.context, {}, plan_.request.offset)),
      credit_(plan_.request.credit) {}

StreamEffects StreamSenderMachine::step(const StreamInput& input, Instant now) {
  StreamEffects effects;
  now_ = now;
  if (!over_) {
    std::visit([&](const auto& body) { take(body, effects); }, input);
  }
  return effects;
}

void StreamSenderMachine::take(const StreamConnected& /*input*/, StreamEffects& effects) {
  moved_at_ = now_;
  asked_at_ = now_;
  const auto first = sealer_.header();
  effects.send.assign(first.begin(), first.end());
  writing_ = true;
  if (!plan_.is_opening) {
    send_header(effects);
  }
}

void StreamSenderMachine::take(const ContentOpened& input, StreamEffects& effects) {
  HEARTH_CHECK(plan_.is_opening);
  plan_.header = input.header;
  send_header(effects);
}

void StreamSenderMachine::wait_for_content(StreamEffects& effects) {
  if (now_ - asked_at_ >= content_wait_max) {
    plan_.header.error = static_cast<std::uint16_t>(ErrorCode::timed_out);
    send_header(effects);
  } else if (now_ - asked_at_ >= opening_heartbeat_after && heartbeat_is_due()) {
    send_frame({}, false, effects);
  }
}

bool StreamSenderMachine::heartbeat_is_due() const {
  return !writing_ && now_ - frame_sent_at_ + stream_tick >= limits::stream_heartbeat;
}

void StreamSenderMachine::send_header(StreamEffects& effects) {
  plan_.is_opening = false;
  end_ = plan_.request.end == 0 ? plan_.header.size : plan_.request.end;
  auto header = plan_.header;
  header.offset = plan_.request.offset;
  if (header.error == 0 && !range_fits()) {
    HEARTH_PROBE(true, "home: a range does not fit the file");
    header.error = static_cast<std::uint16_t>(ErrorCode::range_invalid);
  }
  sealer_.seal(effects.send, encode(header), media_data_, header.error != 0);
  media_data_ = seal::stream_associated_data(plan_.context, header.version, header.offset);
  writing_ = true;
  frame_sent_at_ = now_;
  if (header.error != 0) {
    end(Error{}, effects);
  } else if (left() == 0) {
    send_frame({}, true, effects);
  } else {
    go_on(effects);  // The first media frame leaves together with the header.
  }
}

bool StreamSenderMachine::range_fits() const {
  return plan_.request.offset <= end_ && end_ <= plan_.header.size;
}

void StreamSenderMachine::take(const StreamBytes& input, StreamEffects& effects) {
  received_.insert(received_.end(), input.bytes.begin(), input.bytes.end());
  if (auto taken = take_grants(); !taken) {
    HEARTH_PROBE(true, "home: a grant cannot be read");
    end(taken.error(), effects);
    return;
  }
  if (!writing_) {
    go_on(effects);
  }
}

Result<void> StreamSenderMachine::take_grants() {
  constexpr auto frame_bytes = grant_bytes + seal::stream_tag_bytes;
  std::size_t at = 0;
  for (; received_.size() - at >= length_bytes; at += length_bytes + frame_bytes) {
    const auto rest = BytesView(received_).subspan(at);
    if (read_number(rest.first(length_bytes)) != frame_bytes) {
      return Error{ErrorCode::message_malformed, "a grant of another length than 8"};
    }
    if (rest.size() < length_bytes + frame_bytes) {
      break;
    }
    auto opened = plan_.grants.open(rest.subspan(length_bytes, frame_bytes), request_data_);
    if (!opened) {
      return opened.error();
    }
    credit_ = std::max(credit_, read_number(opened.value().plain));
    moved_at_ = now_;
  }
  received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(at));
  return {};
}

void StreamSenderMachine::take(const ChunkRead& input, StreamEffects& effects) {
  HEARTH_CHECK(reading_ && input.bytes.size() <= left());
  HEARTH_CHECK(!input.bytes.empty() || plan_.header.size == size_unknown);
  reading_ = false;
  sent_ += input.bytes.size();
  auto rest = input.bytes;
  effects.send.reserve(rest.size() +
                       plan_.frames_per_read * (length_bytes + seal::stream_tag_bytes));
  for (; rest.size() > limits::frame_bytes_max; rest = rest.subspan(limits::frame_bytes_max)) {
    send_frame(rest.first(limits::frame_bytes_max), false, effects);
  }
  send_frame(rest, left() == 0 || rest.empty(), effects);
}

void StreamSenderMachine::take(const StreamWritable& /*input*/, StreamEffects& effects) {
  writing_ = false;
  moved_at_ = now_;
  fit_frame_to_rate();
  go_on(effects);
}

void StreamSenderMachine::take(const StreamTick& /*input*/, StreamEffects& effects) {
  if (plan_.is_opening) {
    wait_for_content(effects);
    return;
  }
  const auto format = plan_.request.rendition.format;
  const bool is_transcode = plan_.header.size == size_unknown || format == RenditionFormat::mp3 ||
                            format == RenditionFormat::aac || format == RenditionFormat::opus;
  const auto idle_max = is_transcode ? transcode_idle_max : stream_idle_max;
  if (now_ - moved_at_ >= idle_max || (reading_ && now_ - asked_at_ >= content_wait_max)) {
    end(Error{ErrorCode::timed_out, "nothing moved for minutes"}, effects);
    return;
  }
  if (heartbeat_is_due() && credit_ > sent_) {
    HEARTH_PROBE(true, "home: an empty frame keeps a stream alive");
    send_frame({}, false, effects);
  }
}

void StreamSenderMachine::send_frame(BytesView plain, bool final, StreamEffects& effects) {
  sealer_.seal(effects.send, plain, media_data_, final);
  writing_ = true;
  frame_sent_at_ = now_;
  if (final) {
    end(Error{}, effects);
  }
}

void StreamSenderMachine::fit_frame_to_rate() {
  const auto taken_after = now_ - frame_sent_at_;
  if (taken_after <= frame_quick && sent_ > 0) {
    const auto last_step = frame_steps.size() - (plan_.frames_per_read > 1 ? 0 : 1);
    frame_step_ = std::min(frame_step_ + 1, last_step);
  } else if (taken_after > frame_slow && frame_step_ > 0) {
    HEARTH_PROBE(true, "home: frames get smaller");
    --frame_step_;
  }
}

std::size_t StreamSenderMachine::read_bytes() const {
  return frame_step_ < frame_steps.size() ? frame_steps[frame_step_]
                                          : plan_.frames_per_read * limits::frame_bytes_max;
}

void StreamSenderMachine::go_on(StreamEffects& effects) {
  const auto allowed = credit_ - std::min(credit_, sent_);
  HEARTH_PROBE(allowed == 0 && left() > 0, "home: a stream waits for grants");
  if (plan_.is_opening || reading_ || allowed == 0) {
    return;
  }
  const auto bytes = std::min({std::uint64_t{read_bytes()}, left(), allowed});
  effects.read = StreamEffects::Read{plan_.request.offset + sent_, static_cast<std::size_t>(bytes)};
  reading_ = true;
  asked_at_ = now_;
}

void StreamSenderMachine::end(Error why, StreamEffects& effects) {
  over_ = true;
  effects.close = std::move(why);
}

}  // namespace hearth::home
