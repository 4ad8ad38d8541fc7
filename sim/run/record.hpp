#pragma once
// What the people of a world noticed: hands every observation to the checkers at the moment when it
// is made, and counts it for the probes.

#include "sim/drill/outcome.hpp"
#include "sim/drill/probe_meter.hpp"
#include "sim/promises/checker.hpp"
#include "sim/promises/presence_watch.hpp"
#include "sim/promises/scene.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/world.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::sim {

/// A person whose request failed asks again so often.
inline constexpr Millis retry_every{500};

class Record final : public Observer {
 public:
  /// Call before anything runs. `world` outlives the record's last call.
  void attach(World& world);
  /// The files of `home` are as they are from now on; what they were stays playable.
  void media_changed(SimNode& home);
  /// Times of outcomes count from `zero`; `method` is what will go wrong on purpose.
  void begin(Instant zero, const drill::FaultPlan& method,
             drill::Tolerance tolerance = drill::Tolerance::within);
  void set_bounds(const std::vector<drill::SteadyState>& bounds) { meter_.set_bounds(bounds); }
  /// Since when outcomes count, were it not for leaps in time.
  [[nodiscard]] Instant zero() const { return scene_->zero; }
  /// Time has leapt by that much: nobody has waited for it.
  void leapt(Millis by);
  /// From now on things go wrong; from now on there are no faults.
  void disturbed() { scene_->healed_at.reset(); }
  void healed() { scene_->healed_at = scene_->healed_at.value_or(now()); }
  /// Compares what directories say of homes with what is so; call often.
  void look_at_presence();
  /// All nodes are up, and nobody asks for anything any more.
  void finish();
  /// From now on the checkers are told nothing. Call it once.
  void dismiss_checkers() { dismissed_.swap(checkers_); }

  /// Starts the wait that `asked_page` ends.
  void page_requested(const NodeId& client, const NodeId& home);
  void asked_page(const NodeId& client, const NodeId& home, ErrorCode outcome,
                  Millis took) override;
  void page_shown(const NodeId& client, const NodeId& home, const home::ItemsPage& page) override;
  void browser_answered(const Checker::BrowserAnswer& answer);
  void playback_asked(const PlaybackStart& start) override;
  void playback_began(PlaybackId playback, Millis took) override;
  void player_started(PlaybackId playback, Millis took) override;
  void bytes_played(PlaybackId playback, const ItemVersion& version, std::uint64_t offset,
                    BytesView bytes) override;
  void playback_broke(PlaybackId playback, const Error& error) override;
  void playback_resumed(PlaybackId playback, Millis gap) override;
  void player_went_on(PlaybackId playback, bool waited) override;
  void playback_ended(PlaybackId playback) override;
  void playback_failed(PlaybackId playback, const Error& error) override;
  void command_sent(const NodeId& client, const client::AccountCommand& command) override;
  void command_answered(const NodeId& client, const client::AccountAnswer& answer) override;
  void node_died(const NodeId& node) override;
  void node_failed(const std::string& node, const Error& why) override;

  /// Of `drill::probes()`; nothing where there is nothing to measure yet.
  [[nodiscard]] std::optional<double> probe(std::string_view name) { return read(name).shown; }
  [[nodiscard]] drill::Reading read(std::string_view name, std::optional<Millis> window = {});

  void violate(const std::string& promise, const std::string& node, const std::string& message) {
    scene_->violate(promise, node, message);
  }
  [[nodiscard]] const std::vector<drill::Violation>& violations() const {
    return scene_->violations();
  }
  [[nodiscard]] Scene& scene() { return *scene_; }
  [[nodiscard]] AccountRecord& accounts() { return scene_->accounts; }
  [[nodiscard]] const ShareRecord& shares() const { return scene_->shares; }
  [[nodiscard]] bool is_revoked(const NodeId& client) const { return scene_->is_revoked(client); }
  /// Forgets pages; then whether the household of every home has had one since. Revoked devices do
  /// not count.
  void expect_pages() { pages_by_pair_.clear(); }
  [[nodiscard]] bool all_have_pages() const;
  /// Playbacks that broke and went on, of those that broke. Nothing: none broke.
  [[nodiscard]] std::optional<double> resumed_ratio() const;
  /// The longest that a directory was wrong about a home since `begin`. Nothing: none served.
  [[nodiscard]] std::optional<Millis> staleness() const { return presence_->longest(); }
  /// Who waits for what: pages that did not come, playbacks that stand still, nodes that are down.
  [[nodiscard]] std::vector<std::string> waiting() const;
  [[nodiscard]] const std::map<std::string, std::uint64_t>& counters() const { return counters_; }

  /// Counts `client` as a user even if it asks for nothing.
  void add_user(const NodeId& client) { meter_.users().add(number_of(client)); }
  [[nodiscard]] drill::Users users() const;
  /// The number by which the meter knows a client or a home.
  [[nodiscard]] std::uint64_t number_of(const NodeId& node);
  /// The clients that should ask a home again after a failure. Answer each with `retried`.
  [[nodiscard]] std::vector<std::pair<NodeId, NodeId>> take_retries();
  void retried(const NodeId& client, const NodeId& home, bool is_served);

  /// For waits that no observer hears of.
  [[nodiscard]] drill::ProbeMeter& meter() { return meter_; }
  /// Counts something that people did and that no observer hears of.
  void count(const std::string& what) { ++counters_[what]; }
  /// Whether the playback ever got its first byte.
  [[nodiscard]] bool has_begun(PlaybackId playback) const { return begun_.contains(playback); }

 private:
  using Pair = std::pair<NodeId, NodeId>;

  [[nodiscard]] Instant now() const { return world_->engine().now(); }
  void every_second();
  void forget_windows();
  template <class... Parameters, class... Arguments>
  void tell(void (Checker::*heard)(Parameters...), Arguments&&... arguments);
  void note(const NodeId& node, std::string_view kind, std::uint64_t number);
  void note(const NodeId& node, std::string_view kind, ErrorCode error);
  /// Whether the probes count what `client` asks of `home`: others may rightly be refused.
  [[nodiscard]] bool is_entitled(const NodeId& client, const NodeId& home) const;
  [[nodiscard]] drill::Wait wait_of(const Playback& playback);

  World* world_ = nullptr;
  std::unique_ptr<Scene> scene_;
  std::vector<std::unique_ptr<Checker>> checkers_;
  std::vector<std::unique_ptr<Checker>> dismissed_;  ///< The world may still call into them.
  std::unique_ptr<PresenceWatch> presence_;
  std::map<Pair, ErrorCode> pages_by_pair_;  ///< Of a client and a home: the last asked.
  std::set<Pair> to_retry_;
  std::set<Pair> retrying_;
  std::map<NodeId, std::uint64_t> numbers_;  ///< By which the meter knows nodes.
  std::map<std::string, std::uint64_t> counters_;
  std::set<PlaybackId> begun_;
  std::map<NodeId, std::vector<PlaybackId>> playbacks_by_client_;  ///< Ended ones too.
  std::uint64_t breaks_ = 0;
  std::uint64_t resumes_ = 0;
  std::size_t failures_ = 0;
  drill::ProbeMeter meter_;
};

}  // namespace hearth::sim
