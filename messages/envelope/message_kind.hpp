#pragma once

#include <cstdint>
#include <string_view>

namespace hearth {

/// What an envelope's body is. Each message states its own number as `kind`, so that a new one
/// does not change this header. Zero is none. Numbers are for ever: see
/// docs/dev/formats/envelope.md.
enum class MessageKind : std::uint16_t {};

/// Stable name of `kind`, empty for a number that is not one of ours. It is generated from the
/// message's name in its schema.
[[nodiscard]] std::string_view name_of(MessageKind kind);

}  // namespace hearth
