#include "messages/envelope/message_kind.hpp"

#include <algorithm>
#include <array>

namespace hearth {

namespace {

using enum MessageKind;

struct Name {
  MessageKind kind;
  std::string_view text;
};

constexpr std::array names{
    Name{none, "none"},
    Name{accepted, "accepted"},
    Name{register_home, "register_home"},
    Name{home_registered, "home_registered"},
    Name{list_homes, "list_homes"},
    Name{homes_listed, "homes_listed"},
    Name{request_ticket, "request_ticket"},
    Name{ticket_issued, "ticket_issued"},
    Name{report_presence, "report_presence"},
    Name{forwarded, "forwarded"},
    Name{offer_pairing, "offer_pairing"},
    Name{pairing_offered, "pairing_offered"},
    Name{show_pairing, "show_pairing"},
    Name{pairing_shown, "pairing_shown"},
    Name{append_event, "append_event"},
    Name{event_appended, "event_appended"},
    Name{fetch_chain, "fetch_chain"},
    Name{chain_page, "chain_page"},
    Name{find_account, "find_account"},
    Name{account_found, "account_found"},
    Name{change_account, "change_account"},
    Name{show_account, "show_account"},
    Name{account_shown, "account_shown"},
    Name{log_in, "log_in"},
    Name{logged_in, "logged_in"},
    Name{log_out, "log_out"},
    Name{refuse_pairing, "refuse_pairing"},
    Name{report_usage, "report_usage"},
    Name{usage_shown, "usage_shown"},
    Name{reserve_claim, "reserve_claim"},
    Name{find_claim, "find_claim"},
    Name{claim_shown, "claim_shown"},
    Name{end_claim, "end_claim"},
    Name{settle_claim, "settle_claim"},
    Name{claim_settled, "claim_settled"},
    Name{may_go_on, "may_go_on"},
    Name{wrong_group, "wrong_group"},
    Name{share_news, "share_news"},
    Name{account_quota, "account_quota"},
    Name{put_avatar, "put_avatar"},
    Name{avatar_stored, "avatar_stored"},
    Name{fetch_avatar, "fetch_avatar"},
    Name{avatar_fetched, "avatar_fetched"},
    Name{list_suspended, "list_suspended"},
    Name{suspended_listed, "suspended_listed"},
    Name{attach_home, "attach_home"},
    Name{open_tunnel, "open_tunnel"},
    Name{offer_tunnel, "offer_tunnel"},
    Name{order_dial, "order_dial"},
    Name{present_ticket, "present_ticket"},
    Name{open_stream, "open_stream"},
    Name{accept_stream, "accept_stream"},
    Name{leave_relay, "leave_relay"},
    Name{describe_home, "describe_home"},
    Name{home_described, "home_described"},
    Name{browse_items, "browse_items"},
    Name{search_items, "search_items"},
    Name{show_item, "show_item"},
    Name{items_page, "items_page"},
    Name{start_rescan, "start_rescan"},
    Name{show_scan, "show_scan"},
    Name{scan_shown, "scan_shown"},
    Name{renew_ticket, "renew_ticket"},
    Name{stream_request, "stream_request"},
    Name{stream_header, "stream_header"},
    Name{hand_events, "hand_events"},
    Name{find_folder, "find_folder"},
    Name{folder_found, "folder_found"},
    Name{change_personal, "change_personal"},
    Name{manage_access, "manage_access"},
    Name{access_shown, "access_shown"},
    Name{show_addresses, "show_addresses"},
    Name{addresses_shown, "addresses_shown"},
    Name{fetch_object, "fetch_object"},
    Name{object_fetched, "object_fetched"},
    Name{replication_frame, "replication_frame"},
    Name{describe_replica, "describe_replica"},
    Name{replica_described, "replica_described"},
    Name{change_members, "change_members"},
    Name{members_proposed, "members_proposed"},
    Name{introduce_edge, "introduce_edge"},
    Name{locate_home, "locate_home"},
    Name{home_located, "home_located"},
    Name{describe_edge, "describe_edge"},
    Name{edge_described, "edge_described"},
    Name{order_browser_dial, "order_browser_dial"},
    Name{vouch_for_pair, "vouch_for_pair"},
    Name{compare_service, "compare_service"},
    Name{list_troubles, "list_troubles"},
    Name{troubles_listed, "troubles_listed"},
    Name{change_fleet, "change_fleet"},
    Name{fleet_changed, "fleet_changed"},
    Name{MessageKind::report_server, "report_server"},
    Name{MessageKind::server_reported, "server_reported"},
};

}  // namespace

std::string_view name_of(MessageKind kind) {
  const auto* found = std::find_if(names.begin(), names.end(),
                                   [kind](const auto& name) { return name.kind == kind; });
  return found == names.end() ? std::string_view() : found->text;
}

}  // namespace hearth
