// Real threads; every wait is for something that must happen.

#include "nodes/common/process/password_workers.hpp"

#include "messages/seal/password.hpp"

#include <gtest/gtest.h>

#include <future>
#include <memory>
#include <string>
#include <vector>

namespace hearth::cli {
namespace {

using directory::DerivePassword;
using directory::PasswordDerived;

/// Gives `wanted` to `workers`.
std::future<PasswordDerived> ask(PasswordWorkers& workers, DerivePassword wanted) {
  const auto told = std::make_shared<std::promise<PasswordDerived>>();
  workers.work(std::move(wanted), [told](PasswordDerived derived) { told->set_value(derived); });
  return told->get_future();
}

TEST(PasswordWorkers, DeriveTheKeyThatBelongsToPasswordAndSalt) {
  PasswordWorkers workers(1);
  const DerivePassword wanted{7, "correct horse", {{1, 2, 3}}};
  const auto derived = ask(workers, wanted).get();
  EXPECT_EQ(derived.id, 7U);
  ASSERT_TRUE(derived.password);
  EXPECT_EQ(derived.password.value().salt, wanted.salt);
  EXPECT_EQ(derived.password.value().key,
            seal::derive_password_key(wanted.password, wanted.salt).value());
}

/// One thread that works on each password until it is told to go on.
class SlowWorkers : public ::testing::Test {
 protected:
  ~SlowWorkers() override { go_on.set_value(); }

  std::promise<void> go_on;
  std::shared_future<void> told = go_on.get_future().share();
  std::promise<void> begun;
  PasswordWorkers workers{1, [this, first = true](const DerivePassword& wanted) mutable {
                            if (std::exchange(first, false)) {
                              begun.set_value();
                            }
                            told.wait();
                            return PasswordDerived{wanted.id, directory::KeptPassword{}};
                          }};
};

TEST_F(SlowWorkers, RefuseMoreThanMayWait) {
  std::vector<std::future<PasswordDerived>> answers;
  answers.push_back(ask(workers, {0, {}, {}}));
  begun.get_future().wait();
  for (std::uint64_t id = 1; id <= PasswordWorkers::waiting_max; ++id) {
    answers.push_back(ask(workers, {id, {}, {}}));
  }
  const auto refused = ask(workers, {99, {}, {}}).get();
  EXPECT_EQ(refused.id, 99U);
  ASSERT_FALSE(refused.password);
  EXPECT_EQ(refused.password.error().code, ErrorCode::overloaded);
  go_on.set_value();
  for (auto& answer : answers) {
    EXPECT_TRUE(answer.get().password);
  }
  go_on = {};
}

TEST_F(SlowWorkers, ForgetWhoWaitsWhenTheyStop) {
  auto under_way = ask(workers, {0, {}, {}});
  begun.get_future().wait();
  auto waiting = ask(workers, {1, {}, {}});
  const auto stopped = std::async(std::launch::async, [this] { workers.stop(); });
  EXPECT_THROW(waiting.get(), std::future_error) << "its promise is gone";
  go_on.set_value();
  EXPECT_TRUE(under_way.get().password);
  stopped.wait();
  EXPECT_THROW(ask(workers, {2, {}, {}}).get(), std::future_error);
  go_on = {};
}

}  // namespace
}  // namespace hearth::cli
