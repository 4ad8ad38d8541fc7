#include "nodes/home/gateway/small_objects.hpp"

#include "actors/client/object_window.hpp"
#include "actors/client/stream_receiver_machine.hpp"
#include "messages/home/object_messages.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

namespace hearth::gateway {

namespace {

/// The client machine gives up on an object sooner.
constexpr Millis object_budget{5000};
/// A photo with a longer edge is seldom small enough.
constexpr std::uint32_t thumbnail_pixels_max = 1024;
constexpr std::size_t sizes_remembered_max = 4096;

using ObjectName = std::tuple<NodeId, ItemId, home::StreamPart, home::RenditionFormat,
                              std::uint32_t, std::uint32_t, std::uint32_t>;

ObjectName name_of_object(const media::Fetch& fetch) {
  const auto& made = fetch.rendition;
  return {fetch.home,     fetch.item,      fetch.part,   made.format,
          made.width_max, made.height_max, made.subtitle};
}

bool may_be_small(const media::Fetch& fetch) {
  const auto& made = fetch.rendition;
  const auto edge = std::max(made.width_max, made.height_max);
  const bool is_large_picture = made.format == home::RenditionFormat::jpeg &&
                                fetch.part == home::StreamPart::media &&
                                (edge == 0 || edge > thumbnail_pixels_max);
  return fetch.version.is_zero() && !is_large_picture &&
         home::is_for_session(media::request_of(fetch));
}

/// ObjectFetch is the consumer's handle, before and after the fetch has turned into a stream.
class ObjectFetch final : public media::MediaStream {
 public:
  ObjectFetch(media::Fetch fetch, media::StreamConsumer& consumer)
      : fetch_(std::move(fetch)), consumer_(&consumer) {}

  void taken(std::uint64_t bytes) override {
    if (stream_) {
      stream_->taken(bytes);
    }
  }

  void cancel() override {
    consumer_ = nullptr;
    if (stream_) {
      stream_->cancel();
    }
  }

  [[nodiscard]] const media::Fetch& fetch() const { return fetch_; }
  [[nodiscard]] bool is_wanted() const { return consumer_ != nullptr; }
  /// True the first time. An object that keeps growing is not asked for again and again.
  bool may_ask_again() { return !std::exchange(was_asked_again_, true); }

  void turn_into_stream(const SmallObjects::OpenStream& open) {
    if (auto* consumer = std::exchange(consumer_, nullptr)) {
      stream_ = open(fetch_, *consumer);
    }
  }

  void deliver(home::ObjectFetched object) {
    consumer_->on_header(object.header);
    if (consumer_ != nullptr && !object.bytes.empty()) {
      consumer_->on_media(std::move(object.bytes));
    }
    if (auto* consumer = std::exchange(consumer_, nullptr)) {
      consumer->on_end();
    }
  }

  void refuse(ErrorCode code) {
    std::exchange(consumer_, nullptr)->on_failed({code, std::string(explanation_of(code))});
  }

 private:
  media::Fetch fetch_;
  media::StreamConsumer* consumer_;  ///< Null once it is over, or a stream has taken over.
  std::shared_ptr<media::MediaStream> stream_;
  bool was_asked_again_ = false;
};

}  // namespace

class SmallObjects::Scheduler : public std::enable_shared_from_this<Scheduler> {
 public:
  Scheduler(LibraryClient& library, OpenStream open_stream)
      : library_(library), open_stream_(std::move(open_stream)) {}

  std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                           media::StreamConsumer& consumer) {
    if (!may_be_small(fetch)) {
      return open_stream_(fetch, consumer);
    }
    auto object = std::make_shared<ObjectFetch>(fetch, consumer);
    homes_[fetch.home].waiting.emplace_back(object);
    ask_waiting(fetch.home);
    return object;
  }

 private:
  struct Home {
    client::ObjectWindow window;
    std::deque<std::weak_ptr<ObjectFetch>> waiting;
    std::size_t asked = 0;
    bool has_answered = false;
  };
  struct Asked {
    NodeId home;
    std::weak_ptr<ObjectFetch> object;
    client::ObjectWindow::Reservation reservation;
  };

