#include "nodes/home/outside/scrobbler.hpp"

#include "actors/library/names/name_pattern.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::outside {

namespace {

constexpr const char* listenbrainz_server = "https://api.listenbrainz.org";
constexpr const char* scrobble_settings_file = "outside/listenbrainz.json";
/// It repeats the server without the tokens, because backups leave out the folder "outside".
constexpr const char* scrobble_server_file = "scrobble_server.json";
constexpr std::size_t listens_at_once = 100;
constexpr std::size_t scrobble_answer_bytes_max = std::size_t{2} << 20U;
constexpr Millis token_check_patience{5000};

/// People paste the address with or without its scheme, and with or without the API's version.
Result<std::string> read_server(std::string_view typed) {
  static const home::NamePattern address(
      R"(^(https?://)?([a-z0-9._-]+|\[[0-9a-f:.]+\])(:\d{1,5})?)"
      R"(((?:/[a-z0-9._~%-]+)*?)(?:/1(?:/submit-listens)?)?/?$)");
  constexpr std::size_t address_bytes_max = 512;
  const auto text = normalize_typed(typed);
  if (text.empty()) {
    return std::string(listenbrainz_server);
  }
  const auto found = text.size() <= address_bytes_max ? address.find(text) : std::nullopt;
  if (!found) {
    return Error{ErrorCode::value_invalid,
                 "this is no address of a server: write it like "
                 "https://music.example.org/apis/listenbrainz, without a password or a query"};
  }
  const auto& parts = found->groups;
  const auto host = ascii_lower(parts[2]);
  if (host == "listenbrainz.org" || host == "api.listenbrainz.org") {
    return std::string(listenbrainz_server);
  }
  return fmt::format("{}{}{}{}", parts[1].empty() ? "https://" : ascii_lower(parts[1]), host,
                     parts[3], parts[4]);
}

/// Empty if the listens have arrived. The server's own words are left out: they may quote a token.
std::string submission_problem(const Result<OutsideAnswer>& answer) {
  if (!answer) {
    return "The server cannot be reached (" + answer.error().detail + ").";
  }
  const auto& [status, body, retry_after] = answer.value();
  if (status == 401 || status == 403) {
    return "The server refuses the token, or the account is paused. Give a current token.";
  }
  // A web page at a wrong address answers with 200 too, and so does Maloja with an error.
  const auto said = input::json_or_null<Json>(body);
  const bool is_taken =
      status / 100 == 2 && (body.empty() || (said.is_object() && text_in(said, "error").empty()));
  return is_taken ? "" : fmt::format("The server does not take plays now (status {}).", status);
}

/// Whether the listens themselves may be the reason for a status.
ListenOrder::Blame blame_of(unsigned status) {
  if (status == 400 || status == 409 || status == 413 || status == 422) {
    return ListenOrder::Blame::refused;
  }
  return status == 500 ? ListenOrder::Blame::suspected : ListenOrder::Blame::none;
}

std::string server_in(const std::filesystem::path& file, const std::string& fallback) {
  const auto server = text_in(load_versioned(file), "server");
  return server.empty() ? fallback : server;
}

}  // namespace

Scrobbler::Scrobbler(std::filesystem::path data, AskOutside ask)
    : data_(std::move(data)), ask_(std::move(ask)) {
  const std::lock_guard lock(mutex_);
  settings_ = saved_settings();
  if (read_choice(data_ / scrobble_server_file)) {  // An earlier release did not write it.
    static_cast<void>(save_server(settings_.server));
  }
  follow_settings();
}

Scrobbler::Settings Scrobbler::saved_settings() const {
  const auto saved = load_versioned(data_ / scrobble_settings_file);
  Settings settings{server_in(data_ / scrobble_settings_file,
                              server_in(data_ / scrobble_server_file, listenbrainz_server))};
  for (const auto& each : list_in(saved, "tokens")) {
    if (const auto account = AccountId::parse(text_in(each, "account"))) {
      settings.credentials[*account] = {text_in(each, "server"), text_in(each, "token"),
                                        text_in(each, "user")};
    }
  }
  return settings;
}

std::filesystem::path Scrobbler::folder_of(const AccountId& account) const {
  return data_ / "outside" / "listens" / to_text(account);
}

void Scrobbler::note_play(const AccountId& account, const home::Item& item, std::int64_t at_ms) {
  const std::lock_guard lock(mutex_);
  const auto found = queues_.find(account);
  const auto listen = found == queues_.end() ? std::nullopt : listen_of(item, at_ms);
  if (!listen || found->second.waiting.size() >= waiting_listens_max) {
    return;
  }
  if (const auto added = add_listen(folder_of(account), *listen); !added) {
    logs::warning("scrobble.not_queued", "a play cannot be put into the queue",
                  {{"why", added.error().detail}});
    return;
  }
  found->second.waiting.add(listen->name);
  found->second.unsynced.push_back(listen->name);
  has_news_ = true;
  changed_.notify_all();
}

