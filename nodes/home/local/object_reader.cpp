#include "nodes/home/local/object_reader.hpp"

#include "nodes/common/support/program/mailbox.hpp"

#include <atomic>
#include <chrono>
#include <map>
#include <utility>

namespace hearth::home {

class ObjectReader::Impl {
 public:
  Impl(http::EventLoop& loop, ContentOpener& opener, Done done)
      : loop_(loop), opener_(opener), done_(std::move(done)) {}
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;
  ~Impl() { mailbox_.close(); }

  void read(ReadObject order) {
    mailbox_.post([this, wanted = std::move(order)] { start(wanted); });
  }

  [[nodiscard]] std::uint64_t objects_read() const { return objects_read_; }

 private:
  struct Reading {
    std::uint64_t credit = 0;
    Instant since;
    StreamHeader header;
    std::shared_ptr<void> deadline;
    std::shared_ptr<const void> opening;
    std::shared_ptr<StreamContent> content;
  };

  /// Returns a callback for any thread. It calls `method` on the loop's, unless the reading is
  /// over.
  template <class Value>
  auto callback(std::uint64_t id, void (Impl::*method)(std::uint64_t, Reading&, Value)) {
    return [this, mailbox = mailbox_, id, method](Value value) {
      mailbox.post([this, id, method, held = std::move(value)]() mutable {
        if (const auto found = readings_.find(id); found != readings_.end()) {
          (this->*method)(id, found->second, std::move(held));
        }
      });
    };
  }

  void start(const ReadObject& order) {
    auto& reading = readings_[order.id];
    reading.credit = order.request.credit;
    reading.since = http::EventLoop::now();
    reading.deadline = loop_.after(patience, [this, id = order.id] {
      finish(id, Error{ErrorCode::timed_out, "the object is not ready yet"});
    });
    reading.opening = opener_.open(
        {order.request, order.header, order.source, {}, callback(order.id, &Impl::on_opened)});
  }

  void on_opened(std::uint64_t id, Reading& reading, Result<OpenedContent> opened) {
    if (!opened) {
      StreamHeader refusal;
      refusal.error = static_cast<std::uint16_t>(opened.error().code);
      finish(id, ObjectFetched{refusal});
      return;
    }
    reading.header = std::move(opened.value().header);
    reading.content = std::move(opened.value().content);
    if (reading.header.size == 0 || reading.header.size > reading.credit) {
      finish(id, ObjectFetched{reading.header});
    } else {
      reading.content->read(0, reading.header.size, callback(id, &Impl::on_read));
    }
  }

  void on_read(std::uint64_t id, Reading& reading, Result<Bytes> bytes) {
    if (bytes) {
      ++objects_read_;
      finish(id, ObjectFetched{reading.header, std::move(bytes.value())});
    } else {
      finish(id, bytes.error());
    }
  }

  void finish(std::uint64_t id, Result<ObjectFetched> object) {
    const auto reading = readings_.extract(id);
    if (reading.empty()) {
      return;
    }
    if (object) {
      const auto making = http::EventLoop::now() - reading.mapped().since;
      object.value().making_ms =
          static_cast<std::uint32_t>(std::chrono::duration_cast<Millis>(making).count());
    }
    done_(ObjectRead{id, std::move(object)});
  }

  http::EventLoop& loop_;
  ContentOpener& opener_;
  Done done_;
  Mailbox mailbox_{[this](Mailbox::Task task) { loop_.post(std::move(task)); }};
  std::atomic<std::uint64_t> objects_read_ = 0;
  std::map<std::uint64_t, Reading> readings_;  ///< Belongs to the loop's thread.
};

ObjectReader::ObjectReader(http::EventLoop& loop, ContentOpener& opener, Done done)
    : impl_(std::make_unique<Impl>(loop, opener, std::move(done))) {}

ObjectReader::~ObjectReader() = default;

void ObjectReader::read(ReadObject order) {
  impl_->read(std::move(order));
}

std::uint64_t ObjectReader::objects_read() const {
  return impl_->objects_read();
}

}  // namespace hearth::home
