#include "sim/world/engine.hpp"
#include "sim/world/sim_socket.hpp"

#include <gtest/gtest.h>

#include <set>

namespace hearth::sim {
namespace {

TEST(AcceptQueue, LetsABusyHostAcceptNoFasterThanItWorksAndLosesNoBytes) {
  Engine engine(Random(1));
  Network network(engine, Random(2));
  const auto server = network.add_host("server", "eu", false);
  const auto client = network.add_host("client", "eu", false);
  network.set_service(server, {.accept = Millis{1}});
  const auto alive = std::make_shared<int>();
  std::set<SocketId> accepted;
  std::size_t hellos = 0;
  network.listen(server, 1, task_sink(network, engine, alive, [&](const SocketEvent& event) {
                   if (event.kind == SocketEvent::Kind::accepted) {
                     accepted.insert(event.socket);
                   } else if (event.kind == SocketEvent::Kind::bytes) {
                     hellos += accepted.count(event.socket);
                   }
                 }));
  const auto ignore = task_sink(network, engine, alive, [](const SocketEvent&) {});
  for (int i = 0; i < 1000; ++i) {
    network.send(network.dial(client, {"server", 1}, ignore), {42});
  }
  const auto run_for = [&engine](Millis time) {
    for (const auto end = engine.now() + time; engine.step(end);) {
    }
  };
  run_for(Millis{500});
  EXPECT_NEAR(static_cast<double>(accepted.size()), 500, 64);  // The calls of one turn.
  run_for(Millis{600});
  EXPECT_EQ(hellos, 1000U);
}

TEST(AcceptQueue, IsSilentWhenFullAndKeepsTheBytesOfCallersThatHaveGone) {
  Engine engine(Random(1));
  Network network(engine, Random(2));
  const auto server = network.add_host("server", "eu", false);
  const auto client = network.add_host("client", "eu", false);
  network.processor_of(server).charge(Millis{500}, engine.now());
  const auto alive = std::make_shared<int>();
  std::size_t hellos = 0;
  std::size_t longest_wait_ms = 0;
  network.listen(server, 1, task_sink(network, engine, alive, [&](const SocketEvent& event) {
                   hellos += event.kind == SocketEvent::Kind::bytes ? 1 : 0;
                   if (event.kind == SocketEvent::Kind::accepted) {
                     longest_wait_ms = std::max(longest_wait_ms, event.count);
                   }
                 }));
  std::size_t refusals = 0;
  const auto count_refusal = task_sink(network, engine, alive, [&](const SocketEvent& event) {
    refusals += event.kind == SocketEvent::Kind::closed ? 1 : 0;
  });
  const auto call = [&] {
    const auto socket = network.dial(client, {"server", 1}, count_refusal);
    network.send(socket, {42});
    return socket;
  };
  const auto run_for = [&engine](Millis time) {
    for (const auto end = engine.now() + time; engine.step(end);) {
    }
  };
  const auto impatient = call();
  run_for(Millis{100});
  network.close(impatient, true);
  for (int i = 0; i < 4100; ++i) {
    call();
  }
  run_for(Millis{800});
  EXPECT_EQ(hellos, 4096U);
  EXPECT_GT(longest_wait_ms, 400U);
  run_for(Millis{500});
  EXPECT_EQ(hellos, 4101U) << "those that found it full call again after a second";
  EXPECT_EQ(refusals, 0U);
}

TEST(AcceptQueue, DoesNotGiveACallToTheListenerOfAProcessThatHasDied) {
  Engine engine(Random(1));
  Network network(engine, Random(2));
  const auto server = network.add_host("server", "eu", false);
  const auto client = network.add_host("client", "eu", false);
  const auto listen = [&](const std::shared_ptr<int>& life) {
    network.listen(server, 1, task_sink(network, engine, life, [](const SocketEvent&) {}));
  };
  listen(std::make_shared<int>());
  bool is_refused = false;
  SocketHandlers handlers;
  handlers.closed = [&is_refused] { is_refused = true; };
  const SimSocket socket(network, engine, client, {"server", 1}, handlers);
  network.process_died(server);
  const auto next_life = std::make_shared<int>();
  listen(next_life);
  for (const auto end = engine.now() + Millis{500}; engine.step(end);) {
  }
  EXPECT_TRUE(is_refused);
}

}  // namespace
}  // namespace hearth::sim
