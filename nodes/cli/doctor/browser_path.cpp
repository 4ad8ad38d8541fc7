#include "nodes/cli/doctor/browser_path.hpp"

#include "actors/edge/edge_finder.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/support/address.hpp"
#include "nodes/common/support/endpoint_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <future>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace hearth::cli::doctor {
namespace {

constexpr Millis directory_patience{3000};
/// A dormant home may wait 3 s for its directories.
constexpr Millis path_patience{8000};

/// Asks all directories for the edges, and reports an empty domain too.
class EdgeQuestion : public edge::EdgeFinder {
 public:
  EdgeQuestion(const NodeId& self, seal::NodeList list)
      : EdgeFinder(self), list_(std::move(list)) {}

  [[nodiscard]] Effects start(Instant /*now*/) const {
    Effects out;
    for (const auto& node : list_.nodes) {
      if (node.role == Role::directory) {
        out.link.emplace_back(Dial{node.id()});
      }
    }
    return out;
  }
  using EdgeFinder::step;
  [[nodiscard]] Effects step(const Answered& answer, Instant now) {
    auto out = EdgeFinder::step(answer, now);
    out.commands.resize(1);
    return out;
  }

 private:
  seal::NodeList list_;
};

edge::EdgeService find_edges(const seal::NodeList& list) {
  const auto keys = seal::Identity::generate();
  std::optional<std::promise<edge::EdgeService>> promise(std::in_place);
  auto answer = promise->get_future();
  const auto take = [&promise](edge::EdgeService service) {
    if (auto first = std::exchange(promise, std::nullopt)) {
      first->set_value(std::move(service));
    }
  };
  const ShortNode node(keys, Role::client, list,
                       {node_actor<EdgeQuestion>(std::make_shared<EdgeQuestion>(keys.id, list),
                                                 take, [](const caf::actor& /*actor*/) {})});
  const bool is_told = answer.wait_for(directory_patience) == std::future_status::ready;
  return is_told ? answer.get() : edge::EdgeService{};
}

/// A machine without a route, as for IPv6 in many networks, says nothing about an address.
bool has_route_to(const SocketAddress& address) {
  return start_connect(address).ok();
}

Verdict try_each_address(const seal::Endpoint& name, const std::string& url,
                         const std::string& shown) {
  std::map<std::string, std::future<bool>> tries;
  // Browsers ask no name server for these.
  const auto host = name.host.ends_with(".localhost") ? "127.0.0.1" : name.host;
  for (const auto& address : look_up({host, name.port})) {
    const auto target = to_text(numeric_endpoint(address));
    TransferRequest request;
    request.url = url;
    request.budget = path_patience;
    request.connect_to = target;
    request.trusts_any_issuer = true;
    const auto answers = [request] {
      const auto answer = transfer_whole(request, 1U << 20U);
      return answer && answer.value().head.status == 200;
    };
    if (has_route_to(address)) {
      tries.emplace(target, std::async(std::launch::async, answers));
    }
  }
  if (tries.empty()) {
    return {Status::skipped, fmt::format("this machine finds no address for {}", shown),
            "if phones find none either, the operator must create that DNS record"};
  }
  std::vector<std::string> dead;
  for (auto& [target, answers] : tries) {
    if (!answers.get()) {
      dead.push_back(target);
    }
  }
  if (dead.empty()) {
    return {Status::ok, fmt::format("{} answers at each of its addresses", shown)};
  }
  return {
      Status::warning,
      fmt::format("{} does not answer this machine at {}, so phones {}", shown,
                  fmt::join(dead, ", "),
                  dead.size() == tries.size() ? "probably cannot connect"
                                              : "may wait before they try another address"),
      "the operator must start or restart the edge there, open its port, or remove the DNS record"};
}

}  // namespace

std::optional<Verdict> path_to_edges(const seal::NodeList& list) {
  const auto [domain, port] = find_edges(list);
  if (domain.empty()) {
    return std::nullopt;
  }
  return try_each_address({"check." + domain, port},
                          fmt::format("http://{}:{}/healthz", domain, port), "*." + domain);
}

std::optional<Verdict> path_to_home(const Json& status) {
  const auto url = http::PublicUrl::parse(text_at(status, "url"));
  if (!url || text_at(status, "state") != "ready" || text_at(status, "mode") != "edge") {
    return std::nullopt;
  }
  return try_each_address({url.value().host, url.value().port}, url.value().text() + "/",
                          url.value().host);
}

}  // namespace hearth::cli::doctor
