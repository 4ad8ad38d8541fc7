#include "nodes/home/roles/home_node.hpp"

#include "actors/roles/home_role.hpp"
#include "messages/base/result.hpp"
#include "messages/home/access_commands.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/sandbox/kernel_check.hpp"
#include "nodes/common/support/files/token_file.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/home/api/api_server.hpp"
#include "nodes/home/backup/daily_backup.hpp"
#include "nodes/home/backup/disk_guard.hpp"
#include "nodes/home/backup/revocation_record.hpp"
#include "nodes/home/jellyfin/service.hpp"
#include "nodes/home/lan/lan_routes.hpp"
#include "nodes/home/local/local_source.hpp"
#include "nodes/home/local/object_reader.hpp"
#include "nodes/home/local/stream_server.hpp"
#include "nodes/home/local/tile_preparer.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/roles/api_login.hpp"
#include "nodes/home/roles/direct_port.hpp"
#include "nodes/home/roles/home_account.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/home_health.hpp"
#include "nodes/home/roles/home_https.hpp"
#include "nodes/home/roles/home_outside.hpp"
#include "nodes/home/roles/home_screens.hpp"
#include "nodes/home/roles/home_watch.hpp"
#include "nodes/home/roles/lan_services.hpp"
#include "nodes/home/roles/part_options.hpp"
#include "nodes/home/roles/sleep_inhibitor.hpp"
#include "nodes/home/scan/folder_overlap.hpp"
#include "nodes/home/scan/scanner.hpp"
#include "storage/rocks_event_log.hpp"

#include <future>
#include <optional>
#include <utility>
#include <variant>

namespace hearth::cli {

class HomeNode::Impl {
 public:
  Impl(HomeOptions options, StopSource& stop, HomeObserver observer, AddRoutes add_routes)
      : options_(std::move(options)),
        stop_(stop),
        observer_(std::move(observer)),
        add_routes_(std::move(add_routes)) {}

  ~Impl() {
    ending_.request_stop();
    if (direct_) {
      direct_->withdraw();
    }
    if (loop_runs_) {
      https_->stop();
      static_cast<void>(remove_file(options_.node.data / "api"));
      api_->stop();
    }
    loop_.stop();
    phones_.reset();
    screens_.reset();
    lan_.reset();
    input_.close();
    if (backups_ != nullptr) {
      backups_->stop();
    }
    if (process_) {
      process_->stop();
      process_->metrics().stop_observing();
    }
    if (record_) {
      record_->stop();
    }
  }

  Result<void> run() {
    HEARTH_TRY(open_folder());
    HEARTH_TRY_VALUE(has_narrowed, guard_folder());
    if (has_narrowed) {
      return {};  // The runner starts again with less.
    }
    HEARTH_TRY(start_library());
    HEARTH_TRY(start_api());
    if (auto ended = wait_until_loaded()) {
      return *ended;
    }
    if (options_.direct.scope != DirectScope::off && !options_.node.is_standalone) {
      if (const auto opened = direct_->open(options_.direct); !opened) {
        loop_.post([this, why = opened.error().detail] { direct_problem_ = why; });
      }
    }
    if (auto saved = save_served_folders(options_.node.data, options_.media);
        !saved && saved.error().code != ErrorCode::disk_full) {
      return saved;
    }
    return serve();
  }

  Result<void> set_media(const std::vector<std::filesystem::path>& media) {
    auto saved = save_served_folders(options_.node.data, media);
    if (saved) {
      input_.post(home::SetMediaFolders{home::without_overlaps(media).scanned});
      report_scan();
    }
    return saved;
  }

  [[nodiscard]] std::filesystem::path pending_backup_folder() const {
    return backups_ != nullptr ? backups_->pending_folder() : options_.backup_folder;
  }

  Result<home::AccessShown> manage(const home::AccessQuestion& question) {
    std::promise<Result<home::AccessShown>> shown;
    const auto take = [&shown](const auto& answer) { shown.set_value(answer); };
    loop_.post([&] { media::Library(*source_, address_.id).manage(question).then(take); });
    return shown.get_future().get();
  }

