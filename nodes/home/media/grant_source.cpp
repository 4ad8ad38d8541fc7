#include "nodes/home/media/grant_source.hpp"

#include "actors/access/rights.hpp"
#include "messages/home/library_question.hpp"
#include "nodes/home/media/library.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::media {

namespace {

constexpr Millis grant_check_period{1000};

/// Returns nothing for a question that a link may not ask.
std::optional<home::LibraryQuestion> within_link(home::LibraryQuestion question,
                                                 const home::GrantId& link) {
  if (auto* browse = std::get_if<home::BrowseItems>(&question)) {
    browse->within = {link};
  } else if (auto* show = std::get_if<home::ShowItem>(&question)) {
    show->within = {link};
  } else {
    return std::nullopt;
  }
  return question;
}

/// A home that is merely slow has not withdrawn anything.
template <class Value>
Result<void> unless_withdrawn(const Result<Value>& answer) {
  if (!answer && (kind_of(answer.error().code) == ErrorKind::refused ||
                  answer.error().code == ErrorCode::home_offline)) {
    return answer.error();
  }
  return {};
}

}  // namespace

/// Stream passes a stream through, and asks the home once a second whether it may go on.
class GrantSource::Stream final : public MediaStream, public StreamConsumer {
 public:
  Stream(const GrantSource& source, const ItemId& item, StreamConsumer& consumer)
      : source_(source.loop_, source.below_, source.home_, source.grant_, source.gate_),
        item_(item),
        consumer_(&consumer) {}
  ~Stream() override { Stream::cancel(); }

  void start(const Fetch& fetch) {
    if (source_.opens(fetch.home)) {
      inner_ = source_.below_.open(fetch, *this);
      watch_ = fail_when(withdrawal());
    } else {
      watch_ = fail_when(refusal());
    }
  }

  void taken(std::uint64_t bytes) override {
    if (inner_) {
      inner_->taken(bytes);
    }
  }

  void cancel() override {
    consumer_ = nullptr;
    watch_ = {};
    if (const auto inner = std::exchange(inner_, nullptr)) {
      inner->cancel();
    }
  }

  void on_header(const home::StreamHeader& header) override { consumer_->on_header(header); }
  void on_media(Bytes bytes) override { consumer_->on_media(std::move(bytes)); }
  [[nodiscard]] bool takes_files() const override { return consumer_->takes_files(); }
  void on_file(const FileSender& send) override { consumer_->on_file(send); }

  void on_end() override {
    watch_ = {};
    std::exchange(consumer_, nullptr)->on_end();
  }

  void on_failed(const Error& error) override {
    auto* consumer = consumer_;
    cancel();
    consumer->on_failed(error);
  }

 private:
  Task<> fail_when(Task<> check) {
    const auto ended = co_await std::move(check).result();
    if (consumer_ != nullptr) {
      on_failed(ended.error());
    }
    co_return {};
  }

  Task<> refusal() {
    co_await Task<>::after(source_.loop_, Millis{0});
    co_return Error{ErrorCode::home_unknown, ""};
  }

  /// Ends only with the error that withdraws the stream.
  Task<> withdrawal() {
    const auto rights = home::rights_of(source_.grant_);
    for (;;) {
      co_await Task<>::after(source_.loop_, grant_check_period);
      if (source_.gate_ && !source_.gate_(item_)) {
        co_return Error{ErrorCode::login_needed, ""};
      }
      if (rights.kind == home::UserKind::local) {
        continue;
      }
      const Library below(source_.below_, source_.home_);
      co_await unless_withdrawn(
          co_await below.manage({home::CheckGrant{source_.grant_.id}}).result());
      // The owner plays on when the file is deleted, as with any other of the owner's streams.
      if (!rights.is_owner()) {
        co_await unless_withdrawn(co_await Library(source_, source_.home_).show(item_).result());
      }
    }
  }

  GrantSource source_;
  ItemId item_;
  StreamConsumer* consumer_;  ///< Null once the stream is over.
  std::shared_ptr<MediaStream> inner_;
  Task<> watch_;
};

GrantSource::GrantSource(http::EventLoop& loop, MediaSource& below, const NodeId& home,
                         home::Grant grant, Gate gate)
    : loop_(loop), below_(below), home_(home), grant_(std::move(grant)), gate_(std::move(gate)) {}

/// The source below would take a grant without an id for the local token.
bool GrantSource::opens(const NodeId& home) const {
  return home == home_ && home::rights_of(grant_).kind != home::UserKind::stranger;
}

void GrantSource::homes(Reply<client::HomesView> reply) {
  const bool is_owner = home::rights_of(grant_).is_owner();
  below_.homes([id = home_, is_owner, done = std::move(reply)](Result<client::HomesView> view) {
    if (view) {
      auto& homes = view.value().homes;
      std::erase_if(homes, [&id](const client::HomeView& each) { return each.home != id; });
      for (auto& each : homes) {
        each.scan = is_owner ? each.scan : home::ScanProgress{};
      }
    }
    done(std::move(view));
  });
}

void GrantSource::ask(const NodeId& home, const home::LibraryQuestion& question,
                      Reply<home::LibraryAnswer> reply) {
  const auto refuse = [&](ErrorCode code) {
    loop_.post([done = std::move(reply), code] { done(Error{code, ""}); });
  };
  if (!opens(home)) {
    refuse(ErrorCode::home_unknown);
  } else if (grant_.kind != home::GrantKind::link) {
    below_.ask_as(grant_.id, home, question, std::move(reply));
  } else if (const auto narrowed = within_link(question, grant_.id)) {
    below_.ask(home, *narrowed, std::move(reply));
  } else {
    refuse(ErrorCode::not_allowed);
  }
}

/// The cache below knows no scopes, so only the owner may read it.
std::optional<home::Item> GrantSource::recall(const NodeId& home, const ItemId& item,
                                              Millis age_max) {
  const bool may = opens(home) && home::rights_of(grant_).is_owner() && (!gate_ || gate_(item));
  return may ? below_.recall(home, item, age_max) : std::nullopt;
}

std::shared_ptr<MediaStream> GrantSource::open(const Fetch& fetch, StreamConsumer& consumer) {
  auto bound = fetch;
  if (grant_.kind == home::GrantKind::link) {
    bound.within = {grant_.id};
  } else {
    bound.grant = grant_.id;
  }
  auto stream = std::make_shared<Stream>(*this, fetch.item, consumer);
  stream->start(bound);
  return stream;
}

}  // namespace hearth::media
