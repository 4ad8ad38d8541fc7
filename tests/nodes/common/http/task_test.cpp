// CI also runs these under the sanitizers, which notice a frame that is used late or leaks.

#include "nodes/common/http/task.hpp"

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/serve.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <future>
#include <numeric>
#include <optional>
#include <random>
#include <string>

namespace hearth::http {
namespace {

const Error refused{ErrorCode::not_allowed, "refused"};

/// Stands for a library: it keeps each reply until the test gives it.
struct Questions {
  Task<int> ask() {
    return Task<int>::of_reply([this](Reply<int> reply) { open.push_back(std::move(reply)); });
  }
  Reply<int> take(std::size_t index = 0) {
    auto reply = std::move(open.at(index));
    open.erase(open.begin() + static_cast<std::ptrdiff_t>(index));
    return reply;
  }
  std::vector<Reply<int>> open;
};

/// `held` shows whether the frame still exists.
Task<int> add_answers(Questions& questions, int count, std::shared_ptr<int> held = {}) {
  int sum = 0;
  for (int asked = 0; asked < count; ++asked) {
    sum += co_await questions.ask();
  }
  co_return held ? * held = sum : sum;
}

class Tasks : public ::testing::Test {
 protected:
  void watch(Task<int> task) {
    std::move(task).then([this](const Result<int>& given) { outcome_ = given; });
  }
  std::optional<Result<int>> outcome_;
  Questions questions_;
  std::shared_ptr<int> held_ = std::make_shared<int>(-1);
};

TEST_F(Tasks, AnErrorEndsAllWhoWaitWithoutRunningThem) {
  watch(add_answers(questions_, 3, held_));
  questions_.take()(1);
  questions_.take()(refused);
  EXPECT_EQ(outcome_.value().error(), refused);
  EXPECT_TRUE(questions_.open.empty());
  EXPECT_EQ(*held_, -1);
  EXPECT_EQ(held_.use_count(), 1);
}

TEST_F(Tasks, AwaitingAResultPassesItsErrorOn) {
  const auto twice = [](Result<int> given) -> Task<int> { co_return 2 * co_await given; };
  watch(twice(2));
  EXPECT_EQ(outcome_.value().value(), 4);
  watch(twice(refused));
  EXPECT_EQ(outcome_.value().error(), refused);
}

TEST_F(Tasks, AReplyAfterItsTaskWasDroppedTouchesNothing) {
  static_cast<void>(add_answers(questions_, 2, held_));
  EXPECT_EQ(held_.use_count(), 1);
  questions_.take()(1);
  EXPECT_TRUE(questions_.open.empty());
}

TEST_F(Tasks, ADestroyedReplyFreesAllWhoWait) {
  watch(add_answers(questions_, 1, held_));
  questions_.open.clear();
  EXPECT_EQ(held_.use_count(), 1);
  EXPECT_FALSE(outcome_);
}

TEST_F(Tasks, RepliesInsideTheCallDoNotGrowTheStack) {
  const auto count = []() -> Task<int> {
    int sum = 0;
    while (sum < 200'000) {
      sum += co_await Task<int>::of_reply([](const Reply<int>& reply) { reply(1); });
    }
    co_return sum;
  };
  watch(count());
  EXPECT_EQ(outcome_.value().value(), 200'000);
}

TEST_F(Tasks, ATaskThatDropsItselfRunsUntilItNextWaits) {
  const auto drop = [](Questions& questions, Task<>& self, std::shared_ptr<int> held) -> Task<> {
    co_await questions.ask();
    self = {};
    *held = 1;
    co_await questions.ask();
    *held = 2;
    co_return {};
  };
  Task<> task;
  task = drop(questions_, task, held_);
  questions_.take()(0);
  EXPECT_EQ(held_.use_count(), 1);
  questions_.take()(0);
  EXPECT_EQ(*held_, 1);
}

TEST_F(Tasks, AllKeepsTheOrderAndBoundsWhatIsPending) {
  std::vector<int> values;
  std::size_t asked = 0;
  all<int>(40, [&](std::size_t /*index*/) {
    ++asked;
    return questions_.ask();
  }).then([&values](const Result<std::vector<int>>& given) { values = given.value(); });
  while (!questions_.open.empty()) {
    const auto pending = questions_.open.size();
    const auto first = asked - pending;
    EXPECT_EQ(pending, std::min<std::size_t>(16, 40 - first));
    for (auto index = pending; index-- > 0;) {
      questions_.take(index)(static_cast<int>(first + index));
    }
  }
  std::vector<int> expected(40);
  std::ranges::iota(expected, 0);
  EXPECT_EQ(values, expected);
}

TEST_F(Tasks, ADeadlineEndsATaskAndALateReplyIsIgnored) {
  EventLoop loop;
  std::promise<Error> late;
  add_answers(questions_, 2, held_)
      .within(loop, Millis{1}, refused)
      .then([&late](const Result<int>& given) { late.set_value(given.error()); });
  loop.start();
  EXPECT_EQ(late.get_future().get(), refused);
  loop.stop();
  questions_.take()(1);
  EXPECT_TRUE(questions_.open.empty());
  EXPECT_EQ(held_.use_count(), 1);
}

TEST_F(Tasks, OnlyACheckThatFailsEndsATask) {
  EventLoop loop;
  std::promise<Error> late;
  watch(add_answers(questions_, 1).checked_after(loop, Millis{1}, [] { return Result<void>(); }));
  add_answers(questions_, 1)
      .checked_after(loop, Millis{20}, [] { return Result<void>(refused); })
      .then([&late](const Result<int>& given) { late.set_value(given.error()); });
  loop.start();
  EXPECT_EQ(late.get_future().get(), refused);
  loop.stop();
  questions_.take()(7);
  EXPECT_EQ(outcome_.value().value(), 7);
}

TEST_F(Tasks, AScopeThatEndsFreesItsTasksWithoutRunningThem) {
  {
    TaskScope scope;
    watch(scope.bind(add_answers(questions_, 1, held_)));
    scope.bind(add_answers(questions_, 1, held_)).detach();
    EXPECT_EQ(held_.use_count(), 3);
  }
  EXPECT_EQ(held_.use_count(), 1);
  questions_.take()(1);
  questions_.take()(1);
  EXPECT_EQ(*held_, -1);
  EXPECT_FALSE(outcome_.has_value());
}

TEST_F(Tasks, ALoopThatEndsFreesWhoWaitsForItsTimers) {
  const auto rest = [](EventLoop& loop, std::shared_ptr<int> held) -> Task<> {
    co_await Task<>::after(loop, Millis{3'600'000});
    *held = 1;
    co_return {};
  };
  {
    EventLoop loop;
    rest(loop, held_).detach();
    EXPECT_EQ(held_.use_count(), 2);
  }
  EXPECT_EQ(held_.use_count(), 1);
}

struct Visitor final : Exchange {
  [[nodiscard]] const Request& request() const override { return asked; }
  void respond(Response response) override { statuses.push_back(response.status); }
  void begin(Response /*head*/, std::uint64_t /*length*/) override { ADD_FAILURE(); }
  void write(Bytes /*chunk*/, std::function<void()> /*taken*/) override { ADD_FAILURE(); }
  void lend_socket(std::function<void(int)> /*ready*/) override { ADD_FAILURE(); }
  void end() override { ADD_FAILURE(); }
  void abort() override { ADD_FAILURE(); }
  void on_client_gone(std::function<void()> gone) override { leave = std::move(gone); }

  Request asked;
  std::vector<unsigned> statuses;
  std::function<void()> leave = [] {};
};

/// Asks twice, then three times two at once, and then once more.
Task<Response> ask_much(Questions& questions) {
  co_await add_answers(questions, 2);
  co_await all<int>(3, [&](std::size_t /*index*/) { return add_answers(questions, 2); });
  co_await questions.ask();
  co_return Response{};
}

TEST_F(Tasks, AClientThatLeavesAtADrawnMomentEndsAReadAndNoChange) {
  for (unsigned seed = 0; seed < suite::sweep(500U, 50'000U); ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    const auto visitor = std::make_shared<Visitor>();
    const bool reads = random() % 2 == 0;
    visitor->asked.method = reads ? "GET" : "POST";
    serve(visitor, ask_much(questions_));
    const auto leaves_at = random() % 12;
    const auto fails_at = random() % 30;
    std::size_t step = 0;
    bool is_cancelled = false;
    for (; !questions_.open.empty(); ++step) {
      if (step == leaves_at) {
        is_cancelled = reads && visitor->statuses.empty();
        visitor->leave();
      }
      const auto reply = questions_.take(random() % questions_.open.size());
      const auto open = questions_.open.size();
      reply(step == fails_at ? Result<int>(refused) : 1);
      ASSERT_TRUE(!is_cancelled || questions_.open.size() == open);
    }
    const std::vector<unsigned> answer{fails_at < step ? 403U : 200U};
    ASSERT_EQ(visitor->statuses, is_cancelled ? std::vector<unsigned>() : answer);
    ASSERT_EQ(visitor.use_count(), 1);
  }
}

}  // namespace
}  // namespace hearth::http
