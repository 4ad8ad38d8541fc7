#include "nodes/home/setup/manage_routes.hpp"

#include "nodes/home/api/account_thread.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/setup/backup_routes.hpp"
#include "nodes/home/setup/dlna_routes.hpp"
#include "nodes/home/setup/folder_answers.hpp"
#include "nodes/home/setup/health_routes.hpp"
#include "nodes/home/setup/import_route.hpp"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::setup {
namespace {

/// RootedFolderRoutes changes the media folders below the roots that were allowed at the PC.
class RootedFolderRoutes {
 public:
  RootedFolderRoutes(http::EventLoop& loop, HomeSetup& setup)
      : setup_(setup), disk_(loop, folder_patience), changes_(loop) {}

  void show(const http::ExchangePtr& exchange) {
    read_disk<http::Response>(
        disk_, exchange, [status = setup_.status()] { return response_of(status); },
        [exchange](const http::Response& response) { exchange->respond(response); });
  }

  void browse(const http::ExchangePtr& exchange) {
    read_disk<FolderListing>(
        disk_, exchange,
        [path = path_in_query(exchange->request()), status = setup_.status()] {
          return path ? list_below_roots(path.value(), status.roots, own_folders(status.data))
                      : path.error();
        },
        [exchange](const FolderListing& listing) { exchange->respond(listing_response(listing)); });
  }

  void add(const http::ExchangePtr& exchange) {
    const auto body =
        gateway::json_body(exchange->request(), {{"path", gateway::JsonMember::Type::text, true}});
    read_disk<std::filesystem::path>(
        disk_, exchange,
        [body, status = setup_.status()] {
          return body ? folder_to_add(body.value().value("path", ""), status.roots,
                                      own_folders(status.data), status.folders)
                      : body.error();
        },
        [this, exchange](const std::filesystem::path& folder) { change(exchange, folder, true); });
  }

  void remove(const http::ExchangePtr& exchange) {
    const auto status = setup_.status();
    const auto path = path_in_query(exchange->request());
    if (path && std::ranges::count(status.fixed_folders, path.value(), folder_text) != 0) {
      exchange->respond(refuse_fixed("folders_fixed", status.folders_fixed_by));
      return;
    }
    read_disk<std::filesystem::path>(
        disk_, exchange,
        [path, status] {
          return path ? folder_to_remove(path.value(), status.roots, status.folders) : path.error();
        },
        [this, exchange](const std::filesystem::path& folder) { change(exchange, folder, false); });
  }

 private:
  static http::Response response_of(const SetupStatus& status) {
    auto folders = nlohmann::ordered_json::array();
    for (const auto& folder : status.folders) {
      const bool is_removable = status.folders.size() > 1 &&
                                std::ranges::count(status.fixed_folders, folder) == 0 &&
                                is_below_roots(folder, status.roots);
      folders.push_back({{"path", folder_text(folder)}, {"removable", is_removable}});
    }
    return fresh_json({{"folders", std::move(folders)}, {"roots", folders_json(status.roots)}});
  }

  void change(const http::ExchangePtr& exchange, const std::filesystem::path& folder,
              bool is_served) {
    changes_.answer(exchange, [this, folder, is_served] {
      const auto done = setup_.set_served(folder, is_served);
      return done ? http::Response{204, {}, {}} : http::problem_of(done.error());
    });
  }

  HomeSetup& setup_;
  DiskReader disk_;
  gateway::AccountThread changes_;
};

struct ManageRoutes {
  ManageRoutes(const RunningHome& home, HomeSetup& setup, Upkeep& upkeep)
      : dlna(home.dlna),
        health(home, setup.status().data, upkeep),
        folders(home.loop, setup),
        backups(home, setup),
        imports(home),
        databases(home.loop, setup) {}

  dlna::PermanentServer& dlna;
  HealthRoutes health;
  RootedFolderRoutes folders;
  BackupRoutes backups;
  ImportRoute imports;
  DatabaseRoutes databases;
};

void add_manage_routes(http::Router& router, const std::shared_ptr<ManageRoutes>& routes) {
  const auto add = [&](const char* method, const std::string& path, auto part, auto answer) {
    router.add({method, "/api/v1/manage" + path},
               [routes, part, answer](const http::ExchangePtr& exchange, const auto& /*values*/) {
                 std::invoke(answer, (*routes).*part, exchange);
               });
  };
  add("GET", "/health", &ManageRoutes::health, &HealthRoutes::show);
  add("POST", "/doctor", &ManageRoutes::health, &HealthRoutes::run_doctor);
  add("POST", "/restart", &ManageRoutes::health, &HealthRoutes::restart);
  add("GET", "/folders", &ManageRoutes::folders, &RootedFolderRoutes::show);
  add("POST", "/folders", &ManageRoutes::folders, &RootedFolderRoutes::add);
  add("DELETE", "/folders", &ManageRoutes::folders, &RootedFolderRoutes::remove);
  add("GET", "/browse", &ManageRoutes::folders, &RootedFolderRoutes::browse);
  add("GET", "/backups", &ManageRoutes::backups, &BackupRoutes::show);
  add("POST", "/backups", &ManageRoutes::backups, &BackupRoutes::back_up);
  add("PUT", "/backup-folder", &ManageRoutes::backups, &BackupRoutes::choose_folder);
  add("GET", "/backup-file", &ManageRoutes::backups, &BackupRoutes::download);
  add("GET", "/restore", &ManageRoutes::backups, &BackupRoutes::show_restore);
  add("POST", "/restore", &ManageRoutes::backups, &BackupRoutes::restore);
  add("POST", "/subsonic-export", &ManageRoutes::imports, &ImportRoute::read_server);
  add("GET", "/local-databases", &ManageRoutes::databases, &DatabaseRoutes::suggest);
  add("POST", "/local-database-export", &ManageRoutes::databases, &DatabaseRoutes::read_anywhere);
  add("POST", "/database-export", &ManageRoutes::databases, &DatabaseRoutes::read_below_roots);
  add_dlna_routes(router, routes->dlna);
}

}  // namespace

RouteAdder manage_routes(const RunningHome& home, HomeSetup& setup, Upkeep& upkeep) {
  return [routes = std::make_shared<ManageRoutes>(home, setup, upkeep)](http::Router& router) {
    add_manage_routes(router, routes);
  };
}

void add_health_route(http::Router& router, const RunningHome& home,
                      const std::filesystem::path& data, Upkeep& upkeep) {
  router.add(
      {"GET", "/api/v1/manage/health"},
      [health = std::make_shared<HealthRoutes>(home, data, upkeep)](
          const http::ExchangePtr& exchange, const auto& /*values*/) { health->show(exchange); });
}

}  // namespace hearth::setup
