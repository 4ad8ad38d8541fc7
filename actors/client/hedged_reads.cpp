#include "actors/client/hedged_reads.hpp"

#include "messages/base/probe.hpp"
#include "messages/directory/directory_messages.hpp"
#include "messages/directory/share_messages.hpp"
#include "messages/envelope/codec.hpp"

#include <range/v3/algorithm/find_if.hpp>

#include <algorithm>

namespace hearth::client {

namespace {

/// Tokens of second questions; those of machines count up from 1.
constexpr std::uint64_t second_bit = std::uint64_t{1} << 63U;
constexpr std::size_t answer_times_kept = 60;
constexpr std::size_t answer_times_least = 20;
constexpr std::size_t credit_most = 5 * HedgedReads::reads_a_hedge;

/// Of what any directory answers by itself. Whoever asks for the newest of a chain waits for the
/// directory that leads, whichever is asked.
bool may_be_recent(MessageKind kind) {
  return kind == directory::ListHomes::kind || kind == directory::RequestTicket::kind ||
         kind == directory::FindAccount::kind;
}

bool cannot_say(const Result<Envelope>& answer) {
  if (answer) {
    return false;
  }
  switch (answer.error().code) {
    case ErrorCode::timed_out:
    case ErrorCode::unreachable:
    case ErrorCode::outcome_unknown:
    case ErrorCode::stopping:
    case ErrorCode::clock_wrong:
    case ErrorCode::not_leader:
    case ErrorCode::no_quorum: return true;
    default: return false;  // Also where it is overloaded: the next one would be, too.
  }
}

template <class Message>
Envelope packed_anew(const Header& header, const Envelope& question) {
  const auto message = unpack<Message>(question);
  return message ? pack(header, message.value()) : Envelope{};
}

Envelope readdressed(const Envelope& question, const NodeId& to) {
  auto header = header_of(question).value();  // it was packed here
  header.to.node = to;
  switch (header.kind) {
    case directory::ListHomes::kind: return packed_anew<directory::ListHomes>(header, question);
    case directory::RequestTicket::kind:
      return packed_anew<directory::RequestTicket>(header, question);
    case directory::FindAccount::kind: return packed_anew<directory::FindAccount>(header, question);
    default: return packed_anew<directory::FetchChain>(header, question);
  }
}

}  // namespace

void HedgedReads::follow(const Ask& ask, bool is_awaited, Instant now) {
  const auto header = header_of(ask.envelope);
  const auto kind = header ? header.value().kind : MessageKind{};
  const bool is_recent = may_be_recent(kind);
  if (!is_recent && kind != directory::FetchChain::kind) {
    return;
  }
  const auto hedged_at = is_awaited && is_recent ? now + patience_ : Instant::max();
  reads_.insert_or_assign(ask.token, Read{ask, now, hedged_at});
  credit_ = std::min(credit_ + 1, credit_most);
}

std::optional<NodeId> HedgedReads::next_after(const Read& read,
                                              const std::vector<NodeId>& directories) {
  const auto next =
      ranges::find_if(directories, [&read](const auto& id) { return id != read.first.to; });
  return next == directories.end() ? std::nullopt : std::optional(*next);
}

std::optional<Answered> HedgedReads::settle(const Answered& input,
                                            const std::vector<NodeId>& directories, Instant now) {
  const auto found = reads_.find(input.token & ~second_bit);
  if (found == reads_.end()) {
    return input;
  }
  auto& read = found->second;
  --read.under_way;
  std::optional<Answered> told;
  if (!read.is_over && !is_left_to_the_next(read, input.answer, directories)) {
    learn(std::chrono::duration_cast<Millis>(now - read.asked));
    read.is_over = true;
    read.hedged_at = Instant::max();
    told = Answered{found->first, input.answer};
  }
  if (read.is_over && read.under_way == 0) {
    reads_.erase(found);
  }
  return told;
}

/// Whether another directory may say more than `answer`: one that was asked already, or will be.
bool HedgedReads::is_left_to_the_next(Read& read, const Result<Envelope>& answer,
                                      const std::vector<NodeId>& directories) {
  if (!cannot_say(answer)) {
    return false;
  }
  read.is_refused = !read.is_asked_twice && next_after(read, directories);
  HEARTH_PROBE(read.is_refused, "client: a directory cannot say, and the next one is asked");
  return read.is_refused || read.under_way > 0;
}

void HedgedReads::fell_silent(const NodeId& directory) {
  for (auto& [token, read] : reads_) {
    read.is_refused = read.is_refused || read.first.to == directory;
  }
}

std::vector<Ask> HedgedReads::due(const std::vector<NodeId>& directories, Instant now) {
  std::vector<Ask> asks;
  for (auto& [token, read] : reads_) {
    const bool is_slow = now >= read.hedged_at;
    if (read.is_over || read.is_asked_twice || (!read.is_refused && !is_slow)) {
      continue;
    }
    read.hedged_at = Instant::max();
    const auto next = next_after(read, directories);
    if (!next || (!read.is_refused && credit_ < reads_a_hedge)) {
      continue;
    }
    HEARTH_PROBE(!read.is_refused, "client: a directory is slow, and the next one is asked");
    credit_ -= read.is_refused ? 0 : reads_a_hedge;
    read.is_asked_twice = true;
    ++read.under_way;
    asks.push_back({token | second_bit, *next, read.first.budget, read.first.traffic,
                    readdressed(read.first.envelope, *next)});
  }
  return asks;
}

Instant HedgedReads::wake_at() const {
  auto wake = Instant::max();
  for (const auto& [token, read] : reads_) {
    wake = std::min(wake, read.hedged_at);
  }
  return wake;
}

void HedgedReads::learn(Millis answer_time) {
  answer_times_.push_back(answer_time);
  if (answer_times_.size() > answer_times_kept) {
    answer_times_.pop_front();
  }
  if (answer_times_.size() >= answer_times_least) {
    auto sorted = answer_times_;
    const auto p95 = sorted.begin() + static_cast<std::ptrdiff_t>(sorted.size() * 19 / 20);
    std::nth_element(sorted.begin(), p95, sorted.end());
    patience_ = std::clamp(*p95, patience_least, patience_most);
  }
}

}  // namespace hearth::client
