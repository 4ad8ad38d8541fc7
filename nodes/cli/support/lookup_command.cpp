// cluster account

#include "messages/base/outside_text.hpp"
#include "nodes/cli/doctor/browser_path.hpp"
#include "nodes/cli/support/commands.hpp"
#include "nodes/cli/support/support_session.hpp"
#include "nodes/cli/support/support_text.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>
#include <optional>
#include <set>

namespace hearth::cli {
namespace {

using directory::SubscriberHome;
using directory::SubscriberState;

/// A home that does not answer takes up to 8 s, so only the first few are called.
constexpr std::size_t homes_called_max = 3;

/// Lookup is what was seen of one account.
struct Lookup {
  const SupportSession& session;
  directory::SubscriberShown shown;
  std::map<NodeId, doctor::Verdict> calls = {};  ///< Of the homes' public addresses.

  [[nodiscard]] const directory::Subscriber& subscriber() const { return *shown.subscriber; }

  [[nodiscard]] std::string url_of(const SubscriberHome& home) const {
    return session.service.domain.empty() ? "" : edge::url_of(home.id, session.service);
  }

  [[nodiscard]] std::vector<std::string> super_peers_of(const SubscriberHome& home) const {
    std::vector<std::string> hosts;
    for (const auto& id : home.super_peers) {
      const auto* node = session.nodes.list.find(id);
      hosts.push_back(node == nullptr ? to_text(id).substr(0, 8)
                                      : host_of(*node, session.nodes.list));
    }
    return hosts;
  }

  /// No server knows whether a home's HTTPS works, so this calls it as a phone would.
  void call_homes() {
    if (session.service.domain.empty() || subscriber().state != SubscriberState::active ||
        subscriber().is_used_up) {
      return;
    }
    for (const auto& home : shown.homes) {
      if (!home.super_peers.empty() && calls.size() < homes_called_max) {
        calls.emplace(home.id, doctor::path_to_url(url_of(home), session.folder));
      }
    }
  }

  [[nodiscard]] std::string_view https_of(const SubscriberHome& home) const {
    const auto call = calls.find(home.id);
    if (call == calls.end() || call->second.status == doctor::Status::skipped) {
      return "not tried";
    }
    return call->second.status == doctor::Status::ok ? "answers" : "does not answer";
  }

  /// Nothing if phones reach it, as far as was seen.
  [[nodiscard]] std::optional<std::string> fault_of(const SubscriberHome& home) const {
    const auto name = printable(home.name);
    if (home.super_peers.empty()) {
      return shown.is_presence_partial
                 ? "this directory has just started, and cannot tell whether " + name + " is online"
                 : "the home " + name + " is offline, so its PC is off, asleep or cut off";
    }
    if (https_of(home) != "does not answer") {
      return std::nullopt;
    }
    if (const auto edges = doctor::path_to_edges(session.nodes.list);
        edges && edges->status == doctor::Status::warning) {
      return "the service's edge fails, because " + edges->detail;
    }
    return "HTTPS is off at the home " + name +
           ", or it has no certificate yet, as `hearth https status` on its PC will show";
  }

