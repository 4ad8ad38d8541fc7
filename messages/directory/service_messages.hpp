#pragma once
// What belongs to the whole service, as its directories agree on it: docs/dev/formats/service.md.

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/envelope/message_kind.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace hearth::directory {

/// Room for the largest `edge::CertificatePolicy`.
inline constexpr std::size_t setting_value_bytes_max = 16'384;
inline constexpr std::size_t setting_text_bytes_max = 1024;

struct ServiceSetting {
  Bytes value = {};         ///< Settings are the same if their values are. Empty: not known.
  std::string text = {};    ///< For the operator. It holds no secret.
  bool is_default = false;  ///< The operator has set nothing.
  friend bool operator==(const ServiceSetting&, const ServiceSetting&) = default;
};

struct ServiceSettings {
  ServiceSetting store = {};
  ServiceSetting certificates = {};
  ServiceSetting quota = {};
  friend bool operator==(const ServiceSettings&, const ServiceSettings&) = default;
};

/// What the directories last agreed on. Of two records, that with the higher version holds.
struct ServiceRecord {
  std::uint64_t version = 0;
  edge::EdgeService edges = {};
  NodeId sole_edge = {};  ///< The edge with that domain, if the service has no other. Else zero.
  ServiceSettings settings = {};
  friend bool operator==(const ServiceRecord&, const ServiceRecord&) = default;
};

/// A tell from a directory to each other one.
struct CompareService {
  static constexpr MessageKind kind{507};
  ServiceRecord record = {};
  ServiceSettings own = {};  ///< What the sender's flags and files say.
  NodeId own_edge = {};      ///< The edge of the same `hearth serve`, or zero.
  friend bool operator==(const CompareService&, const CompareService&) = default;
};

}  // namespace hearth::directory
