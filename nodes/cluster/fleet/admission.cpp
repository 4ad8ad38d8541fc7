#include "nodes/cluster/fleet/admission.hpp"

#include "actors/fleet/fleet_machine.hpp"
#include "nodes/cluster/fleet/join_tokens.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/node_list_keeper.hpp"
#include "nodes/common/support/files/file_watch.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <mutex>
#include <sstream>
#include <utility>

namespace hearth::cli {
namespace {

struct OutcomeText {
  const char* name;
  const char* message;
};

/// By `fleet::Outcome`.
constexpr std::array<OutcomeText, 5> outcome_texts{{
    {"added", "a super-peer has joined with a token"},
    {"removed", "a super-peer has left"},
    {"struck", "a super-peer has vanished or proven no token, and is no longer listed"},
    {"permitted", "an edge has joined with a token"},
    {"refused", ""},
}};

constexpr const char* changes_metric = "hearth_fleet_changes_total";
/// The serial, then the id of each member that owes a proof, each on a line.
constexpr const char* owed_proofs_file = "owed_proofs";

/// A damaged file has the serial 0, so that every member is asked.
std::optional<fleet::OwedProofs> load_owed_proofs(const std::filesystem::path& data) {
  if (!is_there(data / owed_proofs_file)) {
    return std::nullopt;
  }
  const auto bytes = read_file(data / owed_proofs_file, limits::node_list_bytes_max);
  std::istringstream lines(bytes ? std::string(bytes.value().begin(), bytes.value().end()) : "");
  fleet::OwedProofs owed;
  lines >> owed.serial;
  for (std::string line; lines >> line;) {
    const auto id = NodeId::parse(line);
    if (!id) {
      return fleet::OwedProofs{};
    }
    owed.members.insert(*id);
  }
  return owed;
}

/// If it fails, the file keeps an earlier state, by which more members owe a proof and not fewer.
void store_owed_proofs(const std::filesystem::path& data, const fleet::OwedProofs& owed) {
  auto text = std::to_string(owed.serial) + "\n";
  for (const auto& id : owed.members) {
    text += to_text(id) + "\n";
  }
  static_cast<void>(write_file(data / owed_proofs_file, text, 0644));
}

bool fails_overload_check(const NodeProcess& process) {
  return std::ranges::any_of(process.checks(), [](const HealthCheck& check) {
    return check.name == "overload" && !check.problems.empty();
  });
}

/// TokenWatch hands changed tokens to the machine. A bad file leaves the last good tokens in force.
class TokenWatch final : public HealthSource {
 public:
  explicit TokenWatch(const TokenSource& source) : source_(source), file_(source.file) {}

  [[nodiscard]] HealthChecks checks() const override {
    const std::lock_guard lock(mutex_);
    return {{"join_tokens", problems_}};
  }

  void publish(Metrics& /*metrics*/) const override {}

  void poll(Instant /*now*/) override {
    if (!file_.changed()) {
      return;
    }
    const auto keys = read_join_tokens(source_);
    if (keys) {
      logs::info("fleet.tokens", "the changed join tokens are in force",
                 {{"count", std::to_string(keys.value().size())}});
      input_.post({keys.value()});
    }
    const std::lock_guard lock(mutex_);
    problems_.assign(keys ? 0 : 1, keys ? "" : keys.error().detail);
  }

  [[nodiscard]] std::function<void(caf::actor)> spawned() { return input_.spawned(); }
  void close() { input_.close(); }

 private:
  TokenSource source_;
  FileWatch file_;
  ActorInput<fleet::AcceptedTokens> input_;
  mutable std::mutex mutex_;
  std::vector<std::string> problems_;
};

void take_news(NodeProcess& process, const fleet::FleetNews& news) {
  if (news.outcome == fleet::Outcome::proofs_changed) {
    return store_owed_proofs(process.data(), news.owed);
  }
  const auto& text = outcome_texts.at(static_cast<std::size_t>(news.outcome));
  if (!news.signed_list.empty()) {
    process.offer_list(news.signed_list);
  }
  if (news.members.empty()) {  // Anybody can cause a refusal, so it is not logged.
    process.metrics().count(changes_metric, {{"change", text.name}});
  }
  for (const auto& member : news.members) {
    process.metrics().count(changes_metric, {{"change", text.name}});
    logs::info(std::string("fleet.") + text.name, text.message, {{"member", to_text(member)}});
  }
}

}  // namespace

Result<std::vector<NodeActor>> admission_actors(NodeProcess& process,
                                                const AdmissionOptions& options) {
  const auto mark = process.data() / takes_tokens_file;
  if (!options.tokens.is_set()) {
    std::error_code ignored;
    std::filesystem::remove(mark, ignored);
    std::filesystem::remove(process.data() / owed_proofs_file, ignored);
    return std::vector<NodeActor>();
  }
  const auto watch = std::make_shared<TokenWatch>(options.tokens);
  HEARTH_TRY_VALUE(keys, read_join_tokens(options.tokens));
  // Without it, as on a full disk, the next signature only makes the members join again.
  static_cast<void>(write_file(mark, std::string_view(), 0644));
  process.watch(watch);
  process.metrics().describe(changes_metric, "Requests and absences of token-joined servers.");
  auto machine = std::make_shared<fleet::FleetMachine>(
      fleet::FleetMachine::Config{process.identity(),
                                  process.roots(),
                                  [&process] { return process.signed_list(); },
                                  {std::move(keys)},
                                  options.strike_after,
                                  load_owed_proofs(process.data()),
                                  [&process] { return fails_overload_check(process); }});
  // The process keeps the watch longer than its actor system, which waits for every handle.
  const auto spawned = [watch](caf::actor actor) {
    actor->attach_functor([watch] { watch->close(); });
    watch->spawned()(std::move(actor));
  };
  return std::vector{node_actor<fleet::FleetMachine>(
      std::move(machine), [&process](const fleet::FleetNews& news) { take_news(process, news); },
      spawned)};
}

}  // namespace hearth::cli
