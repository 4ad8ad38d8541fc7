#include "actors/link/authorization.hpp"

#include "messages/directory/account_page_messages.hpp"
#include "messages/directory/avatar_messages.hpp"
#include "messages/directory/pairing_messages.hpp"
#include "messages/directory/presence_messages.hpp"
#include "messages/directory/service_messages.hpp"
#include "messages/directory/share_messages.hpp"
#include "messages/directory/suspension_messages.hpp"
#include "messages/directory/usage_messages.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/fleet/fleet_messages.hpp"
#include "messages/fleet/roster_messages.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/object_messages.hpp"
#include "messages/home/path_messages.hpp"
#include "messages/home/personal_messages.hpp"
#include "messages/home/trust_messages.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/replication/member_messages.hpp"
#include "messages/replication/replication_messages.hpp"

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
    Permission{Role::client, accounts, directory::AppendEvent::kind},
    Permission{Role::client, accounts, directory::FetchChain::kind},
    Permission{Role::client, accounts, directory::OfferPairing::kind},
    Permission{Role::client, accounts, directory::ShowPairing::kind},
    Permission{Role::client, accounts, directory::RefusePairing::kind},
    Permission{Role::client, accounts, directory::ListHomes::kind},
    Permission{Role::client, accounts, directory::FindAccount::kind},
    Permission{Role::client, accounts, directory::RequestTicket::kind},
    Permission{Role::client, accounts, directory::AccountQuota::kind},
    Permission{Role::client, accounts, directory::LogIn::kind},
    Permission{Role::client, accounts, directory::LogOut::kind},
    Permission{Role::client, accounts, directory::ShowAccount::kind},
    Permission{Role::client, accounts, directory::ChangeAccount::kind},
    Permission{Role::client, avatars, directory::PutAvatar::kind},
    Permission{Role::client, avatars, directory::FetchAvatar::kind},
    Permission{Role::home, accounts, directory::RegisterHome::kind},
    Permission{Role::home, accounts, directory::OfferPairing::kind},
    Permission{Role::home, accounts, directory::AppendEvent::kind},
    Permission{Role::home, accounts, directory::FetchChain::kind},
    Permission{Role::super_peer, accounts, directory::ReportPresence::kind},
    Permission{Role::super_peer, accounts, directory::ReportUsage::kind},
    Permission{Role::super_peer, accounts, directory::ListSuspended::kind},
    Permission{Role::directory, accounts, directory::Forwarded::kind},
    Permission{Role::directory, accounts, directory::CompareService::kind},
    Permission{Role::directory, replicas, replication::ReplicationFrame::kind},
    Permission{Role::directory, replicas, replication::DescribeReplica::kind},
    Permission{Role::directory, replicas, replication::ChangeMembers::kind},

    Permission{Role::home, relay, relay::AttachHome::kind},
    Permission{Role::client, relay, relay::OpenTunnel::kind},
    Permission{Role::client, relay, relay::PresentTicket::kind},

    Permission{Role::super_peer, home, relay::OfferTunnel::kind},
    Permission{Role::super_peer, home, relay::OrderDial::kind},
    Permission{Role::super_peer, home, relay::LeaveRelay::kind},
    Permission{Role::super_peer, client, relay::LeaveRelay::kind},
    Permission{Role::client, home, home::DescribeHome::kind},
    Permission{Role::client, home, home::HandEvents::kind},
    Permission{Role::client, home, home::FindFolder::kind},
    Permission{Role::client, home, home::BrowseItems::kind},
    Permission{Role::client, home, home::SearchItems::kind},
    Permission{Role::client, home, home::ShowItem::kind},
    Permission{Role::client, home, home::StartRescan::kind},
    Permission{Role::client, home, home::ShowScan::kind},
    Permission{Role::client, home, home::personal_change_kind},
    Permission{Role::client, home, home::RenewTicket::kind},
    Permission{Role::client, home, home::access_question_kind},
    Permission{Role::client, home, home::ShowAddresses::kind},
    Permission{Role::client, home, home::FetchObject::kind},

    // An edge is a client on the link. Its permit is checked by the receiving machine.
    Permission{Role::client, accounts, edge::IntroduceEdge::kind},
    Permission{Role::client, accounts, edge::LocateHome::kind},
    Permission{Role::client, relay, edge::IntroduceEdge::kind},
    Permission{Role::client, accounts, edge::ListTroubles::kind},
    Permission{Role::client, relay, edge::ListTroubles::kind},
    Permission{Role::home, accounts, edge::DescribeEdge::kind},
    Permission{Role::client, accounts, edge::DescribeEdge::kind},
    Permission{Role::home, relay, edge::VouchForPair::kind},
    Permission{Role::home, relay, edge::DescribeEdge::kind},
    Permission{Role::super_peer, browsers, edge::OrderBrowserDial::kind},
    Permission{Role::super_peer, browsers, relay::LeaveRelay::kind},

    // A super-peer or edge that joins by token is a client until then. The machine checks it.
    Permission{Role::client, "fleet", fleet::ChangeFleet::kind},
    Permission{Role::client, "roster", fleet::ReportServer::kind},
    Permission{Role::super_peer, "roster", fleet::ReportServer::kind},
    Permission{Role::directory, "roster", fleet::ReportServer::kind},
};

}  // namespace

std::span<const Permission> permissions() {
  return table;
}

bool may_send(Role sender, MessageKind kind, std::string_view actor) {
  return std::find(table.begin(), table.end(), Permission{sender, actor, kind}) != table.end();
}

}  // namespace hearth::link
