#include "nodes/common/link/list_fetch.hpp"

#include "messages/link/list_download.hpp"
#include "messages/seal/random.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <functional>
#include <mutex>
#include <poll.h>
#include <sys/socket.h>

namespace hearth {
namespace {

constexpr Millis join_patience{10'000};
constexpr Millis refresh_patience{2000};
/// After one server has answered, the others get this long to know better.
constexpr Millis second_opinion{50};
constexpr std::size_t listed_addresses_asked = 6;

/// Downloads asks several addresses for the node list at once, and hands out the answers as they
/// come. Use it on one thread.
class Downloads {
 public:
  explicit Downloads(const std::vector<seal::Endpoint>& endpoints) : connecting_(endpoints.size()) {
    know_servers(endpoints);
    for (const auto& endpoint : endpoints) {
      connector_.connect({endpoint}, [this](UniqueFd socket) {
        const std::lock_guard lock(mutex_);
        connected_.push_back(std::move(socket));
      });
    }
  }

  /// Returns nothing when all addresses are done with, at `deadline`, and at `stop`.
  std::optional<link::ListDownload> next(Instant deadline, const std::stop_token& stop) {
    while (std::chrono::steady_clock::now() < deadline && !stop.stop_requested()) {
      ask_connected();
      std::erase_if(attempts_, [](const Attempt& attempt) { return !attempt.socket; });
      if (attempts_.empty() && connecting_ == 0) {
        break;
      }
      std::vector<pollfd> waiting(attempts_.size());
      std::transform(attempts_.begin(), attempts_.end(), waiting.begin(), [](const Attempt& each) {
        return pollfd{each.socket.get(), POLLIN, 0};
      });
      ::poll(waiting.data(), waiting.size(), look_period_ms);
      for (std::size_t i = 0; i < waiting.size(); ++i) {
        if (auto answer = waiting[i].revents != 0 ? advance(attempts_[i]) : std::nullopt) {
          return answer;
        }
      }
    }
    return std::nullopt;
  }

 private:
  /// How often new connections and the stop token are looked at.
  static constexpr int look_period_ms = 5;

  struct Attempt {
    UniqueFd socket;  ///< Closed when the attempt is over.
    Bytes received = {};
  };

  void ask_connected() {
    const auto& request = link::list_request;
    const std::lock_guard lock(mutex_);
    for (auto& socket : std::exchange(connected_, {})) {
      --connecting_;
      if (socket && ::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL) ==
                        std::ssize(request)) {
        attempts_.push_back({std::move(socket)});
      }
    }
  }

  static std::optional<link::ListDownload> advance(Attempt& attempt) {
    std::array<std::uint8_t, 16U << 10U> buffer{};
    const auto count = ::recv(attempt.socket.get(), buffer.data(), buffer.size(), 0);
    const bool has_ended = count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR);
    attempt.received.insert(attempt.received.end(), buffer.begin(),
                            buffer.begin() + std::max<ssize_t>(count, 0));
    auto answer = link::decode_list_download(attempt.received);
    if (has_ended || !answer || answer.value()) {
      attempt.socket = UniqueFd();
    }
    return answer ? std::move(answer.value()) : std::nullopt;
  }

  std::vector<Attempt> attempts_;
  std::size_t connecting_;
  std::mutex mutex_;
  std::vector<UniqueFd> connected_;  ///< Under `mutex_`.
  Connector connector_;              ///< Ends first: it calls back.
};

/// The invitation's addresses and a random few of the list's, so that repeated tries reach all.
std::vector<seal::Endpoint> addresses_to_ask(const seal::NodeList& list,
                                             const std::filesystem::path& folder) {
  std::vector<seal::Endpoint> listed;
  for (const auto& node : list.nodes) {
    listed.insert(listed.end(), node.control.begin(), node.control.end());
  }
  const auto invitation = load_invitation(folder);
  auto chosen = invitation ? invitation.value().addresses : std::vector<seal::Endpoint>{};
  for (std::size_t i = 0; i < listed_addresses_asked && !listed.empty(); ++i) {
    std::swap(listed[seal::random_u64() % listed.size()], listed.back());
    if (std::find(chosen.begin(), chosen.end(), listed.back()) == chosen.end()) {
      chosen.push_back(listed.back());
    }
    listed.pop_back();
  }
  return chosen;
}

std::optional<FetchedCluster> invited_cluster(const link::ListDownload& answer,
                                              const Invitation& invitation) {
  const auto history = seal::root_history(answer.signed_list, answer.roots);
  const auto proves = [&answer](const seal::RootKeys& roots) {
    return seal::verify_root_changes(answer.signed_list, roots).ok();
  };
  const auto pinned = std::ranges::find(history, invitation.roots, fingerprint_of);
  if (pinned == history.end()) {
    return std::nullopt;
  }
  auto list = seal::verify_node_list(answer.signed_list, *pinned, WallTime{});
  if (!list) {
    return std::nullopt;
  }
  return FetchedCluster{{cluster_name_of(fingerprint_of(history.front())),
                         *std::find_if(history.begin(), pinned, proves),
                         {}},
                        {answer.signed_list, std::move(list.value())}};
}

/// Returns whether `answer` has a valid list of `cluster`.
bool take_if_newer(const link::ListDownload& answer, const Cluster& cluster, SignedList& known) {
  auto bytes = seal::with_root_changes(answer.signed_list, known.bytes);
  const auto list = seal::verify_node_list(bytes, cluster.roots, WallTime{});
  if (list && supersedes({bytes, list.value()}, known)) {
    known = {std::move(bytes), list.value()};
  }
  return list.ok();
}

}  // namespace