 private:
  /// The address that the home names in its answers about grants.
  void publish_url() {
    source_->set_public_url(public_url_.empty() && phones_ ? phones_->url() : public_url_);
  }

  Result<void> open_folder() {
    if (const auto prober = companion_program("hearth-prober");
        ::access(prober.c_str(), X_OK) != 0) {
      return Error{ErrorCode::not_found, "cannot run " + prober + ", which opens media files"};
    }
    HEARTH_TRY(sandbox::check_kernel());
    if (options_.node.is_standalone) {
      HEARTH_TRY(init_standalone_home(options_.node.data));
    }
    HEARTH_TRY_VALUE(opened, NodeProcess::open(options_.node, Role::home, "home", {}, stop_));
    HEARTH_TRY_VALUE(token, load_or_create_token(options_.token_file));
    process_ = std::move(opened);
    address_.id = process_->identity().id;
    address_.token = token.text;
    static_cast<void>(
        remove_file(options_.node.data / "api"));  // A home that was killed leaves it.
    return {};
  }

  /// Before the machine starts, so that a full disk is its first input. Returns whether a choice
  /// was narrowed.
  Result<bool> guard_folder() {
    const auto& data = options_.node.data;
    const auto watch = [this](const std::shared_ptr<HealthSource>& source) {
      process_->watch(source);
      if (!observer_.changed) {
        folder_health_.add(source);
      }
    };
    if (observer_.changed) {
      folder_health_.add(std::make_shared<CheckFunction>([this] {
        return with_problems(process_->checks(),
                             {{"lan", phones_->problem()}, {"direct", direct_problem_}});
      }));
    }
    watch(std::make_shared<backup::DiskGuard>(
        data / "log", options_.node.is_log_read_only,
        backup::DiskGuard::Ports{[this](bool is_full) { input_.post(home::SetDiskFull{is_full}); },
                                 observer_.has_room}));
    record_ = std::make_shared<backup::RevocationRecord>(
        data, address_.id, options_.node.is_log_read_only,
        backup::RevocationRecord::Ports{[this](auto told) { input_.post(std::move(told)); },
                                        [this] { backups_->on_revocation(); }, observer_.narrowed});
    watch(record_);
    auto has_narrowed = record_->start();
    backups_ = std::make_shared<backup::DailyBackup>(data, options_.backup_folder, address_.id,
                                                     stop_, process_->log());
    watch(backups_);
    return has_narrowed;
  }

  Result<void> start_library() {
    folder_health_.add(conversions_);
    if (!observer_.changed) {  // A host has an event of its own.
      process_->watch(folders_);
    }
    streams_.emplace(stream_options(options_, conversions_));
    direct_.emplace(*process_, [this](home::HomeExternal input) { input_.post(std::move(input)); });
    source_.emplace(
        loop_, streams_->content(),
        home::LocalSourceOptions{address_.id, options_.name, [this](home::HomeExternal asked) {
                                   input_.post(std::move(asked));
                                 }});
    objects_.emplace(loop_, streams_->content(),
                     [this](home::ObjectRead read) { input_.post(std::move(read)); });
    outside_.emplace(HomeOutside::Context{
        address_.id, options_.node.data, loop_, *source_, observer_.ask_outside,
        [this](home::HomeExternal input) { input_.post(std::move(input)); }});
    auto scan = scanner_options(options_);
    scan.lookup = outside_->film_lookup();
    scan.drives = streams_->content().drives();
    tiles_.emplace(streams_->content());
    scanner_.emplace(std::move(scan), [this](home::ScanInput found) {
      tiles_->take(found);
      input_.post(std::move(found));
      report_scan();
    });
    process_->metrics().observe([this](Metrics& metrics) {
      show_streams(metrics, streams_->stats());
      // The scanner is asked first, because it hands its work on to the tiles.
      const auto* pending = "hearth_library_work_pending";
      metrics.set_gauge(pending, {{"work", "scan"}}, scanner_->has_work() ? 1 : 0);
      metrics.set_gauge(pending, {{"work", "tiles"}}, tiles_->wait_until_done({}) ? 0 : 1);
      direct_->show(metrics);
      show_parking(metrics, streams_->pool().counts());
      metrics.set_counter("hearth_small_objects_total", {},
                          static_cast<double>(objects_->objects_read()));
    });
    const auto health = std::make_shared<HomeHealth>(options_.node.data, observer_.revoked);
    if (!options_.node.is_standalone) {
      process_->watch(health);
    }
    const auto command = [this](home::HomeCommand order) {
      std::visit([this](auto& each) { this->carry_out(std::move(each)); }, order);
    };
    const auto reachability = [this, health](const home::Reachability& state) {
      health->take(state);
      observer_.online(state.obstacle == home::Obstacle::none);
    };
    https_.emplace(loop_, *process_, streams_->pool(), options_, [this](const std::string& url) {
      public_url_ = url;
      publish_url();
      if (observer_.changed) {
        observer_.changed("/api/v1/https");
      }
    });
    auto actors = https_->actors();
    auto settings = settings_of(options_, record_->port());
    actors.push_back(watched_home_actor(process_->membership(), std::move(settings),
                                        process_->clock(), {command, input_.spawned()},
                                        reachability, [this] { scanner_->note_use(); }));
    return process_->start(std::move(actors));
  }

