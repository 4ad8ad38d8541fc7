#include "nodes/cli/doctor/media_steps.hpp"

#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/cli/doctor/browser_path.hpp"
#include "nodes/cli/doctor/local_name.hpp"
#include "nodes/cli/library/path_command.hpp"
#include "nodes/cli/node_status.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/launch/role_settings.hpp"
#include "storage/input/bounded_json.hpp"

#include <cstdlib>
#include <fmt/format.h>
#include <utility>
#include <vector>

namespace hearth::cli::doctor {
namespace {

constexpr const char* ask_the_home = "run `hearth doctor` on the home PC, and read the home's log";

Verdict no_player() {
  return {Status::skipped, "this machine has no device that plays"};
}

account::Places places_of(const LocalNode& node) {
  return {node.data, node.cluster_file, node.node_list};
}

/// A gateway that has not announced itself to this user is found by its settings.
Result<Connection> connection_to(const LocalNode& gateway) {
  ConnectionOptions options;
  options.to = gateway.url;
  if (gateway.url.empty()) {
    auto sources = sources_of("gateway");
    sources.flags["node.data"] = {gateway.data.string()};
    HEARTH_TRY_VALUE(settings, load_role_settings("gateway", sources));
    const auto token = settings.text("gateway.token_file");
    options.to = "http://" + settings.text("gateway.http");
    options.token_file = token.empty() ? (gateway.data / "token").string() : token;
  }
  // HEARTH_TOKEN may be that of another gateway.
  return find_connection(options, [](const char* name) -> std::string {
    const char* value = std::getenv(name);
    return value == nullptr || std::string_view(name) == "HEARTH_TOKEN" ? "" : value;
  });
}

Result<Json> get_from_node(const LocalNode& node, const std::string& path) {
  HEARTH_TRY_VALUE(connection, connection_to(node));
  return ApiClient(connection).get(path);
}

/// The name of the account that a gateway or the keys of commands belong to.
Result<std::string> account_of(const LocalNode& player) {
  if (player.role == "gateway") {
    HEARTH_TRY_VALUE(shown, get_from_node(player, "/account"));
    return text_at(shown, "name");
  }
  HEARTH_TRY_VALUE(own, account::open_device(places_of(player)));
  auto session = account::session_of(own);
  HEARTH_TRY_VALUE(listed, account::own_account(session));
  return listed.name;
}

/// The JSON of `hearth account usage` for the account of `node`.
Result<Json> usage_at(const LocalNode& node) {
  if (node.role != "client") {
    return get_from_node(node, "/account/usage");
  }
  HEARTH_TRY_VALUE(own, account::open_device(places_of(node)));
  auto session = account::session_of(own);
  HEARTH_TRY_VALUE(
      shown, session.ask<directory::UsageShown>(directory::AccountQuota{}, account::patience));
  return input::json_or_null<Json>(usage_json(shown));
}

/// The home's own verdict, if it fails `check`.
std::optional<Verdict> failure_of(const NodeStatus& home, std::string_view check) {
  for (const auto& problem : home.problems) {
    if (problem.check == check) {
      return verdict_on(Status::broken, problem.message);
    }
  }
  return std::nullopt;
}

Verdict presence_of(const Json& homes, const std::string& chosen, bool warns_of_others) {
  constexpr const char* wake =
      "switch its PC on, and run `hearth doctor` there; if it runs, `hearth "
      "account usage` shows a suspension or a used-up quota";
  std::string name;
  std::string offline;
  for (const auto& each : homes) {
    const auto label = text_at(each, text_at(each, "name").empty() ? "id" : "name");
    const bool is_chosen = text_at(each, "id") == chosen;
    name = is_chosen ? label : name;
    if (flag_at(each, "online")) {
      continue;
    }
    if (is_chosen) {
      return {Status::broken, label + " is offline", wake};
    }
    offline += (offline.empty() ? "" : ", ") + label;
  }
  return offline.empty() || !warns_of_others
             ? Verdict{Status::ok, name + " is online"}
             : Verdict{Status::warning, name + " is online, but not " + offline, wake};
}

/// A relay is no fault, so this is only a note.
std::string path_note(const LibraryAccess& access, const std::string& home) {
  const auto path = ApiClient(access.connection).get("/homes/" + home + "/path");
  const auto kind = path ? text_at(path.value(), "path") : "local";
  return kind == "local" ? ""
                         : fmt::format("; streams go {}{}", path_in_words(path.value()),
                                       kind == "relay" ? " (`hearth path` says why)" : "");
}

/// Adds what a home on this machine says of its own network, if it serves that.
Verdict with_phones(Verdict verdict, const LocalNode* home) {
  if (verdict.status != Status::ok || home == nullptr || home->url.empty()) {
    return verdict;
  }
  const auto lan = get_from_node(*home, "/lan");
  if (lan && lan.value().contains("problem")) {
    return verdict_on(Status::warning,
                      "phones cannot reach it, because " + text_at(lan.value(), "problem"));
  }
  if (lan && lan.value().contains("missing")) {
    return verdict_on(Status::warning,
                      "phones cannot reach it through an interface that has no address: " +
                          input::dump_json(lan.value().at("missing")) +
                          "; start that VPN, or correct its name with --lan");
  }
  if (lan && lan.value().contains("url")) {
    const auto url = text_at(lan.value(), "url");
    const auto vpn = text_at(lan.value(), "vpnUrl");
    verdict.detail += "; phones reach it at " + url +
                      (vpn.empty() || vpn == url ? "" : " and " + vpn) +
                      " if the firewall lets that port through";
    if (flag_at(lan.value(), "yieldsDiscovery")) {
      verdict.detail += "; type " + url +
                        " into TV apps, because the port on which they search is left to Jellyfin";
    }
  }
  return verdict;
}

}  // namespace

Verdict MediaSteps::browsers() const {
  std::optional<Verdict> path;
  if (const auto* home = machine_.find("home"); home != nullptr && !home->url.empty()) {
    const auto status = get_from_node(*home, "/https");
    path = status ? path_to_home(status.value(), home->data) : std::nullopt;
  }
  if (!path && machine_.find("directory") != nullptr) {
    path = path_to_edges(machine_.list());
  }
  return path.value_or(Verdict{Status::skipped, {}});
}

Verdict MediaSteps::standing() const {
  for (const auto* role : {"gateway", "client", "home"}) {
    const auto* node = machine_.find(role);
    if (node == nullptr || (node->role != "client" && !is_in_use(node->data))) {
      continue;
    }
    const auto usage = usage_at(*node);
    if (!usage && usage.error().code == ErrorCode::account_suspended) {
      return {Status::broken, "the operator has erased the account, so it plays only at home",
              "to play elsewhere again, join a new account"};
    }
    if (usage && flag_at(usage.value(), "suspended")) {
      return {Status::broken, "the account is suspended, so it plays only at home",
              "ask the operator to run `hearth account unsuspend`"};
    }
    if (usage && flag_at(usage.value(), "usedUp")) {
      return {
          Status::broken, "the account has used up its quota, so it plays only at home",
          "wait for the next month, or ask the operator to raise it with `hearth cluster quota`"};
    }
    break;
  }
  return {Status::skipped, {}};
}

Verdict MediaSteps::device() const {
  if (const auto* local = machine_.find("home")) {
    const auto status = node_status(local->data);
    if (const auto failure = status ? failure_of(status.value(), "account") : std::nullopt) {
      return *failure;
    }
  }
  const auto* running = machine_.find("gateway");
  const auto* player = running != nullptr ? running : machine_.find("client");
  if (player == nullptr) {
    return no_player();
  }
  if (running != nullptr && !is_in_use(running->data)) {
    return {Status::skipped, "the gateway does not run"};
  }
  const auto name = account_of(*player);
  if (name) {
    return {Status::ok, "in the account " + name.value()};
  }
  const auto& [code, detail] = name.error();
  if (code == ErrorCode::not_allowed || code == ErrorCode::device_unknown ||
      code == ErrorCode::account_closed) {
    return {Status::broken, detail,
            fmt::format("if it was revoked, move {} aside and run `hearth {} --join INVITATION`",
                        player->data.string(), running != nullptr ? "gateway" : "pair --new")};
  }
  return {Status::warning, "its account could not be read: " + detail,
          "if the next steps pass, try again in a moment"};
}

Verdict MediaSteps::gateway() {
  if (const auto* local = machine_.find("gateway")) {
    if (!is_in_use(local->data)) {
      return not_running(*local);
    }
    const auto connection = connection_to(*local);
    const auto answer =
        connection ? ApiClient(connection.value()).get("/homes") : connection.error();
    if (!answer) {
      return {Status::broken, answer.error().detail, "read the gateway's log, and restart it"};
    }
    access_ = LibraryAccess{connection.value(), nullptr};
    return {Status::ok, "answers at " + connection.value().gateway};
  }
  const auto* keys = machine_.find("client");
  if (keys == nullptr) {
    return no_player();
  }
  auto opened = open_library({}, places_of(*keys), [](const char*) { return std::string(); });
  if (!opened) {
    return {Status::broken, opened.error().detail,
            "try again when no other hearth command uses these keys"};
  }
  access_ = std::move(opened.value());
  return {Status::skipped, "none was found, so the keys of this user's commands are used"};
}

Verdict MediaSteps::home(std::string wanted) {
  const auto* local = wanted.empty() || machine_.is_standalone() ? machine_.find("home") : nullptr;
  if (local != nullptr) {
    const auto status = node_status(local->data);
    if (!status || !status.value().running) {
      return not_running(*local);
    }
    for (const auto* check : {"admin", "node", "reachable"}) {
      if (const auto failure = failure_of(status.value(), check)) {
        return *failure;
      }
    }
    wanted = wanted.empty() ? status.value().id : wanted;
    if (!access_ && !local->url.empty()) {
      if (const auto own = connection_to(*local)) {
        access_ = LibraryAccess{own.value(), nullptr};
      }
    }
  }
  if (!access_) {
    return local != nullptr
               ? Verdict{Status::ok,
                         machine_.is_standalone() ? "it runs" : "attached to a super-peer"}
               : no_player();
  }
  const auto answer = ApiClient(access_->connection).get("/homes");
  if (!answer) {
    return {Status::broken, answer.error().detail, "try again in a moment"};
  }
  const auto homes = list_at(answer.value(), "homes");
  const auto chosen = choose_home(homes, wanted);
  if (!chosen) {
    return {Status::broken, chosen.error().detail,
            "`hearth homes` lists this account's homes: start one, add one with `hearth home "
            "--join INVITATION`, or ask a friend for a share"};
  }
  home_ = chosen.value();
  return with_phones(presence_of(homes, home_, wanted.empty()), local);
}

Json MediaSteps::ask_local_home(const std::string& path) const {
  const auto* local = machine_.find("home");
  if (local == nullptr || local->url.empty()) {
    return {};
  }
  const auto answer = get_from_node(*local, path);
  return answer ? answer.value() : Json();
}

Verdict MediaSteps::conversion() const {
  constexpr std::size_t start_bytes = 4096;
  TransferRequest request;
  // A file that has the wanted format already would be sent as it is.
  for (const auto& [view, query] : {std::pair{"films", ""}, std::pair{"tracks", "?format=lpcm"}}) {
    const auto page = ask_local_home("/homes/" + home_ + "/items?limit=1&view=" + view);
    for (const auto& item : list_at(page, "items")) {
      request.url = text_at(item, "transcodeUrl") + query;
    }
  }
  if (!request.url.starts_with("http")) {
    return {Status::skipped, {}};
  }
  request.budget = Millis{30'000};
  // A conversion that works is longer than `start_bytes`, which ends the transfer.
  const auto answer = transfer_whole(request, start_bytes);
  if (answer && answer.value().head.status >= 400) {
    const auto [code, detail] = error_of_problem(answer.value().head.status, answer.value().body);
    // Other errors concern this one file, a busy home, or the owner's choice to convert nothing.
    // A home without any FFmpeg has always passed the check, and scripts rely on its exit code.
    const bool has_ffmpeg = detail.find("cannot find FFmpeg") == std::string::npos;
    if ((code == ErrorCode::converter_missing && has_ffmpeg) || code == ErrorCode::not_readable) {
      return verdict_on(Status::warning, detail);
    }
  }
  return {Status::skipped, {}};
}

Verdict MediaSteps::reported(std::string_view check) const {
  Verdict verdict{Status::skipped, {}};
  for (const auto& finding : list_at(ask_local_home("/manage/health"), "findings")) {
    if (text_at(finding, "check") == check) {
      const auto earlier = verdict.detail.empty() ? "" : verdict.detail + ", and ";
      verdict = verdict_on(Status::warning, text_at(finding, "detail"));
      verdict.detail.insert(0, earlier);
    }
  }
  return verdict;
}

Verdict MediaSteps::address() const {
  const auto verdict = reported("address");
  const bool serves_phones = !text_at(ask_local_home("/lan"), "url").empty();
  return verdict.detail.empty() && serves_phones ? check_local_name() : verdict;
}

Verdict MediaSteps::listing() {
  constexpr int folders_max = 200;
  if (!access_) {
    return no_player();
  }
  const ApiClient api(access_->connection);
  std::vector<std::string> queries{""};
  for (int opened = 0; opened < folders_max && !queries.empty(); ++opened) {
    const auto page = api.get("/homes/" + home_ + "/items?limit=100" + queries.back());
    queries.pop_back();
    if (!page) {
      return {Status::broken, page.error().detail, ask_the_home};
    }
    for (const auto& item : list_at(page.value(), "items")) {
      media_url_ = text_at(item, "mediaUrl");
      if (!media_url_.empty()) {
        return {Status::ok, "the home lists media"};
      }
      queries.push_back("&parent=" + percent_encoded(text_at(item, "id")));
    }
  }
  return {
      Status::broken, "the home lists no media file",
      "check that its --media folders are mounted and readable, then run `hearth library rescan`"};
}

Verdict MediaSteps::first_byte() const {
  constexpr std::size_t problem_bytes_max = 16U << 10U;
  if (!access_) {
    return no_player();
  }
  std::string body;
  TransferRequest request;
  request.url = media_url_;
  request.range = "0-0";
  request.budget = Millis{30'000};
  request.on_body = [&body](BytesView bytes) {
    body.append(bytes.begin(), bytes.end());
    return body.size() <= problem_bytes_max;
  };
  const auto head = transfer(request);
  if (head && head.value().status == 206 && body.size() == 1) {
    return {Status::ok, "a byte of media came from the home" + path_note(*access_, home_)};
  }
  const auto error = head ? error_of_problem(head.value().status, body) : head.error();
  if (error.code == ErrorCode::account_suspended) {
    return {Status::broken, error.detail, "ask the operator to run `hearth account unsuspend`"};
  }
  if (error.code == ErrorCode::quota_exceeded) {
    return {Status::broken, error.detail,
            "ask the operator to raise it with `hearth cluster quota`"};
  }
  return {Status::broken, error.detail,
          kind_of(error.code) == ErrorKind::transient
              ? ask_the_home
              : "check that the home's media is mounted and readable, then run `hearth library "
                "rescan`"};
}

}  // namespace hearth::cli::doctor
