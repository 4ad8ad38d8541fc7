#include "sim/drill/fault_words.hpp"

#include "sim/drill/words.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace hearth::drill {
namespace {

struct FaultPhrase {
  std::string_view fault;
  std::string_view text;  ///< {0} is whom it strikes, and {1} how hard.
};

constexpr std::array<FaultPhrase, std::variant_size_v<FaultAction>> fault_phrases{{
    {KillProcess::name, "{0} died"},
    {RestartProcess::name, "{0} restarted"},
    {UpgradeProcess::name, "{0} restarted for another release"},
    {ResetProcess::name, "the operator reset {0}"},
    {PauseProcess::name, "{0} stood still"},
    {SlowProcess::name, "{0} became {1} times slower"},
    {SleepHome::name, "{0} went to sleep"},
    {KillRegion::name, "the servers of region {0} died"},
    {RestoreRegion::name, "the servers of region {0} came back"},
    {DrainRegion::name, "the operator drained {0}"},
    {DrainNode::name, "the operator drained {0}"},
    {ReplaceNode::name, "the operator replaced {0}"},
    {StrikeNode::name, "the operator struck {0} from the node list"},
    {WrongNodeList::name, "a node list came that was wrong for {0}"},
    {RenewNodeList::name, "the operator renewed the node list"},
    {RecoverQuorum::name, "the operator made one directory the only voter"},
    {RestoreExport::name, "the operator restored the exports"},
    {FailExports::name, "the exports began to fail"},
    {MistypeDomain::name, "{0} restarted with a mistyped domain"},
    {FailDns::name, "name lookups failed for {0}"},
    {PartitionLinks::name, "nothing got through {0}"},
    {DelayLinks::name, "everything took {1} longer {0}"},
    {LoseFrames::name, "{1} of the packets were lost {0}"},
    {DuplicateFrames::name, "{1} of the frames came twice {0}"},
    {ReorderFrames::name, "{1} of the frames came late {0}"},
    {LimitBandwidth::name, "at most {1} Mbit/s got through {0}"},
    {ClogLinks::name, "frames were held up {0}"},
    {FilterMessages::name, "some kinds of message were lost {0}"},
    {HalfOpenLinks::name, "connections broke silently {0}"},
    {RebindNat::name, "the routers of {0} forgot their connections"},
    {TamperSplice::name, "{0} corrupted {1} of the relayed chunks"},
    {LieToHomes::name, "{0} lied to the homes"},
    {PowerLoss::name, "{0} lost power"},
    {WipeDisk::name, "the disks of {0} were lost"},
    {RotBits::name, "bits flipped on the disks of {0}"},
    {FillDisk::name, "the disks of {0} filled up"},
    {FailDisk::name, "{1} of the operations failed on the disks of {0}"},
    {StallDisk::name, "the disks of {0} stalled"},
    {OffsetClock::name, "the clocks of {0} were set {1}"},
    {DriftClock::name, "the clocks of {0} drifted"},
    {StepClock::name, "the clocks of {0} jumped {1}"},
    {LeapInTime::name, "time leapt by {1}"},
    {FailStore::name, "the object store failed"},
    {DamageStore::name, "objects in the store were damaged"},
    {FailAuthorities::name, "certificate authorities stopped answering"},
    {ReconnectHerd::name, "{0} reconnected at once"},
    {LoadSurge::name, "the load of {0} rose {1} times"},
    {HotItem::name, "many clients opened one album"},
    {PoisonEvent::name, "{0} got a record that cannot be applied"},
    {HealAll::name, "all faults were ended"},
}};
static_assert(!fault_phrases.back().fault.empty(), "every fault needs a phrase");

std::string nodes_words(const NodeChoice& choice, const std::vector<std::string>& victims) {
  if (!victims.empty()) {
    return some_of(victims);
  }
  if (choice.leads) {
    return "the leading directory";
  }
  auto role = choice.role ? fmt::format("{}s", name_of(*choice.role)) : "nodes";
  role = choice.role == Role::directory ? "directories" : role;
  const auto whom = !choice.names.empty()   ? some_of(choice.names)
                    : choice.region.empty() ? "all " + role
                                            : fmt::format("the {} of {}", role, choice.region);
  if (choice.count > 0) {
    return fmt::format("{} of {}", choice.count, whom);
  }
  return choice.percent > 0 ? fmt::format("{} % of {}", choice.percent, whom) : whom;
}

std::string links_words(const LinkChoice& links, const std::vector<std::string>& victims) {
  const std::string backbone = links.backbone ? "on the servers' backbone " : "";
  if (links.from.empty()) {
    return links.backbone ? backbone + "between the regions" : "on all links";
  }
  // The victims of two draws cannot be told apart.
  const auto from = nodes_words(links.from, draws(links.to) ? std::vector<std::string>{} : victims);
  if (links.to.empty()) {
    return backbone + (links.one_way ? "from " : "to or from ") + from;
  }
  const auto to = nodes_words(links.to, {});
  return backbone + (links.one_way ? fmt::format("from {} to {}", from, to)
                                   : fmt::format("between {} and {}", from, to));
}

template <class Action>
std::string whom_words(const Action& fault, const std::vector<std::string>& victims) {
  if constexpr (requires { fault.nodes; }) {
    return nodes_words(fault.nodes, victims);
  } else if constexpr (requires { fault.homes; }) {
    return nodes_words(fault.homes, victims);
  } else if constexpr (requires { fault.links; }) {
    return links_words(fault.links, victims);
  } else if constexpr (requires { fault.region; }) {
    return fault.region;
  }
  return {};
}

template <class Action>
std::string strength_words(const Action& fault) {
  if constexpr (requires { fault.factor; }) {
    return number_text(fault.factor);
  } else if constexpr (requires { fault.rate_mbit; }) {
    return number_text(fault.rate_mbit);
  } else if constexpr (requires { fault.ratio; }) {
    return value_text(ProbeUnit::ratio, fault.ratio);
  } else if constexpr (requires { fault.add; }) {
    return spoken(fault.add);
  } else if constexpr (requires { fault.by; }) {
    const auto* const direction = fault.by < Millis{0} ? " back" : " ahead";
    return spoken(std::chrono::abs(fault.by)) + (requires { fault.nodes; } ? direction : "");
  }
  return {};
}

}  // namespace

std::string fault_words(const FaultAction& action, const std::vector<std::string>& victims) {
  const auto text = std::ranges::find(fault_phrases, name_of(action), &FaultPhrase::fault)->text;
  return std::visit(
      [&](const auto& fault) {
        return fmt::format(fmt::runtime(text), whom_words(fault, victims), strength_words(fault));
      },
      action);
}

}  // namespace hearth::drill
