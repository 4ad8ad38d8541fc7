#pragma once
// The rules by which a node starts with a node list, adopts one and renews one. Real processes and
// the simulator both call them. Pure. Source: docs/operating/founding.md.

#include "messages/seal/node_list.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace hearth::seal {

/// No list is signed for longer, so a list that lasts longer is being read by a wrong clock.
inline constexpr std::chrono::days list_life_max{365};

enum class ListDates : std::uint8_t { current, expired, signed_later };

/// A server starts only with a `current` list. A delegated list is always current, because the
/// directories renew it as soon as they run.
[[nodiscard]] ListDates judge_dates(const NodeList& list, WallTime now);

/// Whether the node `id` may run as `role` under `list`. Only servers have to be listed.
[[nodiscard]] bool admits(const NodeList& list, const NodeId& id, Role role);

/// Whether a list with `serial` must be refused by a node that has used the serial `followed`. The
/// older list could bring back nodes that were struck since.
[[nodiscard]] bool is_rollback(std::uint64_t serial, std::uint64_t followed);

/// Whether `offered` replaces the list of version `known`.
[[nodiscard]] bool supersedes(const NodeList& offered, const NodeListVersion& known);

/// The pause between a cut-off node's downloads of the list, after one of `pause` or none.
[[nodiscard]] Millis next_download_pause(Millis pause);

/// Returns the renewal that `directory` signs once a third of the lease of `list` has passed, or
/// nothing if none is due. `signed_list` is `list` as it was signed.
[[nodiscard]] std::optional<Bytes> renewal_if_due(BytesView signed_list, const NodeList& list,
                                                  const Identity& directory, WallTime now);

}  // namespace hearth::seal
