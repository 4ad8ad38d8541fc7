#pragma once

#include "messages/seal/identity.hpp"
#include "nodes/home/dlna/resource.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::dlna {

/// What a media URL names.
struct MediaAddress {
  std::string home = {};  ///< From `home_tag`.
  ItemId item = {};
  std::string profile = {};
  Variant variant = {};
};

/// UrlSigner makes and checks the paths /m/SIGNATURE/HOME/ITEM/PROFILE/VARIANT[/LABEL].EXTENSION. A
/// path names its profile, because the player in a TV rarely identifies itself as the browser did.
class UrlSigner {
 public:
  /// An empty `secret` gives a random key.
  explicit UrlSigner(std::string_view secret);

  [[nodiscard]] std::string path(const MediaAddress& address, std::string_view extension,
                                 std::string_view label = {}) const;
  /// Nothing unless the path was made with this key.
  [[nodiscard]] std::optional<MediaAddress> verify(std::string_view path) const;

  /// Eight letters and digits that are hard to confuse.
  [[nodiscard]] std::string short_code(const NodeId& home, const ItemId& item) const;

 private:
  using Tag = FixedBytes<struct UrlTag, 16>;
  [[nodiscard]] Tag sign(std::string_view text) const;

  seal::SecretKey key_;
};

}  // namespace hearth::dlna
