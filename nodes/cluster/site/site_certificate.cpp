#include "nodes/cluster/site/site_certificate.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <array>
#include <fcntl.h>
#include <fmt/format.h>
#include <random>
#include <utility>

namespace hearth::site {
namespace {

/// A CA waits about ten seconds for its challenge, and an operator for the new DNS record.
constexpr Millis ordering_step{100};
constexpr Millis idle_step{3000};
constexpr const char* site_pem_file = "certificate.pem";

/// No public CA issues for these names. Sources: RFC 2606, 6762 and 8375.
bool is_reserved_name(const std::string& domain) {
  constexpr std::array endings{".test",        ".localhost",   ".invalid",  ".local",
                               ".example",     ".example.com", ".internal", ".example.net",
                               ".example.org", ".lan",         ".home.arpa"};
  return std::ranges::any_of(endings,
                             [&](const char* each) { return ("." + domain).ends_with(each); });
}

}  // namespace

SiteCertificate::SiteCertificate(http::EventLoop& loop, UniqueFd challenges, Options options)
    : loop_(loop), challenges_(std::move(challenges)), options_(std::move(options)) {
  ::fcntl(challenges_.get(), F_SETFL, O_NONBLOCK);
  if (const auto pem = read_text_file(options_.folder / site_pem_file, 1U << 20U)) {
    static_cast<void>(take(pem.value()));  // A damaged one, or that of another domain, is replaced.
  }
  loop_.post([this] { step(); });
}

bool SiteCertificate::take(const std::string& pem) {
  const auto parsed = http::TlsCertificate::parse(pem);
  if (!parsed || !parsed.value()->covers(options_.domain)) {
    return false;
  }
  current_ = parsed.value();
  options_.use(current_);
  return true;
}

bool SiteCertificate::is_due() const {
  return !current_ || wall_now() >= https::renewal_time(current_->not_before(),
                                                        current_->not_after(), obtained_at_);
}

void SiteCertificate::step() {
  while (UniqueFd probe{::accept4(challenges_.get(), nullptr, nullptr, SOCK_CLOEXEC)}) {
    if (forwarder_) {
      forwarder_->forward(std::move(probe));
    }
  }
  if (const auto outcome = run_ ? run_->poll() : std::nullopt) {
    finish(*outcome);
  } else if (!run_ && !is_looking_up_ && is_due()) {
    look_up_domain();
  }
  options_.report(problem_);
  timer_ = loop_.after(run_ ? ordering_step : idle_step, [this] { step(); });
}

void SiteCertificate::look_up_domain() {
  const auto policy = options_.policy();
  if (!policy) {
    problem_ = "the site cannot ask for its certificate: " + policy.error().detail;
    return;
  }
  auto named = policy.value().authorities;
  if (named.empty() && is_reserved_name(options_.domain)) {
    problem_.clear();
    return;
  }
  if (named.empty()) {
    named.push_back({https::default_directory});
  }
  if (std::exchange(authorities_, named) != named) {
    retries_.assign(named.size(), {});
  }
  is_looking_up_ = true;
  resolver_.resolve({options_.domain, 443}, [this](const std::vector<SocketAddress>& found) {
    loop_.post([this, found] { order(found); });
  });
}

void SiteCertificate::order(const std::vector<SocketAddress>& addresses) {
  is_looking_up_ = false;
  if (addresses.empty()) {
    problem_ = fmt::format(
        "the site cannot get its certificate yet: create the DNS record of {}. If "
        "it is new, this machine may take up to an hour to see it",
        options_.domain);
    return;
  }
  std::set<std::string> found;
  for (const auto& each : addresses) {
    found.emplace(reinterpret_cast<const char*>(&each.bytes), each.size);
  }
  // Whoever has corrected the record need not wait out the failures of the old one.
  if (std::exchange(addresses_, found) != found) {
    std::ranges::replace_if(retries_, std::not_fn(&https::RetrySchedule::is_rate_limited),
                            https::RetrySchedule{});
  }
  const auto turn = https::next_turn(retries_);
  if (retries_.at(turn).is_paused(wall_now())) {
    return;
  }
  https::AcmeOptions acme;
  acme.lego = "lego";
  run_.emplace(acme, authorities_.at(turn), options_.folder / "lego", options_.domain);
  forwarder_.emplace(loop_, run_->port());
  if (!current_ && retries_.at(turn) == https::RetrySchedule{}) {
    problem_ = "the site is getting its certificate: check again in a few seconds";
  }
  step();
}

void SiteCertificate::finish(const https::LegoRun::Outcome& outcome) {
  forwarder_.reset();
  run_.reset();
  const auto* pem = std::get_if<std::string>(&outcome);
  if (pem != nullptr && take(*pem)) {
    obtained_at_ = wall_now();
    retries_.assign(retries_.size(), {});
    const auto kept = write_file(options_.folder / site_pem_file, *pem, 0600);
    problem_ = kept ? "" : "a restart will lose the site's certificate: " + kept.error().detail;
    logs::info("site.certificate_issued", "the site has a new certificate",
               {{"expires", time_text(current_->not_after())}});
    return;
  }
  const auto failure = pem == nullptr ? std::get<https::LegoFailure>(outcome)
                                      : https::LegoFailure{https::FailureKind::refused,
                                                           {"the CA sent an unusable one"}};
  retries_.at(https::next_turn(retries_))
      .fail(failure.kind, wall_now(), std::random_device()(), failure.retry_after);
  // The rest of a summary is a remedy for a home.
  const auto& [summary, detail] = failure.problem;
  problem_ = fmt::format(
      "the site {} ({}): let port 443 of {} lead to this server alone, or give the site a "
      "certificate of yours (docs/operating/edge.md). It tries again at {}, and at a restart",
      current_ ? "cannot renew its certificate, which ends at " + time_text(current_->not_after())
               : "has no certificate, so the link of `hearth invite` does not open",
      detail.empty() ? summary.substr(0, summary.find(';')) : detail, options_.domain,
      time_text(std::max(wall_now(), retries_.at(https::next_turn(retries_)).retry_at)));
  logs::warning("site.certificate_failed", problem_);
}

}  // namespace hearth::site
