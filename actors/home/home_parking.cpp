#include "actors/home/home_parking.hpp"

#include "messages/home/path_messages.hpp"
#include "messages/home/trust_messages.hpp"

namespace hearth::home {

void HomeParking::offered(const NodeId& client, const NodeId& super_peer) {
  primary_by_client_[client] = super_peer;
}

void HomeParking::asked(const NodeId& client, MessageKind kind) {
  switch (kind) {
    case RenewTicket::kind:
    case DescribeHome::kind:
    case HandEvents::kind:
    case ShowAddresses::kind:
    case ShowScan::kind: break;
    default: wishes_.use(client);
  }
}

std::vector<link::ParkingWish> HomeParking::changes(const std::vector<PeerInfo>& clients,
                                                    const SuperPeers& super_peers, Instant now) {
  link::ParkingWishes::Places current;
  for (const auto& client : clients) {
    const auto primary = primary_by_client_.find(client.node);
    std::vector<link::DataPlace> places;
    for (const auto& [id, place] : super_peers) {
      const bool is_primary = primary != primary_by_client_.end() && primary->second == id;
      places.insert(is_primary ? places.begin() : places.end(), place);
    }
    current.insert_or_assign(client.node, std::move(places));
  }
  return wishes_.changes(current, now);
}

}  // namespace hearth::home
