#include "nodes/home/setup/setup_routes.hpp"

#include "messages/base/names.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/account_thread.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/setup/folder_answers.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::setup {
namespace {

using Json = nlohmann::ordered_json;
using MemberType = gateway::JsonMember::Type;

constexpr Millis suggestion_patience{500};

struct Suggestions {
  Folders folders;
  Folders roots;
  Folders disks;
};

Json join_json(const SetupStatus& status) {
  constexpr std::array state_names{"idle", "working", "pairing", "done", "failed"};
  Json json{{"state", state_names.at(static_cast<std::size_t>(status.state))}};
  if (status.state == JoinState::pairing) {
    json["code"] = status.pairing.code;
    json["words"] = status.pairing.words;
    json["link"] = status.pairing.link;
    json["expiresAt"] = time_text(status.pairing.expires_at);
  }
  if (status.state == JoinState::done && !status.joined.recovery_key.empty()) {
    json["recoveryKey"] = status.joined.recovery_key;
  }
  if (const auto& problem = status.problem) {
    json["problem"] =
        problem->detail.empty() ? std::string(explanation_of(problem->code)) : problem->detail;
    json["problemCode"] = name_of(problem->code);
  }
  return json;
}

http::Response status_response(unsigned code, const SetupStatus& status,
                               const Suggestions& suggested, bool is_remote) {
  const bool has_joined = status.state == JoinState::done;
  Json json{{"firstRun", status.is_first_run},
            {"folders", folders_json(status.folders)},
            {"suggestions", folders_json(suggested.folders)},
            {"disks", folders_json(suggested.disks)},
            {"roots", folders_json(status.roots)},
            {"rootSuggestions", folders_json(suggested.roots)},
            {"joined", has_joined},
            {"canCreateAccount", status.can_create_account},
            {"join", join_json(status)},
            {"autostart", name_of(status.autostart)}};
  if (status.autostart == Autostart::at_login && is_home_opened_at_login()) {
    json["homeOpensAtLogin"] = true;
  }
  if (is_remote) {
    json["remote"] = true;
    json["restoreCommand"] = restore_command(status.data);
  }
  if (!status.folders_fixed_by.empty()) {
    json["foldersFixedBy"] = status.folders_fixed_by;
    json["fixedFolders"] = folders_json(status.fixed_folders);
  }
  if (!status.roots_fixed_by.empty()) {
    json["rootsFixedBy"] = status.roots_fixed_by;
  }
  if (has_joined && !status.joined.account.empty()) {
    json["account"] = status.joined.account;
  }
  return fresh_json(json, code);
}

http::Response refusal(const Error& error) {
  if (error.code == ErrorCode::change_under_way) {
    return http::problem(409, "join_under_way", error.detail);
  }
  return error.code == ErrorCode::already_exists
             ? http::problem(409, "already_joined", error.detail)
             : http::problem_of(error);
}

/// Folders that are served already are not looked at, because their drives may be unplugged.
Result<Folders> chosen_media(const std::vector<std::string>& typed, const SetupStatus& status,
                             const std::filesystem::path& home) {
  auto chosen = chosen_folders(typed, status.folders, home);
  HEARTH_TRY(chosen);
  for (auto& folder : chosen.value()) {
    if (std::ranges::count(status.folders, folder) != 0) {
      continue;
    }
    HEARTH_TRY(check_media_folder(folder, own_folders(status.data)));
    // The scan would take this link for one that somebody has put in the place of a folder.
    if (std::error_code ignored; leads_out_of_roots(folder, status.roots)) {
      const auto real = std::filesystem::canonical(folder, ignored);
      folder = real.empty() ? folder : real;
    }
  }
  return chosen;
}

Result<std::vector<std::string>> folders_in(const http::Request& request) {
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"folders", MemberType::texts, true}}));
  return body.at("folders").get<std::vector<std::string>>();
}

Result<JoinWish> wish_in(const http::Request& request) {
  const auto body = gateway::json_body(
      request, {{"invitation", MemberType::text, true}, {"account", MemberType::text}});
  const auto invitation =
      body ? parse_invitation(body.value().value("invitation", "")) : body.error();
  if (!invitation) {
    auto error = invitation.error();
    // Unlike --join, the page reads no files.
    constexpr std::string_view with_file =
        "neither starts with hearth:// nor names a file that does";
    if (const auto at = error.detail.find(with_file); at != std::string::npos) {
      error.detail.replace(at, with_file.size(), "does not start with hearth://");
    }
    return error;
  }
  if (!body.value().contains("account")) {
    return JoinWish{invitation.value(), std::nullopt};
  }
  const auto name = trimmed_name(body.value().value("account", ""));
  HEARTH_TRY(check_new_name(name));
  return JoinWish{invitation.value(), name};
}

/// SetupRoutes answers on the loop's thread, and hands reads and changes to other threads.
class SetupRoutes {
 public:
  SetupRoutes(http::EventLoop& loop, HomeSetup& setup, UserPlaces user)
      : setup_(setup),
        user_(std::move(user)),
        folders_(loop, folder_patience),
        suggestions_(loop, suggestion_patience),
        changes_(loop) {}

