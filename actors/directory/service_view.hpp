#pragma once

#include "messages/directory/service_messages.hpp"
#include "messages/edge/certificate_policy.hpp"
#include "messages/seal/edge_permit.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::directory {

/// A directory's knowledge of the agreed service settings, and of what each directory proposes.
struct ServiceState {
  ServiceRecord record = {};
  /// The settings last reported by this directory and by each directory that it reaches.
  std::map<NodeId, CompareService> directories = {};
  std::vector<seal::EdgePermit> edges = {};  ///< The credentials of the connected public proxies.
  seal::NodeList nodes = {};
};

/// Encodes a CA policy as a setting. One with no CAs and no early renewal counts as the default.
[[nodiscard]] ServiceSetting certificates_setting(const edge::CertificatePolicy& policy);
/// Encodes a monthly quota as decimal digits. 0 means no limit, and is the default.
[[nodiscard]] ServiceSetting quota_setting(std::uint64_t bytes);

/// ServiceView is shared by a directory's node and its machines. The node sets the locally
/// configured settings, and persists the `ServiceRecord`. `ServiceAgreement` publishes the agreed
/// state through `show`. With a `Lock`, any thread may call any method.
class ServiceView {
 public:
  /// Returns a guard that excludes other threads while it lives. The simulator needs no lock.
  using Lock = std::function<std::shared_ptr<const void>()>;

  /// `stored` holds the agreed settings that the directory saved in its last run.
  explicit ServiceView(ServiceRecord stored = {}, Lock lock = {})
      : lock_(std::move(lock)), state_{.record = std::move(stored)} {}

  void set_own(ServiceSetting ServiceSettings::*which, ServiceSetting setting);
  void set_own_edge(const NodeId& edge);
  void show(ServiceState state);
  void show_homes_online(std::size_t homes);

  /// Returns this directory's locally configured settings, without those agreed with the others.
  [[nodiscard]] CompareService own() const;
  [[nodiscard]] ServiceState state() const;
  [[nodiscard]] ServiceRecord record() const;
  [[nodiscard]] std::size_t homes_online() const;
  /// Returns the entry of a server in the newest node list, or nothing.
  [[nodiscard]] std::optional<seal::ListedNode> listed(const NodeId& server) const;

  /// Returns the agreed certificate policy, or this directory's own if none is agreed.
  [[nodiscard]] edge::CertificatePolicy certificates() const;
  /// Returns the agreed default quota, or nothing if none is agreed.
  [[nodiscard]] std::optional<std::uint64_t> quota_bytes() const;

 private:
  [[nodiscard]] std::shared_ptr<const void> hold() const { return lock_ ? lock_() : nullptr; }

  Lock lock_;
  CompareService own_;
  ServiceState state_;
  std::size_t homes_online_ = 0;
};

}  // namespace hearth::directory
