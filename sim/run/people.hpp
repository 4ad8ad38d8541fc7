#pragma once

#include "sim/promises/entitlements.hpp"
#include "sim/run/town.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace hearth::sim {

/// A home, and a household that it is shared with sooner or later.
struct Friendship {
  SimNode* home = nullptr;
  const Household* guests = nullptr;
  std::vector<ItemId> folders = {};  ///< Zero: the whole home.
};

/// People holds what the workloads of access control have in common: chance, who is friends with
/// whom, and the questions with which anybody looks for what they may and may not see.
class People final {
 public:
  /// `town` outlives this.
  explicit People(Town& town);

  [[nodiscard]] World& world() { return town_.world(); }
  [[nodiscard]] Record& record() { return town_.record(); }
  [[nodiscard]] Scene& scene() { return town_.record().scene(); }
  [[nodiscard]] Random& random() { return random_; }
  [[nodiscard]] const Shelf& shelf(const SimNode& home) {
    return scene().entitlements().shelf(home.id());
  }
  [[nodiscard]] const std::vector<Friendship>& friendships() const { return friendships_; }
  void befriend();

  /// Precondition: `all` is not empty.
  template <class Element>
  [[nodiscard]] const Element& pick(const std::vector<Element>& all) {
    return all[random_.below(all.size())];
  }
  template <class Id>
  [[nodiscard]] Id draw_id() {
    Id id;
    for (auto& byte : id.bytes) {
      byte = static_cast<std::uint8_t>(random_.below(256));
    }
    return id;
  }
  /// A client and a home: its own, or with probability `of_friends` one of its friends.
  [[nodiscard]] std::pair<SimNode*, SimNode*> draw_pair(double of_friends);
  /// A file, a folder, a view, or a list that anybody has seen at this home.
  [[nodiscard]] ItemId draw_item(const SimNode& home);
  /// A question for a page, narrowed to `within`.
  [[nodiscard]] home::LibraryQuestion draw_question(const SimNode& home,
                                                    const std::vector<ItemId>& within = {});
  /// A request for a file or its cover.
  [[nodiscard]] home::StreamRequest draw_stream_request(const SimNode& home,
                                                        const std::vector<ItemId>& within = {});
  /// Remembers the albums, artists and playlists in `page`, for others to ask for.
  void saw(const SimNode& home, const home::ItemsPage& page);

  /// Sends the command from the household's manager. False: that is not running.
  bool manage(const Household& household, client::Wish wish);
  [[nodiscard]] PlaybackId next_playback() { return ++playback_last_; }
  /// Nothing happens after `stop`.
  void later(Millis wait, std::function<void()> act);
  void stop() { is_going_ = false; }
  /// Reports a breach of P13, unless `leak` is empty.
  void expect_no_leak(const std::string& who, const std::string& leak);

 private:
  /// Above the numbers that the town uses.
  static constexpr std::uint64_t first_number = std::uint64_t{1} << 32U;

  Town& town_;
  Random random_;
  std::vector<Friendship> friendships_;
  std::map<NodeId, std::vector<ItemId>> lists_seen_;  ///< By home.
  std::uint64_t command_last_ = first_number;
  PlaybackId playback_last_ = first_number;
  bool is_going_ = true;
};

}  // namespace hearth::sim
