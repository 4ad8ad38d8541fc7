#include "actors/edge/edge_finder.hpp"

#include "actors/edge/unpack_answer.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>

namespace hearth::edge {

EdgeFinder::Effects EdgeFinder::step(const PeerUp& up, Instant /*now*/) {
  if (up.peer.role != Role::directory) {
    return {};
  }
  directory_ = up.peer.node;
  pause_ = pause_first;
  return ask();
}

EdgeFinder::Effects EdgeFinder::step(const PeerDown& down, Instant /*now*/) {
  directory_ = down.node == directory_ ? NodeId{} : directory_;
  return {};
}

EdgeFinder::Effects EdgeFinder::step(const TimerFired& fired, Instant /*now*/) {
  return fired.timer == questions_ && !directory_.is_zero() ? ask() : Effects{};
}

EdgeFinder::Effects EdgeFinder::ask() {
  Header header;
  header.from = {self_, name};
  header.to = {directory_, "accounts"};
  Effects out;
  out.asks.push_back(
      {.token = ++questions_, .to = directory_, .envelope = pack(header, DescribeEdge{})});
  return out;
}

EdgeFinder::Effects EdgeFinder::step(const Answered& answer, Instant /*now*/) {
  Effects out;
  const auto described = unpack_answer<EdgeDescribed>(answer.answer);
  if (described && !described.value().service.domain.empty()) {
    out.commands.push_back(described.value().service);
  } else if (answer.token == questions_) {
    out.timers.push_back({questions_, pause_});
    pause_ = std::min(2 * pause_, pause_max);
  }
  return out;
}

}  // namespace hearth::edge
