#pragma once

#include "nodes/common/support/network/outside_port.hpp"
#include "nodes/home/outside/listen_order.hpp"
#include "nodes/home/outside/listen_queue.hpp"
#include "nodes/home/outside/retry_pause.hpp"

#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>

namespace hearth::outside {

inline constexpr std::size_t waiting_listens_max = 50'000;  ///< Of one person.

/// What a person may know of their scrobbling. It has no token.
struct ScrobbleStatus {
  std::string server = {};
  bool is_on = false;
  std::string user = {};  ///< At the server. Empty: it has not said.
  std::size_t waiting = 0;
  std::string problem = {};
};

/// Scrobbler sends each person's plays to ListenBrainz or a compatible server, oldest first. It has
/// a thread once somebody has given a token. Any thread may call it. Accounts are those of personal
/// data.
class Scrobbler final {
 public:
  /// `data` is the home's data folder.
  Scrobbler(std::filesystem::path data, AskOutside ask);

  /// Puts a play into the queue of its account, if that has a token. It does not block.
  void note_play(const AccountId& account, const home::Item& item, std::int64_t at_ms);
  [[nodiscard]] ScrobbleStatus status(const AccountId& account) const;

  // These block. Errors: `value_invalid`, and those of `save_versioned`.

  /// Asks the server about the token. If the server does not answer, the token is accepted.
  [[nodiscard]] Result<void> give_token(const AccountId& account, std::string_view typed,
                                        const std::stop_token& stop);
  /// Also drops the plays that wait.
  [[nodiscard]] Result<void> remove_token(const AccountId& account);
  /// An empty address names ListenBrainz. A token goes only to the server for which it was given,
  /// so after a change everybody's plays wait for a new one.
  [[nodiscard]] Result<void> name_server(std::string_view typed);

 private:
  struct Credential {
    std::string server = {};
    std::string token = {};
    std::string user = {};
  };
  struct Settings {
    std::string server = {};
    std::map<AccountId, Credential> credentials = {};
  };
  struct Queue {
    ListenOrder waiting = {};
    std::vector<std::string> unsynced = {};
    RetryPause pause = {};
    std::string problem = {};
  };

  [[nodiscard]] Settings saved_settings() const;
  [[nodiscard]] std::filesystem::path folder_of(const AccountId& account) const;
  [[nodiscard]] Result<void> change(const std::function<void(Settings&)>& edit);
  [[nodiscard]] Result<void> save_server(const std::string& server) const;
  void follow_settings();
  void run(const std::stop_token& stop);
  /// These release `lock` while they wait.
  void sync(const AccountId& account, std::unique_lock<std::mutex>& lock);
  void send(const AccountId& account, std::unique_lock<std::mutex>& lock,
            const std::stop_token& stop);
  [[nodiscard]] Result<OutsideAnswer> submit(const Credential& credential, Json listens,
                                             const std::stop_token& stop) const;

  const std::filesystem::path data_;
  const AskOutside ask_;
  std::mutex changing_;       ///< Held while the settings are written.
  mutable std::mutex mutex_;  ///< Guards the rest. Nobody waits for the network or a sync with it.
  Settings settings_;
  std::map<AccountId, Queue> queues_;  ///< One for each credential.
  bool has_news_ = false;
  std::condition_variable_any changed_;
  std::jthread thread_;
};

}  // namespace hearth::outside
