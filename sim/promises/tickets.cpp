// P2: a directory issues tickets from what it knows only as long as that is at most 10 s old, also
// while it is cut off from all others. That a home turns away whoever brings one is no excuse.

#include "messages/base/limits.hpp"
#include "messages/envelope/codec.hpp"
#include "sim/promises/checkers.hpp"

#include <set>
#include <variant>

namespace hearth::sim {

namespace {

/// Clocks of the service may run differently by that in any time.
constexpr Millis known_within = Millis{10'000} + limits::clock_tolerance;

class Tickets final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P2"; }

  void command_sent(const NodeId& /*client*/, const client::AccountCommand& command) override {
    const auto* wish = std::get_if<client::Wish>(&command.request);
    const auto* revoke = wish == nullptr ? nullptr : std::get_if<client::RevokeDevice>(wish);
    may_ask_in_vain_ =
        may_ask_in_vain_ || (revoke != nullptr && scene_.world().find(revoke->device) != nullptr);
  }

  /// Beyond what is promised directories may have forgotten the revocation.
  void second_passed() override {
    if (!may_ask_in_vain_ || scene_.tolerance == drill::Tolerance::beyond) {
      return;
    }
    for (const auto& node : scene_.world().nodes()) {
      if (node->spec().role == drill::Role::directory && watched_.insert(node->id()).second) {
        const auto look = [this, name = node->name()](const NodeId& to, const Envelope& answer) {
          judge(name, to, answer);
          return answer;
        };
        static_cast<void>(scene_.world().filters().add(node->id(), look));  // until the world ends
      }
    }
  }

 private:
  void judge(const std::string& directory, const NodeId& client, const Envelope& answer) {
    const auto revoked = scene_.accounts.revoked_since(client);
    const auto header = header_of(answer);
    if (revoked && scene_.now() > *revoked + known_within && header &&
        header.value().kind == directory::TicketIssued::kind) {
      violate(directory, "issues a ticket to " + scene_.name_of(client) +
                             ", whose revocation it should have known for long");
    }
  }

  bool may_ask_in_vain_ = false;  ///< Somebody who was revoked, for a ticket.
  std::set<NodeId> watched_;      ///< Directories.
};

}  // namespace

std::unique_ptr<Checker> ticket_checker(Scene& scene) {
  return std::make_unique<Tickets>(scene);
}

}  // namespace hearth::sim
