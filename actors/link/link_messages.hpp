#pragma once
// CAF messages to a link that are not in the common vocabulary (actors/runtime/caf_protocol.hpp).

#include "messages/base/types.hpp"

#include <caf/allowed_unsafe_message_type.hpp>

#include <string>

namespace hearth::link {

/// From the node: a signed node list. Takes the place of the link's, if it is valid and newer.
struct OfferNodeList {
  Bytes signed_list;
};

/// From the node: its actors are to prefer this region from now on.
struct PreferRegion {
  std::string region;
};

/// From the link to itself.
struct SweepLink {
  Instant alarm;  ///< When it was to come.
};

}  // namespace hearth::link

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::link::OfferNodeList)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::link::PreferRegion)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::link::SweepLink)
