#include "nodes/common/process/password_workers.hpp"

#include "messages/seal/password.hpp"

#include <algorithm>
#include <thread>

namespace hearth::cli {
namespace {

std::size_t password_threads(std::size_t wanted) {
  return wanted != 0 ? wanted : std::max(std::thread::hardware_concurrency() / 2, 1U);
}

}  // namespace

PasswordWorkers::PasswordWorkers(std::size_t threads, Derive derive)
    : queue_(password_threads(threads), password_threads(threads) * waiting_max,
             [derive = std::move(derive)](const Job& job, const std::stop_token& /*stop*/) {
               job.second(derive(job.first));
             }) {}

void PasswordWorkers::stop() {
  queue_.close();  // whoever waits for them need not wait for what is under way
  queue_.join();
}

void PasswordWorkers::work(directory::DerivePassword wanted, Done done) {
  Job job{std::move(wanted), std::move(done)};
  if (queue_.push(job) == Enqueued::full) {
    job.second({job.first.id, Error{ErrorCode::overloaded, "too many passwords wait: ask again"}});
  }
}

directory::PasswordDerived PasswordWorkers::with_argon2id(const directory::DerivePassword& wanted) {
  const auto key = seal::derive_password_key(wanted.password, wanted.salt);
  if (!key) {
    return {wanted.id, key.error()};
  }
  return {wanted.id, directory::KeptPassword{wanted.salt, key.value()}};
}

}  // namespace hearth::cli
