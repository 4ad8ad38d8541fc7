#pragma once

#include "messages/edge/edge_messages.hpp"

#include <string_view>

namespace hearth::cli {

/// A cause and a remedy that continue the name of an edge. Empty if there is nothing to say.
[[nodiscard]] inline std::string_view trouble_text(edge::Trouble trouble) {
  switch (trouble) {
    case edge::Trouble::crowded:
      return "is near its limit on connections: add another edge, or give it more memory and "
             "descriptors";
    case edge::Trouble::late:
      return "hears late from most servers: look at its network and its processor";
    case edge::Trouble::no_directory:
      return "gets no answer from any directory: check its way to their ports";
    case edge::Trouble::few_super_peers:
      return "cannot use most super-peers: check its way to their control and data ports";
    default: return {};
  }
}

}  // namespace hearth::cli
