#include "actors/client/lan_search.hpp"

#include "actors/client/path_choice.hpp"
#include "messages/envelope/codec.hpp"

#include <range/v3/algorithm/find_if.hpp>

#include <algorithm>
#include <string>
#include <string_view>

namespace hearth::client {

namespace {

constexpr std::string_view lan_row_prefix = "lan/";

storage::Row lan_row(const NodeId& home, std::optional<Bytes> value) {
  return {std::string(lan_row_prefix) + to_text(home), std::move(value)};
}

}  // namespace

Result<void> LanSearch::recover(const storage::LogReader& log) {
  return log.rows(stream_, lan_row_prefix, [this](std::string_view key, BytesView value) {
    const auto home = NodeId::parse(key.substr(lan_row_prefix.size()));
    const auto shown = decode<home::AddressesShown>(value);
    if (home && shown && !shown.value().addresses.empty()) {  // Skip a bad row: it is only a hint.
      const auto& address = shown.value().addresses.front();
      places_.insert_or_assign(*home, Place{address, address});
    }
    return Result<void>();
  });
}

void LanSearch::heard(HomeSession& session, const home::Beacon& beacon, Instant now,
                      ClientEffects& effects) {
  const auto endpoint = home::read_beacon(session.keys().exchange, beacon);
  if (!endpoint || !may_dial({home::PathKind::lan, *endpoint}, subnets_)) {
    return;
  }
  auto& place = places_[session.home()];
  place.address.endpoint = *endpoint;
  if (!session.up() && now >= place.next_dial) {
    dial(session, place, now, effects);
  }
}

void LanSearch::listed(const HomeSession& session, const home::AddressesShown& shown,
                       ClientEffects& effects) {
  const auto near = ranges::find_if(shown.addresses, [this](const home::DirectAddress& each) {
    return each.kind == home::PathKind::lan && may_dial(each, subnets_);
  });
  if (near == shown.addresses.end()) {
    return;
  }
  auto& place = places_[session.home()];
  place.address = *near;
  if (place.stored != *near) {
    place.stored = *near;
    auto row = lan_row(session.home(), encode(home::AddressesShown{{*near}}));
    effects.appends.push_back({stream_, 0, {}, {std::move(row)}, {}, 0});
  }
}

void LanSearch::forget(const NodeId& home, ClientEffects& effects) {
  if (const auto place = places_.extract(home); place && place.mapped().stored) {
    effects.appends.push_back({stream_, 0, {}, {lan_row(home, std::nullopt)}, {}, 0});
  }
}

void LanSearch::advance(HomeSession& session, bool is_awaited, Instant now,
                        ClientEffects& effects) {
  const auto found = places_.find(session.home());
  if (found == places_.end()) {
    return;
  }
  auto& place = found->second;
  if (!is_awaited || !may_dial(place.address, subnets_)) {
    place.guess_at.reset();
    return;
  }
  if (place.guess_at && now >= std::max(*place.guess_at, place.next_dial)) {
    dial(session, place, now, effects);
  }
  place.guess_at = std::max(place.guess_at.value_or(now + guess_after), place.next_dial);
}

Instant LanSearch::wake_at() const {
  auto wake = Instant::max();
  for (const auto& [home, place] : places_) {
    wake = std::min(wake, place.guess_at.value_or(wake));
  }
  return wake;
}

void LanSearch::dial(HomeSession& session, Place& place, Instant now, ClientEffects& effects) {
  place.next_dial = now + dial_pause;
  session.dial(place.address.endpoint, effects);
}

}  // namespace hearth::client
