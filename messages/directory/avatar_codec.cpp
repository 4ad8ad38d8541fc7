#include "messages/directory/avatar_messages.hpp"
#include "messages/envelope/wire_codec.hpp"
#include "messages/schema/avatar.capnp.h"

namespace hearth {

using namespace directory;  // NOLINT(google-build-using-namespace): specialisations live here.

template <>
struct Codec<PutAvatar> {
  using Wire = wire::PutAvatar;
  static void write(Wire::Builder to, const PutAvatar& from) { to.setImage(data_of(from.image)); }
  static PutAvatar read(Wire::Reader from, FieldReader& in) {
    return {in.bytes(from.getImage(), avatar_bytes_max, "image")};
  }
};

template <>
struct Codec<AvatarStored> {
  using Wire = wire::AvatarStored;
  static void write(Wire::Builder to, const AvatarStored& from) { to.setId(data_of(from.id)); }
  static AvatarStored read(Wire::Reader from, FieldReader& in) {
    return {in.id<BlobId>(from.getId(), "id")};
  }
};

template <>
struct Codec<FetchAvatar> {
  using Wire = wire::FetchAvatar;
  static void write(Wire::Builder to, const FetchAvatar& from) {
    if (!from.account.is_zero()) {
      to.setAccount(data_of(from.account));
    }
    if (!from.id.is_zero()) {
      to.setId(data_of(from.id));
    }
  }
  static FetchAvatar read(Wire::Reader from, FieldReader& in) {
    return {in.id_or_zero<AccountId>(from.getAccount(), "account"),
            in.id_or_zero<BlobId>(from.getId(), "id")};
  }
};

template <>
struct Codec<AvatarFetched> {
  using Wire = wire::AvatarFetched;
  static void write(Wire::Builder to, const AvatarFetched& from) {
    to.setId(data_of(from.id));
    to.setImage(data_of(from.image));
  }
  static AvatarFetched read(Wire::Reader from, FieldReader& in) {
    return {in.id<BlobId>(from.getId(), "id"),
            in.bytes(from.getImage(), avatar_bytes_max, "image")};
  }
};

HEARTH_MESSAGE_CODEC(PutAvatar);
HEARTH_MESSAGE_CODEC(AvatarStored);
HEARTH_MESSAGE_CODEC(FetchAvatar);
HEARTH_MESSAGE_CODEC(AvatarFetched);

}  // namespace hearth
