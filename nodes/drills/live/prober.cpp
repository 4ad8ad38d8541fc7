#include "nodes/drills/live/prober.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/drills/live/browser_dial.hpp"
#include "sim/drill/browser_habits.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <fmt/format.h>
#include <optional>
#include <poll.h>
#include <utility>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;
using cli::TransferHead;
using cli::TransferRequest;

constexpr Millis stream_patience{10'000};  ///< Then the player asks again.
constexpr Millis pause_after_failure{250};
constexpr int search_pause_ms = 250;
constexpr std::size_t titles_max = 16;
constexpr std::size_t containers_max = 64;
constexpr double bytes_per_mbit = 125'000;

bool is_good(unsigned status) {
  return status == 200 || status == 206;
}

/// The largest ones: a stream that lasts meets the fault.
Result<std::vector<Title>> find_titles(const cli::ApiClient& api, const std::string& home) {
  std::vector<Title> titles;
  std::vector<std::string> containers = {""};
  for (std::size_t i = 0; i < containers.size() && i < containers_max; ++i) {
    const auto& parent = containers[i];
    const auto page = cli::all_pages(api, "/homes/" + home + "/items",
                                     parent.empty() ? "" : "parent=" + percent_encoded(parent));
    if (!page) {
      return page.error();
    }
    for (const auto& item : cli::list_at(page.value(), "items")) {
      if (cli::text_at(item, "kind") == "container") {
        containers.push_back(cli::text_at(item, "id"));
      } else if (auto url = cli::text_at(item, "mediaUrl"); !url.empty()) {
        titles.push_back({std::move(url), cli::number_at(item, "size")});
      }
    }
  }
  std::erase_if(titles, [](const Title& title) { return title.size == 0; });
  std::stable_sort(titles.begin(), titles.end(),
                   [](const Title& a, const Title& b) { return a.size > b.size; });
  titles.resize(std::min(titles.size(), titles_max));
  return titles;
}

Result<Library> look(const std::string& gateway, const std::string& token,
                     const Workload& workload) {
  if (gateway.empty()) {  // Phones and screens need none.
    return Library{};
  }
  const cli::ApiClient api({gateway, token});
  const auto home = cli::choose_home(api, "");
  if (!home) {
    return home.error();
  }
  Library library{
      gateway, token, fmt::format("{}/api/v1/homes/{}/items?limit=50", gateway, home.value()), {}};
  if (workload.streams > 0) {
    auto titles = find_titles(api, home.value());
    if (!titles) {
      return titles.error();
    }
    library.titles = std::move(titles.value());
    if (library.titles.empty()) {
      return Error{ErrorCode::not_found, "the home has nothing to play"};
    }
  }
  return library;
}

Instant::duration time_to_play(std::uint64_t bytes, double bytes_per_s) {
  return std::chrono::duration_cast<Instant::duration>(
      std::chrono::duration<double>(static_cast<double>(bytes) / bytes_per_s));
}

}  // namespace

Result<Library> find_library(const std::string& gateway, const std::string& token,
                             const Workload& workload, const std::function<bool()>& go_on) {
  auto found = look(gateway, token, workload);
  while (!found && go_on()) {
    ::poll(nullptr, 0, search_pause_ms);
    found = look(gateway, token, workload);
  }
  return found;
}

Prober::Prober(Library library, const Topology& topology, const Workload& workload,
               LiveRecord& record)
    : library_(std::move(library)), record_(record) {
  repeat(topology.clients, workload.browse_per_s, [this](std::size_t person) { browse(person); });
  if (!library_.link.empty()) {
    // There are so many phones that none has to wait for its last request.
    const auto phones = std::ceil(workload.browsers_per_s * (request_patience / 1.0s));
    repeat(static_cast<std::size_t>(phones), workload.browsers_per_s,
           [this](std::size_t) { use_edge(UserWaits::first_phone + phones_seen_++, nullptr); });
    const auto addresses = addresses_of(library_.link, 0).size();
    screens_.resize(std::min(connected_browsers(workload, topology.dns, addresses), people_max));
    repeat(screens_.size(), static_cast<double>(screens_.size()), [this](std::size_t screen) {
      use_edge(UserWaits::first_screen + screen, &screens_[screen]);
    });
  }
  const auto players = std::min<std::size_t>(workload.streams, players_max);
  for (std::size_t i = 0; i < players; ++i) {
    threads_.emplace_back([this, i, rate = workload.rate_mbit * bytes_per_mbit] { play(i, rate); });
  }
}

Prober::~Prober() {
  {
    const std::lock_guard lock(mutex_);
    stop_ = true;
  }
  changed_.notify_all();
  for (auto& thread : threads_) {
    thread.join();
  }
}

bool Prober::stopping() const {
  const std::lock_guard lock(mutex_);
  return stop_;
}

