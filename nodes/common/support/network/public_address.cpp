#include "nodes/common/support/network/public_address.hpp"

#include "messages/base/address_range.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <netdb.h>
#include <sys/un.h>

namespace hearth {
namespace {

/// Unlike `look_up`, it also finds addresses of a family that this machine has none of.
std::vector<std::string> addresses_named(const std::string& host, bool must_be_dialable) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* all = nullptr;
  // A root without /etc/hosts knows no localhost.
  if (::getaddrinfo(host == "localhost" ? "127.0.0.1" : host.c_str(), nullptr, &hints, &all) != 0) {
    return {};
  }
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owned(all, &::freeaddrinfo);
  std::vector<std::string> found;
  for (const auto* each = all; each != nullptr; each = each->ai_next) {
    std::array<char, NI_MAXHOST> text{};
    ::getnameinfo(each->ai_addr, each->ai_addrlen, text.data(), text.size(), nullptr, 0,
                  NI_NUMERICHOST);
    const auto parsed = AddressRange::parse(text.data());
    if (parsed && (parsed->is_dialable() || !must_be_dialable)) {
      found.push_back(parsed->address());
    }
  }
  return found;
}

/// A claim is a socket in the abstract namespace (unix(7)), which has the scope of the loopback
/// interface and leaves nothing behind after a crash. A host can be too long for its name.
UniqueFd claim_socket(const seal::Endpoint& endpoint,
                      int (*attach)(int, const sockaddr*, socklen_t)) {
  const auto text = to_text(endpoint);
  const auto name =
      "hearth-serves/" + to_text(seal::digest_as<NodeId>(Bytes(text.begin(), text.end())));
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  std::ranges::copy(name, &address.sun_path[1]);
  const auto size = static_cast<socklen_t>(sizeof address.sun_family + 1 + name.size());
  UniqueFd socket(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  if (socket && attach(socket.get(), reinterpret_cast<const sockaddr*>(&address), size) != 0) {
    socket.reset();
  }
  return socket;
}

}  // namespace

std::vector<std::string> published_addresses(const std::string& host) {
  if (numeric_address({host, 1}) || is_loopback({host, 1})) {
    return addresses_named(host, false);
  }
  // With a final dot, the name matches no line of /etc/hosts, so DNS is asked.
  auto found = addresses_named(host.ends_with('.') ? host : host + ".", true);
  return found.empty() ? addresses_named(host, true) : found;
}

UniqueFd claim_endpoint(const seal::Endpoint& endpoint) {
  return claim_socket(endpoint, ::bind);
}

bool is_claimed(const seal::Endpoint& endpoint) {
  return static_cast<bool>(claim_socket(endpoint, ::connect));
}

}  // namespace hearth
