#pragma once
// Who may send what to whom, said once more and in other words than actors/link/authorization.cpp:
// there by role, as far as the link can tell; here also by what the sender is to the account that
// the message is about, which the actor behind the link judges.

#include "messages/base/ids.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/envelope/message_kind.hpp"
#include "tests/support/message_types.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

namespace hearth::test {

/// What a sender is to the household whose account, home or ticket a message is about.
enum class Standing {
  stranger,  ///< In no account.
  manager,
  player,
  gateway,
  home,
  once_manager,  ///< Revoked.
  once_home,     ///< Likewise.
  neighbour,     ///< Manages another account.
  super_peer,    ///< Of the node list, and in no account; a directory likewise.
  directory,
};
using Standings = std::vector<Standing>;

inline const Standings everybody{Standing::stranger,  Standing::manager,   Standing::player,
                                 Standing::gateway,   Standing::home,      Standing::once_manager,
                                 Standing::once_home, Standing::neighbour, Standing::super_peer,
                                 Standing::directory};

[[nodiscard]] inline std::string_view name_of(Standing standing) {
  switch (standing) {
    case Standing::stranger: return "stranger";
    case Standing::manager: return "manager";
    case Standing::player: return "player";
    case Standing::gateway: return "gateway";
    case Standing::home: return "home";
    case Standing::once_manager: return "revoked manager";
    case Standing::once_home: return "revoked home";
    case Standing::neighbour: return "neighbour";
    case Standing::super_peer: return "super-peer";
    case Standing::directory: return "directory";
  }
  return {};
}

/// Only the node list makes a directory or a super-peer; a home or a client is whoever says so.
[[nodiscard]] inline bool can_come_as(Role role, Standing standing) {
  return (role != Role::directory || standing == Standing::directory) &&
         (role != Role::super_peer || standing == Standing::super_peer);
}

struct Leave {
  Role role = Role::none;
  std::string_view actor;
  MessageKind kind = MessageKind{};
  Standings who;
};

inline const Standings household_members{Standing::manager, Standing::player, Standing::gateway,
                                         Standing::home};
inline const Standings outside_households{Standing::stranger, Standing::super_peer,
                                          Standing::directory};
inline const Standings in_any_account{Standing::manager, Standing::player, Standing::gateway,
                                      Standing::home, Standing::neighbour};

namespace leaves {
using enum Standing;
inline const std::vector<Leave> table{
    // A client's report counts only if it is a known edge: roster_machine_test.cpp.
    {Role::client, "roster", fleet::ReportServer::kind, everybody},
    {Role::super_peer, "roster", fleet::ReportServer::kind, {super_peer}},
    {Role::directory, "roster", fleet::ReportServer::kind, {directory}},
    // Events of the household's chain, signed by who hands them in.
    {Role::client, "accounts", directory::AppendEvent::kind, {manager}},
    {Role::home, "accounts", directory::AppendEvent::kind, {manager}},
    {Role::client, "accounts", directory::FetchChain::kind, in_any_account},
    {Role::home, "accounts", directory::FetchChain::kind, in_any_account},
    {Role::client, "accounts", directory::OfferPairing::kind, outside_households},
    {Role::home, "accounts", directory::OfferPairing::kind, outside_households},
    {Role::client, "accounts", directory::ShowPairing::kind, {manager, neighbour}},
    {Role::client, "accounts", directory::RefusePairing::kind, {manager, neighbour}},
    {Role::client, "accounts", directory::ListHomes::kind, in_any_account},
    {Role::client, "accounts", directory::RequestTicket::kind, household_members},
    {Role::client, "accounts", directory::FindAccount::kind, in_any_account},
    {Role::client, "accounts", directory::AccountQuota::kind, in_any_account},
    // By the keys of a device: with a password anybody may log in, and look.
    {Role::client, "accounts", directory::LogIn::kind, {manager, neighbour}},
    {Role::client, "accounts", directory::LogOut::kind, {manager, neighbour}},
    {Role::client, "accounts", directory::ShowAccount::kind, in_any_account},
    {Role::client, "accounts", directory::ChangeAccount::kind, {manager, neighbour}},
    {Role::home, "accounts", directory::RegisterHome::kind, {home}},
    {Role::super_peer, "accounts", directory::ReportPresence::kind, {super_peer}},
    {Role::super_peer, "accounts", directory::ReportUsage::kind, {super_peer}},
    {Role::super_peer, "accounts", directory::ListSuspended::kind, {super_peer}},
    {Role::client, "avatars", directory::PutAvatar::kind, {manager, neighbour}},
    {Role::client, "avatars", directory::FetchAvatar::kind, in_any_account},
    {Role::directory, "accounts", directory::Forwarded::kind, {directory}},
    {Role::directory, "accounts", directory::CompareService::kind, {directory}},
    {Role::directory, "replicas", replication::ReplicationFrame::kind, {directory}},
    {Role::directory, "replicas", replication::DescribeReplica::kind, {directory}},
    {Role::directory, "replicas", replication::ChangeMembers::kind, {directory}},
    // With the certificate of the home, and a ticket of the gateway.
    {Role::home, "relay", relay::AttachHome::kind, {home}},
    {Role::client, "relay", relay::OpenTunnel::kind, {gateway}},
    {Role::client, "relay", relay::PresentTicket::kind, {gateway}},
    {Role::super_peer, "home", relay::OfferTunnel::kind, {super_peer}},
    {Role::super_peer, "home", relay::OrderDial::kind, {super_peer}},
    {Role::super_peer, "home", relay::LeaveRelay::kind, {super_peer}},
    {Role::super_peer, "client", relay::LeaveRelay::kind, {super_peer}},
    {Role::client, "home", home::DescribeHome::kind, household_members},
    {Role::client, "home", home::HandEvents::kind, household_members},
    {Role::client, "home", home::FindFolder::kind, household_members},
    {Role::client, "home", home::BrowseItems::kind, household_members},
    {Role::client, "home", home::SearchItems::kind, household_members},
    {Role::client, "home", home::ShowItem::kind, household_members},
    {Role::client, "home", home::StartRescan::kind, household_members},
    {Role::client, "home", home::ShowScan::kind, household_members},
    {Role::client, "home", home::personal_change_kind, household_members},
    {Role::client, "home", home::RenewTicket::kind, household_members},
    {Role::client, "home", home::access_question_kind, household_members},
    {Role::client, "home", home::ShowAddresses::kind, household_members},
    {Role::client, "home", home::FetchObject::kind, household_members},
    {Role::client,
     "accounts",
     edge::IntroduceEdge::kind,
     {gateway}},  // Its keys have an edge's permit.
    {Role::client, "accounts", edge::LocateHome::kind, {gateway}},
    {Role::client, "relay", edge::IntroduceEdge::kind, {gateway}},
    // The domain is public, and a vouch counts only for a pair of the sender.
    {Role::client, "accounts", edge::ListTroubles::kind, everybody},
    {Role::client, "relay", edge::ListTroubles::kind, everybody},
    {Role::home, "accounts", edge::DescribeEdge::kind, everybody},
    {Role::client, "accounts", edge::DescribeEdge::kind, everybody},
    {Role::home, "relay", edge::VouchForPair::kind, everybody},
    {Role::home, "relay", edge::DescribeEdge::kind, everybody},
    {Role::super_peer, "browsers", edge::OrderBrowserDial::kind, {super_peer}},
    {Role::super_peer, "browsers", relay::LeaveRelay::kind, {super_peer}},
    {Role::client, "fleet", fleet::ChangeFleet::kind,
     everybody},  // With a token: fleet_machine_test.cpp.
};
}  // namespace leaves

/// All that is allowed: what is not here is refused, and changes nothing.
[[nodiscard]] inline const std::vector<Leave>& allowed() {
  return leaves::table;
}

/// What nobody sends to an actor by itself.
inline const std::vector<MessageKind> never_sent{
    MessageKind{},
    // Answers: taken from whom was asked, and once.
    Accepted::kind, directory::HomeRegistered::kind, directory::HomesListed::kind,
    directory::TicketIssued::kind, directory::PairingOffered::kind, directory::PairingShown::kind,
    directory::EventAppended::kind, directory::ChainPage::kind, directory::ClaimShown::kind,
    directory::ClaimSettled::kind, directory::MayGoOn::kind, directory::WrongGroup::kind,
    home::HomeDescribed::kind, home::ItemsPage::kind, home::ScanShown::kind,
    replication::ReplicaDescribed::kind, replication::MembersProposed::kind,
    directory::AccountFound::kind, home::FolderFound::kind, directory::LoggedIn::kind,
    directory::AccountShown::kind, directory::UsageShown::kind, home::AccessShown::kind,
    edge::HomeLocated::kind, edge::EdgeDescribed::kind, edge::TroublesListed::kind,
    fleet::FleetChanged::kind, directory::AvatarStored::kind, directory::AvatarFetched::kind,
    home::ObjectFetched::kind, directory::SuspendedListed::kind, home::AddressesShown::kind,
    fleet::ServerReported::kind, directory::SupportAnswered::kind,
    // From a directory to itself, for its operator.
    directory::AskSupport::kind, directory::RecordChange::kind, directory::EraseAccount::kind,
    // Between groups, within `forwarded`.
    directory::ReserveClaim::kind, directory::FindClaim::kind, directory::EndClaim::kind,
    directory::SettleClaim::kind, directory::ShareNews::kind,
    // On data connections.
    relay::OpenStream::kind, relay::AcceptStream::kind, home::StreamRequest::kind,
    home::StreamHeader::kind};

/// Whether any leave has this role, actor and kind.
[[nodiscard]] inline bool is_listed(Role role, std::string_view actor, MessageKind kind) {
  return std::any_of(allowed().begin(), allowed().end(), [&](const Leave& leave) {
    return leave.role == role && leave.actor == actor && leave.kind == kind;
  });
}

[[nodiscard]] inline bool is_allowed(Role role, std::string_view actor, MessageKind kind,
                                     Standing who) {
  return std::any_of(allowed().begin(), allowed().end(), [&](const Leave& leave) {
    return leave.role == role && leave.actor == actor && leave.kind == kind &&
           std::find(leave.who.begin(), leave.who.end(), who) != leave.who.end();
  });
}

/// Whether `who` may send it as whatever it says it is.
[[nodiscard]] inline bool is_allowed_at_all(std::string_view actor, MessageKind kind,
                                            Standing who) {
  return std::any_of(allowed().begin(), allowed().end(),
                     [&](const Leave& leave) { return is_allowed(leave.role, actor, kind, who); });
}

}  // namespace hearth::test