ScrobbleStatus Scrobbler::status(const AccountId& account) const {
  const std::lock_guard lock(mutex_);
  const auto found = settings_.credentials.find(account);
  if (found == settings_.credentials.end()) {
    return {settings_.server};
  }
  const auto& queue = queues_.at(account);
  ScrobbleStatus status{settings_.server, true, found->second.user, queue.waiting.size(),
                        queue.problem};
  if (found->second.server != settings_.server) {
    status.problem = "The owner has named another server. Give your token for that one.";
  }
  if (status.waiting >= waiting_listens_max) {
    status.problem += " The queue is full, so new plays are not sent.";
  }
  return status;
}

Result<void> Scrobbler::give_token(const AccountId& account, std::string_view typed,
                                   const std::stop_token& stop) {
  HEARTH_TRY_VALUE(token, read_credential(typed, "ListenBrainz token"));
  // The file may name a private server, whose tokens must not go to ListenBrainz.
  for (const auto* file : {scrobble_settings_file, scrobble_server_file}) {
    if (const auto saved = read_choice(data_ / file); !saved) {
      return Error{
          saved.error().code,
          is_choice_damaged(data_ / file)
              ? "the home's file of tokens is damaged: its owner must name the server again"
              : saved.error().detail};
    }
  }
  const auto server = status(account).server;
  const auto answer = ask_({.url = server + "/1/validate-token",
                            .authorization = "Token " + token,
                            .budget = token_check_patience,
                            .bytes_max = scrobble_answer_bytes_max,
                            .stop = stop});
  const auto verdict = input::json_or_null<Json>(answer ? answer.value().body : "");
  if (answer && (answer.value().status == 401 || member_of(verdict, "valid") == false)) {
    return Error{ErrorCode::value_invalid,
                 server + " does not know this token: copy it from your settings there"};
  }
  constexpr std::size_t user_bytes_max = 128;
  const auto user = home::clean_text(text_in(verdict, "user_name"), user_bytes_max);
  HEARTH_TRY(make_folder(folder_of(account)));
  auto changed = change([&](Settings& settings) {
    settings.credentials[account] = {server, token, user};
  });
  const std::lock_guard lock(mutex_);
  if (const auto queue = queues_.find(account); changed && queue != queues_.end()) {
    queue->second.pause = {};
    queue->second.problem = answer ? "" : submission_problem(answer);
    follow_settings();
  }
  return changed;
}

Result<void> Scrobbler::remove_token(const AccountId& account) {
  if (!status(account).is_on) {
    return {};
  }
  auto changed = change([&account](Settings& settings) { settings.credentials.erase(account); });
  if (std::error_code ignored; changed) {
    std::filesystem::remove_all(folder_of(account), ignored);
  }
  return changed;
}

Result<void> Scrobbler::name_server(std::string_view typed) {
  const auto server = read_server(typed);
  HEARTH_TRY(server);
  const auto named = change([&server](Settings& settings) { settings.server = server.value(); });
  const std::lock_guard changing(changing_);
  return named ? save_server(settings_.server) : named;
}

Result<void> Scrobbler::save_server(const std::string& server) const {
  const auto file = data_ / scrobble_server_file;
  if (read_choice(file) && server_in(file, listenbrainz_server) == server) {
    return {};
  }
  return save_versioned(file, {{"server", server}});
}

Result<void> Scrobbler::change(const std::function<void(Settings&)>& edit) {
  const std::lock_guard changing(changing_);
  // A file that could not be used at the start may have been repaired since.
  auto settings = settings_.credentials.empty() ? saved_settings() : settings_;
  edit(settings);
  auto tokens = Json::array();
  for (const auto& [account, given] : settings.credentials) {
    tokens.push_back({{"account", to_text(account)},
                      {"server", given.server},
                      {"token", given.token},
                      {"user", given.user}});
  }
  auto saved = save_versioned(data_ / scrobble_settings_file,
                              {{"server", settings.server}, {"tokens", std::move(tokens)}});
  if (saved) {
    const std::lock_guard lock(mutex_);
    settings_ = std::move(settings);
    follow_settings();
  }
  return saved;
}

