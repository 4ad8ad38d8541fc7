#include "nodes/home/renderer/discovery.hpp"

#include "messages/base/name_match.hpp"
#include "nodes/home/renderer/speaker_groups.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::renderer {

namespace {

/// A renderer may delay its answer by the search's MX of 1 s. Its description is fetched next.
constexpr Millis search_time{1500};
constexpr Millis search_gap_min{500};
constexpr Millis probe_time{700};
/// For so long after a search, the groups of speakers are taken to be unchanged.
constexpr Millis groups_lease{5000};

bool has_alias(const Renderer& candidate, const std::string& typed) {
  return std::ranges::any_of(candidate.aliases, [key = name_key(typed)](const auto& alias) {
    return name_key(alias) == key;
  });
}

bool is_called(const Renderer& candidate, const std::string& typed) {
  return typed == candidate.id || typed == candidate.address ||
         name_key(typed) == name_key(candidate.name) || has_alias(candidate, typed);
}

std::string names_of(const std::vector<Renderer>& all) {
  std::string text;
  for (const auto& each : all) {
    text += fmt::format("{}{} ({})", text.empty() ? "" : ", ", each.name, each.address);
  }
  return text;
}

}  // namespace

Result<Renderer> choose_renderer(const std::vector<Renderer>& all, const std::string& typed) {
  auto found = all;
  std::erase_if(found, [&typed](const auto& each) {
    return each.id != typed && each.address != typed && !has_alias(each, typed);
  });
  if (found.empty()) {
    found = match_by_name_part(all, typed, [](const Renderer& each) { return each.name; });
  }
  if (found.size() > 1) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("\"{}\" matches {}: give the whole name, the address or the id", typed,
                             names_of(found))};
  }
  if (found.empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("no renderer is called \"{}\": {}", typed,
                             all.empty() ? "none answers in this network; switch it on, or choose "
                                           "the network with --interface"
                                         : "found " + names_of(all))};
  }
  return found.front();
}

Discovery::Discovery(http::EventLoop& loop, dlna::GlibThread& glib)
    : loop_(loop), control_(loop, glib, [this](const Renderer& found) { on_found(found); }) {}

Result<void> Discovery::update_lans() {
  const auto lans = dlna::lan_interfaces(interface_);
  if (lans.empty()) {
    return Error{ErrorCode::unreachable,
                 fmt::format("the interface \"{}\" has no IPv4 address in a LAN: join the network, "
                             "or name another with --interface",
                             interface_)};
  }
  if (std::exchange(lans_, lans) != lans) {
    known_.clear();
    first_search_at_ = http::EventLoop::now();
    last_search_at_ = {};
  }
  return {};
}

void Discovery::search() {
  if (const auto now = http::EventLoop::now(); now - last_search_at_ >= search_gap_min) {
    last_search_at_ = now;
    control_.search(lans_);
  }
}

void Discovery::list(const media::Reply<std::vector<Renderer>>& reply) {
  if (const auto connected = update_lans(); !connected) {
    reply(connected.error());
    return;
  }
  search();
  const auto number = ++requests_;
  listings_[number] = loop_.after(search_time, [this, number, reply, since = last_search_at_] {
    listings_.erase(number);
    reply(seen_since(since));
  });
}

void Discovery::find(const std::string& typed, const media::Reply<Renderer>& reply) {
  if (const auto connected = update_lans(); !connected) {
    reply(connected.error());
    return;
  }
  const auto number = ++requests_;
  const auto earlier = choose_renderer(seen_since({}), typed);
  const auto since = http::EventLoop::now() - search_gap_min;
  const auto conclude = [this, number, typed, earlier, since] {
    const auto present = choose_renderer(seen_since(since), typed);
    // A renderer that has gone must not be replaced by one whose name contains its name.
    const bool has_gone = earlier && (present ? is_called(earlier.value(), typed) &&
                                                    !is_called(present.value(), typed)
                                              : present.error().code == ErrorCode::not_found);
    settle(number, has_gone ? no_answer_from(earlier.value()) : present);
  };
  const bool knows_all = http::EventLoop::now() - first_search_at_ >= search_time;
  const auto search_age = http::EventLoop::now() - last_search_at_;
  const bool knows_groups = search_age >= search_time && search_age < groups_lease;
  if (!earlier || !(knows_all || is_called(earlier.value(), typed)) ||
      (may_be_grouped(earlier.value()) && !knows_groups)) {
    lookups_[number] = {typed, reply, loop_.after(search_time, conclude)};
    search();
    return;
  }
  // A search is needed only if the known renderer has gone or has changed its address or port.
  lookups_[number] = {typed, reply, loop_.after(probe_time + search_time, conclude)};
  const Action probe{.name = "GetTransportInfo", .deadline = probe_time};
  control_.call(earlier.value(), probe)
      .then([this, number, earlier](const Result<Outputs>& answer) {
        answer ? settle(number, earlier) : search();
      });
}

void Discovery::on_found(const Renderer& found) {
  if (!may_be_grouped(found)) {
    add(found);
    return;
  }
  // A lookup of such a speaker waits for the end of the search, which finds its whole group.
  control_.call(found, {"GetPositionInfo", {}, {"TrackURI"}})
      .then([this, speaker = found](const Result<Outputs>& track) mutable {
        speaker.coordinator = track ? coordinator_in(track.value()[0]) : "";
        known_[speaker.id] = {speaker, http::EventLoop::now()};
      });
}

void Discovery::add(const Renderer& found) {
  known_[found.id] = {found, http::EventLoop::now()};
  std::vector<std::uint64_t> answered;
  for (const auto& [number, lookup] : lookups_) {
    if (is_called(found, lookup.typed) && choose_renderer(seen_since({}), lookup.typed)) {
      answered.push_back(number);
    }
  }
  for (const auto number : answered) {
    settle(number, found);
  }
}

void Discovery::settle(std::uint64_t number, const Result<Renderer>& outcome) {
  if (const auto entry = lookups_.extract(number)) {
    entry.mapped().reply(outcome);
  }
}

std::vector<Renderer> Discovery::seen_since(Instant since) const {
  std::vector<Renderer> seen;
  for (const auto& [id, sighting] : known_) {
    if (sighting.at >= since) {
      seen.push_back(sighting.renderer);
    }
  }
  seen = fold_groups(seen);
  std::ranges::sort(seen, {}, &Renderer::name);
  return seen;
}

std::string Discovery::name_at(const std::string& address) const {
  for (const auto& [id, sighting] : known_) {
    if (sighting.renderer.address == address) {
      return sighting.renderer.name;
    }
  }
  return {};
}

}  // namespace hearth::renderer