  /// Calls no consumer, so it may run inside `open`.
  void ask_waiting(const NodeId& id) {
    auto& home = homes_[id];
    const auto now = http::EventLoop::now();
    home.window.expire(now);
    for (; !home.waiting.empty(); home.waiting.pop_front()) {
      const auto object = home.waiting.front().lock();
      if (!object || !object->is_wanted()) {
        continue;
      }
      const auto size = size_of(object->fetch());
      if (size.value_or(0) > home.window.object_bytes_max()) {
        object->turn_into_stream(open_stream_);
      } else if (const auto reservation = home.window.reserve(size, now)) {
        ++home.asked;
        ask(object->fetch(), {id, object, *reservation});
      } else {
        return;
      }
    }
    if (home.asked == 0 && !home.has_answered) {
      homes_.erase(id);  // A request may name any home.
    }
  }

  void ask(const media::Fetch& fetch, const Asked& asked) {
    auto request = media::request_of(fetch);
    request.credit = asked.reservation.credit;
    library_.ask(
        client::AskObject{fetch.home, std::move(request)},
        [weak = weak_from_this(), asked](Result<client::Answer> answer) {
          if (const auto self = weak.lock()) {
            self->on_answer(asked,
                            answer ? std::get_if<home::ObjectFetched>(&answer.value()) : nullptr);
          }
        },
        object_budget);
  }

  /// `fetched` is null if the request failed.
  void on_answer(const Asked& asked, home::ObjectFetched* fetched) {
    auto& home = homes_[asked.home];
    --home.asked;
    std::optional<client::ObjectWindow::Outcome> outcome;
    if (fetched != nullptr) {
      outcome = {fetched->header.size, fetched->bytes.size(), Millis{fetched->making_ms}};
      home.has_answered = true;
    }
    home.window.settle(asked.reservation, outcome, http::EventLoop::now());
    if (fetched == nullptr) {
      // The others would wait their turn only to fail in the same way.
      home.waiting.push_front(asked.object);
      for (const auto& waiting : std::exchange(home.waiting, {})) {
        if (const auto object = waiting.lock()) {
          object->turn_into_stream(open_stream_);
        }
      }
    } else if (const auto object = asked.object.lock(); object && object->is_wanted()) {
      take(object, std::move(*fetched));
    }
    ask_waiting(asked.home);
  }

  void take(const std::shared_ptr<ObjectFetch>& object, home::ObjectFetched fetched) {
    if (fetched.header.error != 0) {
      const auto code = error_code_from(fetched.header.error);
      client::worth_retrying(code) ? object->turn_into_stream(open_stream_) : object->refuse(code);
    } else if (fetched.bytes.size() == fetched.header.size) {
      object->deliver(std::move(fetched));
    } else if (object->may_ask_again()) {
      remember_size(object->fetch(), fetched.header.size);
      homes_[object->fetch().home].waiting.emplace_front(object);
    } else {
      object->turn_into_stream(open_stream_);
    }
  }

  [[nodiscard]] std::optional<std::uint64_t> size_of(const media::Fetch& fetch) const {
    const auto found = sizes_.find(name_of_object(fetch));
    return found == sizes_.end() ? std::nullopt : std::optional(found->second);
  }

  void remember_size(const media::Fetch& fetch, std::uint64_t size) {
    if (sizes_.size() >= sizes_remembered_max) {
      sizes_.clear();
    }
    sizes_[name_of_object(fetch)] = size;
  }

  LibraryClient& library_;
  OpenStream open_stream_;
  std::map<NodeId, Home> homes_;
  /// Of the objects that exceeded their credit. A stale size only costs time.
  std::map<ObjectName, std::uint64_t> sizes_;
};

SmallObjects::SmallObjects(LibraryClient& library, OpenStream open_stream)
    : scheduler_(std::make_shared<Scheduler>(library, std::move(open_stream))) {}

std::shared_ptr<media::MediaStream> SmallObjects::open(const media::Fetch& fetch,
                                                       media::StreamConsumer& consumer) {
  return scheduler_->open(fetch, consumer);
}

}  // namespace hearth::gateway
