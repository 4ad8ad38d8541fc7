#include "nodes/cli/doctor/local_name.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/dlna/lan_interface.hpp"
#include "nodes/home/lan/lan_choice.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <poll.h>
#include <string>
#include <sys/socket.h>
#include <sys/un.h>

namespace hearth::cli::doctor {
namespace {

/// The protocol is that of nss-mdns. The answer is "+ INTERFACE PROTOCOL NAME ADDRESS", or after
/// five seconds a negative number and a text. Empty: there was none.
std::string ask_avahi(const std::string& name) {
  constexpr int timeout_ms = 10'000;
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  std::ranges::copy(lan::avahi_socket, std::begin(address.sun_path));
  const UniqueFd avahi(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const auto question = "RESOLVE-HOSTNAME-IPV4 " + name + '\n';
  pollfd readable{avahi.get(), POLLIN, 0};
  if (!avahi ||
      ::connect(avahi.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      ::send(avahi.get(), question.data(), question.size(), MSG_NOSIGNAL) < 0 ||
      ::poll(&readable, 1, timeout_ms) <= 0) {
    return {};
  }
  std::array<char, 512> answer{};
  const auto size = ::recv(avahi.get(), answer.data(), answer.size(), 0);
  return {answer.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
}

}  // namespace

Verdict check_local_name() {
  const auto name = lan::local_name();
  const auto words = split_at_any(ask_avahi(name), " \n");
  const bool is_found = !words.empty() && words.front() == "+";
  if (words.empty() || (is_found && !dlna::lan_interfaces(words.back()).empty())) {
    return {Status::skipped, {}};
  }
  return {
      Status::warning,
      fmt::format("the name {} leads {}, so phones that use it have lost the home", name,
                  is_found ? "to " + words.back() + ", which is another computer" : "nowhere"),
      "Avahi renames this computer after a conflict: run `sudo systemctl restart avahi-daemon`, "
      "and if another computer has this name, rename one of them"};
}

}  // namespace hearth::cli::doctor
