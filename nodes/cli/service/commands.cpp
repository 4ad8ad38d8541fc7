#include "nodes/cli/service/commands.hpp"

#include "messages/base/result.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/store_lookup.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/cluster/publish/apt_publisher.hpp"
#include "nodes/cluster/publish/gdnsd_config.hpp"
#include "nodes/common/client/outside_client.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>

namespace hearth::cli {
namespace {

struct PublishFlags {
  PublishOrder order;
  std::string reason;
  std::string store;
  std::string data;
  bool json = false;
};

Result<void> run_publish(const PublishFlags& flags) {
  HEARTH_TRY_VALUE(store, find_store(flags.store, flags.data));
  if (!flags.store.empty() && !store::is_s3(flags.store) &&
      !is_there(std::filesystem::path(store->location()).parent_path())) {
    return Error{ErrorCode::not_found,
                 fmt::format("{} is not there: check --store, or make the folder", flags.store)};
  }
  HEARTH_TRY_VALUE(published, publish_packages(*store, flags.order));
  std::string lines;
  std::vector<std::string> entries;
  for (const auto& package : published.added) {
    note_change(flags.data, "publish",
                fmt::format("{} {} ({})", package.name, package.version, package.architecture),
                flags.reason);
    lines += fmt::format("  {} {} ({})\n", package.name, package.version, package.architecture);
    entries.push_back(json_object({{"name", json_text(package.name)},
                                   {"version", json_text(package.version)},
                                   {"architecture", json_text(package.architecture)},
                                   {"path", json_text("/apt/" + package.file.path)}}));
  }
  if (flags.json) {
    fmt::print("{}\n", json_object({{"store", json_text(store->location())},
                                    {"fingerprint", json_text(published.fingerprint)},
                                    {"published", json_array(entries)},
                                    {"packages", std::to_string(published.packages)}}));
    return {};
  }
  fmt::print(
      "Published to {}, signed by {}:\n{}Edges with this store serve them within a few seconds.\n",
      store->location(), published.fingerprint, lines);
  return {};
}

#if defined(__aarch64__)
constexpr const char* own_architecture = "arm64";
#else
constexpr const char* own_architecture = "amd64";
#endif

/// A site without a certificate speaks plain HTTP on the same port. Only digits and dots are taken
/// from the answer, so a forged one can cause no more than a false notice.
Result<void> print_newest_release(const std::string& domain, bool json) {
  HEARTH_TRY_VALUE(service, parse_edge_domain(domain));
  const auto authority = fmt::format("{}:{}", service.domain, service.port);
  auto origin = "https://" + authority;
  auto answer = ask_outside({.url = origin + "/apt/Packages"});
  if (!answer) {
    origin = "http://" + authority;
    answer = ask_outside({.url = origin + "/apt/Packages"});
  }
  HEARTH_TRY(answer);
  if (answer.value().status != 200) {
    return Error{ErrorCode::not_found, origin + " lists no packages: ask its operator for them"};
  }
  HEARTH_TRY_VALUE(packages, site::parse_packages(answer.value().body));
  const auto* newest = site::newest_hearth(packages, own_architecture);
  const auto release = newest == nullptr ? ""
                                         : newest->version.substr(
                                               0, newest->version.find_first_not_of("0123456789."));
  if (json) {
    fmt::print("{}\n",
               json_object({{"version", json_text_or_null(release)}, {"site", json_text(origin)}}));
  } else {
    fmt::print("{} has {} for {}.\n", origin, release.empty() ? "no release" : "Hearth " + release,
               own_architecture);
  }
  return {};
}

void add_release_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("release", "Offer packages on the service's site");
  group->require_subcommand(1);
  auto* command =
      group->add_subcommand("publish", "Add packages to the signed apt repository in the store");
  const auto flags = std::make_shared<PublishFlags>();
  command
      ->add_option("packages", flags->order.packages,
                   ".deb files and tarballs, or a folder of them")
      ->required();
  command->add_option("--key", flags->order.key, "Name or fingerprint of a gpg key [the only one]");
  command->add_option("--store", flags->store, "A folder or s3://BUCKET/PREFIX [this machine's]");
  command->add_option("--data", flags->data, "Use the store of this `hearth serve` or `hearth up`");
  command
      ->add_option("--keep", flags->order.versions_kept,
                   "Versions of each package to keep [3]. Remembered")
      ->check(CLI::Range(1, 100));
  command->add_flag("--replace", flags->order.replaces_repository,
                    "Discard the repository that is there, as after a change of key");
  command->add_flag("--json", flags->json, "Print JSON");
  add_reason_option(*command, flags->reason);
  command->callback([flags, &invocation] { report(invocation, run_publish(*flags)); });

