#pragma once
// Every struct that has a codec, so that no test forgets one.

#include "messages/client/client_messages.hpp"
#include "messages/directory/account_page_messages.hpp"
#include "messages/directory/avatar_messages.hpp"
#include "messages/directory/claim_messages.hpp"
#include "messages/directory/directory_messages.hpp"
#include "messages/directory/pairing_messages.hpp"
#include "messages/directory/presence_messages.hpp"
#include "messages/directory/service_messages.hpp"
#include "messages/directory/share_messages.hpp"
#include "messages/directory/support_messages.hpp"
#include "messages/directory/suspension_messages.hpp"
#include "messages/directory/usage_messages.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/fleet/fleet_messages.hpp"
#include "messages/fleet/roster_messages.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/access_wire.hpp"
#include "messages/home/catalogue_events.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/object_messages.hpp"
#include "messages/home/path_messages.hpp"
#include "messages/home/personal_messages.hpp"
#include "messages/home/personal_wire.hpp"
#include "messages/home/trust_messages.hpp"
#include "messages/relay/relay_events.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/replication/member_messages.hpp"
#include "messages/replication/operator_messages.hpp"
#include "messages/replication/replication_messages.hpp"
#include "tests/support/type_list.hpp"

namespace hearth::test {

/// What has a `MessageKind` and travels in envelopes.
using Messages = TypeList<
    Accepted, directory::AppendEvent, directory::EventAppended, directory::FetchChain,
    directory::ChainPage, directory::RegisterHome, directory::HomeRegistered, directory::ListHomes,
    directory::HomesListed, directory::RequestTicket, directory::TicketIssued,
    directory::ReportPresence, directory::Forwarded, directory::OfferPairing,
    directory::PairingOffered, directory::ShowPairing, directory::PairingShown,
    directory::ReserveClaim, directory::FindClaim, directory::ClaimShown, directory::EndClaim,
    directory::SettleClaim, directory::ClaimSettled, directory::MayGoOn, directory::WrongGroup,
    directory::FindAccount, directory::AccountFound, directory::ShareNews, directory::ChangeAccount,
    directory::ShowAccount, directory::AccountShown, directory::LogIn, directory::LoggedIn,
    directory::LogOut, home::FindFolder, home::FolderFound, home::HandEvents, relay::AttachHome,
    relay::OpenTunnel, relay::OfferTunnel, relay::OrderDial, relay::PresentTicket,
    relay::LeaveRelay, relay::OpenStream, relay::AcceptStream, home::DescribeHome,
    home::HomeDescribed, home::BrowseItems, home::SearchItems, home::ShowItem, home::ItemsPage,
    home::StartRescan, home::ShowScan, home::ScanShown, home::RenewTicket, home::StreamRequest,
    home::StreamHeader, replication::ReplicationFrame, replication::DescribeReplica,
    replication::ReplicaDescribed, replication::ChangeMembers, replication::MembersProposed,
    directory::RefusePairing, directory::ReportUsage, directory::AccountQuota,
    directory::UsageShown, directory::PutAvatar, directory::AvatarStored, directory::FetchAvatar,
    directory::AvatarFetched, directory::ListSuspended, directory::SuspendedListed,
    home::ChangePersonal, home::ManageAccess, home::AccessShown, home::FetchObject,
    home::ObjectFetched, home::ShowAddresses, home::AddressesShown, edge::IntroduceEdge,
    edge::LocateHome, edge::HomeLocated, edge::DescribeEdge, edge::EdgeDescribed,
    edge::OrderBrowserDial, edge::VouchForPair, edge::ListTroubles, edge::TroublesListed,
    fleet::ChangeFleet, fleet::FleetChanged, directory::CompareService, fleet::ReportServer,
    fleet::ServerReported, directory::RecordChange, directory::EraseAccount, directory::AskSupport,
    directory::SupportAnswered>;

/// What log records and snapshots hold, and what is said on sockets of the same machine.
using Records =
    TypeList<directory::RecordedEvent, directory::AccountState, directory::PairingEvent,
             directory::PairingOffer, directory::ClaimEvent, directory::ClaimRefused,
             directory::GroupMap, directory::Share, directory::ShareEvent, directory::AccountPage,
             relay::RelayEvent, home::CatalogueEvent, home::CatalogueSnapshot, home::TrustEvent,
             client::ClientEvent, replication::GroupEvents, replication::OperatorOrder,
             replication::OperatorAnswer, directory::AccountUsage, directory::AccountSuspension,
             directory::ServiceRecord, fleet::KnownEdges, directory::OperatorChange>;

}  // namespace hearth::test