void Scrobbler::follow_settings() {
  std::erase_if(queues_,
                [this](const auto& each) { return !settings_.credentials.contains(each.first); });
  for (const auto& each : settings_.credentials) {
    if (const auto [queue, is_new] = queues_.try_emplace(each.first); is_new) {
      static_cast<void>(make_folder(folder_of(each.first)));
      queue->second.waiting = ListenOrder(listen_names(folder_of(each.first)));
    }
  }
  if (!queues_.empty() && !thread_.joinable()) {
    thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  }
  has_news_ = true;
  changed_.notify_all();
}

void Scrobbler::run(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (!stop.stop_requested()) {
    has_news_ = false;
    auto wake_at = steady_now() + std::chrono::hours(24);
    // The lock is released in between, so the accounts may change during a round.
    for (auto at = queues_.begin(); at != queues_.end() && !stop.stop_requested();) {
      const auto account = at->first;
      const auto& queue = at->second;
      const bool can_send =
          queue.waiting.size() != 0 && settings_.credentials.at(account).server == settings_.server;
      if (!queue.unsynced.empty()) {
        sync(account, lock);
        has_news_ = true;
      } else if (can_send && queue.pause.until() <= steady_now()) {
        send(account, lock, stop);
        has_news_ = true;
      } else if (can_send) {
        wake_at = std::min(wake_at, queue.pause.until());
      }
      at = queues_.upper_bound(account);
    }
    changed_.wait_until(lock, stop, wake_at, [this] { return has_news_; });
  }
}

void Scrobbler::sync(const AccountId& account, std::unique_lock<std::mutex>& lock) {
  const auto names = std::exchange(queues_.at(account).unsynced, {});
  lock.unlock();
  sync_listens(folder_of(account), names);
  lock.lock();
}

/// Maloja keeps one listen for each second, and answers 409 if another song has it. A repetition
/// tries the same seconds, and so ends at the one that has arrived.
Result<OutsideAnswer> Scrobbler::submit(const Credential& credential, Json listens,
                                        const std::stop_token& stop) const {
  constexpr int later_seconds_max = 60;
  for (int later = 0;; ++later) {
    const Json body{{"listen_type", listens.size() == 1 ? "single" : "import"},
                    {"payload", listens}};
    auto answer = ask_({.url = credential.server + "/1/submit-listens",
                        .authorization = "Token " + credential.token,
                        .json_body = input::dump_json(body),
                        .bytes_max = scrobble_answer_bytes_max,
                        .stop = stop});
    if (!answer || answer.value().status != 409 || listens.size() != 1 ||
        later == later_seconds_max) {
      return answer;
    }
    listens[0]["listened_at"] = std::uint64_t{number_in(listens[0], "listened_at")} + 1;
  }
}

void Scrobbler::send(const AccountId& account, std::unique_lock<std::mutex>& lock,
                     const std::stop_token& stop) {
  const auto credential = settings_.credentials.at(account);
  // Maloja stops at the first listen of a batch that it has already, and answers that all is well.
  const auto names = queues_.at(account).waiting.next(
      credential.server == listenbrainz_server ? listens_at_once : 1);
  lock.unlock();
  auto listens = read_listens(folder_of(account), names);
  const auto answer = listens.empty() ? Result<OutsideAnswer>(OutsideAnswer{200})
                                      : submit(credential, std::move(listens), stop);
  const auto status = answer ? answer.value().status : 0;
  const auto problem = submission_problem(answer);
  const auto remove_files = [&] {
    for (std::error_code ignored; const auto& name : names) {
      std::filesystem::remove(folder_of(account) / name, ignored);
    }
  };
  if (problem.empty()) {
    remove_files();
  }
  lock.lock();
  const auto found = queues_.find(account);
  if (found == queues_.end() || stop.stop_requested()) {
    return;
  }
  auto& queue = found->second;
  if (problem.empty()) {
    queue.waiting.note_arrival(names);
    queue.pause = {};
    queue.problem.clear();
    return;
  }
  const auto step = queue.waiting.note_failure(names, blame_of(status));
  if (step == ListenOrder::Step::drop) {
    remove_files();
    queue.problem = "The server has refused the last play, which was dropped.";
    logs::warning("scrobble.refused", "the server has refused a play, which is dropped");
  } else if (step == ListenOrder::Step::pause &&
             settings_.credentials.at(account).token == credential.token) {
    const auto asked_for = status == 429 || status == 503 ? answer.value().retry_after : Millis{0};
    queue.pause.fail(steady_now(),
                     status == 401 || status == 403 ? RetryPause::after_refusal : asked_for);
    if (std::exchange(queue.problem, problem).empty()) {
      logs::warning("scrobble.waiting", "plays wait, because the server does not take them",
                    {{"status", std::to_string(status)}});
    }
  }
}

}  // namespace hearth::outside
