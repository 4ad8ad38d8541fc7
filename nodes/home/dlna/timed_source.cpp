#include "nodes/home/dlna/timed_source.hpp"

#include "messages/home/personal_commands.hpp"
#include "nodes/home/media/reply_deadline.hpp"

#include <utility>
#include <variant>

namespace hearth::dlna {

template <class Value>
media::Reply<Value> TimedSource::guard(media::Reply<Value> reply) {
  struct Wait {
    media::Reply<Value> reply;
    media::Reply<Value> deadline;
  };
  const auto wait = std::make_shared<Wait>(Wait{std::move(reply), nullptr});
  auto once = [this, weak = std::weak_ptr<Wait>(wait)](const Result<Value>& result) {
    if (const auto open = weak.lock()) {
      waits_.erase(open);
      open->reply(result);
    }
  };
  wait->deadline = media::with_deadline<Value>(loop_, once);
  waits_.insert(wait);
  return once;
}

void TimedSource::homes(media::Reply<client::HomesView> reply) {
  source_.homes(guard(std::move(reply)));
}

void TimedSource::ask(const NodeId& home, const home::LibraryQuestion& question,
                      media::Reply<BorrowedPage> reply) {
  source_.ask(home, question, [once = guard(std::move(reply))](const auto& answer) {
    if (!answer) {
      once(answer.error());
    } else if (const auto* page = std::get_if<home::ItemsPage>(&answer.value())) {
      once(page);
    } else {
      once(Error{ErrorCode::message_malformed, "The home did not answer with a list."});
    }
  });
}

void TimedSource::show(const NodeId& home, const ItemId& item, media::Reply<home::Item> reply) {
  source_.show(home, item, guard(std::move(reply)));
}

void TimedSource::record(const NodeId& home, home::PersonalChange change,
                         media::Reply<home::ItemsPage> reply) {
  source_.record(home, std::move(change), guard(std::move(reply)));
}

void TimedSource::defer(std::function<void()> task, Millis delay) {
  struct Deferred {
    std::function<void()> task;
    std::shared_ptr<void> timer;
  };
  const auto deferred = std::make_shared<Deferred>(Deferred{std::move(task), nullptr});
  deferred->timer = loop_.after(delay, [this, weak = std::weak_ptr<Deferred>(deferred)] {
    if (const auto due = weak.lock()) {
      waits_.erase(due);
      due->task();
    }
  });
  waits_.insert(deferred);
}

}  // namespace hearth::dlna