/// False: it stops.
bool Prober::wait_until(Instant at) {
  std::unique_lock lock(mutex_);
  changed_.wait_until(lock, at, [this] { return stop_; });
  return !stop_;
}

/// One request after the other, as a person asks: the next one is due in its time, or as soon as
/// this one came or failed.
void Prober::repeat(std::size_t people, double per_s, const std::function<void(std::size_t)>& ask) {
  const auto count = static_cast<int>(std::clamp<std::size_t>(people, 1, people_max));
  for (int i = 0; i < count && per_s > 0; ++i) {
    const auto step = std::chrono::duration_cast<Instant::duration>(1.0s / per_s);
    threads_.emplace_back([this, i, count, step, ask] {
      for (auto due = steady_now() + (step * i); wait_until(due);
           due = std::max(due + (step * count), steady_now())) {
        ask(static_cast<std::size_t>(i));
      }
    });
  }
}

void Prober::fetch(const Wait& wait, TransferRequest request) {
  request.budget = request_patience;
  request.on_body = [](BytesView) { return true; };
  request.on_wait = [this] { return !stopping(); };
  const auto begin = steady_now();
  record_.requested(wait, begin);
  const auto head = cli::transfer(request);
  const auto took = std::chrono::duration_cast<Millis>(steady_now() - begin);
  if (!stopping()) {
    record_.answered(wait, steady_now(),
                     head && is_good(head.value().status) ? std::optional(took) : std::nullopt);
  }
}

void Prober::browse(std::size_t person) {
  TransferRequest request;
  request.url = library_.page_url;
  request.token = library_.token;
  fetch({Wait::Kind::page, person, 0}, std::move(request));
}

void Prober::use_edge(std::uint64_t user, std::shared_ptr<void>* kept_connection) {
  TransferRequest request;
  request.url = library_.link;
  request.range = "0-3999";
  request.kept_connection = kept_connection;
  request.connect = [this, user, deadline = steady_now() + request_patience] {
    return dial_like_a_browser(addresses_of(library_.link, user), deadline).release();
  };
  if (!library_.trusted_root.empty()) {
    request.trusted_root = library_.trusted_root;
  }
  fetch({Wait::Kind::edge, user, 0}, std::move(request));
}

void Prober::play(std::size_t player, double bytes_per_s) {
  for (auto next = player; !stopping(); ++next) {
    if (!play_on(player, library_.titles[next % library_.titles.size()], bytes_per_s)) {
      return;
    }
  }
}

/// Plays a title to its end, over as many transfers as it takes.
bool Prober::play_on(std::size_t player, const Title& title, double bytes_per_s) {
  std::optional<Instant> begin;  // When the player started, plus the time of its stalls.
  std::uint64_t offset = 0;
  bool changed = false;
  std::string etag;
  record_.asked_stream(player, steady_now());
  while (offset < title.size && !changed) {
    bool good = false;
    TransferRequest request;
    request.url = title.url;
    request.range = fmt::format("{}-{}", offset, title.size - 1);
    request.if_range = etag;
    request.on_wait = [this, player, asked = steady_now()] {
      return !stopping() && (steady_now() - asked < stream_patience ||
                             record_.waits(player, steady_now()) < stream_patience);
    };
    request.on_head = [&](const TransferHead& head) {
      good = is_good(head.status);
      changed = good && (head.status != 206 || (!etag.empty() && head.etag != etag));
      etag = head.etag;
      return good && !changed;
    };
    request.on_body = [&](BytesView bytes) {
      offset += bytes.size();
      const auto lasts = time_to_play(offset, bytes_per_s);
      if (!begin && lasts < ProbeMeter::start_buffer && offset < title.size) {
        return true;
      }
      record_.got_bytes(player, steady_now(), begin ? bytes.size() : offset);
      begin = begin.value_or(steady_now());
      if (const auto stall = steady_now() - (*begin + lasts); stall > 0s) {
        record_.fell_behind(player, steady_now());
        *begin += stall;  // A player goes on where it stopped, and does not make up the time.
      }
      const bool goes_on = wait_until(*begin + lasts - ProbeMeter::start_buffer);
      record_.wants_bytes(player, steady_now());
      return goes_on;
    };
    record_.wants_bytes(player, steady_now());
    static_cast<void>(cli::transfer(request));
    if (stopping()) {
      return false;
    }
    if (offset < title.size && !changed) {
      record_.stream_broke(player, steady_now());
      if (!wait_until(steady_now() + pause_after_failure)) {
        return false;
      }
    }
  }
  record_.stream_ended(player, steady_now());
  // It plays what it has buffered, or else short titles would follow each other without a pause.
  return !begin || wait_until(*begin + time_to_play(offset, bytes_per_s));
}

}  // namespace hearth::drill
