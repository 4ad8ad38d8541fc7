#include "nodes/common/process/password_workers.hpp"

#include "messages/seal/password.hpp"

#include <algorithm>

namespace hearth::cli {

PasswordWorkers::PasswordWorkers(std::size_t threads, Derive derive) : derive_(std::move(derive)) {
  const std::size_t half = std::max(std::thread::hardware_concurrency() / 2, 1U);
  for (std::size_t i = 0; i < (threads == 0 ? half : threads); ++i) {
    threads_.emplace_back([this] { run(); });
  }
}

PasswordWorkers::~PasswordWorkers() {
  stop();
}

void PasswordWorkers::stop() {
  std::deque<Job> dropped;
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
    dropped.swap(jobs_);
  }
  changed_.notify_all();
  dropped.clear();  // whoever waits for them need not wait for what is under way
  for (auto& thread : std::exchange(threads_, {})) {
    thread.join();
  }
}

void PasswordWorkers::work(directory::DerivePassword wanted, Done done) {
  {
    const std::lock_guard lock(mutex_);
    if (stopping_) {
      return;
    }
    if (jobs_.size() < threads_.size() * waiting_max) {
      jobs_.emplace_back(std::move(wanted), std::move(done));
      changed_.notify_one();
      return;
    }
  }
  done({wanted.id, Error{ErrorCode::overloaded, "too many passwords wait: ask again"}});
}

void PasswordWorkers::run() {
  std::unique_lock lock(mutex_);
  while (true) {
    changed_.wait(lock, [this] { return stopping_ || !jobs_.empty(); });
    if (stopping_) {
      return;
    }
    const auto [wanted, done] = std::move(jobs_.front());
    jobs_.pop_front();
    lock.unlock();
    done(derive_(wanted));
    lock.lock();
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
