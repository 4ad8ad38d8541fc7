#include "nodes/cluster/events/stream_events.hpp"

#include <string>
#include <utility>

namespace hearth::events {

StreamEvents::StreamEvents(Sink emit, Sink tally)
    : emit_(std::move(emit)), tally_(std::move(tally)) {}

const char* StreamEvents::kind_of(const Connection& connection) {
  if (connection.is_browser) {
    return "browser";
  }
  switch (connection.purpose) {
    case relay::StreamPurpose::play: return "play";
    case relay::StreamPurpose::resume: return "resume";
    case relay::StreamPurpose::seek: return "seek";
    case relay::StreamPurpose::extra: break;
  }
  return "extra";
}

void StreamEvents::see(const relay::RelayExternal& report, Instant now) {
  const std::lock_guard lock(mutex_);
  if (const auto* wanted = std::get_if<relay::OpenWanted>(&report)) {
    connections_[wanted->connection] = {wanted->open.purpose, !wanted->open.browser.empty()};
  } else if (const auto* metered = std::get_if<relay::PairsMetered>(&report)) {
    for (const auto& pair : metered->pairs) {
      add_bytes(pair);
    }
  } else if (const auto* ended = std::get_if<relay::PairEnded>(&report)) {
    end(*ended, now);
  }
}

void StreamEvents::see(const relay::RelayCommand& order) {
  const std::lock_guard lock(mutex_);
  if (const auto* expected = std::get_if<relay::ExpectLeg>(&order)) {
    connections_[expected->connection].has_pair = true;
    pairs_[expected->pair] = expected->connection;
  } else if (const auto* denied = std::get_if<relay::DenyOpen>(&order)) {
    const auto found = connections_.find(denied->connection);
    if (found != connections_.end() && !found->second.has_pair) {
      refuse(found->second, denied->reason);
      connections_.erase(found);
    }
  }
}

void StreamEvents::joined(relay::ConnectionId client, Instant now) {
  const std::lock_guard lock(mutex_);
  const auto found = connections_.find(client);
  if (found == connections_.end()) {
    return;
  }
  auto& connection = found->second;
  connection.joined_at = now;
  if (connection.is_browser) {
    emit_({"browser"});
  } else if (connection.purpose == relay::StreamPurpose::play) {
    emit_({"stream"});
  } else if (connection.purpose == relay::StreamPurpose::seek) {
    emit_({"seek"});
  } else if (connection.purpose == relay::StreamPurpose::resume) {
    emit_({"failover", {{"kind", "stream"}, {"count", std::int64_t{1}}}});
  }
}

StreamEvents::Connection* StreamEvents::add_bytes(const relay::PairMetered& metered) {
  const auto pair = pairs_.find(metered.pair);
  if (pair == pairs_.end()) {
    return nullptr;
  }
  auto& connection = connections_[pair->second];
  connection.to_client += metered.to_client;
  connection.to_home += metered.to_home;
  return &connection;
}

void StreamEvents::end(const relay::PairEnded& ended, Instant now) {
  const auto* connection = add_bytes(ended.rest);
  if (connection == nullptr) {
    return;
  }
  if (connection->joined_at) {
    const auto lasted = std::chrono::duration_cast<Millis>(now - *connection->joined_at);
    const auto reason = ended.reason == ErrorCode::none ? "finished" : name_of(ended.reason);
    emit_({"transfer",
           {{"kind", kind_of(*connection)},
            {"bytes", static_cast<std::int64_t>(connection->to_client)},
            {"bytes_to_home", static_cast<std::int64_t>(connection->to_home)},
            {"duration_ms", static_cast<std::int64_t>(lasted.count())},
            {"reason", std::string(reason)}}});
  } else {
    refuse(*connection, ended.reason);
  }
  connections_.erase(pairs_.extract(ended.rest.pair).mapped());
}

void StreamEvents::refuse(const Connection& connection, ErrorCode reason) const {
  if (connection.is_browser && connection.purpose == relay::StreamPurpose::extra) {
    return;  // An edge has tried the data port.
  }
  tally_({"refused", {{"kind", kind_of(connection)}, {"reason", std::string(name_of(reason))}}});
}

}  // namespace hearth::events
