#pragma once
// A node list as people and programs read it.

#include "actors/health/node_list_expiry.hpp"
#include "messages/seal/node_list.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace hearth::cli::trust {

using hearth::wants_renewal;

[[nodiscard]] std::string node_list_table(std::string_view cluster, const seal::NodeList& list,
                                          WallTime now);
[[nodiscard]] std::string node_list_json(std::string_view cluster, const seal::NodeList& list,
                                         WallTime now);

[[nodiscard]] std::string node_json(const seal::ListedNode& node);

/// "super-peer eu 5be0b1f4"
[[nodiscard]] std::string short_text(const seal::ListedNode& node);

}  // namespace hearth::cli::trust
