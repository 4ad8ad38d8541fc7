// The server of the cluster's page, whose files are in web/cluster. The page has its token in the
// link's fragment, and sends it as a header. There is no cookie that another site could borrow.

#include "messages/base/user_folders.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/embedded_files.hpp"
#include "nodes/cli/library/browser.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/page/cluster_watch.hpp"
#include "nodes/cli/page/demo_routes.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/server.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/token_file.hpp"
#include "nodes/common/support/program/ready_pipe.hpp"
#include "nodes/launch/cluster_plan.hpp"
#include "nodes/launch/order.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <csignal>
#include <fmt/format.h>
#include <memory>
#include <unistd.h>

namespace hearth::cli {
namespace {

struct ClusterPageFlags {
  std::string data;
  bool no_browser = false;
  bool is_demo = false;  ///< This and the rest come only from `hearth up`.
  bool has_sample_home = false;
  std::uint16_t port = 0;
  int ready_fd = -1;
};

Result<std::vector<std::filesystem::path>> directories_to_ask(const std::string& data) {
  if (data.empty()) {
    HEARTH_TRY_VALUE(client, ClusterClient::find({}));
    return client.folders();
  }
  HEARTH_TRY_VALUE(nodes, find_local_nodes(data));
  std::vector<std::filesystem::path> folders;
  for (const auto& node : nodes) {
    if (node.role == "directory") {
      folders.push_back(node.data);
    }
  }
  if (folders.empty()) {
    return Error{ErrorCode::not_found,
                 data + " has no directory: name the folder of a directory or server with --data"};
  }
  return folders;
}

void add_page_file(http::Router& router, const std::string& name, const char* type) {
  const auto path = name == "index.html" ? "/" : "/" + name;
  router.add({"GET", path}, [name, type](const http::ExchangePtr& exchange, const auto&) {
    http::Response response{.status = 200, .fields = {}, .body = std::string(embedded_file(name))};
    response.fields.add("content-type", fmt::format("{}; charset=utf-8", type));
    response.fields.add("cache-control", "no-cache");
    // The picture brings its styles, and the demo's film comes from the gateway's port.
    response.fields.add("content-security-policy",
                        "default-src 'self'; style-src 'self' 'unsafe-inline'; media-src http:; "
                        "base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
    response.fields.add("referrer-policy", "no-referrer");
    exchange->respond(std::move(response));
  });
}

/// Leaves only the page's files open, which say nothing about any cluster.
http::Router::Guard token_guard(const std::string& token) {
  const auto header = "Bearer " + token;
  return [wanted = Bytes(header.begin(), header.end())](
             const http::Route& route, http::RouteHandler handler) -> http::RouteHandler {
    if (!route.path.starts_with("/api/")) {
      return handler;
    }
    return [wanted, handler](const http::ExchangePtr& exchange, const http::PathValues& values) {
      const auto shown = exchange->request().fields.find("authorization").value_or("");
      if (seal::equal_in_constant_time(Bytes(shown.begin(), shown.end()), wanted)) {
        handler(exchange, values);
        return;
      }
      auto refusal = http::problem(401, "token_wrong",
                                   "This page is locked. Open the whole link that `hearth up` or "
                                   "`hearth cluster page` has printed.");
      refusal.fields.add("www-authenticate", "Bearer realm=\"hearth\"");
      exchange->respond(std::move(refusal));
    };
  };
}

void add_cluster_page_routes(http::Router& router, ClusterWatch& watch,
                             const ClusterPageFlags& flags) {
  add_page_file(router, "index.html", "text/html");
  add_page_file(router, "page.css", "text/css");
  add_page_file(router, "icon.svg", "image/svg+xml");
  add_page_file(router, "picture.js", "text/javascript");
  add_page_file(router, "page.js", "text/javascript");
  router.add({"GET", "/api/cluster"}, [&watch, &flags](const auto& exchange, const auto&) {
    auto shown = watch.look();
    if (flags.is_demo) {
      shown["demo"] = {{"hasSampleHome", flags.has_sample_home}};
    }
    if (flags.has_sample_home && shown.is_object()) {
      shown.erase("warnings");  // They ask for the care that only a real service needs.
    }
    respond_with(exchange, shown);
  });
  if (flags.is_demo) {
    add_page_file(router, "demo.js", "text/javascript");
    add_demo_routes(router, flags.data, flags.has_sample_home);
  }
}

void print_page_link(std::uint16_t port, const std::string& token, bool no_browser) {
  const auto link = fmt::format("http://127.0.0.1:{}/#{}", port, token);
  fmt::print("The cluster's page is at {}\n", link);
  if (no_browser || !open_in_browser(link, process_variable)) {
    fmt::print("From another computer, first run `ssh -NL {0}:127.0.0.1:{0} THIS_MACHINE` there.\n",
               port);
  }
  fmt::print("Ctrl-C closes it.\n");
  static_cast<void>(flush_stdout());
}

/// Returns only if it cannot start.
Error serve_cluster_page(const ClusterPageFlags& flags) {
  if (flags.is_demo && !is_there(std::filesystem::path(flags.data) / up::order_socket_name)) {
    return {ErrorCode::not_found, "that cluster takes no drills: `hearth cluster page` shows it"};
  }
  HEARTH_TRY_VALUE(directories, directories_to_ask(flags.data));
  HEARTH_TRY_VALUE(token, flags.is_demo ? load_or_create_token(std::filesystem::path(flags.data) /
                                                               up::page_token_file)
                                        : TokenFile{to_text(seal::random_id<NodeId>())});
  ClusterWatch watch(std::move(directories));
  http::Router router(token_guard(token.text));
  add_cluster_page_routes(router, watch, flags);
  http::EventLoop loop;
  http::ServerOptions options;
  options.port = flags.port;
  options.handler = [&router](const http::ExchangePtr& exchange) { router.handle(exchange); };
  HEARTH_TRY_VALUE(server, http::Server::listen(loop, options));
  const seal::Endpoint address{options.host, server->port()};
  if (flags.is_demo) {
    announce_ready(flags.ready_fd, {{address}, address});
  } else {
    print_page_link(address.port, token.text,
                    flags.no_browser);  // It forks: no thread yet.
  }
  // There is nothing to save, and a check that is under way may take seconds.
  for (const int number : {SIGINT, SIGTERM}) {
    std::signal(number, [](int) { ::_exit(static_cast<int>(ExitCode::ok)); });
  }
  std::signal(SIGPIPE, SIG_IGN);
  server->serve();
  loop.start();
  watch.run();
}

}  // namespace

void add_page_command(CLI::App& cluster, Invocation& invocation) {
  const auto flags = std::make_shared<ClusterPageFlags>();
  auto* command = cluster.add_subcommand("page", "Show the running cluster in a browser");
  command->add_option("--data", flags->data,
                      "Data folder of a directory or server [one of yours that runs]");
  command->add_flag("--no-browser", flags->no_browser, "Only print the link");
  command->callback([flags, &invocation] { report(invocation, serve_cluster_page(*flags)); });
}

void add_demo_page_task(CLI::App& app, Invocation& invocation) {
  const auto flags = std::make_shared<ClusterPageFlags>();
  flags->is_demo = true;
  auto* task = app.add_subcommand("demo-page", "")->group("");
  task->add_option("--data", flags->data)->required();
  task->add_option("--port", flags->port);
  task->add_flag("--sample-home", flags->has_sample_home);
  task->add_option("--ready-fd", flags->ready_fd);
  task->callback([flags, &invocation] { report(invocation, serve_cluster_page(*flags)); });
}

}  // namespace hearth::cli
