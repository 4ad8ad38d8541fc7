#include "sim/run/browser_workload.hpp"

#include "sim/drill/browser_habits.hpp"
#include "sim/promises/quotas.hpp"
#include "sim/world/sim_edge.hpp"
#include "sim/world/sim_site.hpp"
#include "sim/world/sim_socket.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace hearth::sim {

namespace {

using drill::UserWaits;

/// It asks again for the phones that a home has failed. No probe counts it.
constexpr std::uint64_t retrying_phone = UserWaits::first_phone;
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
/// request. It tries addresses as `browser_habits.hpp` says.
class BrowserWorkload::Browser final {
 public:
  Browser(BrowserWorkload& all, const Target& target, std::uint64_t user)
      : all_(all),
        people_(all.people_),
        target_(target),
        home_(*target.home),
        wait_{drill::Wait::Kind::edge, user, target.number},
        request_(browser_bytes, target.signs_in ? SimSite::password : 0) {}

  [[nodiscard]] bool waits() const { return began_.has_value(); }

  void ask() {
    began_ = now();
    has_reconnected_ = false;
    was_connected_ = socket_ != nullptr;
    if (!is_retry()) {
      people_.record().meter().began(wait_, now());
    }
    socket_ ? send(request_) : connect();
  }

  void give_up() {
    if (waits()) {
      socket_.reset();
      attempts_.clear();
      finish(false);
    }
  }

 private:
  [[nodiscard]] Instant now() const { return people_.world().engine().now(); }
  [[nodiscard]] bool is_retry() const { return wait_.client == retrying_phone; }

  void send(Bytes bytes) {
    awaited_ = bytes;
    received_.clear();
    socket_->send(std::move(bytes));
  }

  void connect() {
    untried_ = all_.dns_->resolve(home_.spec().region, wait_.client);
    is_reused_ = false;
    try_next_address();
    people_.later(drill::second_attempt_after, [this, round = ++rounds_] {
      if (round == rounds_ && !attempts_.empty()) {
        try_next_address();
      }
    });
  }

  void try_next_address() {
    if (untried_.empty()) {
      return;
    }
    auto& world = people_.world();
    const auto address = host_name_of(untried_.back()->spec());
    SocketHandlers handlers;
    handlers.connected = [this, address, edge = untried_.back()->id()] {
      edge_ = edge;
      connected(address);
    };
    untried_.pop_back();
    handlers.closed = [this, address] { refused(address); };
    attempts_[address] =
        std::make_unique<SimSocket>(world.network(), world.engine(), target_.host,
                                    seal::Endpoint{address, edge_port}, std::move(handlers));
  }

  void refused(const std::string& address) {
    attempts_.erase(address);
    try_next_address();
    if (attempts_.empty()) {
      give_up();
    }
  }

  void connected(const std::string& address) {
    socket_ = std::move(attempts_.at(address));
    attempts_.clear();
    SocketHandlers handlers;
    handlers.bytes = [this](const Bytes& bytes) { arrived(bytes); };
    handlers.finished = handlers.closed = [this] { closed(); };
    socket_->hand_to(std::move(handlers));
    send(hello_to(edge::host_name_of(home_.id(), edge_domain)));
  }

  /// As Chromium does, it repeats a request that met a kept connection's end, and once a handshake
  /// that broke without an alert.
  void closed() {
    socket_.reset();
    const bool broke_handshake = awaited_ != request_ && received_.empty();
    if (waits() && (is_reused_ || (broke_handshake && !std::exchange(has_reconnected_, true)))) {
      connect();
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
      people_.record().count(browsers_routed_counter);
      all_.certificates_->is_valid(home_) ? send(request_) : give_up();
    }
  }

