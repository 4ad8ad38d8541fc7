#include "nodes/cli/https/commands.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/types.hpp"
#include "nodes/cli/api_command.hpp"
#include "nodes/cli/doctor/browser_path.hpp"
#include "nodes/cli/up/edge_tasks.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <memory>
#include <poll.h>

namespace hearth::cli {

namespace {

struct HttpsFlags {
  ConnectionOptions connection;
  bool json = false;
};

const char* headline_of(const std::string& state) {
  if (state == "waiting") {
    return "HTTPS is on. The home is waiting to hear from its service; see `hearth https status`.";
  }
  if (state == "requesting") {
    return "HTTPS is on. The home is getting its certificate; see `hearth https status`.";
  }
  if (state == "failing") {
    return "HTTPS is on, but has a problem.";
  }
  return state == "ready" ? "HTTPS is on." : "HTTPS is off. `hearth https on` turns it on.";
}

void print_status(const Json& status) {
  fmt::print("{}\n", headline_of(text_at(status, "state")));
  for (const auto& [label, field] : {std::pair{"Address", "url"},
                                     {"Certificate expires", "expiresAt"},
                                     {"Path", "path"},
                                     {"Problem", "problem"},
                                     {"Next attempt", "retryAt"}}) {
    if (const auto value = text_at(status, field); !value.empty()) {
      fmt::print("{}: {}\n", label, printable(value));
    }
  }
}

enum class HttpsWish { status, on, off, renew };

Result<Json> ask_home(ConnectionOptions options, HttpsWish wish) {
  options.prefers_home = true;
  HEARTH_TRY_VALUE(connection, find_connection(options, process_environment));
  const auto ask = [wish](const Connection& with) {
    const ApiClient api(with);
    return wish == HttpsWish::status ? api.get("/https")
           : wish == HttpsWish::renew
               ? api.post("/https")
               : api.send("PUT", "/https", {{"enabled", wish == HttpsWish::on}});
  };
  auto status = ask(connection);
  if (status || status.error().code != ErrorCode::not_found) {
    return status;
  }
  HEARTH_TRY_VALUE(home, up::home_behind(connection.gateway));
  return ask(home);
}

void run_https(Invocation& invocation, const HttpsFlags& flags, HttpsWish wish) {
  const auto answer = ask_home(flags.connection, wish);
  if (!answer) {
    report(invocation, answer.error());
    return;
  }
  auto status = answer.value();
  if (const auto path = wish == HttpsWish::status
                            ? doctor::path_to_home(status, flags.connection.data)
                            : std::nullopt) {
    const bool fails = path->status == doctor::Status::warning && !status.contains("problem");
    status[fails ? "problem" : "path"] =
        path->detail + (path->remedy.empty() ? "" : ": " + path->remedy);
  }
  if (wish == HttpsWish::on && text_at(status, "mode") == "edge") {
    fmt::print(stderr,
               "With HTTPS on, the home accepts the terms of its certificate authority (Let's "
               "Encrypt, unless the service or home.acme_directory names another).\nIts host name, "
               "which says "
               "nothing about you, is published in Certificate Transparency logs.\n");
  }
  if (flags.json) {
    fmt::print("{}\n", escape_json_controls(input::dump_json(status)));
  } else {
    print_status(status);
    if (wish == HttpsWish::renew) {
      fmt::print(
          "The home orders a new certificate. `hearth https status` shows when it is there.\n");
    }
  }
  if (wish == HttpsWish::status && status.contains("problem")) {
    invocation.exit_code = static_cast<int>(ExitCode::degraded);
  }
}

}  // namespace

void wait_for_certificate(const ApiClient& api) {
  constexpr Millis pause{250};
  constexpr Millis patience{120'000};
  for (Millis waited{0}; waited < patience; waited += pause) {
    auto status = api.get("/https");
    status = status ? status : ask_home({}, HttpsWish::status);
    const auto state = status ? text_at(status.value(), "state") : "";
    if (state != "waiting" && state != "requesting") {
      return;
    }
    if (waited == Millis{0}) {
      write_stderr("Waiting for the home's certificate.\n");
    }
    ::poll(nullptr, 0, static_cast<int>(pause.count()));  // The API has no events.
  }
}

void add_https_commands(CLI::App& app, Invocation& invocation) {
  auto* group =
      app.add_subcommand("https", "Let browsers and phone apps reach a home from anywhere");
  group->require_subcommand(1);
  const auto add = [&](const char* name, const char* help, HttpsWish wish) {
    const auto flags = std::make_shared<HttpsFlags>();
    auto* command = group->add_subcommand(name, help);
    add_gateway_choice(*command, flags->connection);
    command->add_flag("--json", flags->json, "Print JSON");
    command->callback([&invocation, flags, wish] { run_https(invocation, *flags, wish); });
  };
  add("on",
      "Turn HTTPS on. This accepts the terms of the certificate authority, which publishes the "
      "home's host name",
      HttpsWish::on);
  add("off", "Turn HTTPS off and close its connections. Logins and links are kept", HttpsWish::off);
  add("renew", "Order a new certificate now, as after a revocation", HttpsWish::renew);
  add("status", "Show the home's address, its certificate and any problem", HttpsWish::status);
}

}  // namespace hearth::cli
