@0xb644a950cb17d720;
# The pictures of accounts: docs/dev/formats/store.md.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("directory");
$Codec.include("directory/avatar_messages.hpp");

struct PutAvatar $Codec.message {
  image @0 :Data $Codec.max("directory::avatar_bytes_max");  # A JPEG.
}

struct AvatarStored $Codec.message {
  id @0 :Data $Codec.id("BlobId");
}

struct FetchAvatar $Codec.message {
  account @0 :Data $Codec.id("AccountId") $Codec.omitEmpty;  # Absent: the sender's.
  id @1 :Data $Codec.id("BlobId") $Codec.omitEmpty;  # Absent: the one in the account's profile.
}

struct AvatarFetched $Codec.message {
  id @0 :Data $Codec.id("BlobId");
  image @1 :Data $Codec.max("directory::avatar_bytes_max");  # As in PutAvatar.
}
