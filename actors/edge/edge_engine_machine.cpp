#include "actors/edge/edge_engine_machine.hpp"

#include "actors/edge/proxy_header.hpp"
#include "messages/edge/tunnel.hpp"

#include <algorithm>

namespace hearth::edge {

namespace {

/// Returns a fatal TLS alert, unencrypted because no keys are agreed yet. Source: RFC 8446, 6.
Bytes alert_for(Refusal why) {
  constexpr std::uint8_t access_denied = 49;
  constexpr std::uint8_t decode_error = 50;
  constexpr std::uint8_t internal_error = 80;
  constexpr std::uint8_t unrecognized_name = 112;
  // An unknown host name gets the same alert as an offline home, so nobody can tell them apart.
  const bool is_name = why == Refusal::name_unknown || why == Refusal::home_unreachable;
  const auto description = is_name                          ? unrecognized_name
                           : why == Refusal::not_tls        ? decode_error
                           : why == Refusal::quota_exceeded ? access_denied
                                                            : internal_error;
  return {21, 3, 3, 0, 2, 2, description};
}

constexpr std::string_view plain_http_answer =
    "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n"
    "This port speaks HTTPS. Begin the address with https://.\n";

bool shows_an_absent_home(ErrorCode why) {
  return why == ErrorCode::home_offline || why == ErrorCode::unreachable ||
         why == ErrorCode::timed_out || why == ErrorCode::outcome_unknown ||
         why == ErrorCode::stopping;
}

bool looks_like_http(const Bytes& received) {
  return !received.empty() && received.front() >= 'A' && received.front() <= 'Z';
}

}  // namespace

EdgeEngineMachine::EdgeEngineMachine(std::string domain, const EdgeLimits& limits, SitePorts site)
    : domain_(std::move(domain)),
      limits_(limits),
      site_(site),
      hellos_(limits.hellos_per_source_burst, limits.hello_interval) {}

relay::EngineCounts EdgeEngineMachine::counts() const {
  return {all_.size(), pending_.size(), all_.size() - pending_.size(), refused_};
}

EdgeEffects EdgeEngineMachine::accepted(ConnectionId id, const std::string& source, Instant now) {
  EdgeEffects out;
  constexpr std::uint32_t calls_for_a_rate = 20;
  if (++calls_ >= calls_for_a_rate && now - calls_since_ >= std::chrono::seconds(1)) {
    const std::chrono::duration<double> span = now - std::exchange(calls_since_, now);
    out.emplace_back(CallsCounted{std::exchange(calls_, 0) / span.count()});
  }
  const bool has_room = make_room(source, limits_.spare, out);
  const auto& browser =
      browsers_.emplace(id, Browser{source, std::make_unique<Pending>()}).first->second;
  if (!has_room) {
    refuse(id, Refusal::too_many, out);
    return out;
  }
  all_.add(id, source);
  pending_.add(id, source);
  set_deadline(id, now + limits_.hello_deadline);
  out.emplace_back(relay::ReadUpTo{
      id, source == proxy_source ? proxy_header_bytes_max : browser.pending->reader.room()});
  return out;
}

/// Enforces the connection limits for a new connection from `source`; false means refuse it. Those
/// not yet spliced to a home are evicted first, so silent floods lock nobody out. A spliced one is
/// evicted only if the edge is full and its source has at least two more connections than `source`.
bool EdgeEngineMachine::make_room(const std::string& source, std::size_t spare, EdgeEffects& out) {
  const auto own_pending = pending_.count_of(source);
  const bool is_source_full = all_.count_of(source) >= limits_.browsers_per_source;
  const bool is_full = all_.size() >= limits_.browsers + spare;
  if (own_pending >= limits_.pending_per_source || (is_source_full && own_pending > 0)) {
    refuse(pending_.oldest_of(source), Refusal::too_many, out);
  } else if (is_source_full) {
    return false;
  } else if (pending_.size() >= limits_.pending || (is_full && pending_.size() > 0)) {
    refuse(pending_.victim(), Refusal::too_many, out);
  } else if (is_full) {
    if (all_.count_of(all_.heaviest()) <= all_.count_of(source) + 1) {
      return false;
    }
    refuse(all_.victim(), Refusal::too_many, out);
  }
  return true;
}

/// Keeps the spare slots for health checks free, by counting `id` against `EdgeLimits::browsers`.
/// Over that limit, it evicts a connection of a busier source, or refuses `id` and returns false.
bool EdgeEngineMachine::leave_spare_room(ConnectionId id, EdgeEffects& out) {
  browsers_.at(id).is_admitted = true;
  if (++admitted_ <= limits_.browsers) {
    return true;
  }
  const bool displaces = all_.count_of(all_.heaviest()) > all_.count_of(browsers_.at(id).source);
  refuse(displaces ? all_.victim() : id, Refusal::too_many, out);
  return displaces;
}

EdgeEffects EdgeEngineMachine::bytes(ConnectionId id, BytesView bytes, Instant now) {
  EdgeEffects out;
  const auto owner = browser_of(id);
  const auto* pending = owner == 0 ? nullptr : browsers_.at(owner).pending.get();
  if (pending != nullptr && browsers_.at(owner).source == proxy_source) {
    read_proxy_header(id, bytes, now, out);
  } else if (pending != nullptr && !pending->route && !pending->is_for_site) {
    read_hello(id, bytes, now, out);
  }
  return out;
}

void EdgeEngineMachine::read_proxy_header(ConnectionId id, BytesView bytes, Instant now,
                                          EdgeEffects& out) {
  auto& browser = browsers_.at(id);
  auto& received = browser.pending->proxy_header;
  received.insert(received.end(), bytes.begin(), bytes.end());
  const auto header = parse_proxy_header(received);
  if (!header) {
    return refuse(id, Refusal::proxy_header, out);
  }
  if (!header.value()) {
    out.emplace_back(relay::ReadUpTo{id, proxy_header_bytes_max - received.size()});
    return;
  }
  // From here on, the connection counts against the real client's address, not the proxy's.
  const auto& [size, client] = *header.value();
  browser.source = client ? client->source().address() : "unknown";
  all_.remove(id);
  pending_.remove(id);
  if (!make_room(browser.source, limits_.spare, out)) {
    return refuse(id, Refusal::too_many, out);
  }
  all_.add(id, browser.source);
  pending_.add(id, browser.source);
  const auto whole = std::exchange(received, {});
  read_hello(id, BytesView(whole).subspan(size), now, out);
}

void EdgeEngineMachine::read_hello(ConnectionId id, BytesView bytes, Instant now,
                                   EdgeEffects& out) {
  auto& browser = browsers_.at(id);
  auto& pending = *browser.pending;
  const auto hello = pending.reader.feed(bytes);
  if (!hello && site_.plain != 0 && looks_like_http(pending.reader.received())) {
    return pass_to_site(id, site_.plain, now, out);
  }
  if (!hello) {
    return refuse(id, Refusal::not_tls, out);
  }
  if (!hello.value()) {
    out.emplace_back(relay::ReadUpTo{id, pending.reader.room()});
    return;
  }
  const auto& name = hello.value()->server_name;
  const bool is_agreed = name == agreed_domain_ || name.ends_with("." + agreed_domain_);
  const auto& domain = is_agreed && !label_in(name, domain_) ? agreed_domain_ : domain_;
  if (!name.starts_with(check_label) && !leave_spare_room(id, out)) {
    return;
  }
  if (site_.acme != 0 && hello.value()->is_acme && name == domain_) {
    return pass_to_site(id, site_.acme, now, out);
  }
  if (site_.tls != 0 && (name == domain || name == "www." + domain)) {
    return pass_to_site(id, site_.tls, now, out);
  }
  if (site_.tunnels != 0 &&
      (name.starts_with(tunnel_label) || name == std::string(check_label) + domain)) {
    return pass_to_site(id, site_.tunnels, now, out);
  }
  const auto label = label_in(name, domain);
  if (!label) {
    return refuse(id, Refusal::name_unknown, out);
  }
  if (!hello.value()->is_acme && !routing_.begin(id, now)) {
    return refuse(id, Refusal::overloaded, out);
  }
  if (!hellos_.take(browser.source, now)) {
    return refuse(id, Refusal::too_many, out);
  }
  pending.route = RouteWanted{id, *label};
  pending.is_acme = hello.value()->is_acme;
  pending.gives_up_at = now + limits_.route_deadline;
  try_next(id, now, out);
}

void EdgeEngineMachine::pass_to_site(ConnectionId id, std::uint16_t port, Instant now,
                                     EdgeEffects& out) {
  auto& browser = browsers_.at(id);
  if (!hellos_.take(browser.source, now)) {
    return refuse(id, Refusal::too_many, out);
  }
  browser.pending->is_for_site = true;
  browser.pending->gives_up_at = now;  // A failed connection to the site is not retried.
  set_deadline(id, now + limits_.first_attempt_deadline);
  const auto& received = browser.pending->reader.received();
  const bool is_check = std::string(received.begin(), received.end()).starts_with("GET /healthz");
  if (port == site_.plain && !is_check && !leave_spare_room(id, out)) {
    return;
  }
  out.emplace_back(Connect{begin_attempt(id),
                           {{"127.0.0.1", port}},
                           is_check ? std::optional(browser.source) : std::nullopt});
}

std::uint64_t EdgeEngineMachine::begin_attempt(ConnectionId id) {
  browsers_.at(id).pending->attempt = ++last_attempt_;
  browser_by_attempt_.emplace(last_attempt_, id);
  return last_attempt_;
}

void EdgeEngineMachine::try_next(ConnectionId id, Instant now, EdgeEffects& out) {
  auto& browser = browsers_.at(id);
  close_upstream(browser, true, out);
  if (now >= browser.pending->gives_up_at) {
    return refuse(id, Refusal::home_unreachable, out);
  }
  set_deadline(id, browser.pending->gives_up_at);
  out.emplace_back(*browser.pending->route);
}

EdgeEffects EdgeEngineMachine::order(const EdgeCommand& command, Instant now) {
  EdgeEffects out;
  std::visit([this, now, &out](const auto& each) { this->on(each, now, out); }, command);
  return out;
}

void EdgeEngineMachine::on(const ServeDomain& agreed, Instant /*now*/, EdgeEffects& /*out*/) {
  agreed_domain_ = agreed.domain;
}

void EdgeEngineMachine::on(const RouteFound& route, Instant now, EdgeEffects& out) {
  const auto found = browsers_.find(route.browser);
  if (found == browsers_.end()) {
    return;
  }
  auto& browser = found->second;
  auto& pending = *browser.pending;
  auto& tried = pending.route->tried;
  set_deadline(route.browser, now + (tried.empty() ? limits_.first_attempt_deadline
                                                   : limits_.later_attempt_deadline));
  tried.push_back(route.super_peer);
  browser.super_peer = route.super_peer;
  const link::DataPlace place{route.data, route.key};
  out.emplace_back(
      link::ParkingWish{route.super_peer, std::vector(route.may_park ? 1 : 0, place), true});
  out.emplace_back(OpenData{begin_attempt(route.browser),
                            {place, route.super_peer,
                             relay::OpenStream{route.home, {}, {}, browser.source, pending.is_acme},
                             limits_.route_deadline}});
}

void EdgeEngineMachine::on(const TrySuperPeer& trial, Instant /*now*/, EdgeEffects& out) {
  const auto& route = trial.route;
  relay::OpenStream open{route.home, {}, {}, "::"};
  open.purpose = relay::StreamPurpose::extra;
  trials_.emplace(++last_attempt_, route.super_peer);
  out.emplace_back(
      OpenData{last_attempt_, {{route.data, route.key}, route.super_peer, open, trial.budget}});
}

void EdgeEngineMachine::on(const NoRoute& none, Instant /*now*/, EdgeEffects& out) {
  if (browsers_.contains(none.browser)) {
    refuse(none.browser, Refusal::home_unreachable, out);
  }
}

void EdgeEngineMachine::on(const SuperPeerLost& lost, Instant now, EdgeEffects& out) {
  out.emplace_back(link::ParkingWish{lost.super_peer, {}});
  std::vector<ConnectionId> stranded;
  for (const auto& [id, browser] : browsers_) {
    // If the super-peer has finished sending, its data must still reach a slow browser.
    const bool has_finished = browser.upstream != 0 && browser.drained == browser.upstream;
    if (browser.super_peer == lost.super_peer && !has_finished) {
      stranded.push_back(id);
    }
  }
  for (const auto id : stranded) {
    browsers_.at(id).pending ? try_next(id, now, out) : close(id, true, out);
  }
}

EdgeEffects EdgeEngineMachine::connected(std::uint64_t attempt,
                                         std::optional<ConnectionId> upstream, Instant now) {
  EdgeEffects out;
  const auto entry = browser_by_attempt_.extract(attempt);
  if (entry.empty()) {
    if (upstream) {
      out.emplace_back(relay::Close{*upstream, true});
    }
    return out;
  }
  auto& browser = browsers_.at(entry.mapped());
  browser.pending->attempt = 0;
  if (!upstream) {
    try_next(entry.mapped(), now, out);
    return out;
  }
  browser.upstream = *upstream;
  browser_by_upstream_.emplace(*upstream, entry.mapped());
  routing_.end(entry.mapped(), now);
  if (browser.pending->route) {
    routed_->add(now - (browser.pending->gives_up_at - limits_.route_deadline));
  }
  join(entry.mapped(), out);
  return out;
}

EdgeEffects EdgeEngineMachine::refused(std::uint64_t attempt, ErrorCode why, Instant now) {
  if (const auto trial = trials_.extract(attempt)) {
    return {SuperPeerTried{trial.mapped(), why == ErrorCode::home_offline}};
  }
  const auto found = browser_by_attempt_.find(attempt);
  if (found != browser_by_attempt_.end()) {
    auto& browser = browsers_.at(found->second);
    // Record the reason only at the first attempt through each super-peer. At a later one, the home
    // may be back but still starting, and its refusal must not stop the retries.
    if (auto& route = browser.pending->route;
        route && std::ranges::count(route->tried, browser.super_peer) == 1) {
      route->was_turned_away = route->was_turned_away || !shows_an_absent_home(why);
      route->was_cut_off = why == ErrorCode::unreachable;
    }
  }
  // An exceeded quota or a suspension is final, as another super-peer might not enforce it yet.
  if (found == browser_by_attempt_.end() ||
      (why != ErrorCode::quota_exceeded && why != ErrorCode::account_suspended)) {
    return connected(attempt, std::nullopt, now);
  }
  EdgeEffects out;
  refuse(found->second, Refusal::quota_exceeded, out);
  return out;
}

void EdgeEngineMachine::join(ConnectionId id, EdgeEffects& out) {
  auto& browser = browsers_.at(id);
  out.emplace_back(relay::SendBytes{browser.upstream, browser.pending->reader.received()});
  out.emplace_back(relay::Join{id, browser.upstream, true});
  browser.pending.reset();
  pending_.remove(id);
  set_deadline(id, std::nullopt);
}

EdgeEffects EdgeEngineMachine::drained(ConnectionId id, Instant now) {
  EdgeEffects out;
  const auto owner = browser_of(id);
  if (owner == 0) {
    return out;
  }
  auto& browser = browsers_.at(owner);
  if (std::exchange(browser.drained, id) != 0) {
    close(owner, false, out);
  } else if (id == owner) {
    out.emplace_back(relay::ShutDown{browser.upstream});
  } else {
    out.emplace_back(relay::ShutDown{owner});
    set_deadline(owner, now + limits_.linger_deadline);
  }
  return out;
}

EdgeEffects EdgeEngineMachine::broken(ConnectionId id, Instant /*now*/) {
  EdgeEffects out;
  const auto owner = browser_of(id);
  if (owner == 0) {
    return out;
  }
  auto& browser = browsers_.at(owner);
  // Reset the other side, unless `id` had finished sending: a reset would drop data in transit.
  const bool abort = browser.drained != id;
  if (id == owner) {
    close_upstream(browser, abort, out);
    forget(owner);
    return out;
  }
  browser_by_upstream_.erase(std::exchange(browser.upstream, 0));
  close(owner, abort, out);
  return out;
}

void EdgeEngineMachine::refuse(ConnectionId id, Refusal why, EdgeEffects& out) {
  ++refused_;
  out.emplace_back(why);
  const auto* pending = browsers_.at(id).pending.get();
  if (pending != nullptr) {
    out.emplace_back(
        relay::SendBytes{id,
                         looks_like_http(pending->reader.received())
                             ? Bytes(plain_http_answer.begin(), plain_http_answer.end())
                             : alert_for(why),
                         true});
  }
  close(id, pending == nullptr, out);
}

void EdgeEngineMachine::close_upstream(Browser& browser, bool abort, EdgeEffects& out) {
  browser.super_peer = {};
  if (browser.pending && browser.pending->attempt != 0) {
    browser_by_attempt_.erase(browser.pending->attempt);
    out.emplace_back(Abandon{std::exchange(browser.pending->attempt, 0)});
  }
  if (browser.upstream != 0) {
    browser_by_upstream_.erase(browser.upstream);
    out.emplace_back(relay::Close{std::exchange(browser.upstream, 0), abort});
  }
}

void EdgeEngineMachine::close(ConnectionId id, bool abort, EdgeEffects& out) {
  close_upstream(browsers_.at(id), abort, out);
  forget(id);
  out.emplace_back(relay::Close{id, abort});
}

void EdgeEngineMachine::forget(ConnectionId id) {
  set_deadline(id, std::nullopt);
  routing_.end(id, std::nullopt);
  all_.remove(id);
  pending_.remove(id);
  admitted_ -= browsers_.at(id).is_admitted ? 1U : 0U;
  browsers_.erase(id);
}

EdgeEffects EdgeEngineMachine::stop() {
  EdgeEffects out;
  while (!browsers_.empty()) {
    close(browsers_.begin()->first, true, out);
  }
  return out;
}

ConnectionId EdgeEngineMachine::browser_of(ConnectionId id) const {
  const auto found = browser_by_upstream_.find(id);
  if (found != browser_by_upstream_.end()) {
    return found->second;
  }
  return browsers_.contains(id) ? id : 0;
}

void EdgeEngineMachine::set_deadline(ConnectionId id, std::optional<Instant> deadline) {
  if (const auto before = std::exchange(browsers_.at(id).deadline, deadline)) {
    deadlines_.erase({*before, id});
  }
  if (deadline) {
    deadlines_.emplace(*deadline, id);
  }
}

std::optional<Instant> EdgeEngineMachine::next_tick() const {
  return deadlines_.empty() ? std::nullopt : std::optional(deadlines_.begin()->first);
}

EdgeEffects EdgeEngineMachine::tick(Instant now) {
  EdgeEffects out;
  while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
    expire(deadlines_.begin()->second, now, out);
  }
  return out;
}

void EdgeEngineMachine::expire(ConnectionId id, Instant now, EdgeEffects& out) {
  const auto* pending = browsers_.at(id).pending.get();
  if (pending == nullptr) {
    close(id, false, out);
  } else if (pending->route) {
    routing_.is_shedding(now) ? refuse(id, Refusal::overloaded, out) : try_next(id, now, out);
  } else {
    refuse(id, Refusal::too_slow, out);
  }
}

}  // namespace hearth::edge
