#include "messages/base/text.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/up/edge_tasks.hpp"
#include "nodes/cli/up/sample_library.hpp"
#include "nodes/cli/up/summary.hpp"
#include "nodes/cluster/roles/store_settings.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/drills/network/emulated_network.hpp"
#include "nodes/home/roles/direct_options.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/launch/cluster_plan.hpp"
#include "nodes/launch/order.hpp"
#include "nodes/launch/port_book.hpp"
#include "nodes/launch/ready_file.hpp"
#include "nodes/launch/role_settings.hpp"
#include "nodes/launch/succession.hpp"
#include "nodes/launch/supervisor.hpp"
#include "nodes/launch/test_ca.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <chrono>
#include <cstdlib>
#include <fmt/format.h>
#include <memory>
#include <optional>
#include <poll.h>
#include <set>
#include <unistd.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

constexpr Millis enrolment_budget{20000};
constexpr Millis settling_budget{10000};
constexpr Millis settling_pause{100};
constexpr Millis settling_patience{2000};
constexpr std::size_t homes_bytes_max = 1U << 20U;
constexpr std::size_t token_bytes_max = 4096;
constexpr std::size_t regions_max = 16;

struct UpFlags {
  std::vector<std::string> media;
  std::optional<std::string> data;
  std::vector<std::string> regions;
  std::uint32_t directories = 0;
  std::string http = "127.0.0.1:24371";
  std::string ready_file;
  std::optional<std::string> log_level;
  bool quiet = false;
  bool json = false;
  bool drills = false;
  bool netns = false;
  std::string dlna;
  std::string dlna_profiles;
  bool follow_symlinks = false;
  std::string sweep_period;
  bool edge = false;
  std::string store;
  std::string direct = "off";
};

Error refused(std::string detail) {
  return {ErrorCode::value_invalid, std::move(detail)};
}

fs::path default_data() {
  return user_folder(UserFolder::data) / "up";
}

/// What would else be told when the whole cluster runs.
Result<void> check_ready_file(const fs::path& path) {
  std::error_code unknown;
  const auto folder = path.parent_path();
  if (!path.has_filename() || fs::is_directory(path, unknown)) {
    return refused(fmt::format("--ready-file {} is a folder: name a file in it", path.string()));
  }
  if (!fs::is_directory(folder, unknown) || ::access(folder.c_str(), W_OK | X_OK) != 0) {
    return refused(
        fmt::format("--ready-file {}: cannot make files in {}", path.string(), folder.string()));
  }
  return {};
}

/// The folders of --media, or else the sample library in `options.data`.
Result<void> choose_media(const UpFlags& flags, up::Options& options) {
  for (const auto& folder : flags.media) {
    auto absolute = checked_media_folder(folder, options.data / "home");
    if (!absolute) {
      return refused(absolute.error().detail);
    }
    options.media.push_back(std::move(absolute.value()));
  }
  options.has_samples = flags.media.empty();
  if (options.has_samples) {
    options.media = {options.data / up::samples_folder};
  }
  return {};
}

