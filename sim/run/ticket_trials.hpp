#pragma once

#include "sim/run/people.hpp"

#include <memory>
#include <vector>

namespace hearth::sim {

/// TicketTrials opens streams with tickets that are wrong in one way each, and reports a breach of
/// P3 if a super-peer admits one. The real client never shows such a ticket.
class TicketTrials final {
 public:
  explicit TicketTrials(People& people);
  ~TicketTrials();

  void attempt(SimNode& client, SimNode& home);
  /// Closes the connections. Call before the world ends.
  void stop();

 private:
  struct Trial;
  void open(SimNode& client, const client::StreamPlan& plan);
  void arrived(Trial& trial, BytesView bytes);

  People& people_;
  std::vector<std::unique_ptr<Trial>> trials_;
};

}  // namespace hearth::sim
