#include "actors/client/stream_receiver_machine.hpp"

#include "messages/base/check.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

namespace {

constexpr std::size_t grant_bytes = 8;

/// TCP's slow start, which says nothing about the path, takes about so many round trips.
constexpr int slow_start_round_trips = 8;
constexpr Millis slow_start_max{1500};

/// On a direct path the home need not dial, and sends its header or a heartbeat within 2 s.
constexpr Millis direct_opening_max{2500};

}  // namespace

bool worth_retrying(ErrorCode code) {
  switch (code) {
    case ErrorCode::ticket_invalid:
    case ErrorCode::stream_number_used:
    case ErrorCode::identity_unknown:
    case ErrorCode::limit_reached: return true;
    default: return kind_of(code) == ErrorKind::transient || kind_of(code) == ErrorKind::malformed;
  }
}

StreamReceiverMachine::StreamReceiverMachine(StreamPlan plan, link::DataInitiator preface)
    : StreamReceiverMachine(std::move(plan)) {
  preface_ = std::move(preface);
}

StreamReceiverMachine::StreamReceiverMachine(StreamPlan plan)
    : plan_(std::move(plan)),
      opener_(plan_.context, plan_.request.offers_gcm),
      header_data_(seal::stream_associated_data(plan_.context, {}, plan_.request.offset)),
      request_data_(seal::stream_associated_data(plan_.context, {}, 0)),
      granted_(plan_.request.credit) {
  HEARTH_CHECK(granted_ > 0);
}

ReceiverEffects StreamReceiverMachine::step(const ReceiverInput& input, Instant now) {
  ReceiverEffects effects;
  if (!over_) {
    std::visit([&](const auto& body) { take(body, now, effects); }, input);
  }
  return effects;
}

void StreamReceiverMachine::take(const DataConnected& input, Instant now,
                                 ReceiverEffects& effects) {
  opened_at_ = input.ordered_at.value_or(now);
  heard_at_ = now;
  if (preface_) {
    effects.send = preface_->first_flight();
  }
}

void StreamReceiverMachine::take(const DataArrived& input, Instant now, ReceiverEffects& effects) {
  heard_at_ = now;
  if (window_since_ && now >= *window_since_) {
    window_bytes_ += input.bytes.size();
  }
  auto rest = take_preface(input.bytes, effects);
  if (!rest) {
    fail(rest.error(), worth_retrying(rest.error().code), effects);
    return;
  }
  if (auto taken = take_frames(rest.value(), effects); !taken) {
    // A refusal by the home is final unless time may heal it. Bytes that are not the home's own
    // are the fault of this path: what was given away before them stands.
    fail(taken.error(), !refused_ || worth_retrying(taken.error().code), effects);
  }
  if (!owed()) {
    window_since_.reset();
  }
}

Result<BytesView> StreamReceiverMachine::take_preface(BytesView bytes, ReceiverEffects& effects) {
  while (preface_ && !preface_->done() && !bytes.empty()) {
    const auto part = bytes.first(std::min(bytes.size(), preface_->wants()));
    auto answer = preface_->feed(part);
    if (!answer) {
      return answer.error();
    }
    effects.send.insert(effects.send.end(), answer.value().begin(), answer.value().end());
    bytes = bytes.subspan(part.size());
  }
  return bytes;
}

/// All media that came at once is given away as one piece, which the consumer writes at once.
Result<void> StreamReceiverMachine::take_frames(BytesView bytes, ReceiverEffects& effects) {
  using Frame = seal::MediaOpener::Frame;
  Bytes plain;
  plain.reserve(opener_.bytes_held() + bytes.size());
  Result<void> outcome;
  while (outcome && !over_ && !bytes.empty()) {
    const bool is_header = media_data_.empty();
    const auto start = plain.size();
    const auto frame = opener_.take(bytes, is_header ? header_data_ : media_data_, plain);
    if (!frame) {
      const bool is_oversized = frame.error().code == ErrorCode::frame_oversized;
      HEARTH_PROBE(is_oversized, "client: a frame has no possible length");
      HEARTH_PROBE(!is_oversized, "client: a frame does not open");
      outcome = frame.error();
    } else if (frame.value() != Frame::incomplete) {
      const bool final = frame.value() == Frame::final;
      outcome = is_header ? take_header(plain, final, effects)
                          : take_media(plain.size() - start, final, effects);
    }
    if (is_header || !outcome) {
      plain.resize(start);
    }
  }
  if (plain.size() < plain.capacity() / 2) {
    plain.shrink_to_fit();  // Credit bounds the size of what is given away, not its capacity.
  }
  if (!plain.empty()) {
    effects.media.push_back(std::move(plain));
  }
  return outcome;
}

