#include "nodes/home/https/acme_certificate.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <random>
#include <utility>

namespace hearth::https {

namespace {

using Outcome = edge::CertificateOrder::Outcome;

constexpr const char* certificate_file = "certificate.pem";
constexpr const char* orders_metric = "hearth_https_certificate_orders_total";

const char* label_of(FailureKind kind) {
  constexpr std::array labels{"local", "unreachable", "refused", "rate_limited"};
  return labels.at(static_cast<std::size_t>(kind));
}

}  // namespace

AcmeCertificate::AcmeCertificate(const Context& context, std::string host)
    : context_(context), host_(std::move(host)) {
  context_.metrics.describe(orders_metric, "Requests for a certificate, by their outcome.");
  if (const auto pem = read_text_file(context_.folder / certificate_file, 1U << 20U)) {
    const auto stored = http::TlsCertificate::parse(pem.value());
    if (stored && stored.value()->covers(host_)) {
      current_ = stored.value();
    }
  }
}

bool AcmeCertificate::follows_service() const {
  return !context_.options.is_chosen && !context_.policy.authorities.empty();
}

/// A change of the service's CAs replaces no certificate, because directories may differ in them.
bool AcmeCertificate::is_issuer_wanted() const {
  const auto& state = context_.state;
  return state.issuer == context_.options.directory ||
         (state.is_from_service && !context_.options.is_chosen);
}

void AcmeCertificate::choose_authorities() {
  const auto& options = context_.options;
  are_of_service_ = follows_service();
  auto wanted = are_of_service_ ? context_.policy.authorities
                                : std::vector{edge::Authority{options.directory, options.eab_kid}};
  if (wanted == authorities_) {
    return;
  }
  authorities_ = std::move(wanted);
  // Whoever has corrected a setting need not wait for the back-off of the old one.
  auto order = host_;
  for (const auto& each : authorities_) {
    order += fmt::format(" {} {} {}", each.directory, options.email, each.eab_kid);
  }
  order += fmt::format(" {} {}", options.ca_file.string(), options.lego);
  if (auto& state = context_.state; std::exchange(state.failed_order, order) != order) {
    state.retry = {};
    state.problem = {};
  }
  schedules_.assign(authorities_.size(), context_.state.retry);
}

bool AcmeCertificate::is_ready(WallTime now) const {
  return current_ && now < current_->not_after() && is_issuer_wanted();
}

bool AcmeCertificate::is_due(WallTime now) const {
  const auto& state = context_.state;
  if (state.retry.is_paused(now)) {
    return false;
  }
  const auto obtained = state.obtained_at <= now ? state.obtained_at : WallTime();
  return !current_ || !is_issuer_wanted() || state.is_renewal_asked ||
         now >= early_renewal_time(context_.policy, host_, obtained).value_or(WallTime::max()) ||
         now >= renewal_time(current_->not_before(), current_->not_after(), obtained);
}

void AcmeCertificate::poll(WallTime now, bool may_order) {
  if (!run_ && may_order) {
    choose_authorities();
  }
  if (!run_ && may_order && is_due(now)) {
    turn_ = next_turn(schedules_);
    run_.emplace(context_.options, authorities_.at(turn_), context_.folder / "lego", host_);
    forwarder_.emplace(context_.loop, run_->port());
  }
  const auto outcome = run_ ? run_->poll() : std::nullopt;
  if (!outcome) {
    return;
  }
  forwarder_.reset();
  run_.reset();
  if (const auto* pem = std::get_if<std::string>(&*outcome)) {
    install(*pem, now);
  } else {
    fail(std::get<LegoFailure>(*outcome), now);
  }
}

bool AcmeCertificate::answer_challenge(UniqueFd socket) {
  if (forwarder_) {
    forwarder_->forward(std::move(socket));
  }
  return forwarder_.has_value();
}

void AcmeCertificate::install(const std::string& pem, WallTime now) {
  const auto parsed = http::TlsCertificate::parse(pem);
  if (!parsed || !parsed.value()->covers(host_)) {
    fail({FailureKind::refused,
          {"the certificate that the authority sent is unusable; check home.acme_directory",
           parsed ? "it is for another name" : parsed.error().detail}},
         now);
    return;
  }
  report(current_ ? Outcome::renewed : Outcome::first);
  current_ = parsed.value();
  context_.metrics.count(orders_metric, {{"outcome", "issued"}});
  logs::info("https.certificate_issued", "the home has a new certificate",
             {{"expires", time_text(current_->not_after())}});
  if (const auto kept = write_file(context_.folder / certificate_file, pem, 0600); !kept) {
    logs::warning("https.not_saved", "the certificate is in use, but will be lost at a restart",
                  {{"cause", kept.error().detail}});
  }
  auto& state = context_.state;
  state.issuer = authorities_.at(turn_).directory;
  state.is_from_service = are_of_service_;
  state.obtained_at = now;
  state.retry = {};
  state.problem = {};
  schedules_.assign(schedules_.size(), {});
  state.is_renewal_asked = false;
  save();
}

void AcmeCertificate::fail(const LegoFailure& failure, WallTime now) {
  auto& state = context_.state;
  if (failure.kind == FailureKind::rate_limited) {
    report(Outcome::rate_limited);
  }
  const bool is_news = failure.kind != FailureKind::local || state.problem != failure.problem;
  if (is_news && current_ &&
      6 * (current_->not_after() - now) < current_->not_after() - current_->not_before()) {
    report(Outcome::expiring);
  } else if (failure.kind == FailureKind::refused || failure.kind == FailureKind::unreachable) {
    report(Outcome::failed);
  }
  schedules_.at(turn_).fail(failure.kind, now, std::random_device()(), failure.retry_after);
  state.retry = schedules_.at(next_turn(schedules_));
  context_.metrics.count(orders_metric, {{"outcome", label_of(failure.kind)}});
  if (state.retry == RetrySchedule{}) {
    logs::warning("https.next_authority", "the service's next certificate authority is asked",
                  {{"cause", failure.problem.summary}});
    return;
  }
  // A missing program is looked for every few seconds, which is worth neither lines nor writes.
  if (std::exchange(state.problem, failure.problem) != failure.problem ||
      failure.kind != FailureKind::local) {
    logs::warning("https.certificate_failed", failure.problem.summary,
                  {{"retry_at", time_text(state.retry.retry_at)}});
    save();
  }
}

void AcmeCertificate::report(Outcome outcome) const {
  context_.order_ended({outcome, static_cast<std::uint8_t>(are_of_service_ ? turn_ + 1 : 0)});
}

void AcmeCertificate::save() const {
  if (const auto saved = save_state(context_.folder, context_.state); !saved) {
    logs::warning("https.not_saved", "the renewal schedule will be lost at a restart",
                  {{"cause", saved.error().detail}});
  }
}

}  // namespace hearth::https
