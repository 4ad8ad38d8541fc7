#pragma once
// Every Sonos speaker is a renderer, but only the coordinator of a group or stereo pair plays. A
// URI for another member would take that one out of its group.

#include "nodes/home/renderer/control_point.hpp"

#include <string>
#include <vector>

namespace hearth::renderer {

[[nodiscard]] bool may_be_grouped(const Renderer& speaker);

/// The id of the coordinator that a speaker with this TrackURI follows. Empty: it follows none.
[[nodiscard]] std::string coordinator_in(const std::string& track_uri);

/// Replaces each group by its coordinator, named like "Kitchen + Study". The ids, addresses and
/// names of its members become its aliases.
[[nodiscard]] std::vector<Renderer> fold_groups(const std::vector<Renderer>& all);

}  // namespace hearth::renderer