Result<void> StreamReceiverMachine::take_header(BytesView plain, bool final,
                                                ReceiverEffects& effects) {
  if (plain.empty() && !final) {
    home_is_opening_ = true;
    return {};
  }
  auto decoded = decode<home::StreamHeader>(plain);
  if (!decoded) {
    return decoded.error();
  }
  const auto& header = decoded.value();
  const auto& request = plan_.request;
  if (header.error != 0) {
    refused_ = true;
    const auto code = error_code_from(header.error);
    return Error{code, std::string(explanation_of(code))};
  }
  const auto end = request.end == 0 ? header.size : request.end;
  if (final || header.offset != request.offset || end > header.size || end < request.offset) {
    return Error{ErrorCode::message_malformed, "the stream's header does not fit its request"};
  }
  if (!request.version.is_zero() && header.version != request.version) {
    refused_ = true;
    return Error{ErrorCode::item_changed, "the home sends another version of the file"};
  }
  has_size_ = header.size != home::size_unknown ||
              request.rendition.format == home::RenditionFormat::original;
  total_ = end - request.offset;
  media_data_ = seal::stream_associated_data(plan_.context, header.version, request.offset);
  const auto round_trip = heard_at_ - opened_at_;
  if (const auto slow_start = slow_start_round_trips * round_trip; slow_start > receiver_tick) {
    window_since_ = heard_at_ + std::min<Instant::duration>(slow_start, slow_start_max);
  }
  const bool is_file = request.rendition.format == home::RenditionFormat::original;
  window_ = CreditWindow(round_trip, is_file ? credit_max : transcode_credit_max, heard_at_);
  effects.header = header;
  return {};
}

Result<void> StreamReceiverMachine::take_media(std::size_t bytes, bool final,
                                               ReceiverEffects& effects) {
  received_ += bytes;
  if (received_ > total_ || received_ > granted_) {
    return Error{ErrorCode::message_malformed, "the stream brings more than was asked for"};
  }
  if (final && has_size_ && received_ != total_) {
    return Error{ErrorCode::message_malformed, "the stream ends early"};
  }
  over_ = final;
  effects.finished = final;
  return {};
}

void StreamReceiverMachine::take(const DataClosed& /*input*/, Instant /*now*/,
                                 ReceiverEffects& effects) {
  HEARTH_PROBE(true, "client: a stream breaks off");
  fail({ErrorCode::unreachable, "the stream's connection is over before its end"}, true, effects);
}

void StreamReceiverMachine::take(const MediaTaken& input, Instant now, ReceiverEffects& effects) {
  taken_ += input.bytes;
  HEARTH_CHECK(taken_ <= received_);
  grant(window_.taken(input.bytes, now), now, effects);
}

void StreamReceiverMachine::grant(std::uint64_t window, Instant now, ReceiverEffects& effects) {
  const auto wanted = std::min(taken_ + window, total_);
  if (wanted <= granted_ || (wanted != total_ && wanted - granted_ < window / 8)) {
    return;
  }
  if (!owed()) {
    heard_at_ = now;  // until now the home had no reason to send
  }
  granted_ = wanted;
  Bytes number(grant_bytes);
  put_le(number.data(), granted_);
  plan_.grants.seal(effects.send, number, request_data_, false);
}

void StreamReceiverMachine::take(const ReceiverTick& /*input*/, Instant now,
                                 ReceiverEffects& effects) {
  const bool opening = media_data_.empty();
  const auto unheard_max = plan_.route.direct ? direct_opening_max : stream_opening_max;
  const auto opening_max = home_is_opening_ ? stream_slow_opening_max : unheard_max;
  if (opening && now - opened_at_ >= opening_max) {
    HEARTH_PROBE(true, "client: a stream does not begin in time");
    fail({ErrorCode::timed_out, "the stream did not begin in time"}, true, effects);
  } else if ((opening ? home_is_opening_ : owed()) &&
             now - heard_at_ >= limits::stream_silence_max) {
    HEARTH_PROBE(true, "client: a stream falls silent");
    fail({ErrorCode::timed_out, "the stream fell silent"}, true, effects);
  } else if (!opening && owed()) {
    measure_pace(now, effects);
  }
}

void StreamReceiverMachine::measure_pace(Instant now, ReceiverEffects& effects) {
  if (window_since_) {
    const auto took = std::chrono::duration_cast<Millis>(now - *window_since_);
    // A slow direct path is avoided for long, so the silence after a cut must not pass for one.
    const bool may_be_cut = plan_.route.direct && heard_at_ - *window_since_ < pace_window;
    if (took < pace_window || may_be_cut) {
      return;
    }
    effects.pace = window_bytes_ * 1000 / static_cast<std::uint64_t>(took.count());
  }
  window_since_ = now;
  window_bytes_ = 0;
}

// All bytes may be here while the final mark is not: that is owed whatever the credit.
bool StreamReceiverMachine::owed() const {
  return received_ < granted_ || received_ == total_;
}

void StreamReceiverMachine::fail(Error error, bool resumable, ReceiverEffects& effects) {
  over_ = true;
  effects.broken = StreamBroken{std::move(error), resumable};
}

}  // namespace hearth::client