  Result<void> start_api() {
    gateway::ApiOptions api;
    api.host = options_.http.host;
    api.port = options_.http.port;
    api.aliases = {options_.http_hosts, "home.http_hosts (hearth home --http-host)"};
    api.token = address_.token;
    api.home = address_.id;
    api.capability_secret = capability_secret(process_->identity());
    api.account = home_account_port(options_, address_.id, ending_.get_token());
    api.observer.refused = [this](std::string_view reason) {
      process_->metrics().count("hearth_http_refused_total", {{"reason", std::string(reason)}});
    };
    const auto& self = process_->identity();
    const auto handle = [this](auto& exchange, auto& whom) { api_->handle_lan(exchange, whom); };
    const auto token = [this] { return observer_.setup_token ? observer_.setup_token() : ""; };
    phones_.emplace(loop_, options_.phones,
                    lan::LanFront::Ports{handle, token, [this] { publish_url(); }, api.observer,
                                         jellyfin::server_id(self), jellyfin::is_api_request});
    const jellyfin::Options tv_apps{options_.jellyfin_version, options_.node.data / "tv_apps"};
    api.handle_tv_app = jellyfin::make_handler(loop_, *source_, self, api.observer, tv_apps);
    api.lan_url = [this] { return phones_->url(); };
    auto add_lan = LanServices::extension(lan_, options_.lan, self, "Hearth: " + options_.name,
                                          options_.node.data);
    api.extend = [this, add_lan](http::EventLoop& loop, media::MediaSource& source,
                                 http::Router& router, const gateway::Capabilities& capabilities) {
      https_->add_routes(router);
      if (observer_.setup_token) {
        lan::add_lan_routes(router, *phones_);
      }
      auto added = add_lan(loop, source, router, capabilities);
      if (added) {
        screens_->start({loop, source, lan_->renderers(), address_.id}, router, options_.node.data,
                        [this](bool is_on) { https_->take_name(is_on); });
      }
      add_activity_route(router, address_.id, streams_->content().activity());
      if (added && add_routes_) {
        add_owner_routes(router);
      }
      return added;
    };
    for_logins_.add_login_routes = std::bind_front(&Impl::add_login_routes, this);
    api.unrecorded = std::bind_front(&backup::RevocationRecord::lacking, record_);
    api.remote_play = &for_logins_;
    api.find_path = std::bind_front(&home::LocalSource::find_path, &*source_);
    return serve_api(std::move(api));
  }