  void finish(bool is_served) {
    auto& scene = people_.scene();
    auto& record = people_.record();
    const auto began = std::exchange(began_, std::nullopt).value_or(now());
    const bool may_refuse =
        !is_served && (scene.is_closing_asked(home_.id()) || may_be_over_quota(scene, home_.id()));
    if (!may_refuse) {
      record.browser_answered({home_.id(), edge_, std::chrono::duration_cast<Millis>(now() - began),
                               is_served, was_connected_});
    }
    if (may_refuse) {
      record.meter().dropped(wait_);
      record.meter().users().excuse(wait_.client, wait_.subject);
    } else if (is_retry()) {
      if (is_served) {
        record.meter().users().served(wait_.client, wait_.subject, now());
      }
    } else if (is_served) {
      record.meter().ended(wait_, now(), std::chrono::duration_cast<Millis>(now() - began));
      record.count("browsers served");
    } else {
      record.meter().ended(wait_, now(), std::nullopt);
    }
    if (!is_served && !may_refuse && scene.healed_at &&
        began > *scene.healed_at + edge_recovers_within &&
        !has_fault<drill::FailAuthorities>(scene.method)) {
      scene.violate("P6", home_.name(), "does not serve a browser through the edge");
    }
  }

  BrowserWorkload& all_;
  People& people_;
  const Target target_;
  const SimNode& home_;
  const drill::Wait wait_;
  const Bytes request_;
  std::optional<Instant> began_;
  GeoDns::Edges untried_;
  std::uint64_t rounds_ = 0;                                    ///< Calls of `connect`.
  std::map<std::string, std::unique_ptr<SimSocket>> attempts_;  ///< By address.
  NodeId edge_;
  bool was_connected_ = false;
  bool is_reused_ = false;
  bool has_reconnected_ = false;
  Bytes awaited_;
  Bytes received_;
  std::unique_ptr<SimSocket> socket_;
};

BrowserWorkload::BrowserWorkload(People& people) : people_(people) {
  if (people.world().topology().servers(drill::Role::edge) > 0) {
    dns_.emplace(people);
    certificates_.emplace(people);
    keep_retrying();
  }
}

BrowserWorkload::~BrowserWorkload() = default;

void BrowserWorkload::stop() {
  phones_.clear();
  screens_.clear();
}

BrowserWorkload::Target BrowserWorkload::draw_target(bool is_screen, const Household* household) {
  auto& world = people_.world();
  const auto place = household == nullptr
                         ? people_.random().below(world.households().size())
                         : static_cast<std::size_t>(household - world.households().data());
  const auto& home = *people_.pick(world.households()[place].homes);
  const auto [index, is_new] = indexes_.try_emplace(&home, targets_.size());
  if (is_new) {
    const auto host =
        world.network().add_host("phone." + host_name_of(home.spec()), home.spec().region, true);
    targets_.push_back({&home, people_.record().number_of(home.id()), host, place % 2 == 0});
  }
  auto target = targets_[index->second];
  target.signs_in = target.signs_in || is_screen;
  if (target.signs_in) {
    people_.scene().homes_with_logins.insert(home.id());
  }
  return target;
}

void BrowserWorkload::connect(const Household* household) {
  if (dns_) {
    add_phone(draw_target(false, household), UserWaits::first_phone + ++phones_seen_);
  }
}

void BrowserWorkload::add_phone(const Target& target, std::uint64_t user) {
  phones_.emplace_back(std::make_unique<Browser>(*this, target, user))->ask();
  people_.later(drill::request_patience, [this] {
    phones_.front()->give_up();
    phones_.pop_front();
  });
}

void BrowserWorkload::keep_retrying() {
  const auto now = people_.world().engine().now();
  for (auto& target : targets_) {
    if (!people_.record().meter().users().awaits(retrying_phone, target.number)) {
      target.retries = 0;
    } else if (target.retries == 0 || now >= target.retry_at) {
      target.retry_at = now + drill::retry_pause(target.retries++);
      add_phone(target, retrying_phone);
    }
  }
  people_.later(retry_every, [this] { keep_retrying(); });
}

void BrowserWorkload::add_screen() {
  if (dns_) {
    auto& screen = *screens_.emplace_back(std::make_unique<Browser>(
        *this, draw_target(true), UserWaits::first_screen + screens_.size()));
    people_.later(Millis(people_.random().below(screen_asks_every.count())),
                  [this, &screen] { keep_asking(screen, {}); });
  }
}

void BrowserWorkload::keep_asking(Browser& screen, Millis waited) {
  if (!screen.waits() || waited >= drill::request_patience) {
    screen.give_up();
    screen.ask();
    waited = {};
  }
  people_.later(screen_asks_every,
                [this, &screen, waited] { keep_asking(screen, waited + screen_asks_every); });
}

}  // namespace hearth::sim
