@0xb644a950cb17d720;
# The pictures of accounts: docs/dev/formats/store.md.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

struct PutAvatar {
  image @0 :Data;  # A JPEG of at most `avatar_bytes_max` bytes.
}

struct AvatarStored {
  id @0 :Data;  # BlobId, 32 bytes.
}

struct FetchAvatar {
  account @0 :Data;  # AccountId, 32 bytes. Absent: the sender's.
  id @1 :Data;       # BlobId, 32 bytes. Absent: the one in the account's profile.
}

struct AvatarFetched {
  id @0 :Data;     # BlobId, 32 bytes.
  image @1 :Data;  # As in PutAvatar.
}
