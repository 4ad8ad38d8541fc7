#include "actors/directory/service_view.hpp"

#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"

#include <charconv>
#include <string>

namespace hearth::directory {

/// Stores the policy as an encoded `EdgeDescribed`, the message that also carries it to homes.
ServiceSetting certificates_setting(const edge::CertificatePolicy& policy) {
  std::string text;
  for (const auto& authority : policy.authorities) {
    text += (text.empty() ? "" : ", ") + authority.directory;
    text += authority.eab_kid.empty() ? "" : " with a binding";
  }
  text = text.empty() ? "the default CA" : text;
  text += policy.renew_before == WallTime() ? "" : ", and an early renewal";
  return {encode(edge::EdgeDescribed{{}, policy}), text.substr(0, setting_text_bytes_max),
          policy == edge::CertificatePolicy{}};
}

ServiceSetting quota_setting(std::uint64_t bytes) {
  const auto digits = std::to_string(bytes);
  return {Bytes(digits.begin(), digits.end()), bytes == 0 ? "no limit" : digits + " bytes",
          bytes == 0};
}

void ServiceView::set_own(ServiceSetting ServiceSettings::*which, ServiceSetting setting) {
  const auto held = hold();
  own_.own.*which = std::move(setting);
}

void ServiceView::set_own_edge(const NodeId& edge) {
  const auto held = hold();
  own_.own_edge = edge;
}

void ServiceView::show(ServiceState state) {
  const auto held = hold();
  state_ = std::move(state);
}

void ServiceView::show_homes_online(std::size_t homes) {
  const auto held = hold();
  homes_online_ = homes;
}

std::size_t ServiceView::homes_online() const {
  const auto held = hold();
  return homes_online_;
}

std::optional<seal::ListedNode> ServiceView::listed(const NodeId& server) const {
  const auto held = hold();
  const auto* node = state_.nodes.find(server);
  return node == nullptr ? std::nullopt : std::optional(*node);
}

CompareService ServiceView::own() const {
  const auto held = hold();
  return own_;
}

ServiceState ServiceView::state() const {
  const auto held = hold();
  return state_;
}

ServiceRecord ServiceView::record() const {
  const auto held = hold();
  return state_.record;
}

edge::CertificatePolicy ServiceView::certificates() const {
  const auto held = hold();
  const auto& agreed = state_.record.settings.certificates.value;
  const auto& value = agreed.empty() ? own_.own.certificates.value : agreed;
  if (value.empty()) {
    return {};
  }
  const auto told = decode<edge::EdgeDescribed>(value);
  return told ? told.value().certificates : edge::CertificatePolicy{};
}

std::optional<std::uint64_t> ServiceView::quota_bytes() const {
  const auto held = hold();
  const auto& value = state_.record.settings.quota.value;
  const std::string digits(value.begin(), value.end());
  std::uint64_t bytes = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), bytes);
  return read.ec == std::errc() ? std::optional(bytes) : std::nullopt;
}

}  // namespace hearth::directory