Result<up::Options> checked(const UpFlags& flags) {
  up::Options options;
  auto data = absolute_path(flags.data ? fs::path(*flags.data) : default_data());
  if (!data) {
    return data.error();
  }
  options.data = std::move(data.value());
  if (!is_utf8(options.data.string())) {
    return refused("--data is not UTF-8: the ready file, which is JSON, could not name it");
  }
  if (auto chosen = choose_media(flags, options); !chosen) {
    return chosen.error();
  }
  for (const auto& region : flags.regions) {
    if (!seal::is_region(region)) {
      return refused(fmt::format("'{}' is no region: 1 to 16 of a-z, 0-9 and '-'", region));
    }
    options.regions.push_back(region);
  }
  const std::set<std::string> different(flags.regions.begin(), flags.regions.end());
  if (different.size() != flags.regions.size() || different.size() > regions_max) {
    return refused(fmt::format("--regions wants 1 to {} different names", regions_max));
  }
  options.directories = flags.directories;
  auto http = parse_endpoint(flags.http);
  if (!http) {
    return http.error();
  }
  if (is_wildcard(http.value().host)) {
    return refused(fmt::format("--http {}: {}", flags.http, why_no_wildcard));
  }
  options.http = http.value();
  if (!flags.ready_file.empty()) {
    auto ready_file = absolute_path(flags.ready_file);
    if (!ready_file) {
      return ready_file.error();
    }
    options.ready_file = std::move(ready_file.value());
    if (auto fits = check_ready_file(options.ready_file); !fits) {
      return fits.error();
    }
  }
  options.is_quiet = !flags.log_level && (flags.quiet || ::isatty(STDERR_FILENO) != 0);
  options.log_level = flags.log_level.value_or(options.is_quiet ? "error" : "info");
  options.json = flags.json;
  options.drills = flags.drills || options.has_samples;
  options.has_edge = flags.edge;
  options.lan = {flags.dlna == "off" ? "" : flags.dlna, flags.dlna_profiles};
  options.follow_symlinks = flags.follow_symlinks;
  options.sweep_period = flags.sweep_period;
  options.direct = flags.direct;
  if (auto usable = check_lan_options(options.lan); !usable) {
    return usable.error();
  }
  if (flags.netns && !flags.drills) {
    return refused("--netns is for drills: give --drills too");
  }
  if (flags.netns) {
    const auto subnet = network::free_subnet();
    if (!subnet) {
      return subnet.error();
    }
    options.subnet = subnet.value();
  }
  return options;
}

/// Tells people and programs that everything serves.
Result<void> announce(const up::Options& options, const up::ClusterPlan& plan, bool& is_first,
                      const std::vector<up::Running>& running) {
  const bool has_usual_store = options.store == options.data / "store";
  const auto text =
      up::ready_text(running, plan.token, plan.edge, has_usual_store ? "" : options.store);
  if (!options.ready_file.empty()) {
    if (auto written = write_file(options.ready_file, text, 0600); !written) {
      return written;
    }
  }
  if (std::exchange(is_first, false)) {
    const auto told = options.json ? text : up::summary(options, plan, running);
    std::fputs(told.c_str(), stdout);  // The cluster runs on where nobody can read it.
    std::fflush(stdout);
  }
  return {};
}

/// Gives every process its place in the network. Nothing: it has none.
Result<std::unique_ptr<network::EmulatedNetwork>> lay_network(const up::Options& options,
                                                              up::ClusterPlan& plan) {
  if (!options.subnet) {
    return std::unique_ptr<network::EmulatedNetwork>();
  }
  std::vector<std::string> names;
  for (const auto* processes : {&plan.service, &plan.household}) {
    for (const auto& process : *processes) {
      if (up::is_node(process)) {
        names.push_back(process.name);
      }
    }
  }
  auto network = network::EmulatedNetwork::start(options.data, *options.subnet, names);
  if (network) {
    for (auto* processes : {&plan.service, &plan.household}) {
      for (auto& process : *processes) {
        // The CA listens on the home's loopback interface, and the page on this machine's.
        const auto host = process.role == up::test_ca_role ? "home" : process.name;
        process.netns = process.role == up::page_role ? -1 : network.value()->netns_of(host);
      }
    }
  }
  return network;
}

/// What the supervisor runs, but for what happens when all serves.
Result<up::SupervisorOptions> supervise(const up::Options& options, const up::ClusterPlan& plan) {
  up::SupervisorOptions supervised;
  if (options.drills) {
    auto orders = OrderSocket::listen(options.data, up::order_socket_name);
    if (!orders) {
      return orders.error();
    }
    supervised.orders = std::move(orders.value());
    supervised.renew = [data = options.data](up::ProcessPlan& process) {
      return up::renew_node(data, process, wall_now());
    };
  }
  supervised.program = "/proc/self/exe";
  supervised.enrol = {"enrol", "--data", options.data.string()};
  supervised.settle = {"settle", "--http", to_text(plan.http), "--token-file",
                       (options.data / "token").string()};
  if (options.has_samples) {
    supervised.settle.insert(supervised.settle.end(),
                             {"--samples", options.media.front().string()});
  }
  if (plan.edge) {
    supervised.settle.insert(supervised.settle.end(), {"--data", options.data.string(), "--edge",
                                                       to_text(plan.edge->address), "--home",
                                                       to_text(plan.edge->home_http)});
  }
  supervised.plan = plan;
  return supervised;
}

