#include "nodes/cli/up/summary.hpp"

#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/launch/ready_file.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

namespace hearth::cli::up {
namespace {

constexpr std::string_view things_to_try = R"(
Three things to try:
  1. On that page, open the player, a phone and a TV.
  2. Lose the region that carries the film, and bring it back.
  3. Rehearse that in the simulator. In a checkout, type `./dev` for `hearth`:
     hearth drill run region-loss-hard --seeds 20 --report out
)";

std::string links_text(const Options& options, const ClusterPlan& plan,
                       const std::vector<Running>& running) {
  const auto page = fmt::format("{}/#{}", plan.page, plan.page_token);
  // The gateway's token outlasts this run, and any output but a terminal may be a log.
  const auto login = ::isatty(STDOUT_FILENO) == 1
                         ? fmt::format("Open {}/login?token={}", gateway_url(running), plan.token)
                         : std::string("Run `hearth open` for its login link.");
  auto text = fmt::format("\nHearth is up. {}\n", options.has_samples ? "Open " + page : login);
  if (options.drills && !options.has_samples) {
    text += fmt::format("The cluster's page is at {}\n", page);
  }
  if (plan.edge) {
    text += fmt::format(
        "\nThrough the edge, the home is at {}\nLet the browser trust the throw-away CA in {}\n"
        "and open the sign-in link that `hearth login invite` prints.\n"
        "The service's own site is http://{}/\n",
        plan.edge->url, plan.edge->ca.string(), to_text(plan.edge->address));
  }
  return text;
}

}  // namespace

std::string summary(const Options& options, const ClusterPlan& plan,
                    const std::vector<Running>& running) {
  auto text = links_text(options, plan, running);
  if (!options.is_quiet) {
    return text;
  }
  std::vector<std::string> regions;
  for (const auto& process : plan.service) {
    if (!process.region.empty() && std::ranges::count(regions, process.region) == 0) {
      regions.push_back(process.region);
    }
  }
  text += fmt::format("\n  running  a home, a gateway and {} server processes\n  regions  {}\n",
                      running.size() - 2, fmt::join(regions, ", "));
  for (const auto& folder : options.media) {
    text += fmt::format("  media    {}\n", folder.string());
  }
  if (!options.lan.dlna.empty()) {
    text += fmt::format("  DLNA     every device on the interface {} sees the media\n",
                        options.lan.dlna);
  }
  text += fmt::format("  data     {}\n", options.data.string());
  if (options.has_samples) {
    text += things_to_try;
  } else if (!options.drills) {
    text += "\n`hearth cluster page` shows its servers in a browser.";
  }
  return text + "\nCtrl-C stops it. To see the logs, start it with --log-level info.\n";
}

}  // namespace hearth::cli::up
