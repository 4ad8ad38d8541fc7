#include "nodes/drills/live/account_prober.hpp"

#include "actors/client/account_decision.hpp"
#include "actors/client/manager_machine.hpp"
#include "actors/runtime/placement.hpp"
#include "actors/runtime/wiring.hpp"
#include "messages/base/user_folders.hpp"
#include "messages/directory/group_map.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/link/tcp_link.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/actor_system.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/support/config/invitation.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::cli {

namespace {

using client::ManagerMachine;
using directory::DeviceKind;
using Kind = AccountLine::Kind;

std::vector<std::string> regions_of(const seal::NodeList& nodes) {
  std::vector<std::string> regions;
  for (const auto& node : nodes.nodes) {
    if (node.role == Role::directory &&
        std::find(regions.begin(), regions.end(), node.region) == regions.end()) {
      regions.push_back(node.region);
    }
  }
  return regions;
}

/// An account that is to be, and the device that will be its first manager.
struct Draft {
  seal::Identity owner;
  client::CreateAccount wish;
};

Draft draw_account(const std::optional<seal::SignUpSecret>& secret) {
  Draft draft{seal::Identity::generate(), {}};
  draft.wish.name = "drill " + to_text(draft.owner.id).substr(0, 16);
  draft.wish.recovery = seal::Identity::generate().keys.signing;
  draft.wish.device = {draft.owner.keys, DeviceKind::manager, "0"};
  if (secret) {
    draft.wish.sign_up_proof = seal::prove_sign_up(*secret, draft.owner.id);
  }
  return draft;
}

/// Nothing where anybody may sign up. `AccountWatch` sets the variable.
Result<std::optional<seal::SignUpSecret>> sign_up_secret(const seal::NodeList& nodes) {
  if (nodes.sign_up_key.is_zero()) {
    return std::optional<seal::SignUpSecret>{};
  }
  const auto invitation = parse_invitation(process_variable("HEARTH_DRILL_INVITATION"));
  if (!invitation) {
    return Error{ErrorCode::not_allowed,
                 "the drill's accounts need an invitation: start the test account's gateway once "
                 "with --join, and name its data folder as `data` in the inventory"};
  }
  return std::optional(invitation.value().secret);
}

/// An account's id is the hash of its first event, which the manager will sign just so.
GroupId group_of(const Draft& draft, const directory::GroupMap& map) {
  const auto decision = client::decide(draft.wish, chain::ChainFollower(), draft.owner);
  const auto hash = directory::hash_of(std::get<directory::AppendEvent>(decision).event);
  return map.group_of(directory::bucket_of(hash.view()));
}

/// Names are numbers.
std::uint64_t number_in(const std::string& name) {
  std::uint64_t number = 0;
  std::from_chars(name.data(), name.data() + name.size(), number);
  return number;
}

struct Manager {
  seal::Identity identity;
  ActorInput<client::AccountCommand> input;
  caf::actor root;
};

/// The first manager made it, and is the device that gets other names.
struct Account {
  std::vector<std::unique_ptr<Manager>> managers;
};

/// What waits for its answer. `kept`: for all events of the account; nothing: it is opened or
/// closed.
struct Waiting {
  std::optional<Kind> kind;
  std::size_t account = 0;
  std::uint64_t name = 0;
};

}  // namespace

struct AccountProber::State {
  State(const seal::NodeList& listed, std::uint32_t group_count, Tell told)
      : nodes(listed), regions(regions_of(listed)), groups(group_count), tell(std::move(told)) {}

  SystemClock clock;
  SystemConfig config;
  caf::actor_system system{config};
  const seal::NodeList nodes;
  const std::vector<std::string> regions;
  const std::uint32_t groups;
  const Tell tell;
  std::vector<Account> accounts;
  std::uint64_t name_last = 0;

  std::mutex mutex;  // for what follows, and for `tell`
  std::condition_variable answered;
  std::map<std::uint64_t, Waiting> waiting;  // by command
  std::uint64_t command_last = 0;
  std::optional<Error> refused;  // the first, of those that open accounts

