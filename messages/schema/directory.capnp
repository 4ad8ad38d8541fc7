@0xfdb53f426cc6942b;
# What is said to the directory, and the events of one account.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("directory");
$Codec.include("directory/claim_messages.hpp");
$Codec.include("directory/directory_messages.hpp");
$Codec.include("directory/pairing_messages.hpp");
$Codec.include("directory/presence_messages.hpp");
$Codec.include("directory/return_event.hpp");
$Codec.include("directory/share_messages.hpp");
$Codec.include("directory/pairing_code.hpp");
$Codec.include("seal/ticket.hpp");

enum DeviceKind {
  manager @0;
  player @1;
  gateway @2;
  home @3;
}

enum Role {
  none @0;
  directory @1;
  superPeer @2;
  home @3;
  client @4;
}

struct PublicKeys $Codec.type("PublicKeys") {
  signing @0 :Data $Codec.id("SigningKey");    # Ed25519 public key, 32 bytes.
  exchange @1 :Data $Codec.id("ExchangeKey");  # X25519 public key, 32 bytes.
}

struct Device $Codec.record {
  keys @0 :PublicKeys;
  kind @1 :DeviceKind;
  name @2 :Text $Codec.max("limits::name_bytes_max");
}

# ---- the chain of an account: docs/dev/formats/account_chain.md ----

struct SignedEvent {
  body @0 :Data $Codec.max("limits::chain_event_bytes_max");  # Opaque here.
  signature @1 :Data $Codec.id("Signature");  # Ed25519, 64 bytes.
}

struct RecordedEvent $Codec.record {
  # One log record of the accounts' stream; also a row, kept for ever.
  event @0 :SignedEvent;
  atMs @1 :Int64;  # Unix time, UTC, milliseconds, by the directory that led. Not signed.
}

struct AccountFollowed {
  # Likewise, of another account than its own.
  account @0 :Data $Codec.id("AccountId");
  events @1 :List(RecordedEvent) $Codec.max("limits::chain_page");
}

struct AccountForgotten {
  account @0 :Data $Codec.id("AccountId");
}

struct AppendEvent $Codec.message $Codec.handWritten {
  event @0 :SignedEvent;
  code @1 :Text;  # Of the pairing that the event ends. Absent: none.
                  # For the event that opens an account: the sign-up proof, 128 hex digits.
}

# AppendEvent with one more field. It is a struct of its own so that AppendEvent keeps its bytes.
struct ReturnEvent $Codec.message $Codec.sharesKind $Codec.handWritten {
  event @0 :SignedEvent;
  code @1 :Text;   # Absent.
  atMs @2 :Int64;  # When the event was first recorded. Zero: not known.
}

struct EventAppended $Codec.message {
  account @0 :Data $Codec.id("AccountId");
  number @1 :UInt64;  # Of the event.
}

struct FetchChain $Codec.message {
  after @0 :UInt64;  # Number of an event.
  recovery @1 :Data $Codec.id("SigningKey") $Codec.omitEmpty;
      # Ed25519 public key, 32 bytes. Absent: of the sender's account.
  proof @2 :Data $Codec.id("Signature") $Codec.omitEmpty;  # 64 bytes, with `recovery` alone.
  account @3 :Data $Codec.id("AccountId") $Codec.omitEmpty;
      # Another account that shares with the sender's, or is shared with. Absent: the sender's.
}

struct ChainPage $Codec.message {
  account @0 :Data $Codec.id("AccountId");
  length @1 :UInt64;  # Of the whole chain.
  head @2 :Data $Codec.id("directory::ChainHash");  # Hash of its last event, 32 bytes.
  events @3 :List(RecordedEvent) $Codec.max("limits::chain_page");
}

struct ChainExtended {
  # In a log of a home or client: events that it has verified, behind those it had.
  events @0 :List(RecordedEvent) $Codec.max("limits::chain_page");
}

# ---- commands and answers ----

struct RegisterHome $Codec.message {
  # The sender is the home.
}

struct HomeRegistered $Codec.message {
  account @0 :Data $Codec.id("AccountId");
  certificate @1 :Data $Codec.max("limits::ticket_bytes_max");
      # Signed by the directory: docs/dev/formats/ticket.md. Opaque here.
}

struct ListHomes $Codec.message {
  # Of the sender's account.
}

struct HomeRecord {
  keys @0 :PublicKeys;
  superPeers @1 :List(Data) $Codec.id("NodeId") $Codec.max("limits::super_peers_per_home_max");
      # NodeIds, newest attachment first. Empty or absent: offline.
  owner @2 :Data $Codec.id("AccountId") $Codec.omitEmpty;  # Absent: the sender's account.
}

struct Granter {
  account @0 :Data $Codec.id("AccountId");
  name @1 :Text $Codec.max("limits::name_bytes_max");
  length @2 :UInt64;  # Of its chain, which tells of the shares.
}