  Result<void> serve_api(gateway::ApiOptions api) {
    auto listening = gateway::ApiServer::listen(loop_, *source_, api);
    if (!listening && options_.http_may_move) {
      logs::info("home.http_moved", "the usual port of the page is taken, so a free one is used");
      api.port = 0;
      listening = gateway::ApiServer::listen(loop_, *source_, std::move(api));
    }
    HEARTH_TRY(listening);
    api_ = std::move(listening.value());
    address_.port = api_->port();
    address_.url = "http://" + to_text(seal::Endpoint{options_.http.host, address_.port});
    // A full disk must not keep the home from playing. A command then says what is missing.
    static_cast<void>(save_api_address(options_.node.data, address_.url, address_.token));
    HEARTH_TRY(phones_->start());
    address_.lan_origin = phones_->origin();
    address_.vpn_origin = phones_->vpn_url();
    address_.missing_interfaces = phones_->missing();
    HEARTH_TRY(https_->start(api_->public_handler()));
    awake_.emplace(loop_, observer_.use, [this] {
      return (streams_->content().has_streamed() || lan_->renderers().is_playing()) &&
             options_.keeps_awake;
    });
    watch_.emplace(HomeWatch::Parts{address_.id, loop_, process_->log(),
                                    streams_->content().activity(), folder_health_,
                                    lan_->dlna_server(), observer_});
    api_->serve();
    loop_.start();
    loop_runs_ = true;
    return {};
  }

  void add_owner_routes(http::Router& local) {
    add_for_owner_ = add_routes_({address_.id, loop_, *source_, *backups_, lan_->dlna_server(),
                                  folder_health_, observer_.ask_outside, address_.token},
                                 local);
    if (!add_for_owner_) {
      return;
    }
    folder_health_.add(phones_->known_address());
    lan_->dlna_server().approve_along(phones_->networks());
    outside_->add_routes(local, home::local_token());
  }

  void add_login_routes(http::Router& router, const home::Grant& login) {
    screens_->remote_play().add_login_routes(router, login);
    add_activity_route(router, address_.id, streams_->content().activity());
    if (add_for_owner_) {
      outside_->add_routes(router, login);
      add_for_owner_(router);
    }
  }

  /// The machine answers its first question when it has read the log. Returns the outcome of a home
  /// that ends before that.
  std::optional<Result<void>> wait_until_loaded() {
    const auto loaded = loaded_.get_future();
    report_scan();
    const auto take = [this](const auto& /*scan*/) { loaded_.set_value(); };
    loop_.post([this, take] { media::Library(*source_, address_.id).show_scan().then(take); });
    std::optional<Result<void>> ended;
    while (!ended && loaded.wait_for(Millis{20}) != std::future_status::ready) {
      ended = stop_.wait(Millis{0});
    }
    return ended;
  }

  Result<void> serve() {
    ServeHooks hooks;
    address_.login_link = api_->login_url();
    address_.admin_port = process_->admin_port();
    if (!options_.is_behind_gateway) {
      hooks.url = address_.url;
      hooks.token = address_.token;
    }
    hooks.announced = [this] { observer_.serving(address_); };
    return process_->serve({}, hooks);
  }

  void report_scan(const std::optional<home::LibraryNotice>& notice = std::nullopt) {
    if (!observer_.scan) {
      return;
    }
    const auto tell = [this, notice](const Result<home::ScanShown>& scan) {
      if (scan) {
        observer_.scan(scan.value().progress);
      }
      if (notice) {
        observer_.library(*notice);
      }
    };
    loop_.post([this, tell] { media::Library(*source_, address_.id).show_scan().then(tell); });
  }