  std::unique_ptr<Manager> spawn(const seal::Identity& identity, const std::string& region);
  void add(const Draft& draft);
  Manager& begin_anew(Account& account);
  void send(const Waiting& command, Manager& manager, client::Wish wish);
  void take(const client::AccountAnswer& answer);
  void tell_answer(std::uint64_t id, const Waiting& command,
                   const Result<client::AccountReply>& answer) const;
  void tell_events(std::size_t account, const client::EventsListed& listed) const;
  template <class Done>
  bool wait(Instant deadline, const Done& done);
};

std::unique_ptr<Manager> AccountProber::State::spawn(const seal::Identity& identity,
                                                     const std::string& region) {
  auto manager = std::make_unique<Manager>();
  manager->identity = identity;
  TcpLinkOptions tcp;
  tcp.link.self = {identity, Role::client, {}};
  tcp.link.nodes = nodes;
  tcp.link.seed = seal::random_u64();
  tcp.wall = &clock;
  NodePorts ports;
  ports.link = tcp_link_maker(std::move(tcp));
  ports.failed = [](const Error&) {};  // its commands are without answer then
  auto machine = std::make_shared<ManagerMachine>(
      identity,
      choose_nodes(nodes, Role::directory, region, identity.id, ManagerMachine::directories_asked));
  manager->root = spawn_node(
      system, std::move(ports),
      {node_actor<ManagerMachine>(
          std::move(machine), [this](const client::AccountAnswer& answer) { take(answer); },
          manager->input.spawned())});
  return manager;
}

void AccountProber::State::add(const Draft& draft) {
  const auto number = accounts.size();
  auto& managers = accounts.emplace_back().managers;
  for (const auto& region : regions) {
    const bool is_first = managers.empty();
    const auto identity = is_first ? draft.owner : seal::Identity::generate();
    managers.push_back(spawn(identity, region));
    const directory::Device device{identity.keys, DeviceKind::manager, region};
    send({std::nullopt, number, 0}, *managers.front(),
         is_first ? client::Wish(draft.wish) : client::Wish(client::EnrolDevice{device}));
  }
}

/// The first manager without its memory: who has verified an event takes no chain that lacks it,
/// so that nobody would ever hear which events the directories have lost.
Manager& AccountProber::State::begin_anew(Account& account) {
  const auto& first = *account.managers.front();
  caf::anon_send_exit(first.root, caf::exit_reason::user_shutdown);
  return *account.managers.emplace_back(spawn(first.identity, regions.front()));
}

void AccountProber::State::send(const Waiting& command, Manager& manager, client::Wish wish) {
  std::uint64_t id = 0;
  {
    const std::lock_guard lock(mutex);
    id = ++command_last;
    waiting.emplace(id, command);
    if (command.kind && command.kind != Kind::kept) {
      tell({*command.kind, id, command.account, 0, command.name, steady_now()});
    }
  }
  manager.input.post({id, std::move(wish)});
}

/// On the managers' threads.
void AccountProber::State::take(const client::AccountAnswer& answer) {
  const std::lock_guard lock(mutex);
  const auto found = waiting.extract(answer.id);
  if (!found) {
    return;
  }
  const auto& command = found.mapped();
  if (!command.kind) {
    refused = answer.answer || refused ? refused : std::optional(answer.answer.error());
  } else if (command.kind != Kind::kept) {
    tell_answer(answer.id, command, answer.answer);
  } else if (answer.answer) {
    tell_events(command.account, std::get<client::EventsListed>(answer.answer.value()));
  }
  answered.notify_all();
}

void AccountProber::State::tell_answer(std::uint64_t id, const Waiting& command,
                                       const Result<client::AccountReply>& answer) const {
  AccountLine line{Kind::failed, id, command.account, 0, command.name, steady_now()};
  if (!answer) {
    return tell(line);
  }
  line.kind = Kind::answered;
  if (const auto* appended = std::get_if<directory::EventAppended>(&answer.value())) {
    line.length = appended->number - regions.size();
  } else {
    const auto& listed = std::get<client::DevicesListed>(answer.value());
    const auto& owner = accounts[command.account].managers.front()->identity;
    line.length = listed.sequence - regions.size();
    for (const auto& device : listed.devices) {
      line.name = device.keys == owner.keys ? number_in(device.name) : line.name;
    }
  }
  tell(line);
}