struct HomesListed $Codec.message {
  homes @0 :List(HomeRecord) $Codec.max("limits::homes_per_account_max");  # Own ones first.
  length @1 :UInt64;  # Of the account's chain.
  granters @2 :List(Granter) $Codec.max("limits::granters_per_account_max");
      # Owners of the others.
}

# ---- shares ----

struct FindAccount $Codec.message {
  name @0 :Text $Codec.max("limits::name_bytes_max");        # Absent: by `account`.
  account @1 :Data $Codec.id("AccountId") $Codec.omitEmpty;  # Absent: by `name`.
}

struct AccountFound $Codec.message {
  account @0 :Data $Codec.id("AccountId");
  name @1 :Text $Codec.max("limits::name_bytes_max");
}

struct Share $Codec.record {
  # A row of the account's that grants it.
  number @0 :UInt64;  # Of the event that did.
  grantee @1 :Data $Codec.id("AccountId") $Codec.member("granted.grantee");
  home @2 :Data $Codec.id("NodeId") $Codec.member("granted.home");
  folder @3 :Data $Codec.id("FolderId") $Codec.omitEmpty $Codec.member("granted.folder");
      # Absent: the whole library.
  expiresMs @4 :Int64 $Codec.member("granted.expires_ms");
      # Unix time, UTC, milliseconds; 0: never.
}

struct SharedHome {
  keys @0 :PublicKeys;
  expiresMs @1 :Int64;  # Of its share that ends last; 0: never.
}

struct ShareNews $Codec.message {
  # From the group of one account to that of another: all that the one shares with the other. Also
  # a row of both, and a log record.
  granter @0 :Data $Codec.id("AccountId");
  name @1 :Text $Codec.max("limits::name_bytes_max");  # Of the granter.
  grantee @2 :Data $Codec.id("AccountId");
  length @3 :UInt64;  # Of the granter's chain: newer news have more.
  homes @4 :List(SharedHome) $Codec.max("limits::shares_per_account_max");
}

struct NewsTaken {
  granter @0 :Data $Codec.id("AccountId");
  grantee @1 :Data $Codec.id("AccountId");
  length @2 :UInt64;  # Of the news that were taken.
}

struct ShareEvent $Codec.record $Codec.handWritten {
  # One log record; they have a stream of their own.
  union {
    newsWritten @0 :ShareNews;  # To be told.
    newsTaken @1 :NewsTaken;    # They were.
    newsHeard @2 :ShareNews;
  }
}

struct RequestTicket $Codec.message {
  home @0 :Data $Codec.id("NodeId");
}

struct TicketIssued $Codec.message {
  ticket @0 :Data $Codec.max("limits::ticket_bytes_max");
      # Signed: docs/dev/formats/ticket.md. Opaque here.
}

struct ReportPresence $Codec.message $Codec.handWritten {
  epoch @0 :UInt64;           # Of the super-peer's process; rises with every start.
  complete @1 :Bool;          # Begins to tell all homes that are attached here.
  arrivals @2 :List(Data);    # NodeIds; with departures at most `presence_homes_max`.
  departures @3 :List(Data);  # NodeIds.
  hasAll @4 :Bool;            # Absent: more is to be told, and the next two say nothing.
  allCount @5 :UInt64;        # Of the homes attached here, this report included.
  allSum @6 :UInt64;          # Of the first 8 bytes of their ids, little-endian, modulo 2^64.
  takesName @7 :List(Bool);   # Of each arrival: its short address is on. Absent: that of none.
  namedSum @8 :UInt64;        # Like allSum, of the homes whose short address is on.
  releases @9 :List(UInt32);  # Of each arrival: major, minor and patch, a byte each. 0: not known.
}

# ---- pairing ----

struct OfferPairing $Codec.message {
  device @0 :Device;  # The sender.
}

struct PairingOffered $Codec.message {
  code @0 :Text $Codec.max("limits::pairing_code_size");  # docs/dev/formats/identity.md.
  lifeMs @1 :Int64;  # What is left of it.
}

struct ShowPairing $Codec.message {
  code @0 :Text $Codec.max("limits::pairing_code_size");
}

struct RefusePairing $Codec.message {
  code @0 :Text $Codec.max("limits::pairing_code_size");
}

struct PairingShown $Codec.message {
  device @0 :Device;
  source @1 :Text $Codec.max("limits::source_bytes_max");  # Address that the device came from.
  lifeMs @2 :Int64;  # What is left of the code's.
}

struct PairingOffer $Codec.record {
  # A row of the pairings' projection.
  code @0 :Text $Codec.max("limits::pairing_code_size");
  device @1 :Device;
  source @2 :Text $Codec.max("limits::source_bytes_max");
  untilMs @3 :Int64;  # Unix time, UTC, milliseconds.
  refused @4 :Bool;   # A manager said no: opens nothing, and is kept for the device to hear it.
}

