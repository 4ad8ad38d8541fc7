#include "actors/library/names/stable_hash.hpp"

namespace hearth::home {

std::uint64_t stable_hash(std::string_view text, std::uint64_t seed) {
  constexpr std::uint64_t prime = 0x100000001b3;
  std::uint64_t hash = 0xcbf29ce484222325;
  for (unsigned shift = 0; shift < 64; shift += 8) {
    hash = (hash ^ ((seed >> shift) & 0xffU)) * prime;
  }
  for (const char byte : text) {
    hash = (hash ^ static_cast<unsigned char>(byte)) * prime;
  }
  return hash;
}

std::uint64_t stable_hash(std::uint64_t first, std::int64_t second) {
  return stable_hash("", stable_hash("", first) ^ static_cast<std::uint64_t>(second));
}

}  // namespace hearth::home
