@0x86af86d66dc318b7;
# The page of an account: what it has that nobody signs. A profile, a password, and sessions.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("directory");
$Codec.include("directory/account_page_messages.hpp");
$Codec.include("seal/password.hpp");

struct Profile {
  displayName @0 :Text $Codec.max("limits::name_bytes_max");  # Absent: none.
  avatar @1 :Data $Codec.id("BlobId") $Codec.omitEmpty;       # Absent: none.
}

struct LogIn $Codec.message {
  session @0 :Data $Codec.id("SessionId");  # Drawn by the sender.
  name @1 :Text $Codec.max("limits::name_bytes_max");
      # Of the account. Absent: by the key of a device of it.
  password @2 :Text $Codec.max("limits::password_bytes_max");  # With `name` alone. Never kept.
}

struct LoggedIn $Codec.message {
  account @0 :Data $Codec.id("AccountId");
  lifeMs @1 :Int64;  # How long the session lasts without being used.
}

struct LogOut $Codec.message {
  account @0 :Data $Codec.id("AccountId") $Codec.omitEmpty;
      # Absent: the account of the sender, a device.
  session @1 :Data $Codec.id("SessionId");
}

struct ShowAccount $Codec.message {
  account @0 :Data $Codec.id("AccountId") $Codec.omitEmpty;
      # Absent: the account of the sender, a device.
  session @1 :Data $Codec.id("SessionId") $Codec.omitEmpty;  # With `account` alone.
}

struct AccountShown $Codec.message {
  account @0 :Data $Codec.id("AccountId");
  name @1 :Text $Codec.max("limits::name_bytes_max");
  length @2 :UInt64;  # Of its chain.
  profile @3 :Profile;
  hasPassword @4 :Bool;
  sessions @5 :List(AccountSession) $Codec.max("limits::account_sessions_max");
      # To devices of it alone.
}

struct ChangeAccount $Codec.message {
  # With a request id. What is absent stays as it is.
  displayName @0 :Text $Codec.max("limits::name_bytes_max") $Codec.optional;
      # Empty: none any more.
  avatar @1 :Data $Codec.id("BlobId") $Codec.optional;  # All zero: none any more.
  password @2 :Text $Codec.max("limits::password_bytes_max") $Codec.optional;  # As in LogIn.
}

struct KeptPassword {
  salt @0 :Data $Codec.id("seal::PasswordSalt");  # 16 bytes.
  key @1 :Data $Codec.id("seal::PasswordKey");    # 32 bytes: docs/dev/formats/account_page.md.
}

struct AccountSession {
  id @0 :Data $Codec.id("SessionId");
  client @1 :Data $Codec.id("NodeId");
  byPassword @2 :Bool;
  ended @3 :Bool;
  usedMs @4 :Int64;        # Unix time, UTC, milliseconds.
  counterLast @5 :UInt64;  # The highest of a command that was done. 0: none was.
  done @6 :UInt32;         # Bit i: so was the command under `counterLast` - i.
}

struct AccountPage $Codec.record {
  # A row: all of the page.
  account @0 :Data $Codec.id("AccountId");
  profile @1 :Profile;
  password @2 :KeptPassword $Codec.optional;  # Absent: none.
  sessions @3 :List(AccountSession) $Codec.max("limits::account_sessions_max");
}