  // The machine's commands. None of them waits.
  void carry_out(home::StartScan order) { scanner_->start(std::move(order)); }
  void carry_out(const home::ContinueScan& order) { scanner_->resume(order); }
  void carry_out(const home::ForgetFolder& order) { scanner_->forget(order); }
  void carry_out(home::ServeStream order) {
    outside_->complete(order.source);
    auto direct = order.direct == 0 ? UniqueFd{} : direct_->door().take(order.direct);
    if (order.direct == 0 || direct) {
      streams_->serve(std::move(order), std::move(direct));
    }
  }
  void carry_out(home::SetDoor door) { direct_->door().set(std::move(door)); }
  void carry_out(const home::RefuseDirect& order) { direct_->door().refuse(order); }
  void carry_out(link::ParkingWish wish) { streams_->pool().want(std::move(wish)); }
  void carry_out(home::EndStreams order) { streams_->end(std::move(order)); }
  void carry_out(home::ReadObject order) {
    outside_->complete(order.source);
    objects_->read(std::move(order));
  }
  void carry_out(home::LocalAnswer given) { source_->take(conversions_->marked(std::move(given))); }
  void carry_out(home::StreamLocated answer) {
    outside_->complete(answer.source);
    source_->take(std::move(answer));
  }
  void carry_out(const home::LibraryNotice& notice) {
    if (notice.kind == home::LibraryNotice::Kind::scan_finished) {
      backups_->on_scan_finished();
    }
    folders_->follow(notice, loop_, *source_, address_.id);
    log_notice(notice);
    report_scan(notice);
  }
  void carry_out(const home::PersonalNotice& notice) {
    if (notice.kind == home::PersonalNotice::Kind::reached) {
      streams_->content().activity().note_queue(notice.account, notice.entry);
    }
    outside_->take(notice);
  }
  void carry_out(home::RecordRevocations order) { record_->record(std::move(order)); }
  void carry_out(const home::RaiseAlarm& alarm) const {
    const bool is_of_device = alarm.why.code == ErrorCode::version_unsupported;
    observer_.warning(is_of_device ? "outdated" : "alarm", log_alarm(alarm.why));
  }

  HomeOptions options_;
  StopSource& stop_;
  HomeObserver observer_;
  AddRoutes add_routes_;
  std::stop_source ending_;
  HomeAddress address_;
  std::promise<void> loaded_;
  bool loop_runs_ = false;
  std::string public_url_;      ///< On the loop's thread.
  std::string direct_problem_;  ///< Likewise.

  // Each of these may use those above it until it is destroyed.
  std::unique_ptr<NodeProcess> process_;
  std::shared_ptr<ConversionHealth> conversions_ = std::make_shared<ConversionHealth>();
  HealthMonitor folder_health_;  ///< The checks that the owner's app shows.
  std::shared_ptr<FolderHealth> folders_ = std::make_shared<FolderHealth>();
  std::shared_ptr<backup::DailyBackup> backups_;
  std::shared_ptr<backup::RevocationRecord> record_;
  ActorInput<home::HomeExternal> input_;
  std::optional<home::StreamServer> streams_;
  std::optional<DirectPort> direct_;
  http::EventLoop loop_;
  std::optional<home::LocalSource> source_;
  std::optional<home::ObjectReader> objects_;
  std::optional<HomeOutside> outside_;
  std::optional<home::TilePreparer> tiles_;
  std::optional<home::Scanner> scanner_;
  std::unique_ptr<LanServices> lan_;
  std::unique_ptr<HomeScreens> screens_ = std::make_unique<HomeScreens>();
  setup::RouteAdder add_for_owner_;
  gateway::RemotePlay for_logins_ = screens_->remote_play();
  std::unique_ptr<gateway::ApiServer> api_;
  std::optional<lan::LanFront> phones_;
  std::optional<HomeHttps> https_;
  std::optional<SleepInhibitor> awake_;
  std::optional<HomeWatch> watch_;
};

HomeNode::HomeNode(HomeOptions options, StopSource& stop, HomeObserver observer,
                   AddRoutes add_routes)
    : impl_(std::make_unique<Impl>(std::move(options), stop, std::move(observer),
                                   std::move(add_routes))) {}

HomeNode::~HomeNode() = default;

Result<void> HomeNode::run() {
  return impl_->run();
}

Result<home::AccessShown> HomeNode::manage(const home::AccessQuestion& question) {
  return impl_->manage(question);
}

std::filesystem::path HomeNode::pending_backup_folder() const {
  return impl_->pending_backup_folder();
}

Result<void> HomeNode::set_media(const std::vector<std::filesystem::path>& media) {
  return impl_->set_media(media);
}

}  // namespace hearth::cli
