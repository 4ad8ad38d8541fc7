#include "nodes/home/local/local_source.hpp"

#include "nodes/home/local/local_stream.hpp"
#include "nodes/home/media/library.hpp"

#include <cstdint>
#include <map>
#include <utility>

namespace hearth::home {

/// The replies that wait for the home machine. A machine that restarts loses its questions.
template <class Value>
class AwaitedReplies {
 public:
  explicit AwaitedReplies(http::EventLoop& loop) : loop_(loop) {}

  std::uint64_t add(media::Reply<Value> reply) {
    const auto id = ++last_id_;
    auto deadline = loop_.after(timeout, [this, id] {
      answer(id, Error{ErrorCode::timed_out, "the library did not answer in time"});
    });
    waiting_.emplace(id, Waiting{std::move(reply), std::move(deadline)});
    return id;
  }

  void answer(std::uint64_t id, Result<Value> value) {
    if (const auto entry = waiting_.extract(id)) {
      entry.mapped().reply(std::move(value));
    }
  }

 private:
  static constexpr Millis timeout{10'000};

  struct Waiting {
    media::Reply<Value> reply;
    std::shared_ptr<void> deadline;
  };

  http::EventLoop& loop_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, Waiting> waiting_;
};

struct LocalSource::State {
  http::EventLoop& loop;
  ContentOpener& content;
  LocalSourceOptions options;
  Mailbox mailbox;
  AwaitedReplies<LibraryAnswer> answers{loop};
  AwaitedReplies<StreamLocated> locations{loop};
};

LocalSource::LocalSource(http::EventLoop& loop, ContentOpener& content, LocalSourceOptions options)
    : state_(new State{loop, content, std::move(options),
                       Mailbox([&loop](Mailbox::Task task) { loop.post(std::move(task)); })}) {}

LocalSource::~LocalSource() {
  state_->mailbox.close();
}

void LocalSource::take(LocalAnswer answer) {
  state_->loop.post([this, given = std::move(answer)]() mutable {
    state_->answers.answer(given.id, std::move(given.answer));
  });
}

void LocalSource::take(StreamLocated located) {
  state_->loop.post(
      [this, given = std::move(located)] { state_->locations.answer(given.id, given); });
}

void LocalSource::set_public_url(const std::string& url) {
  state_->loop.post([this, url] { state_->options.post(SetPublicUrl{url}); });
}

void LocalSource::locate(const ItemId& item, media::Reply<StreamSource> reply) {
  const auto id =
      state_->locations.add([done = std::move(reply)](const Result<StreamLocated>& found) {
        if (!found) {
          done(found.error());
        } else if (found.value().header.error == 0) {
          done(found.value().source);
        } else {
          done(Error{error_code_from(found.value().header.error), ""});
        }
      });
  LocateStream question{id, {}};
  question.request.item = item;
  state_->options.post(std::move(question));
}

void LocalSource::find_path(const ItemId& item, std::function<void(const std::string&)> tell) {
  locate(item, [told = std::move(tell)](const Result<StreamSource>& source) {
    told(source ? join_path(source.value().folder, source.value().path) : "");
  });
}

void LocalSource::homes(media::Reply<client::HomesView> reply) {
  media::Library(*this, state_->options.home)
      .show_scan()
      .then([this, done = std::move(reply)](const Result<ScanShown>& scan) {
        const auto& options = state_->options;
        const auto progress = scan ? scan.value().progress : ScanProgress{};
        done(client::HomesView{{{options.home, options.name, scan.ok(), progress}}});
      });
}

void LocalSource::ask(const NodeId& home, const LibraryQuestion& question,
                      media::Reply<LibraryAnswer> reply) {
  ask_as({}, home, question, std::move(reply));
}

void LocalSource::ask_as(const GrantId& grant, const NodeId& home, const LibraryQuestion& question,
                         media::Reply<LibraryAnswer> reply) {
  const auto id = state_->answers.add(std::move(reply));
  if (home == state_->options.home) {
    state_->options.post(LocalQuestion{id, share(question), grant});
  } else {
    take(LocalAnswer{id, Error{ErrorCode::home_unknown, ""}});
  }
}

std::shared_ptr<media::MediaStream> LocalSource::open(const media::Fetch& fetch,
                                                      media::StreamConsumer& consumer) {
  auto stream = std::make_shared<LocalStream>(state_->loop, state_->mailbox, fetch, consumer);
  const auto id = state_->locations.add(
      [this, weak = stream->weak_from_this()](const Result<StreamLocated>& located) {
        if (const auto wanted = weak.lock()) {
          wanted->start(state_->content, located);
        }
      });
  if (fetch.home == state_->options.home) {
    state_->options.post(LocateStream{id, media::request_of(fetch), fetch.grant});
  } else {
    StreamHeader refusal;
    refusal.error = static_cast<std::uint16_t>(ErrorCode::home_unknown);
    take(StreamLocated{id, refusal, {}});
  }
  return stream;
}

}  // namespace hearth::home
