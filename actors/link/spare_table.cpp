#include "actors/link/spare_table.hpp"

#include <range/v3/algorithm/min.hpp>

#include <algorithm>
#include <utility>
#include <variant>

namespace hearth::link {

namespace {

/// A spare connection skips duplicating its session's data while more bytes than this are unsent.
constexpr std::size_t spare_unsent_max = 4 * SpareTable::copy_bytes_max;

bool is_copy(const FrameReceived* frame) {
  return frame != nullptr && frame->header.kind == FrameKind::copy && frame->header.flags == 0 &&
         frame->body.size() <= SpareTable::copy_bytes_max;
}

}  // namespace

SessionTag tag_of(const seal::HandshakeHash& hash) {
  SessionTag tag{};
  std::copy_n(hash.begin(), tag.size(), tag.begin());
  return tag;
}

void SpareTable::end(std::uint64_t session) {
  if (sets_.erase(session) != 0) {
    for (const auto connection : spares_of(session)) {
      close(connection);
    }
  }
}

std::size_t SpareTable::claim_dials(std::uint64_t session, Instant now) {
  const auto set = sets_.find(session);
  if (set == sets_.end() || now < set->second.dial_at) {
    return 0;
  }
  set->second.dial_at = now + limits_.dial_deadline;
  return spares_max - spares_of(session).size();
}

void SpareTable::adopt(std::uint64_t session, std::uint64_t connection, ChannelMachine channel,
                       Instant now) {
  if (const auto others = spares_of(session); others.size() >= spares_max) {
    close(ranges::min(others, {}, [this](auto other) { return spares_.at(other).heard; }));
  }
  spares_.emplace(connection, Spare{session, std::move(channel), now});
}

void SpareTable::sent(std::uint64_t session, std::uint64_t offset, BytesView bytes) {
  const auto set = spares_.empty() ? sets_.end() : sets_.find(session);
  if (set == sets_.end()) {
    return;
  }
  auto& copy = set->second.gathered;
  if (!copy) {
    copy = Copy{session, offset, {}};
  }
  if (offset + bytes.size() - copy->offset <= copy_bytes_max) {
    copy->bytes.insert(copy->bytes.end(), bytes.begin(), bytes.end());
  } else {
    // The batch is too large to duplicate. It is sent empty, as a keep-alive for spare connections.
    copy->bytes.clear();
  }
}

void SpareTable::hurry(std::uint64_t session) {
  if (const auto set = sets_.find(session); set != sets_.end()) {
    set->second.copy_at = {};
  }
}

std::vector<SpareTable::Copy> SpareTable::received(std::uint64_t connection, BytesView bytes,
                                                   const LinkTime& at) {
  const auto found = spares_.find(connection);
  if (found == spares_.end()) {
    return {};
  }
  auto& spare = found->second;
  spare.heard = at.now;
  spare.channel.feed(bytes);
  std::vector<Copy> copies;
  Bytes none;  // Stays empty, because a channel writes replies only during its handshake.
  while (const auto event = spare.channel.next(at, none)) {
    const auto* frame = std::get_if<FrameReceived>(&*event);
    if (!is_copy(frame)) {
      const auto* failed = std::get_if<ChannelFailed>(&*event);
      outputs_.emplace_back(Rejected{failed != nullptr ? failed->reason : Rejection::malformed});
      close(connection);
      break;
    }
    copies.push_back(
        {spare.session, frame->header.correlation, Bytes(frame->body.begin(), frame->body.end())});
  }
  return copies;
}

void SpareTable::written(std::uint64_t connection, std::size_t unsent) {
  if (const auto found = spares_.find(connection); found != spares_.end()) {
    found->second.unsent = unsent;
  }
}

void SpareTable::sweep(Instant now) {
  for (auto at = spares_.begin(); at != spares_.end();) {
    if (const auto& [connection, spare] = *at++; now - spare.heard > limits_.slow_silence_max) {
      close(connection);
    }
  }
  for (auto& [session, set] : sets_) {
    if (set.gathered && set.copy_at <= now) {
      send(*set.gathered);
      set.gathered.reset();
      set.copy_at = now + limits_.batch_period;
    }
  }
}

Instant SpareTable::wake_at() const {
  auto wake = Instant::max();
  for (const auto& [session, set] : sets_) {
    wake = set.gathered ? std::min(wake, set.copy_at) : wake;
  }
  return wake;
}

std::vector<std::uint64_t> SpareTable::spares_of(std::uint64_t session) const {
  std::vector<std::uint64_t> connections;
  for (const auto& [connection, spare] : spares_) {
    if (spare.session == session) {
      connections.push_back(connection);
    }
  }
  return connections;
}

void SpareTable::send(const Copy& copy) {
  for (auto& [connection, spare] : spares_) {
    if (spare.session == copy.session && spare.unsent <= spare_unsent_max) {
      Bytes out;
      spare.channel.send({.kind = FrameKind::copy, .correlation = copy.offset}, copy.bytes, out);
      spare.unsent += out.size();
      outputs_.emplace_back(SendBytes{connection, std::move(out)});
    }
  }
}

void SpareTable::close(std::uint64_t connection) {
  outputs_.emplace_back(CloseConnection{connection});
  spares_.erase(connection);
}

}  // namespace hearth::link
