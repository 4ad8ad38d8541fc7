@0x86af86d66dc318b7;
# The page of an account: what it has that nobody signs. A profile, a password, and sessions.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

struct Profile {
  displayName @0 :Text;  # UTF-8, at most `name_bytes_max` bytes. Absent: none.
  avatar @1 :Data;       # BlobId, 32 bytes. Absent: none.
}

struct LogIn {
  session @0 :Data;   # SessionId, 16 bytes, drawn by the sender.
  name @1 :Text;      # Of the account. Absent: by the key of a device of it.
  password @2 :Text;  # UTF-8, at most `password_bytes_max` bytes, with `name` alone. Never kept.
}

struct LoggedIn {
  account @0 :Data;  # AccountId, 32 bytes.
  lifeMs @1 :Int64;  # How long the session lasts without being used.
}

struct LogOut {
  account @0 :Data;  # AccountId, 32 bytes. Absent: the account of the sender, a device.
  session @1 :Data;  # SessionId, 16 bytes.
}

struct ShowAccount {
  account @0 :Data;  # AccountId, 32 bytes. Absent: the account of the sender, a device.
  session @1 :Data;  # SessionId, 16 bytes, with `account` alone.
}

struct AccountShown {
  account @0 :Data;   # AccountId, 32 bytes.
  name @1 :Text;
  length @2 :UInt64;  # Of its chain.
  profile @3 :Profile;
  hasPassword @4 :Bool;
  sessions @5 :List(AccountSession);  # To devices of it alone. At most `account_sessions_max`.
}

struct ChangeAccount {
  # With a request id. What is absent stays as it is.
  displayName @0 :Text;  # Empty: none any more.
  avatar @1 :Data;       # BlobId, 32 bytes; all zero: none any more.
  password @2 :Text;     # As in LogIn.
}

struct KeptPassword {
  salt @0 :Data;  # 16 bytes.
  key @1 :Data;   # 32 bytes: docs/dev/formats/account_page.md.
}

struct AccountSession {
  id @0 :Data;             # SessionId, 16 bytes.
  client @1 :Data;         # NodeId, 32 bytes.
  byPassword @2 :Bool;
  ended @3 :Bool;
  usedMs @4 :Int64;        # Unix time, UTC, milliseconds.
  counterLast @5 :UInt64;  # The highest of a command that was done. 0: none was.
  done @6 :UInt32;         # Bit i: so was the command under `counterLast` - i.
}

struct AccountPage {
  # A row: all of the page.
  account @0 :Data;  # AccountId, 32 bytes.
  profile @1 :Profile;
  password @2 :KeptPassword;          # Absent: none.
  sessions @3 :List(AccountSession);  # At most `account_sessions_max`.
}
