#include "nodes/cluster/roles/certificate_file.hpp"

#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <sstream>
#include <string>
#include <utility>

namespace hearth::cli {
namespace {

constexpr const char* certificates_file = "certificates.toml";
constexpr std::size_t certificate_file_bytes_max = 64U << 10U;

Result<edge::Authority> authority_in(const std::filesystem::path& path, const toml::node& node) {
  constexpr auto text = toml::node_type::string;
  for (const auto* key : {"renew_before", "renew_within"}) {
    if (const auto* misplaced = node.is_table() ? node.as_table()->get(key) : nullptr) {
      return toml_error(path, *misplaced,
                        "move `" + std::string(key) + "` above the first [[authority]]");
    }
  }
  HEARTH_TRY(
      check_toml_keys(path, node, {{"directory", text}, {"eab_kid", text}, {"eab_key", text}}));
  const auto value = [&node](const char* key) {
    return (*node.as_table())[key].value_or(std::string());
  };
  edge::Authority authority{value("directory"), value("eab_kid"), value("eab_key")};
  if (!authority.is_valid()) {
    return toml_error(path, node,
                      "an authority needs an https URL in `directory`, and both `eab_kid` and "
                      "`eab_key` or neither, each of at most 512 ASCII characters without spaces");
  }
  return authority;
}

/// Takes a TOML date-time, or the same in quotes.
std::optional<WallTime> time_in(const toml::node& node) {
  std::ostringstream text;
  if (const auto* time = node.as_date_time()) {
    text << time->get();
  }
  const auto time = read_time(node.value_or(text.str()));
  return time && *time > WallTime() && *time < WallTime(std::chrono::years(130)) ? time
                                                                                 : std::nullopt;
}

Result<void> read_renewal(const std::filesystem::path& path, const toml::table& table,
                          edge::CertificatePolicy& policy) {
  if (const auto* node = table.get("renew_before")) {
    const auto time = time_in(*node);
    if (!time) {
      return toml_error(path, *node, "give `renew_before` in UTC, like 2027-01-31T12:00:00Z");
    }
    policy.renew_before = *time;
    policy.renew_within = std::chrono::hours(24);
  }
  if (const auto* node = table.get("renew_within")) {
    const auto period = parse_duration(node->value_or(std::string()));
    if (!period || *period > edge::CertificatePolicy::renew_within_max) {
      return toml_error(path, *node, "give `renew_within` as a time of at most 30d, like \"6h\"");
    }
    policy.renew_within = *period;
  }
  return {};
}

Result<edge::CertificatePolicy> load_certificate_policy(const std::filesystem::path& path) {
  using Type = toml::node_type;
  HEARTH_TRY_VALUE(table, read_toml_file(path, certificate_file_bytes_max));
  HEARTH_TRY(check_toml_keys(
      path, table,
      {{"authority", Type::array}, {"renew_before", Type::none}, {"renew_within", Type::string}}));
  edge::CertificatePolicy policy;
  HEARTH_TRY(read_renewal(path, table, policy));
  const toml::array none;
  const auto* listed = table["authority"].as_array();
  for (const auto& node : listed != nullptr ? *listed : none) {
    if (policy.authorities.size() >= edge::CertificatePolicy::authorities_max) {
      return toml_error(path, node, "name at most 8 authorities");
    }
    HEARTH_TRY_VALUE(authority, authority_in(path, node));
    policy.authorities.push_back(std::move(authority));
  }
  return policy;
}

}  // namespace

Result<edge::CertificatePolicy> certificate_policy_beside(
    const std::filesystem::path& cluster_file) {
  const auto path = cluster_file.parent_path() / certificates_file;
  return is_there(path) ? load_certificate_policy(path) : edge::CertificatePolicy{};
}

CertificateFile::CertificateFile(const std::filesystem::path& cluster_file,
                                 std::shared_ptr<directory::ServiceView> service)
    : path_(cluster_file.parent_path() / certificates_file),
      watch_(path_),
      service_(std::move(service)) {
  if (is_there(path_)) {
    read();
  } else {
    service_->set_own(&directory::ServiceSettings::certificates,
                      directory::certificates_setting({}));
  }
}

void CertificateFile::read() {
  is_there_ = is_there(path_);
  const auto loaded = is_there_ ? load_certificate_policy(path_) : edge::CertificatePolicy{};
  const std::lock_guard lock(mutex_);
  checks_ = {{"certificates"}};
  if (loaded) {
    service_->set_own(&directory::ServiceSettings::certificates,
                      directory::certificates_setting(loaded.value()));
  } else {
    checks_.front().problems.push_back("homes are not told what certificates.toml says: " +
                                       loaded.error().detail);
  }
}

void CertificateFile::poll(Instant /*now*/) {
  if (watch_.changed() || is_there(path_) != is_there_) {
    read();
  }
}

HealthChecks CertificateFile::checks() const {
  const std::lock_guard lock(mutex_);
  return checks_;
}

void CertificateFile::publish(Metrics& metrics) const {
  publish_gauge(metrics, "hearth_certificate_authorities",
                "CAs that this directory names to homes.",
                service_->certificates().authorities.size());
}

}  // namespace hearth::cli
