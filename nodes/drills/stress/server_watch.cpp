#include "nodes/drills/stress/server_watch.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/support/monitoring/process_metrics.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <condition_variable>
#include <fmt/format.h>
#include <mutex>
#include <utility>

namespace hearth::stress {
namespace {

constexpr Millis scrape_budget{3000};
constexpr std::size_t scrape_bytes_max = std::size_t{4} << 20U;

Result<std::string> scrape(const std::string& url, const std::stop_token& stop) {
  cli::TransferRequest request;
  request.url = url;
  request.budget = scrape_budget;
  request.on_wait = [&stop] { return !stop.stop_requested(); };
  const auto answer = cli::transfer_whole(request, scrape_bytes_max);
  if (!answer) {
    return Error{ErrorCode::unreachable, std::string(name_of(answer.error().code))};
  }
  if (const auto status = answer.value().head.status; status != 200) {
    return Error{ErrorCode::unreachable, fmt::format("HTTP status {}", status)};
  }
  return answer.value().body;
}

}  // namespace

Result<std::string> metrics_url(const std::string& typed) {
  auto url = normalize_typed(typed);
  if (url.find("://") == std::string::npos) {
    url.insert(0, "http://");
  }
  const auto host = url.find("://") + 3;
  const auto path = url.find('/', host);
  if ((!url.starts_with("http://") && !url.starts_with("https://")) || host == url.size() ||
      path == host || url.find_first_of("@ ") != std::string::npos || cli::printable(url) != url) {
    return Error{ErrorCode::value_invalid,
                 "--metrics wants a server's admin address without a password, such as "
                 "http://10.0.0.5:24382/metrics"};
  }
  return path == std::string::npos || path + 1 == url.size() ? url.substr(0, path) + "/metrics"
                                                             : url;
}

ServerWatch::ServerWatch(const std::vector<std::string>& urls) {
  for (const auto& url : urls) {
    servers_.push_back({url});
  }
  observe_process(own_metrics_);
}

Result<void> ServerWatch::read_baseline() {
  for (auto& server : servers_) {
    const auto text = scrape(server.url, {});
    if (!text) {
      return Error{ErrorCode::unreachable,
                   fmt::format("cannot read {} ({}): check that the server runs, and that this "
                               "machine may reach its admin port",
                               server.url, text.error().detail)};
    }
    if (const auto reading = parse_reading(text.value())) {
      server.series.set_before(*reading);
    }
  }
  if (const auto reading = parse_reading(own_metrics_.text())) {
    generator_.series.set_before(*reading);
  }
  return {};
}

void ServerWatch::start(Millis period) {
  thread_ = std::jthread([this, period](const std::stop_token& stop) { run(stop, period); });
}

void ServerWatch::run(const std::stop_token& stop, Millis period) {
  const auto began = std::chrono::steady_clock::now();
  const auto record = [began, &stop](WatchedProcess& process, const Result<std::string>& text) {
    if (const auto reading = text ? parse_reading(text.value()) : std::nullopt) {
      const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - began;
      process.series.add(elapsed.count(), *reading);
    } else if (!stop.stop_requested()) {
      ++process.failed_scrapes;
    }
  };
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  while (!stop.stop_requested()) {
    record(generator_, own_metrics_.text());
    for (auto server = servers_.begin(); server != servers_.end() && !stop.stop_requested();
         ++server) {
      record(*server, scrape(server->url, stop));
    }
    stopped.wait_for(lock, stop, period, [] { return false; });
  }
}

void ServerWatch::finish(Report& report) {
  thread_ = {};
  report.servers = std::move(servers_);
  report.generator = std::move(generator_);
}

}  // namespace hearth::stress
