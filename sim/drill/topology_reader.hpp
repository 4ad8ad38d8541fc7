#pragma once

#include "sim/drill/nodes.hpp"
#include "sim/drill/table_reader.hpp"

#include <cstddef>
#include <string>

namespace hearth::drill {

/// Whether `text` is 1 to `bytes_max` lower-case letters, digits and hyphens.
[[nodiscard]] bool is_name(const std::string& text, std::size_t bytes_max);

/// Reads `[topology]`, or what `[control.topology]` changes of it.
void read_topology(TableReader& reader, Topology& topology);

}  // namespace hearth::drill
