// Accounts by the million for a directory, which bench/accounts_bench.py starts and measures.
//
//   accounts_bench fill DATA ACCOUNTS     DATA: folder of a new directory, the only founder;
//                                         prints how many MB of rows it has then
//   accounts_bench ask DATA NODE_LIST CLUSTER ACCOUNTS ASKED
//                                         DATA: folder of another directory, in whose name homes
//                                         ask; prints "ready", waits for a line on stdin, prints
//                                         "serves" when every group has answered, and "asked" when
//                                         ASKED accounts have been asked for

#include "actors/directory/group_order.hpp"
#include "nodes/cluster/admin/stopped_directory.hpp"
#include "nodes/common/process/actor_system.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"

#include "bench/accounts_bench_fill.hpp"
#include "bench/directory_bench_links.hpp"
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <fmt/format.h>
#include <iostream>
#include <iterator>
#include <string>
#include <vector>

namespace hearth::bench {
namespace {

constexpr std::uint64_t households_a_turn = 4000;
constexpr std::uint64_t replicated_most = 100'000;  ///< Logs are trimmed before they have them.
constexpr std::ptrdiff_t asked_first = 300;         ///< Enough to meet every group.
constexpr std::size_t in_flight = 64;
constexpr std::chrono::minutes patience{10};

template <class Value>
Value must(Result<Value> value) {
  if (!value) {
    std::fprintf(stderr, "accounts_bench: %s\n", value.error().detail.c_str());
    std::exit(1);
  }
  if constexpr (!std::is_void_v<Value>) {
    return std::move(value.value());
  }
}

void say(const std::string& line) {
  fmt::print("{}\n", line);
  std::fflush(stdout);
}

// ---- filling ----

std::size_t bytes_of_rows(const storage::EventLog& log, std::uint32_t groups) {
  std::size_t bytes = 0;
  for (std::uint32_t group = 0; group < groups; ++group) {
    must(log.rows(replication::rows_stream(GroupId{group}, 0), {},
                  [&bytes](std::string_view key, BytesView value) {
                    bytes += key.size() + value.size();
                    return Result<void>();
                  }));
  }
  return bytes;
}

void fill(const std::string& data, std::uint64_t count) {
  const auto folder = must(cli::StoppedDirectory::open(data));
  const auto groups = Cluster{}.groups;
  FilledDirectory directory(groups, folder->log(),
                            [&folder](auto appends) { return folder->write(std::move(appends)); });
  const auto add = [&directory](std::uint64_t first, std::uint64_t last) {
    for (auto number = first; number < last; ++number) {
      must(directory.add(Household(number)));
      if (number % households_a_turn == 0) {
        must(directory.end_turn());
      }
    }
  };
  const auto replicated = std::min(count, replicated_most);
  add(0, count - replicated);
  must(directory.replicate(folder->id()));
  add(count - replicated, count);
  while (must(directory.end_turn())) {
  }
  say(fmt::format("{:.1f}", static_cast<double>(bytes_of_rows(folder->log(), groups)) / 1e6));
}

// ---- asking ----

/// Of the household's home, as a directory that is no member hands it on.
template <class Message>
Envelope ask_for(const Household& household, const NodeId& from, const NodeId& to,
                 const Message& message) {
  Header header;
  header.from = {household.home(), "home"};
  header.to = {from, directory::front_name};
  const auto inner = pack(header, message);
  const auto map = directory::founding_map(Cluster{}.groups);
  directory::Forwarded order;
  order.origin = household.home();
  order.role = Role::home;
  order.envelope = Bytes(inner.bytes().begin(), inner.bytes().end());
  order.account = household.account();
  order.bucket = directory::bucket_of(order.account.view());
  order.group = map.group_of(order.bucket);
  order.map = map.version;
  return directory::pack_order(from, to, order);
}

/// Of each household a certificate, by the account's group, and where its homes are, by the front.
Load load_of(const std::vector<Household>& households, const BenchLink& link) {
  Load load;
  load.in_flight = in_flight;
  load.end = std::chrono::steady_clock::now() + patience;
  for (const auto& household : households) {
    const auto& from = link.device();
    const auto& to = link.directory();
    load.requests.push_back(ask_for(household, from, to, directory::RegisterHome{}));
    load.requests.push_back(ask_for(household, from, to, directory::ListHomes{}));
  }
  return load;
}

void ask(const std::string& data, const std::string& node_list, const std::string& cluster,
         std::uint64_t accounts, std::uint64_t count) {
  const auto identity = must(must(DataFolder::open_existing(data, "directory"))->identity());
  const auto trusted = must(load_cluster(cluster));
  const auto nodes = must(load_node_list(node_list, trusted)).list;
  std::vector<Household> households;
  for (std::uint64_t i = 0; i < count; ++i) {
    households.emplace_back(i * (accounts / count));  // all over them, each once
  }
  cli::SystemConfig config;
  caf::actor_system system(config);
  say("ready");
  std::string line;
  std::getline(std::cin, line);
  BenchLink link(system, identity, trusted.founders.front(), nodes);
  const auto see_through = [&link](const std::vector<Household>& some) {
    const auto outcome = link.begin(load_of(some, link)).get();
    if (outcome.failed || outcome.granted.size() < 2 * some.size()) {
      must(Result<void>(outcome.failed.value_or(Error{ErrorCode::timed_out, "no answers"})));
    }
  };
  see_through(
      {households.begin(), households.begin() + std::min(asked_first, std::ssize(households))});
  say("serves");
  see_through(households);
  say("asked");
}

int run(const std::vector<std::string>& words) {
  if (words.size() == 3 && words[0] == "fill") {
    fill(words[1], std::stoull(words[2]));
  } else if (words.size() == 6 && words[0] == "ask") {
    ask(words[1], words[2], words[3], std::stoull(words[4]), std::stoull(words[5]));
  } else {
    return 2;
  }
  return 0;
}

}  // namespace
}  // namespace hearth::bench

int main(int count, char** words) {
  return hearth::bench::run({words + 1, words + count});
}
