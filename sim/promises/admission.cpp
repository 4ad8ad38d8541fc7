// P3: only devices of the household, and of those it shares with, get bytes, and not for long what
// has ended, be it a device's time in its account, a share, or an account. Nobody comes in by a
// code that was used, and nobody does what only a manager may.

#include "sim/promises/checkers.hpp"
#include "sim/promises/entitlements.hpp"

#include <algorithm>

namespace hearth::sim {

namespace {

class Admission final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P3"; }

  void asked_page(const NodeId& client, const NodeId& home, ErrorCode outcome, Millis) override {
    if (outcome == ErrorCode::none) {
      judge(client, home, "a page");
    }
  }
  void bytes_played(PlaybackId playback, const ItemVersion&, std::uint64_t, BytesView) override {
    const auto& start = scene_.playing.at(playback).start;
    judge(start.client, start.home, "bytes");
  }

  void command_sent(const NodeId& /*client*/, const client::AccountCommand& command) override {
    scene_.entitlements().sent(command);
  }
  void command_answered(const NodeId& client, const client::AccountAnswer& answer) override {
    scene_.entitlements().answered(client, answer);
    if (answer.id >= forbidden_commands_from && answer.answer) {
      violate(scene_.name_of(client), "was granted a request that it has no right to make");
    }
  }
  void node_died(const NodeId& node) override { scene_.entitlements().node_died(node); }
  void second_passed() override { scene_.entitlements().look(); }

  void finished() override {
    if (const auto& code = scene_.accounts.reopened(); !code.empty()) {
      violate("accounts", "the code " + code + " was used, and opened again");
    }
  }

 private:
  void judge(const NodeId& client, const NodeId& home, const char* what) {
    if (const auto refusal = scene_.entitlements().of(client, home).refusal; !refusal.empty()) {
      violate(scene_.name_of(client),
              std::string("gets ") + what + " of " + scene_.name_of(home) + ", but " + refusal);
    }
  }
};

}  // namespace

std::unique_ptr<Checker> admission_checker(Scene& scene) {
  return std::make_unique<Admission>(scene);
}

}  // namespace hearth::sim
