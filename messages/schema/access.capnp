@0xd3a1f6c47b82e905;
# Logins, share links and app passwords. messages/home/access_messages.hpp describes each field.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

enum GrantKind {
  login @0;
  link @1;
  appPassword @2;
  invitation @3;
  request @4;
  person @5;
}

struct Grant {
  id @0 :Data;
  kind @1 :GrantKind;
  account @2 :Data;
  device @3 :Data;
  name @4 :Text;
  item @5 :Data;
  extension @6 :Text;
  createdAtMs @7 :Int64;
  expiresAtMs @8 :Int64;
  usedAtMs @9 :Int64;
  secret @10 :Text;
  isLanOnly @11 :Bool;
  person @12 :Text;
  folders @13 :List(Data);
  creators @14 :List(Data);
}

enum AccessAction {
  list @0;
  create @1;
  revoke @2;
  verify @3;
  check @4;
  redeem @5;
  request @6;
  approve @7;
  collect @8;
  amend @9;
}

struct ManageAccess {
  action @0 :AccessAction;
  grantKind @1 :GrantKind;
  grant @2 :Data;
  name @3 :Text;
  item @4 :Data;
  lifetimeS @5 :UInt32;
  secret @6 :Text;
  salt @7 :Text;
  code @8 :Text;
  source @9 :Text;
  nonce @10 :Data;
  person @11 :Text;
  folders @12 :List(Data);
  withCreated @13 :Bool;
}

struct AccessShown {
  grants @0 :List(Grant);
  publicUrl @1 :Text;
}

struct AccessChanged {
  put @0 :List(Grant);
  removed @1 :List(Data);
  # Persons and their grants. A reader that knows no persons would take them for the owner.
  putOfPersons @2 :List(Grant);
}