  void show(const http::ExchangePtr& exchange) {
    suggestions_.read<Suggestions>(
        [user = user_] {
          return Suggestions{suggested_folders(user), suggested_roots(), mounted_disks()};
        },
        [this, exchange](const Suggestions* found) {
          if (found != nullptr) {
            suggested_ = *found;
          }
          exchange->respond(
              status_response(200, setup_.status(), suggested_, exchange->request().is_lan));
        });
  }

  void browse(const http::ExchangePtr& exchange) {
    read_disk<FolderListing>(
        folders_, exchange,
        [path = path_in_query(exchange->request()), home = user_.home] {
          return path ? list_folders(path.value(), home) : path.error();
        },
        [exchange](const FolderListing& listing) { exchange->respond(listing_response(listing)); });
  }

  void choose(const http::ExchangePtr& exchange) {
    const auto status = setup_.status();
    read_disk<Folders>(
        folders_, exchange,
        [typed = folders_in(exchange->request()), status, home = user_.home] {
          return typed ? chosen_media(typed.value(), status, home) : typed.error();
        },
        [this, exchange, status](const Folders& chosen) {
          const auto is_kept = [&](const auto& each) {
            return std::ranges::count(chosen, each) != 0;
          };
          if (std::ranges::all_of(status.fixed_folders, is_kept)) {
            change(exchange, [this, chosen] { return setup_.set_folders(chosen); });
          } else {
            exchange->respond(refuse_fixed("folders_fixed", status.folders_fixed_by));
          }
        });
  }

  void choose_roots(const http::ExchangePtr& exchange) {
    const auto status = setup_.status();
    if (!status.roots_fixed_by.empty()) {
      exchange->respond(refuse_fixed("roots_fixed", status.roots_fixed_by));
      return;
    }
    read_disk<Folders>(
        folders_, exchange,
        [typed = folders_in(exchange->request()), known = status.roots,
         home = user_.home]() -> Result<Folders> {
          HEARTH_TRY(typed);
          return typed.value().empty() ? Folders() : chosen_folders(typed.value(), known, home);
        },
        [this, exchange](const Folders& roots) {
          change(exchange, [this, roots] { return setup_.set_roots(roots); });
        });
  }

  void join(const http::ExchangePtr& exchange) {
    const auto start = [this, wish = wish_in(exchange->request())] {
      return wish ? setup_.join(wish.value()) : wish.error();
    };
    change(exchange, start, 202);
  }

  void cancel_join(const http::ExchangePtr& exchange) {
    change(exchange, [this] {
      setup_.cancel_join();
      return Result<void>();
    });
  }

  void confirm_recovery_key(const http::ExchangePtr& exchange) {
    change(exchange, [this] { return setup_.confirm_recovery_key(); });
  }

  void set_autostart(const http::ExchangePtr& exchange) {
    const auto body =
        gateway::json_body(exchange->request(), {{"enabled", MemberType::flag, true}});
    if (!body) {
      exchange->respond(refusal(body.error()));
      return;
    }
    change(exchange, [this, is_on = body.value().at("enabled").get<bool>()] {
      return setup_.set_autostart(is_on);
    });
  }

  void finish(const http::ExchangePtr& exchange) {
    change(exchange, [this] { return setup_.finish(); });
  }

  void stop(const http::ExchangePtr& exchange) {
    if (exchange->request().is_lan) {  // Nobody there could start it again.
      exchange->respond(refusal({ErrorCode::not_allowed, "stop the home on its own computer"}));
      return;
    }
    exchange->respond({204, {}, {}});
    setup_.stop();
  }

 private:
  void change(const http::ExchangePtr& exchange, std::function<Result<void>()> work,
              unsigned code = 200) {
    changes_.answer(exchange, [this, code, suggested = suggested_,
                               is_remote = exchange->request().is_lan, apply = std::move(work)] {
      const auto done = apply();
      return done ? status_response(code, setup_.status(), suggested, is_remote)
                  : refusal(done.error());
    });
  }

  HomeSetup& setup_;
  UserPlaces user_;
  Suggestions suggested_;  ///< As the disk last told them.
  DiskReader folders_;
  DiskReader suggestions_;  ///< Apart, so that polling a hung disk leaves threads for browsing.
  gateway::AccountThread changes_;
};

}  // namespace

void add_setup_routes(http::Router& router, http::EventLoop& loop, HomeSetup& setup,
                      const UserPlaces& user) {
  const auto routes = std::make_shared<SetupRoutes>(loop, setup, user);
  const auto add = [&](const char* method, const std::string& path,
                       void (SetupRoutes::*answer)(const http::ExchangePtr&)) {
    router.add(
        {method, "/api/v1/setup" + path},
        [routes, answer](const http::ExchangePtr& exchange, const http::PathValues& /*values*/) {
          ((*routes).*answer)(exchange);
        });
  };
  add("GET", "", &SetupRoutes::show);
  add("GET", "/browse", &SetupRoutes::browse);
  add("PUT", "/folders", &SetupRoutes::choose);
  add("PUT", "/roots", &SetupRoutes::choose_roots);
  add("POST", "/join", &SetupRoutes::join);
  add("DELETE", "/join", &SetupRoutes::cancel_join);
  add("DELETE", "/recovery-key", &SetupRoutes::confirm_recovery_key);
  add("PUT", "/autostart", &SetupRoutes::set_autostart);
  add("POST", "/finish", &SetupRoutes::finish);
  add("POST", "/stop", &SetupRoutes::stop);
}

}  // namespace hearth::setup