std::string cluster_name_of(const RootFingerprint& roots) {
  return "hearth-" + to_text(roots).substr(0, 8);
}

std::string founding_name(BytesView signed_list, const seal::RootKeys& roots) {
  return cluster_name_of(fingerprint_of(seal::root_history(signed_list, roots).front()));
}

bool is_pinned_in(const Invitation& invitation, const std::vector<seal::RootKeys>& history) {
  return std::ranges::find(history, invitation.roots, fingerprint_of) != history.end();
}

Result<FetchedCluster> fetch_cluster(const Invitation& invitation, const std::stop_token& stop) {
  const auto place = to_text(invitation.addresses.front());
  Error failure{ErrorCode::unreachable,
                "no Hearth server answered at " + place +
                    ": check this machine's network, that `hearth serve` runs there, and that its "
                    "firewall lets the ports in. A server in this machine's own network needs a "
                    "router with NAT loopback, or the line for /etc/hosts that it prints"};
  const auto deadline = std::chrono::steady_clock::now() + join_patience;
  Downloads downloads(invitation.addresses);
  while (auto answer = downloads.next(deadline, stop)) {
    failure = {ErrorCode::identity_unknown,
               "the server at " + place +
                   " is not the one that made this invitation: check that "
                   "it was copied correctly, or ask for a new one"};
    if (auto found = invited_cluster(*answer, invitation)) {
      return std::move(*found);
    }
  }
  return failure;
}

SignedList refresh_node_list(SignedList known, const Cluster& cluster,
                             const std::filesystem::path& folder, Refresh mode,
                             const std::stop_token& stop) {
  auto deadline = std::chrono::steady_clock::now() + refresh_patience;
  Downloads downloads(addresses_to_ask(known.list, folder));
  while (auto answer = downloads.next(deadline, stop)) {
    if (take_if_newer(*answer, cluster, known) && mode == Refresh::quick) {
      deadline = std::min(deadline, std::chrono::steady_clock::now() + second_opinion);
    }
  }
  return known;
}

SignedList ask_one_invited_server(SignedList known, const Cluster& cluster,
                                  const std::filesystem::path& folder,
                                  const std::stop_token& stop) {
  auto addresses = addresses_to_ask({}, folder);
  for (; !addresses.empty(); addresses.pop_back()) {
    std::swap(addresses[seal::random_u64() % addresses.size()], addresses.back());
    const auto answer = Downloads({addresses.back()})
                            .next(std::chrono::steady_clock::now() + refresh_patience, stop);
    if (answer && take_if_newer(*answer, cluster, known)) {
      break;
    }
  }
  return known;
}

bool is_list_served_at(const std::vector<seal::Endpoint>& addresses) {
  return Downloads(addresses)
      .next(std::chrono::steady_clock::now() + refresh_patience, {})
      .has_value();
}

bool are_other_roots_offered(const SignedList& known, const std::filesystem::path& folder) {
  Downloads downloads(addresses_to_ask(known.list, folder));
  const auto answer = downloads.next(std::chrono::steady_clock::now() + refresh_patience, {});
  return answer && seal::generation_of(answer->signed_list) > seal::generation_of(known.bytes);
}

}  // namespace hearth