struct PairingClosed {
  code @0 :Text $Codec.max("limits::pairing_code_size");
  account @1 :Data $Codec.id("AccountId");  # The one that took the device in. Absent: none did.
}

struct PairingEvent $Codec.record {
  # One log record; they have a stream of their own.
  union {
    pairingOpened @0 :PairingOffer;
    pairingClosed @1 :PairingClosed;
  }
}

struct Forwarded $Codec.message $Codec.handWritten {
  origin @0 :Data;    # NodeId, 32 bytes, of the peer that sent `envelope` to the first directory.
  role @1 :Role;      # Of `origin`, as the first directory's link has proven it.
  envelope @2 :Data;  # A flat envelope, at most `forwarded_bytes_max` bytes. Opaque here.
  source @3 :Text;    # Address that `origin` came from, at most `source_bytes_max` bytes.
  group @4 :UInt32;   # Whose leader is to answer.
  bucket @5 :UInt16;  # Below 4096: the group's, as the sender's map says.
  map @6 :UInt64;     # Version of that map.
  step @7 :ForwardStep;
  account @8 :Data;   # AccountId, 32 bytes, that it is about, where it is known.
  nameClaim @9 :UInt64;      # Numbers of the claims that a commit is done for.
  deviceClaim @10 :UInt64;
  recoveryClaim @11 :UInt64;
}

enum ForwardStep {
  whole @0;   # All there is to do.
  check @1;   # Answer: MayGoOn, or that to what is done already.
  commit @2;  # The other groups have done their parts.
  close @3;   # It is done: clear up.
  offer @4;   # Is the code of the device that is enrolled? Answer: MayGoOn.
}

# ---- groups, their map, and what several of them have a part in ----

struct BucketRun $Codec.handWritten {
  first @0 :UInt16;  # Buckets from here on.
  group @1 :UInt32;
}

struct GroupMap $Codec.record $Codec.handWritten {
  # A row and a log record of group 0, and in WrongGroup.
  version @0 :UInt64;
  runs @1 :List(BucketRun);  # Ascending; the first begins with bucket 0.
}

struct WrongGroup $Codec.message {
  map @0 :GroupMap;
}

enum ClaimKind {
  name @0;      # `id` is the BLAKE2b-256 of the name in NFC, case-folded.
  device @1;    # `id` is the device's.
  recovery @2;  # `id` is the public recovery key of an account.
}

struct ClaimKey {
  kind @0 :ClaimKind;
  id @1 :Data $Codec.id("decltype(directory::ClaimKey::id)");  # 32 bytes.
}

struct Claim $Codec.record {
  # Also a row and a log record.
  key @0 :ClaimKey;
  account @1 :Data $Codec.id("AccountId");
  by @2 :Data $Codec.id("NodeId");  # Of the device that asked for it.
  number @3 :UInt64;                # Grows with every claim of a group.
  holds @4 :Bool;
}

struct ReserveClaim $Codec.message {
  claim @0 :Claim;
}

struct FindClaim $Codec.message {
  key @0 :ClaimKey;
}

struct ClaimShown $Codec.message {
  claim @0 :Claim $Codec.optional;  # Absent: there is none.
}

struct EndClaim $Codec.message {
  # Also a log record.
  key @0 :ClaimKey;
  number @1 :UInt64;
  holds @2 :Bool;
}

struct SettleClaim $Codec.message {
  key @0 :ClaimKey;
  account @1 :Data $Codec.id("AccountId");
  number @2 :UInt64;
}

struct ClaimSettled $Codec.message {
  holds @0 :Bool;
}

struct MayGoOn $Codec.message {
  account @0 :Data $Codec.id("AccountId");  # Of who asks.
}

struct ClaimRefused $Codec.record {
  key @0 :ClaimKey;
  account @1 :Data $Codec.id("AccountId");
  number @2 :UInt64;
}

struct ClaimEvent $Codec.record {
  # One log record; they have a stream of their own.
  union {
    claimReserved @0 :Claim;
    claimEnded @1 :EndClaim;
    claimRefused @2 :ClaimRefused;
  }
}

struct AccountState $Codec.record {
  # A row of the accounts' projection: what the events of one account add up to, but for its
  # devices, each of which has a row of its own.
  account @0 :Data $Codec.id("AccountId");
  name @1 :Text $Codec.max("limits::name_bytes_max");  # Absent: the account was closed.
  length @2 :UInt64;  # Number of its events.
  head @3 :Data $Codec.id("directory::ChainHash");  # Hash of the last one, 32 bytes.
  recovery @4 :Data $Codec.id("SigningKey");  # Ed25519 public key, 32 bytes.
  enrolled @5 :UInt32;  # Number of devices that it ever had, the revoked ones too. 0: erased.
  managersFrom @6 :UInt32;  # Number of the first device that may sign, being a manager.
}
