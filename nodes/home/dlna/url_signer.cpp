#include "nodes/home/dlna/url_signer.hpp"

#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <fmt/format.h>

namespace hearth::dlna {

UrlSigner::UrlSigner(std::string_view secret)
    : key_(secret.empty()
               ? seal::random_secret()
               : seal::SecretKey(seal::digest_as<seal::Mac>(
                                     text_bytes(fmt::format("hearth dlna urls {}", secret)))
                                     .bytes)) {}

/// BLAKE2b has no length extension, so a key prefix makes it a MAC. A page needs hundreds of them,
/// and this takes one compression where HMAC takes four.
UrlSigner::Tag UrlSigner::sign(std::string_view text) const {
  std::string keyed(key_.bytes().begin(), key_.bytes().end());
  keyed += text;
  return seal::digest_as<Tag>(text_bytes(keyed));
}

std::string UrlSigner::path(const MediaAddress& address, std::string_view extension) const {
  const auto form = static_cast<char>(address.variant.form);
  const auto rest = concatenate(address.home, "/", to_text(address.item), "/", address.profile, "/",
                                std::string_view(&form, 1), std::to_string(address.variant.number),
                                ".", extension);
  return concatenate("/m/", to_hex(sign(rest).view().first(10)), "/", rest);
}

std::optional<MediaAddress> UrlSigner::verify(std::string_view path) const {
  const auto parts = split(path, '/');
  const auto file = split(parts.back(), '.');
  if (parts.size() != 7 || file.front().empty()) {
    return std::nullopt;
  }
  MediaAddress address{
      std::string(parts[3]),
      ItemId::parse(parts[4]).value_or(ItemId{}),
      std::string(parts[5]),
      {static_cast<Form>(file.front().front()), parse_number(file.front().substr(1)).value_or(0)}};
  if (!seal::equal_in_constant_time(text_bytes(path),
                                    text_bytes(this->path(address, file.back())))) {
    return std::nullopt;
  }
  return address;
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