Result<int> run_up(const UpFlags& flags) {
  const auto can_run = flags.edge ? up::check_test_ca_programs() : Result<void>();
  auto options = can_run ? checked(flags) : can_run.error();
  if (!options) {
    return options.error();
  }
  const auto store = shared_store_location(options.value().data, flags.store);
  if (!store) {
    return store.error();
  }
  options.value().store = store.value();
  // Before anything is made: the one port that people know by heart cannot be chosen anew.
  if (!options.value().subnet && !is_in_use(options.value().data)) {
    HEARTH_TRY(up::check_free(options.value().http));
  }
  auto folder = DataFolder::open(options.value().data, "up");
  if (!folder) {
    return folder.error();
  }
  const auto made = options.value().has_samples
                        ? up::make_sample_library(options.value().media.front())
                        : Result<void>();
  up::Supervisor::block_signals();  // Until now, Ctrl-C ends the making of the library.
  const auto remembered =
      !made || flags.store.empty() ? made : remember_store(options.value().data, store.value());
  auto plan = remembered ? up::prepare_cluster(options.value(), *folder.value(), wall_now())
                         : remembered.error();
  if (!plan) {
    return plan.error();
  }
  auto network = lay_network(options.value(), plan.value());
  if (!network) {
    return network.error();
  }
  // The folder and the ports are ours now: whatever the ready file says is of a life before, and
  // would lie until everything serves.
  const auto& ready_file = options.value().ready_file;
  std::error_code ignored;
  if (fs::is_regular_file(fs::symlink_status(ready_file, ignored))) {
    fs::remove(ready_file, ignored);
  }
  auto supervised = supervise(options.value(), plan.value());
  if (!supervised) {
    return supervised.error();
  }
  if (network.value()) {
    supervised.value().vital = network.value()->pid();
  }
  bool is_first = true;
  supervised.value().all_ready = [&options, &is_first, &plan](const auto& running) {
    return announce(options.value(), plan.value(), is_first, running);
  };
  up::Supervisor supervisor(std::move(supervised.value()));
  const auto ending = supervisor.run();
  if (fs::is_regular_file(fs::symlink_status(ready_file, ignored))) {
    fs::remove(ready_file, ignored);
  }
  if (!ending.line.empty()) {
    write_stderr(ending.line + "\n");
  }
  return ending.exit_code;
}

Result<void> run_enrolment(const fs::path& data) {
  auto plan = up::plan_enrolment(data, wall_now());
  if (!plan) {
    return plan.error();
  }
  auto enrolled = enrol_household(plan.value().household, plan.value().node_list, enrolment_budget);
  return !enrolled && enrolled.error().code == ErrorCode::account_closed
             ? Error{enrolled.error().code,
                     fmt::format(
                         "the account of this household was deleted: to begin anew, remove {}",
                         data.string())}
             : std::move(enrolled);
}

/// Waits until the gateway sees a home online, which is when bytes can flow.
Result<void> run_settling(const std::string& http, const fs::path& token_file,
                          const fs::path& samples) {
  auto gateway = parse_endpoint(http);
  auto token = read_trimmed_file(token_file, token_bytes_max);
  if (!gateway || !token) {
    return gateway ? token.error() : gateway.error();
  }
  TransferRequest request;
  request.url = "http://" + to_text(gateway.value()) + "/api/v1/homes";
  request.token = token.value();
  request.budget = settling_patience;
  for (auto left = settling_budget; left > Millis(0); left -= settling_pause) {
    const auto answer = transfer_whole(request, homes_bytes_max);
    if (answer && answer.value().body.find("\"online\":true") != std::string::npos) {
      const ApiClient api({"http://" + to_text(gateway.value()), token.value()});
      return samples.empty() ? Result<void>() : up::import_sample_history(api, samples);
    }
    ::poll(nullptr, 0, static_cast<int>(settling_pause.count()));
  }
  return Error{ErrorCode::home_offline, "no home came online yet"};
}

