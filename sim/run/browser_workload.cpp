#include "sim/run/browser_workload.hpp"

#include "sim/promises/quotas.hpp"
#include "sim/world/sim_edge.hpp"
#include "sim/world/sim_site.hpp"
#include "sim/world/sim_socket.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace hearth::sim {

namespace {

constexpr Millis browser_stays{5000};
constexpr Millis edge_recovers_within{30'000};
constexpr std::size_t browser_bytes = 4000;

/// A vector of RFC 8446: the length of the parts, then the parts.
Bytes with_length(std::size_t length_bytes, std::initializer_list<Bytes> parts) {
  Bytes all(length_bytes);
  for (const auto& part : parts) {
    all.insert(all.end(), part.begin(), part.end());
  }
  for (std::size_t i = 0; i < length_bytes; ++i) {
    all[i] = static_cast<std::uint8_t>((all.size() - length_bytes) >> (8 * (length_bytes - 1 - i)));
  }
  return all;
}

/// A ClientHello that names the host, then bytes that the simulated site takes for a password.
Bytes request_to(const std::string& host, bool signs_in) {
  const auto names = with_length(2, {{0}, with_length(2, {Bytes(host.begin(), host.end())})});
  const auto hello = with_length(3, {{3, 3},
                                     Bytes(32, 7),
                                     {0},
                                     with_length(2, {{0x13, 0x01}}),
                                     {1, 0},
                                     with_length(2, {{0, 0}, with_length(2, {names})})});
  return with_length(0, {{22, 3, 1},
                         with_length(2, {{1}, hello}),
                         Bytes(browser_bytes, signs_in ? SimSite::password : 0)});
}

}  // namespace

struct BrowserWorkload::Browser {
  const SimNode* home = nullptr;
  Instant began = {};
  bool signs_in = false;
  Bytes sent = {};
  Bytes received = {};
  std::optional<SimSocket> socket = {};
};

BrowserWorkload::BrowserWorkload(People& people) : people_(people) {}
BrowserWorkload::~BrowserWorkload() = default;

void BrowserWorkload::stop() {
  browsers_.clear();
}

void BrowserWorkload::connect() {
  auto& world = people_.world();
  if (!host_) {
    host_ = world.network().add_host("phone", world.topology().regions.front(), true);
  }
  const auto place = people_.random().below(world.households().size());
  auto& browser = *browsers_.emplace_back(std::make_unique<Browser>());
  browser.home = people_.pick(world.households()[place].homes);
  browser.began = world.engine().now();
  browser.signs_in = place % 2 == 0;
  browser.sent = request_to(edge::host_name_of(browser.home->id(), edge_domain), browser.signs_in);
  if (browser.signs_in) {
    people_.scene().homes_with_logins.insert(browser.home->id());
  }
  SocketHandlers handlers;
  handlers.bytes = [&browser](const Bytes& bytes) {
    browser.received.insert(browser.received.end(), bytes.begin(), bytes.end());
  };
  browser.socket.emplace(world.network(), world.engine(), *host_, seal::Endpoint{"edge", edge_port},
                         std::move(handlers));
  browser.socket->send(browser.sent);
  people_.later(browser_stays, [this] {
    judge(*browsers_.front());
    browsers_.pop_front();
  });
}

/// The edge's permit is worth nothing once the directory that signed it is replaced.
void BrowserWorkload::judge(const Browser& browser) {
  auto& scene = people_.scene();
  const auto& home = browser.home->id();
  if (browser.received == browser.sent) {
    people_.record().count("browsers served");
  } else if (scene.healed_at && browser.began > *scene.healed_at + edge_recovers_within &&
             !scene.is_closing_asked(home) && !may_be_over_quota(scene, home) &&
             !has_fault<drill::ReplaceNode>(scene.method)) {
    scene.violate("P6", browser.home->name(), "does not serve a browser through the edge");
  }
}

}  // namespace hearth::sim