  auto* newest =
      group->add_subcommand("newest", "Ask a service for its newest release for this PC");
  const auto domain = std::make_shared<std::string>();
  newest->add_option("domain", *domain, "The site's DOMAIN, or DOMAIN:PORT")->required();
  newest->add_flag("--json", flags->json, "Print JSON");
  newest->callback([domain, flags, &invocation] {
    report(invocation, print_newest_release(*domain, flags->json));
  });
}

struct GenerateFlags {
  DnsFlags dns;
  std::string nodes;
  std::string cluster;
  std::string out;
  bool json = false;
};

/// gdnsd runs as a user of its own, which must be able to read these.
Result<void> write_dns_files(const std::filesystem::path& out, const DnsPlan& plan) {
  if (const auto old = read_file(out / "config", 1U << 24U);
      old && std::string(old.value().begin(), old.value().end()).find("`hearth dns generate`") ==
                 std::string::npos) {
    return Error{ErrorCode::already_exists,
                 fmt::format("{} is somebody else's: move it away, or give another --out",
                             (out / "config").string())};
  }
  std::error_code error;
  std::filesystem::create_directories(out / "zones", error);
  const auto zone = out / "zones" / plan.domain;
  HEARTH_TRY_VALUE(before, is_there(zone) ? read_text_file(zone, 1U << 24U) : std::string());
  // The records of somebody else's zone would clash with ours.
  const bool is_ours = before.find("`hearth dns generate`") != std::string::npos;
  const auto done =
      error ? file_error(error.value(), out / "zones", "cannot make")
            : write_file(zone, gdnsd_zone(plan) + (is_ours ? added_records(before) : ""), 0644);
  return done ? write_file(out / "config", gdnsd_config(plan), 0644) : done;
}

void print_dns_plan(const DnsPlan& plan, const GenerateFlags& flags) {
  std::string lines;
  std::vector<std::string> entries;
  for (const auto& region : plan.regions) {
    lines += fmt::format("  {:16} {}\n", region.name, fmt::join(region.addresses, " "));
    std::vector<std::string> addresses(region.addresses.size());
    std::transform(region.addresses.begin(), region.addresses.end(), addresses.begin(), json_text);
    entries.push_back(
        json_object({{"name", json_text(region.name)}, {"addresses", json_array(addresses)}}));
  }
  if (flags.json) {
    fmt::print("{}\n", json_object({{"domain", json_text(plan.domain)},
                                    {"folder", json_text(flags.out)},
                                    {"regions", json_array(entries)}}));
    return;
  }
  fmt::print("Wrote gdnsd's configuration to {}. These edges answer for {}:\n{}", flags.out,
             plan.domain, lines);
  if (flags.dns.nameservers.empty()) {
    fmt::print("This is good for a trial. Add --nameserver before you delegate the domain.\n");
  } else {
    fmt::print("Run `gdnsd -c {} checkconf`, restart gdnsd, and delegate the domain to {}.\n",
               flags.out, fmt::join(plan.nameservers, ", "));
  }
  if (plan.regions.size() > 1 && plan.geoip.empty() && flags.dns.networks.empty()) {
    fmt::print("Without --geoip or --network, everybody gets {} while it is healthy.\n",
               plan.regions.front().name);
  }
}

Result<void> run_generate(const GenerateFlags& flags) {
  HEARTH_TRY_VALUE(known, newest_list_at(flags.nodes, flags.cluster));
  HEARTH_TRY_VALUE(plan, plan_dns(known.nodes.list, flags.dns));
  HEARTH_TRY(write_dns_files(flags.out, plan));
  print_dns_plan(plan, flags);
  return {};
}

void add_dns_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("dns", "Lead browsers to the nearest healthy region");
  group->require_subcommand(1);
  auto* command = group->add_subcommand("generate", "Write gdnsd's configuration and zone");
  const auto flags = std::make_shared<GenerateFlags>();
  auto& dns = flags->dns;
  command->add_option("node_list,--data", flags->nodes,
                      "The node list, or a data folder [the list that this machine follows]");
  command->add_option("--cluster", flags->cluster, "[cluster.toml beside the list]");
  command->add_option("--domain", dns.domain, "The edges' DOMAIN, or DOMAIN:PORT")->required();
  command->add_option("--out", flags->out, "gdnsd's configuration folder")->required();
  const auto repeatable = [command](const char* name, auto& values, const char* help) {
    command->add_option(name, values, help)->allow_extra_args(false);
  };
  repeatable("--edge", dns.edges, "REGION=IP of an edge or its load balancer [its super-peers']");
  repeatable("--location", dns.locations, "REGION=LATITUDE,LONGITUDE");
  repeatable("--network", dns.networks, "REGION=CIDR of clients that are nearest to that region");
  repeatable("--nameserver", dns.nameservers, "Name of a machine with gdnsd");
  repeatable("--listen", dns.listen, "IP or IP:PORT for gdnsd [port 53 of every address]");
  command->add_option("--geoip", dns.geoip, "City database (.mmdb) that locates clients");
  command->add_option("--run-dir", dns.run_folder, "For a gdnsd that cannot write to /run/gdnsd");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, run_generate(*flags)); });
}

}  // namespace

void add_service_commands(CLI::App& app, Invocation& invocation) {
  add_release_commands(app, invocation);
  add_dns_commands(app, invocation);
}

}  // namespace hearth::cli