  [[nodiscard]] std::string likely_cause() const {
    switch (subscriber().state) {
      case SubscriberState::erased: return "an operator has erased the account";
      case SubscriberState::deleted: return "the household has deleted the account";
      case SubscriberState::suspended: return "the account is suspended";
      case SubscriberState::active: break;
    }
    if (subscriber().is_used_up) {
      return "the account has used up this month's quota";
    }
    if (session.client.was_stale()) {
      return "this directory does not hear the leaders, as `hearth cluster check` will show";
    }
    const bool is_by_label = !shown.labelled.is_zero();
    if (is_by_label && (shown.homes.empty() || shown.homes.front().id != shown.labelled)) {
      return "this address is not that of a home which is still in the account";
    }
    if (shown.homes.empty()) {
      return "the account has no home, so it plays only what others share with it";
    }
    for (const auto& home : std::span(shown.homes).first(is_by_label ? 1 : shown.homes.size())) {
      if (const auto fault = fault_of(home)) {
        return *fault;
      }
    }
    if (session.service.domain.empty()) {
      return "the service has no edge, so away from home only gateways play, and no phone";
    }
    return https_of(shown.homes.front()) == "answers"
               ? "none on the service's side, so check the phone's network and its login"
               : "none was seen, but this machine cannot try the home's address";
  }
};

std::string release_text(std::uint32_t release) {
  return release == 0
             ? ""
             : fmt::format("{}.{}.{}", release >> 16U, release >> 8U & 0xFFU, release & 0xFFU);
}

/// Those with traffic, and this one, newest first.
std::set<directory::UsageMonth, std::greater<>> months_of(const directory::Subscriber& subscriber) {
  std::set<directory::UsageMonth, std::greater<>> months{directory::month_of(wall_now())};
  for (const auto& each : subscriber.usage) {
    months.insert(each.month);
  }
  return months;
}

void print_line(std::string_view label, const std::string& text) {
  fmt::print("{:<16}{}\n", label, printable(text));
}

void print_home(const Lookup& lookup, const SubscriberHome& home) {
  print_line("home", home.name + (home.super_peers.empty() ? " is offline" : " is online"));
  print_line("  id", to_text(home.id));
  if (!home.super_peers.empty()) {
    print_line("  super-peers", fmt::to_string(fmt::join(lookup.super_peers_of(home), ", ")));
    print_line("  release", home.release == 0 ? "not known" : release_text(home.release));
  }
  if (const auto url = lookup.url_of(home); !url.empty()) {
    print_line("  address", fmt::format("{} ({})", url, lookup.https_of(home)));
  }
  if (home.takes_name) {
    print_line("  short address", lookup.session.service.domain + "/" + lookup.subscriber().name);
  }
}

void print_lookup(const Lookup& lookup) {
  const auto& subscriber = lookup.subscriber();
  const auto since = subscriber.suspended_ms;
  if (!subscriber.name.empty()) {
    print_line("account", subscriber.name);
  }
  print_line("id", to_text(subscriber.account));
  print_line("state", fmt::format("{}{}", state_text(subscriber.state),
                                  since == 0 ? "" : " since " + time_text_of_ms(since)));
  if (!subscriber.name.empty()) {
    print_line("quota", (subscriber.quota == 0 ? "no limit" : bytes_text(subscriber.quota)) +
                            (subscriber.is_used_up ? ", used up" : ""));
    for (const auto month : months_of(subscriber)) {
      const auto usage = usage_in(subscriber, month, lookup.session.nodes.list);
      print_line("used in " + month_text(month),
                 bytes_text(total_of(usage)) + (usage.empty() ? "" : ": " + regions_text(usage)));
    }
    print_line("devices", std::to_string(lookup.shown.devices));
  }
  for (const auto& home : lookup.shown.homes) {
    print_home(lookup, home);
  }
  for (const auto& change : lookup.shown.changes) {
    const auto& reason = change.author.reason;
    print_line("changed",
               fmt::format("{} {}{} by {}{}", time_text_of_ms(change.at_ms), change.action,
                           change.subject.empty() ? "" : " " + change.subject, author_text(change),
                           reason.empty() ? "" : ": " + reason));
  }
  fmt::print("\nLikely cause: {}.\n", lookup.likely_cause());
}

std::string lookup_json(const Lookup& lookup) {
  const auto& subscriber = lookup.subscriber();
  std::vector<directory::RegionUsage> usage;
  for (const auto month : months_of(subscriber)) {
    usage.append_range(usage_in(subscriber, month, lookup.session.nodes.list));
  }
  std::vector<std::string> homes;
  for (const auto& home : lookup.shown.homes) {
    auto hosts = lookup.super_peers_of(home);
    std::ranges::transform(hosts, hosts.begin(), json_text);
    homes.push_back(json_object({{"id", json_text(to_text(home.id))},
                                 {"name", json_text(home.name)},
                                 {"online", json_bool(!home.super_peers.empty())},
                                 {"superPeers", json_array(hosts)},
                                 {"release", json_text_or_null(release_text(home.release))},
                                 {"url", json_text_or_null(lookup.url_of(home))},
                                 {"https", json_text(lookup.https_of(home))},
                                 {"shortAddress", json_bool(home.takes_name)}}));
  }
  std::vector<std::string> changes;
  changes.reserve(lookup.shown.changes.size());
  for (const auto& change : lookup.shown.changes) {
    changes.push_back(change_json({change, subscriber.name}, true));
  }
  return escape_json_controls(json_object({{"account", subscriber_json(subscriber, usage)},
                                           {"devices", std::to_string(lookup.shown.devices)},
                                           {"homes", json_array(homes)},
                                           {"changes", json_array(changes)},
                                           {"likelyCause", json_text(lookup.likely_cause())}}));
}

Result<void> look_account_up(const AccountChoice& choice, bool json) {
  HEARTH_TRY_VALUE(session, SupportSession::open(choice.data));
  HEARTH_TRY_VALUE(shown, session.find(choice));
  Lookup lookup{session, std::move(shown)};
  lookup.call_homes();
  if (json) {
    fmt::print("{}\n", lookup_json(lookup));
  } else {
    print_lookup(lookup);
  }
  return {};
}

}  // namespace

void add_lookup_command(CLI::App& cluster, Invocation& invocation) {
  auto* command =
      cluster.add_subcommand("account", "Show an account and its homes, and why a phone may fail");
  const auto choice = std::make_shared<AccountChoice>();
  add_account_choice(*command, *choice);
  const auto json = std::make_shared<bool>(false);
  command->add_flag("--json", *json, "Print JSON");
  command->callback(
      [choice, json, &invocation] { report(invocation, look_account_up(*choice, *json)); });
}

}  // namespace hearth::cli
