#include "actors/link/authorization.hpp"

#include <algorithm>
#include <array>

namespace hearth::link {

namespace {

constexpr std::string_view accounts = "accounts";  // of a directory
constexpr std::string_view replicas = "replicas";  // likewise
constexpr std::string_view avatars = "avatars";    // likewise
constexpr std::string_view relay = "relay";        // of a super-peer
constexpr std::string_view home = "home";          // of a home
constexpr std::string_view client = "client";      // of a client
constexpr std::string_view browsers = "browsers";  // of a home

constexpr std::array table{
    Permission{Role::client, accounts, MessageKind::append_event},
    Permission{Role::client, accounts, MessageKind::fetch_chain},
    Permission{Role::client, accounts, MessageKind::offer_pairing},
    Permission{Role::client, accounts, MessageKind::show_pairing},
    Permission{Role::client, accounts, MessageKind::refuse_pairing},
    Permission{Role::client, accounts, MessageKind::list_homes},
    Permission{Role::client, accounts, MessageKind::find_account},
    Permission{Role::client, accounts, MessageKind::request_ticket},
    Permission{Role::client, accounts, MessageKind::account_quota},
    Permission{Role::client, accounts, MessageKind::log_in},
    Permission{Role::client, accounts, MessageKind::log_out},
    Permission{Role::client, accounts, MessageKind::show_account},
    Permission{Role::client, accounts, MessageKind::change_account},
    Permission{Role::client, avatars, MessageKind::put_avatar},
    Permission{Role::client, avatars, MessageKind::fetch_avatar},
    Permission{Role::home, accounts, MessageKind::register_home},
    Permission{Role::home, accounts, MessageKind::offer_pairing},
    Permission{Role::home, accounts, MessageKind::append_event},
    Permission{Role::home, accounts, MessageKind::fetch_chain},
    Permission{Role::super_peer, accounts, MessageKind::report_presence},
    Permission{Role::super_peer, accounts, MessageKind::report_usage},
    Permission{Role::super_peer, accounts, MessageKind::list_suspended},
    Permission{Role::directory, accounts, MessageKind::forwarded},
    Permission{Role::directory, accounts, MessageKind::compare_service},
    Permission{Role::directory, replicas, MessageKind::replication_frame},
    Permission{Role::directory, replicas, MessageKind::describe_replica},
    Permission{Role::directory, replicas, MessageKind::change_members},

    Permission{Role::home, relay, MessageKind::attach_home},
    Permission{Role::client, relay, MessageKind::open_tunnel},
    Permission{Role::client, relay, MessageKind::present_ticket},

    Permission{Role::super_peer, home, MessageKind::offer_tunnel},
    Permission{Role::super_peer, home, MessageKind::order_dial},
    Permission{Role::super_peer, home, MessageKind::leave_relay},
    Permission{Role::super_peer, client, MessageKind::leave_relay},
    Permission{Role::client, home, MessageKind::describe_home},
    Permission{Role::client, home, MessageKind::hand_events},
    Permission{Role::client, home, MessageKind::find_folder},
    Permission{Role::client, home, MessageKind::browse_items},
    Permission{Role::client, home, MessageKind::search_items},
    Permission{Role::client, home, MessageKind::show_item},
    Permission{Role::client, home, MessageKind::start_rescan},
    Permission{Role::client, home, MessageKind::show_scan},
    Permission{Role::client, home, MessageKind::change_personal},
    Permission{Role::client, home, MessageKind::renew_ticket},
    Permission{Role::client, home, MessageKind::manage_access},
    Permission{Role::client, home, MessageKind::show_addresses},
    Permission{Role::client, home, MessageKind::fetch_object},

    // An edge is a client on the link. Its permit is checked by the receiving machine.
    Permission{Role::client, accounts, MessageKind::introduce_edge},
    Permission{Role::client, accounts, MessageKind::locate_home},
    Permission{Role::client, relay, MessageKind::introduce_edge},
    Permission{Role::client, accounts, MessageKind::list_troubles},
    Permission{Role::client, relay, MessageKind::list_troubles},
    Permission{Role::home, accounts, MessageKind::describe_edge},
    Permission{Role::client, accounts, MessageKind::describe_edge},
    Permission{Role::home, relay, MessageKind::vouch_for_pair},
    Permission{Role::home, relay, MessageKind::describe_edge},
    Permission{Role::super_peer, browsers, MessageKind::order_browser_dial},
    Permission{Role::super_peer, browsers, MessageKind::leave_relay},

    // A super-peer or edge that joins by token is a client until then. The machine checks it.
    Permission{Role::client, "fleet", MessageKind::change_fleet},
    Permission{Role::client, "roster", MessageKind::report_server},
    Permission{Role::super_peer, "roster", MessageKind::report_server},
    Permission{Role::directory, "roster", MessageKind::report_server},
};

}  // namespace

std::span<const Permission> permissions() {
  return table;
}

bool may_send(Role sender, MessageKind kind, std::string_view actor) {
  return std::find(table.begin(), table.end(), Permission{sender, actor, kind}) != table.end();
}

}  // namespace hearth::link
