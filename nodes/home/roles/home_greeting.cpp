#include "nodes/home/roles/home_greeting.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/persons.hpp"
#include "messages/base/user_folders.hpp"
#include "messages/home/access_commands.hpp"
#include "nodes/common/account/qr_text.hpp"
#include "nodes/common/support/monitoring/journal.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/home/roles/api_login.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

/// Makes an invitation for the home's own network, unless a browser is signed in there or the
/// owner has a family, and returns its token.
std::optional<std::string> invite_first_phone(HomeNode& node) {
  const auto logins = node.manage({home::ListGrants{home::GrantKind::login}});
  const auto persons = node.manage({home::ListGrants{home::GrantKind::person}});
  if (!logins || !persons || home::has_family(persons.value().grants) ||
      std::ranges::any_of(logins.value().grants, &home::Grant::is_lan_only)) {
    return std::nullopt;
  }
  const auto made = node.manage({.command = home::CreateInvitation{}, .in_lan = true});
  return made ? std::optional(home::token_of(made.value().grants.at(0))) : std::nullopt;
}

std::string words_for_phones(HomeNode& node, const HomeOptions& options,
                             const HomeAddress& address) {
  const auto& origin = address.lan_origin;
  std::string text;
  for (const auto& name : address.missing_interfaces) {
    text += fmt::format("The interface {} has no address. It is served as soon as it has one.\n",
                        printable(name));
  }
  if (origin.empty()) {
    return text.empty()
               ? "Phones cannot reach the home yet, because this machine is in no local network.\n"
               : text;
  }
  const bool invites = !is_journal(STDOUT_FILENO) && !options.media.empty();
  const auto token = invites ? invite_first_phone(node) : std::nullopt;
  text += fmt::format(
      "Phones in this network reach it at {}, without encryption.\n"
      "`hearth login invite --lan` signs one in.\n",
      origin);
  const bool has_both = !address.vpn_origin.empty() && address.vpn_origin != origin;
  if (has_both) {
    text += fmt::format(
        "Phones in the VPN reach it at {}, and `hearth login invite --vpn` signs one in.\n",
        address.vpn_origin);
  }
  if (!token) {
    return text;
  }
  const auto url = origin + "/#/signin/" + *token;
  text += fmt::format("\n{}{}\nOpen this on your first phone within 10 minutes.\n",
                      ::isatty(STDOUT_FILENO) == 1 ? account::qr_text(url) : "", url);
  if (has_both) {
    text += fmt::format("Through the VPN: {}/#/signin/{}\n", address.vpn_origin, *token);
  }
  return text;
}

}  // namespace

bool has_display() {
  return !process_variable("DISPLAY").empty() || !process_variable("WAYLAND_DISPLAY").empty();
}

std::string words_for_tunnel(const std::string& port) {
  return fmt::format(
      "To set it up from another computer, run `ssh -L {0}:127.0.0.1:{0} THIS_MACHINE` there "
      "and open the link of `hearth open`.\n",
      port);
}

std::string words_for_setup(const std::string& link) {
  return fmt::format(
      "To set it up from another computer in this network, open {}\n"
      "That link is not encrypted, and ends with the setup. With --lan off there is none.\n",
      link);
}

bool is_set_up_from_elsewhere(const HomeOptions& options) {
  const bool is_refused = options.phones.is_given && !options.phones.is_on();
  return !is_refused && options.node.ready_fd < 0 && !is_journal(STDOUT_FILENO) && !has_display();
}

void greet(HomeNode& node, const HomeOptions& options, const HomeAddress& address,
           const std::string& setup_token) {
  auto more = fmt::format("Its data folder is {}.\n", printable(options.node.data.string()));
  if (!setup_token.empty()) {
    more += address.lan_origin.empty()
                ? words_for_tunnel(std::to_string(address.port))
                : words_for_setup(address.lan_origin + "/login?token=" + setup_token);
  } else if (options.phones.is_on()) {
    more += words_for_phones(node, options, address);
  }
  if (!is_journal(STDOUT_FILENO)) {  // A service repeats its flags.
    more += options.flag_note;
  }
  print_login_link("home", address.login_link, more);
}

}  // namespace hearth::cli
