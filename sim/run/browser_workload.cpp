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

constexpr Millis browser_patience{5000};
constexpr Millis screen_asks_every{1000};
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

Bytes hello_to(const std::string& host) {
  const auto names = with_length(2, {{0}, with_length(2, {Bytes(host.begin(), host.end())})});
  const auto hello = with_length(3, {{3, 3},
                                     Bytes(32, 7),
                                     {0},
                                     with_length(2, {{0x13, 0x01}}),
                                     {1, 0},
                                     with_length(2, {{0, 0}, with_length(2, {names})})});
  return with_length(0, {{22, 3, 1}, with_length(2, {{1}, hello})});
}

}  // namespace

/// Browser waits for the echo of its ClientHello, as for a TLS handshake, and then for that of its
/// request. It tries the next address if one refuses, but not if one is silent.
class BrowserWorkload::Browser final {
 public:
  Browser(BrowserWorkload& all, const SimNode& home, bool signs_in)
      : all_(all),
        people_(all.people_),
        home_(home),
        wait_{drill::Wait::Kind::edge, ~std::uint64_t{0}, ++all.last_number_},
        request_(browser_bytes, signs_in ? SimSite::password : 0) {}

  [[nodiscard]] bool waits() const { return began_.has_value(); }

  void ask() {
    began_ = now();
    people_.record().meter().began(wait_, now());
    socket_ ? send(request_) : connect(all_.dns_->resolve(home_.spec().region));
  }

  void give_up() {
    if (waits()) {
      socket_.reset();
      finish(false);
    }
  }

 private:
  [[nodiscard]] Instant now() const { return people_.world().engine().now(); }

  void send(Bytes bytes) {
    awaited_ = bytes;
    received_.clear();
    socket_->send(std::move(bytes));
  }

  void connect(GeoDns::Edges edges) {
    auto& world = people_.world();
    const seal::Endpoint address{host_name_of(edges.back()->spec()), edge_port};
    edges.pop_back();
    untried_ = std::move(edges);
    is_reused_ = false;
    SocketHandlers handlers;
    handlers.connected = [this] { untried_.clear(); };
    handlers.bytes = [this](const Bytes& bytes) { arrived(bytes); };
    handlers.finished = handlers.closed = [this] { closed(); };
    socket_.emplace(world.network(), world.engine(), all_.hosts_.at(&home_), address,
                    std::move(handlers));
    send(hello_to(edge::host_name_of(home_.id(), edge_domain)));
  }

  /// As browsers do, it repeats a request that met a kept connection's end.
  void closed() {
    socket_.reset();
    if (waits() && is_reused_) {
      connect(all_.dns_->resolve(home_.spec().region));
    } else if (waits() && !untried_.empty()) {
      connect(untried_);
    } else {
      give_up();
    }
  }

  void arrived(const Bytes& bytes) {
    received_.insert(received_.end(), bytes.begin(), bytes.end());
    if (received_ != awaited_) {
      return;
    }
    if (awaited_ == request_) {
      is_reused_ = true;
      finish(true);
    } else {
      all_.certificates_->is_valid(home_) ? send(request_) : give_up();
    }
  }

  /// The edge's permit is worth nothing once the directory that signed it is replaced.
  void finish(bool is_served) {
    auto& scene = people_.scene();
    auto& record = people_.record();
    const auto began = std::exchange(began_, std::nullopt).value_or(now());
    if (is_served) {
      record.meter().ended(wait_, now(), std::chrono::duration_cast<Millis>(now() - began));
      record.count("browsers served");
    } else if (scene.is_closing_asked(home_.id()) || may_be_over_quota(scene, home_.id())) {
      record.meter().dropped(wait_);
    } else {
      record.meter().ended(wait_, now(), std::nullopt);
      if (scene.healed_at && began > *scene.healed_at + edge_recovers_within &&
          !has_fault<drill::ReplaceNode>(scene.method) &&
          !has_fault<drill::FailAuthorities>(scene.method)) {
        scene.violate("P6", home_.name(), "does not serve a browser through the edge");
      }
    }
  }

  BrowserWorkload& all_;
  People& people_;
  const SimNode& home_;
  const drill::Wait wait_;
  const Bytes request_;
  std::optional<Instant> began_;
  GeoDns::Edges untried_;
  bool is_reused_ = false;
  Bytes awaited_;
  Bytes received_;
  std::optional<SimSocket> socket_;
};

BrowserWorkload::BrowserWorkload(People& people) : people_(people) {
  if (people.world().topology().edges_per_region > 0) {
    dns_.emplace(people);
    certificates_.emplace(people);
  }
}

BrowserWorkload::~BrowserWorkload() = default;

void BrowserWorkload::stop() {
  phones_.clear();
  screens_.clear();
}

std::unique_ptr<BrowserWorkload::Browser> BrowserWorkload::draw_browser(bool is_screen) {
  auto& world = people_.world();
  const auto place = people_.random().below(world.households().size());
  const auto& home = *people_.pick(world.households()[place].homes);
  if (!hosts_.contains(&home)) {
    hosts_[&home] =
        world.network().add_host("phone." + host_name_of(home.spec()), home.spec().region, true);
  }
  const bool signs_in = is_screen || place % 2 == 0;
  if (signs_in) {
    people_.scene().homes_with_logins.insert(home.id());
  }
  return std::make_unique<Browser>(*this, home, signs_in);
}

void BrowserWorkload::connect() {
  if (dns_) {
    phones_.emplace_back(draw_browser(false))->ask();
    people_.later(browser_patience, [this] {
      phones_.front()->give_up();
      phones_.pop_front();
    });
  }
}

void BrowserWorkload::add_screen() {
  if (dns_) {
    auto& screen = *screens_.emplace_back(draw_browser(true));
    people_.later(Millis(people_.random().below(screen_asks_every.count())),
                  [this, &screen] { keep_asking(screen, {}); });
  }
}

void BrowserWorkload::keep_asking(Browser& screen, Millis waited) {
  if (!screen.waits() || waited >= browser_patience) {
    screen.give_up();
    screen.ask();
    waited = {};
  }
  people_.later(screen_asks_every,
                [this, &screen, waited] { keep_asking(screen, waited + screen_asks_every); });
}

}  // namespace hearth::sim