void AccountProber::State::tell_events(std::size_t account,
                                       const client::EventsListed& listed) const {
  for (const auto& recorded : listed.events) {
    const auto read = directory::read_event(recorded.event);
    const auto* renamed =
        read ? std::get_if<directory::DeviceRenamed>(&read.value().event.action) : nullptr;
    if (renamed != nullptr) {
      tell({Kind::kept, 0, account, read.value().event.number - regions.size(),
            number_in(renamed->name), steady_now()});
    }
  }
  tell({Kind::whole, 0, account, listed.events.size() - regions.size(), 0, steady_now()});
}

/// False: it was not done by then.
template <class Done>
bool AccountProber::State::wait(Instant deadline, const Done& done) {
  std::unique_lock lock(mutex);
  return answered.wait_until(lock, deadline, done);
}

AccountProber::AccountProber(const seal::NodeList& nodes, std::uint32_t groups, Tell tell)
    : state_(std::make_unique<State>(nodes, groups, std::move(tell))) {}

AccountProber::~AccountProber() {
  for (const auto& account : state_->accounts) {
    for (const auto& manager : account.managers) {
      caf::anon_send_exit(manager->root, caf::exit_reason::user_shutdown);
    }
  }
  // Also those below the roots, which end after them: what they tell goes to the state.
  state_->system.await_all_actors_done();
}

Result<void> AccountProber::open(Millis budget) {
  const auto deadline = steady_now() + budget;
  const auto map = directory::founding_map(state_->groups);
  const auto secret = sign_up_secret(state_->nodes);
  if (!secret) {
    return secret.error();
  }
  std::set<GroupId> covered;
  while (covered.size() < std::min<std::size_t>(state_->groups, accounts_max)) {
    if (const auto draft = draw_account(secret.value());
        covered.insert(group_of(draft, map)).second) {
      state_->add(draft);
    }
  }
  const bool came = state_->wait(
      deadline, [this] { return state_->waiting.empty() || state_->refused.has_value(); });
  if (!came) {
    return Error{ErrorCode::timed_out, "the directories did not make the accounts of the drill"};
  }
  return state_->refused ? Result<void>(*state_->refused) : Result<void>();
}

/// As in the simulator, three commands in four are changes, and one manager makes all changes of an
/// account. Any manager reads, so that a stale answer in another region shows.
void AccountProber::ask() {
  const auto account = seal::random_u64() % state_->accounts.size();
  const auto& managers = state_->accounts[account].managers;
  const bool reads = seal::random_u64() % 4 == 0;
  auto& manager = *managers[(reads ? seal::random_u64() : account) % managers.size()];
  if (reads) {
    return state_->send({Kind::reads, account, 0}, manager, client::ListDevices{});
  }
  const auto name = ++state_->name_last;
  state_->send({Kind::renames, account, name}, manager,
               client::RenameDevice{managers.front()->identity.id, std::to_string(name)});
}

Result<void> AccountProber::read_all(Millis budget) {
  const auto deadline = steady_now() + budget;
  const auto all_are_answered = [this] { return state_->waiting.empty(); };
  if (!state_->wait(deadline - budget / 2, all_are_answered)) {
    // What is acknowledged from now on may come after the account was read: it would seem lost.
    const std::lock_guard lock(state_->mutex);
    state_->waiting.clear();
  }
  for (std::size_t account = 0; account < state_->accounts.size(); ++account) {
    state_->send({Kind::kept, account, 0}, state_->begin_anew(state_->accounts[account]),
                 client::ListEvents{});
  }
  if (!state_->wait(deadline, all_are_answered)) {
    return Error{ErrorCode::timed_out, "the directories did not tell what they have kept"};
  }
  // A cluster in real use should not collect them. One that stays open harms no measurement.
  for (std::size_t account = 0; account < state_->accounts.size(); ++account) {
    state_->send({std::nullopt, account, 0}, *state_->accounts[account].managers.back(),
                 client::CloseAccount{});
  }
  state_->wait(deadline, all_are_answered);
  return {};
}

}  // namespace hearth::cli
