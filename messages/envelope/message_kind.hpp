#pragma once

#include <cstdint>
#include <string_view>

namespace hearth {

/// What an envelope's body is. Numbers are for ever: append, never reuse. Each block of a
/// hundred belongs to the domain of one folder.
enum class MessageKind : std::uint16_t {
  none = 0,
  accepted = 1,  ///< The empty answer: done.

  // directory; 100 to 103, 106, 107, 115 and 120 to 122 changed accounts unsigned, 114 relayed
  // presence
  register_home = 104,
  home_registered = 105,
  list_homes = 108,
  homes_listed = 109,
  request_ticket = 110,
  ticket_issued = 111,
  report_presence = 112,
  forwarded = 113,
  offer_pairing = 116,
  pairing_offered = 117,
  show_pairing = 118,
  pairing_shown = 119,
  append_event = 123,
  event_appended = 124,
  fetch_chain = 125,
  chain_page = 126,
  find_account = 127,
  account_found = 128,
  change_account = 129,  ///< Unsigned, with a request id: profile and password.
  show_account = 130,
  account_shown = 131,
  log_in = 132,
  logged_in = 133,
  log_out = 134,
  refuse_pairing = 135,
  report_usage = 136,
  usage_shown = 137,

  // between the groups of a directory
  reserve_claim = 140,
  find_claim = 141,
  claim_shown = 142,
  end_claim = 143,
  settle_claim = 144,
  claim_settled = 145,
  may_go_on = 146,
  wrong_group = 147,
  share_news = 148,
  account_quota = 149,  ///< Also asked for by devices.

  // avatars and suspension
  put_avatar = 150,
  avatar_stored = 151,
  fetch_avatar = 152,
  avatar_fetched = 153,
  list_suspended = 154,
  suspended_listed = 155,

  // relay
  attach_home = 200,
  open_tunnel = 201,
  offer_tunnel = 202,
  order_dial = 203,
  present_ticket = 204,
  open_stream = 205,    ///< On a data connection, client to super-peer.
  accept_stream = 206,  ///< On a data connection, home to super-peer.
  leave_relay = 207,    ///< It drains: go on elsewhere.

  // home
  describe_home = 300,
  home_described = 301,
  browse_items = 302,
  search_items = 303,
  show_item = 304,
  items_page = 305,
  start_rescan = 306,
  show_scan = 307,
  scan_shown = 308,
  renew_ticket = 309,
  stream_request = 310,  ///< Sealed, client to home.
  stream_header = 311,   ///< Sealed, home to client: the first frame of a stream.
  hand_events = 312,
  find_folder = 313,
  folder_found = 314,
  change_personal = 315,
  manage_access = 316,
  access_shown = 317,
  show_addresses = 318,
  addresses_shown = 319,
  fetch_object = 324,
  object_fetched = 325,

  // replication
  replication_frame = 400,
  describe_replica = 401,
  replica_described = 402,
  change_members = 403,
  members_proposed = 404,

  // edge
  introduce_edge = 500,
  locate_home = 501,
  home_located = 502,
  describe_edge = 503,
  edge_described = 504,
  order_browser_dial = 505,
  vouch_for_pair = 506,
  compare_service = 507,
  list_troubles = 508,
  troubles_listed = 509,

  // fleet
  change_fleet = 600,
  fleet_changed = 601,
  report_server = 602,
  server_reported = 603,
};

/// Stable name of `kind`, empty for a number that is not one of ours.
[[nodiscard]] std::string_view name_of(MessageKind kind);

}  // namespace hearth