void add_up_command(CLI::App& app, Invocation& invocation) {
  auto* command = app.add_subcommand("up", "Run a whole cluster on this machine, to try it");
  auto flags = std::make_shared<UpFlags>();
  command
      ->add_option("--media", flags->media,
                   "Folder of media files; may be given again [a sample library]")
      ->expected(1)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  command->add_option("--data", flags->data, "Folder of its data [$XDG_DATA_HOME/hearth/up]");
  command
      ->add_option("--regions", flags->regions,
                   "Names of its regions [all that there have been, at first eu,us,ap]")
      ->delimiter(',');
  command
      ->add_option("--directories", flags->directories,
                   "Directories in each region, 1 to 4 [as many as there have been, at first 1]")
      ->check(CLI::Range(1U, up::directories_max));
  command->add_option("--http", flags->http, "HOST:PORT of the gateway")->capture_default_str();
  command->add_flag("--edge", flags->edge,
                    "Also run an edge and a throw-away CA, and serve the home over HTTPS");
  command->add_option(
      "--store", flags->store,
      "Folder or s3://BUCKET/PREFIX of the servers [`store` in --data]. Remembered");
  command->add_option("--dlna", flags->dlna, "Serve every TV and radio on INTERFACE, or auto");
  command->add_option("--dlna-profiles", flags->dlna_profiles, "File with further device profiles");
  command->add_flag("--follow-symlinks", flags->follow_symlinks, "Also serve symlinked folders");
  command->add_option("--sweep-period", flags->sweep_period, "As for `hearth home`, like 10m");
  command
      ->add_option("--direct", flags->direct,
                   "As for `hearth home`: off, lan or internet. With off, every stream is relayed")
      ->capture_default_str()
      ->check([](const std::string& text) {
        const auto scope = parse_direct_scope(text);
        return scope ? std::string() : scope.error().detail;
      });
  command->add_option("--ready-file", flags->ready_file, "Written once everything serves");
  command
      ->add_option("--log-level", flags->log_level,
                   "Print JSON logs from this level on, even with --quiet [info]")
      ->check(CLI::IsMember({"debug", "info", "warning", "error", "off"}));
  command->add_flag("--quiet", flags->quiet,
                    "Print only a summary and errors. This is the default on a terminal");
  command->add_flag("--json", flags->json, "Print the ready file instead of the link");
  command->add_flag(
      "--drills", flags->drills,
      "Let its page and `hearth drill run --on` kill, pause and replace its processes. "
      "With --media, only where this is given: a rehearsal must never meet a cluster that somebody "
      "relies on");
  command->add_flag("--netns", flags->netns,
                    "With --drills: a network namespace for each process, and between them a "
                    "network that drills can cut and slow down. Needs root; the host of --http "
                    "becomes an address of that network");
  command->callback([flags, &invocation] {
    auto ended = run_up(*flags);
    invocation.exit_code = ended ? ended.value() : report_failure(ended.error());
  });
}

/// What `hearth up` leaves to processes of their own, so that it forks from a single thread.
void add_tasks(CLI::App& app, Invocation& invocation) {
  struct TaskFlags {
    std::string data;
    std::string http;
    std::string token_file;
    std::string samples;
    up::HttpsCheck https;
  };
  auto flags = std::make_shared<TaskFlags>();
  auto* enrol = app.add_subcommand("enrol", "")->group("");
  enrol->add_option("--data", flags->data)->required();
  enrol->add_option("--ready-fd");
  enrol->callback([flags, &invocation] { report(invocation, run_enrolment(flags->data)); });

  auto* settle = app.add_subcommand("settle", "")->group("");
  settle->add_option("--http", flags->http)->required();
  settle->add_option("--token-file", flags->token_file)->required();
  settle->add_option("--ready-fd");
  settle->add_option("--samples", flags->samples);
  settle->add_option("--data", flags->data);
  settle->add_option("--edge", flags->https.edge);
  settle->add_option("--home", flags->https.home);
  settle->callback([flags, &invocation] {
    const auto online = run_settling(flags->http, flags->token_file, flags->samples);
    const bool has_edge = !flags->https.edge.empty();
    report(invocation, online && has_edge ? up::wait_for_https(flags->data, flags->https) : online);
  });
  up::add_test_ca_task(app, invocation);
}

}  // namespace

void add_up_commands(CLI::App& app, Invocation& invocation) {
  add_up_command(app, invocation);
  add_tasks(app, invocation);
  add_drill_tasks(app, invocation);
  add_demo_page_task(app, invocation);
}

}  // namespace hearth::cli
