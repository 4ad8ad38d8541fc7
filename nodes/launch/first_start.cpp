#include "nodes/launch/first_start.hpp"

#include "messages/edge/tunnel.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/network/resolver.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <fmt/format.h>
#include <future>
#include <memory>

namespace hearth::cli {
namespace {

constexpr Millis step_timeout{3000};

std::vector<SocketAddress> look_up_briefly(const seal::Endpoint& name) {
  const auto promise = std::make_shared<std::promise<std::vector<SocketAddress>>>();
  auto found = promise->get_future();
  Resolver resolver;
  resolver.resolve(name, [promise](std::vector<SocketAddress> addresses) {
    promise->set_value(std::move(addresses));
  });
  return found.wait_for(step_timeout) == std::future_status::ready ? found.get()
                                                                   : std::vector<SocketAddress>();
}

/// An edge that is not ready counts too, because this server may be the one that it lacks.
bool is_edge_at(const seal::Endpoint& name, const std::string& target) {
  TransferRequest request;
  request.url = "https://" + to_text(name) + "/healthz";
  request.budget = step_timeout;
  request.connect_to = target;
  request.trusts_any_issuer = true;
  request.trusts_any_name = true;
  const auto answer = transfer_whole(request, 4096);
  return answer &&
         (answer.value().body == edge::check_answer || answer.value().body == edge::check_refusal);
}

}  // namespace

Result<void> check_domain_is_free(const edge::EdgeService& service) {
  const seal::Endpoint name{std::string(edge::check_label) + service.domain, service.port};
  std::vector<std::pair<std::string, std::future<bool>>> probes;
  // Browsers ask no name server for these names.
  const auto host = name.host.ends_with(".localhost") ? "localhost" : name.host;
  for (const auto& address : look_up_briefly({host, name.port})) {
    const auto target = to_text(numeric_endpoint(address));
    probes.emplace_back(target, std::async(std::launch::async, is_edge_at, name, target));
  }
  for (auto& [target, answers] : probes) {
    if (answers.get()) {
      return Error{
          ErrorCode::already_exists,
          fmt::format(
              "a cluster already runs under {}, with an edge at {}, and this folder is empty, so "
              "nothing was founded. If a disk is not mounted, mount it. To rejoin, add `--join "
              "INVITATION` from `hearth invite` on a running server, and admit this one there with "
              "--replace. To found another cluster anyway, start once without --domain",
              service.domain, target)};
    }
  }
  return {};
}

}  // namespace hearth::cli
