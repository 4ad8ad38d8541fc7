#include "nodes/common/process/avatar_workers.hpp"

#include "messages/directory/avatar_messages.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace hearth::cli {
namespace {

using directory::AvatarKey;
using Verb = directory::AvatarStoreRequest::Verb;

constexpr std::string_view avatars_prefix = "avatars/";
constexpr Millis sweep_timeout{20'000};

std::string object_key(const AvatarKey& key) {
  return std::string(avatars_prefix) + to_text(key.account) + "-" + to_text(key.id) + ".jpg";
}

std::optional<AvatarKey> avatar_key(std::string_view key) {
  constexpr auto digits = 2 * AccountId::size;
  if (key.size() != object_key({}).size()) {
    return std::nullopt;
  }
  const auto account = AccountId::parse(key.substr(avatars_prefix.size(), digits));
  const auto id = BlobId::parse(key.substr(avatars_prefix.size() + digits + 1, digits));
  return account && id && object_key({*account, *id}) == key
             ? std::optional(AvatarKey{*account, *id})
             : std::nullopt;
}

Result<void> list_avatars(store::ObjectStore& store, const std::string& cursor,
                          const store::Call& call, directory::AvatarStoreAnswer& answer) {
  HEARTH_TRY_VALUE(page, store.list({std::string(avatars_prefix), cursor}, call));
  for (const auto& object : page.objects) {
    if (const auto key = avatar_key(object.key)) {
      answer.listed.push_back({*key, object.modified});
    }
  }
  answer.cursor = page.next;
  return {};
}

}  // namespace

AvatarWorkers::AvatarWorkers(std::shared_ptr<store::ObjectStore> store)
    : store_(std::move(store)),
      queue_(thread_count, SIZE_MAX,
             [this](const Job& job, const std::stop_token& stop) { run(job, stop); }) {}

directory::AvatarPort AvatarWorkers::port() {
  return [this](directory::AvatarStoreRequest request, Done done) {
    Job job{std::move(request), std::move(done), std::chrono::steady_clock::now()};
    queue_.push(job);
  };
}

void AvatarWorkers::stop() {
  queue_.close();
  queue_.join();
}

void AvatarWorkers::run(const Job& job, const std::stop_token& stop) {
  directory::AvatarStoreAnswer answer{job.request.token};
  const auto outcome = carry_out(job, stop, answer);
  answer.error = outcome ? ErrorCode::none : outcome.error().code;
  if (job.request.verb != Verb::get || answer.error != ErrorCode::not_found) {
    log_outcome(outcome);
  }
  job.done(std::move(answer));
}

Result<void> AvatarWorkers::carry_out(const Job& job, const std::stop_token& stop,
                                      directory::AvatarStoreAnswer& answer) {
  const auto& request = job.request;
  const auto waited = std::chrono::ceil<Millis>(std::chrono::steady_clock::now() - job.asked);
  const store::Call prompt{request_timeout - waited, stop};
  const store::Call patient{sweep_timeout, stop};
  if (request.verb == Verb::put) {
    return store_->put(object_key(request.keys.front()), request.image, prompt);
  }
  if (request.verb == Verb::list) {
    return list_avatars(*store_, request.cursor, patient, answer);
  }
  if (request.verb == Verb::get) {
    auto image = store_->get(object_key(request.keys.front()), directory::avatar_bytes_max, prompt);
    if (!image) {
      const auto& [code, detail] = image.error();
      return Error{code == ErrorCode::limit_reached ? ErrorCode::object_damaged : code, detail};
    }
    answer.image = std::move(image.value());
    return {};
  }
  for (const auto& key : request.keys) {
    HEARTH_TRY(store_->remove(object_key(key), patient));
  }
  return {};
}

/// Writes one line when a kind of failure begins.
void AvatarWorkers::log_outcome(const Result<void>& outcome) {
  const auto code = outcome ? ErrorCode::none : outcome.error().code;
  if (logged_.exchange(code) != code && !outcome && code != ErrorCode::stopping) {
    logs::warning("store.failed", outcome.error().detail, {{"code", std::string(name_of(code))}});
  }
}

}  // namespace hearth::cli
