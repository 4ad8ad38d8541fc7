#include "nodes/home/dlna/url_signer.hpp"

#include "messages/base/text.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <span>

namespace hearth::dlna {

namespace {

constexpr std::size_t signature_bytes = 10;
/// "/m/", the signature in hexadecimal, and a slash.
constexpr std::size_t signed_text_offset = 4 + 2 * signature_bytes;

/// Such as "m39000-a1-s2" or "s0-t39000".
std::string variant_text(const Variant& variant) {
  auto text = static_cast<char>(variant.form) + std::to_string(variant.number);
  if (variant.subtitle_start_ms != 0) {
    append_texts(text, "-t", std::to_string(variant.subtitle_start_ms));
  }
  if (variant.sound) {
    append_texts(text, "-a", std::to_string(*variant.sound));
  }
  if (variant.subtitle) {
    append_texts(text, "-s", std::to_string(*variant.subtitle));
  }
  if (variant.wants_forced_only) {
    text += "-o";
  }
  return text;
}

/// Precondition: `variant_text` made `text`.
Variant parse_variant(std::string_view text) {
  const auto parts = split(text, '-');
  Variant variant{static_cast<Form>(text.front()), parse_number(parts[0].substr(1)).value_or(0)};
  for (const auto part : std::span(parts).subspan(1)) {
    const auto number = parse_number(part.substr(1)).value_or(0);
    switch (part.front()) {
      case 't': variant.subtitle_start_ms = number; break;
      case 'a': variant.sound = static_cast<std::uint32_t>(number); break;
      case 's': variant.subtitle = static_cast<std::uint32_t>(number); break;
      default: variant.wants_forced_only = true;
    }
  }
  return variant;
}

}  // namespace

UrlSigner::UrlSigner(std::string_view secret)
    : key_(secret.empty()
               ? seal::random_secret()
               : seal::SecretKey(seal::digest_as<seal::Mac>(
                                     text_bytes(fmt::format("hearth dlna urls {}", secret)))
                                     .bytes)) {}

/// BLAKE2b has no length extension, so a key prefix makes it a MAC. A page needs hundreds of them,
/// and this takes one compression where HMAC takes four.
UrlSigner::Tag UrlSigner::sign(std::string_view text) const {
  fmt::basic_memory_buffer<char, 256> keyed;
  keyed.resize(key_.bytes().size());
  std::copy(key_.bytes().begin(), key_.bytes().end(), keyed.data());
  append_texts(keyed, text);
  return seal::digest_as<Tag>(text_bytes({keyed.data(), keyed.size()}));
}

std::string UrlSigner::path(const MediaAddress& address, std::string_view extension,
                            std::string_view label) const {
  const auto rest =
      concatenate(address.home, "/", to_text(address.item), "/", address.profile, "/",
                  variant_text(address.variant), label.empty() ? "" : "/", label, ".", extension);
  return concatenate("/m/", to_hex(sign(rest).view().first(signature_bytes)), "/", rest);
}

std::optional<MediaAddress> UrlSigner::verify(std::string_view path) const {
  const auto parts = split(path, '/');
  if (parts.size() < 7 || path.size() < signed_text_offset) {
    return std::nullopt;
  }
  const auto tag = sign(path.substr(signed_text_offset));
  const auto start = concatenate("/m/", to_hex(tag.view().first(signature_bytes)), "/");
  if (!seal::equal_in_constant_time(text_bytes(path.substr(0, signed_text_offset)),
                                    text_bytes(start))) {
    return std::nullopt;
  }
  return MediaAddress{std::string(parts[3]), ItemId::parse(parts[4]).value_or(ItemId{}),
                      std::string(parts[5]), parse_variant(split(parts[6], '.').front())};
}

std::string UrlSigner::short_code(const NodeId& home, const ItemId& item) const {
  constexpr std::string_view alphabet = "23456789abcdefghijkmnpqrstuvwxyz";
  const auto tag = sign(to_text(home) + to_text(item));
  std::string code;
  for (const auto byte : tag.view().first(8)) {
    code += alphabet[byte % alphabet.size()];
  }
  return code;
}

}  // namespace hearth::dlna
