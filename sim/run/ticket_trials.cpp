#include "sim/run/ticket_trials.hpp"

#include "actors/link/data_preface.hpp"
#include "messages/seal/ticket.hpp"
#include "sim/world/sim_socket.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace hearth::sim {

namespace {

struct WrongTicket {
  Bytes bytes;
  const char* flaw;
};

/// The world knows every key, so that all but the flaw is as a real issuer would make it.
WrongTicket spoil(seal::Ticket ticket, const SimNode& client, People& people) {
  auto& world = people.world();
  const auto* signer = &world.find(ticket.issuer)->member().self;
  const bool may_clocks_be_wrong =
      has_fault<drill::OffsetClock, drill::StepClock, drill::DriftClock>(people.scene().method);
  const Millis age = may_clocks_be_wrong ? std::chrono::days(400) : std::chrono::minutes(1);
  const char* flaw = "that has ended";
  switch (people.random().below(7)) {
    case 0:
      flaw = "for another client";
      ticket.client = people.draw_id<NodeId>();
      break;
    case 1:
      flaw = "for another home";
      ticket.home = people.draw_id<NodeId>();
      break;
    case 2:
      flaw = "for another super-peer";
      ticket.super_peers = {people.draw_id<NodeId>()};
      break;
    case 3:
      flaw = "with a false signature";
      signer = &client.member().self;
      break;
    case 4:
      flaw = "that a super-peer issued";
      signer = &world.find(ticket.super_peers.front())->member().self;
      ticket.issuer = signer->id;
      break;
    case 5:
      flaw = "for another key of the client";
      ticket.client_exchange = people.draw_id<ExchangeKey>();
      break;
    default: ticket.not_before -= age; ticket.not_after -= age;
  }
  return {seal::sign_ticket(ticket, signer->signing_seed), flaw};
}

}  // namespace

struct TicketTrials::Trial {
  Trial(link::DataInitiator initiator, std::string text)
      : preface(std::move(initiator)), complaint(std::move(text)) {}

  link::DataInitiator preface;
  std::string complaint;
  bool is_over = false;
  std::optional<SimSocket> socket;
};

TicketTrials::TicketTrials(People& people) : people_(people) {}
TicketTrials::~TicketTrials() = default;

void TicketTrials::stop() {
  trials_.clear();
}

void TicketTrials::attempt(SimNode& client, SimNode& home) {
  std::erase_if(trials_, [](const auto& trial) { return trial->is_over; });
  home::StreamRequest request;
  request.item = people_.pick(people_.shelf(home).media());
  request.credit = 1;
  client.client()->ask(client::PlanStream{home.id(), request},
                       [this, &client](Result<client::Answer> answer) {
                         if (answer) {
                           const auto plan = std::make_shared<client::StreamPlan>(
                               std::move(std::get<client::StreamPlan>(answer.value())));
                           people_.later(Millis{0}, [this, &client, plan] { open(client, *plan); });
                         }
                       });
}

void TicketTrials::open(SimNode& client, const client::StreamPlan& plan) {
  if (!client.up()) {
    return;
  }
  const auto wrong = spoil(seal::peek_ticket(plan.ticket).value(), client, people_);
  trials_.push_back(std::make_unique<Trial>(
      link::DataInitiator(plan.data_key,
                          relay::OpenStream{plan.home, wrong.bytes, plan.sealed_request}),
      "admits " + client.name() + " with a ticket " + wrong.flaw));
  auto& trial = *trials_.back();
  SocketHandlers handlers;
  handlers.connected = [&trial] { trial.socket->send(trial.preface.first_flight()); };
  handlers.bytes = [this, &trial](const Bytes& bytes) { arrived(trial, bytes); };
  handlers.closed = [&trial] { trial.is_over = true; };
  auto& world = people_.world();
  trial.socket.emplace(world.network(), world.engine(), client.host(), plan.data.front(),
                       std::move(handlers));
}

void TicketTrials::arrived(Trial& trial, BytesView bytes) {
  while (!trial.is_over && !bytes.empty()) {
    const auto part = bytes.first(std::min(bytes.size(), trial.preface.wants()));
    bytes = bytes.subspan(part.size());
    auto answer = trial.preface.feed(part);
    if (answer && !trial.preface.done()) {
      trial.socket->send(std::move(answer.value()));
      continue;
    }
    if (answer) {
      people_.scene().violate("P3", "a super-peer", trial.complaint);
    }
    people_.record().count("wrong tickets shown");
    trial.is_over = true;
    trial.socket->close(true);
  }
}

}  // namespace hearth::sim
