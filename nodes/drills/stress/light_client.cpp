#include "nodes/drills/stress/light_client.hpp"

#include "messages/home/list_messages.hpp"
#include "messages/seal/random.hpp"
#include "nodes/home/media/library.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace hearth::stress {
namespace {

constexpr std::uint64_t rounds_per_connection = 4;
/// These bound the request rate of a client whose streams are tiny, or whose requests fail at once.
constexpr Millis round_pause_min{100};
constexpr Millis error_pause_min{1000};

}  // namespace

LightClient::LightClient(const LoadContext& context, Device device, const NodeId& home,
                         Millis delay)
    : context_(context),
      device_(std::move(device)),
      home_(home),
      library_(context.loop, [this](client::UiQuestion question) { post(std::move(question)); }),
      source_(context.loop, context.data_pool, library_),
      timer_(context.loop.after(delay, [this] { begin_round(); })) {}

LightClient::~LightClient() {
  if (asking_ != nullptr) {
    ++asking_->errors[ErrorCode::timed_out];
  }
}

void LightClient::wind_down() {
  is_winding_down_ = true;
  timer_.reset();
  if (player_) {
    player_->hurry();
  }
}

void LightClient::connect() {
  node_.reset();
  has_session_ = false;
  node_ = context_.host.start_client(
      device_, [this](client::UiAnswer answer) { library_.on_answer(std::move(answer)); });
}

void LightClient::post(client::UiQuestion question) {
  const auto* plan = std::get_if<client::PlanStream>(&question.question);
  if (plan != nullptr && !plan->once_lost && ++plans_ > 1) {
    ++context_.tally.streams.retries;
  }
  node_->post(std::move(question));
}

/// The first listing after connecting waits for the ticket, the tunnel and the handshake with the
/// home, so it is timed as the session.
void LightClient::begin_round() {
  if (!node_ || (context_.plan.churn > 0 && rounds_ % rounds_per_connection == 0)) {
    connect();
  }
  ++rounds_;
  const auto listed = [this](const home::Item& /*first*/) {
    has_session_ = true;
    search();
  };
  auto reply = timed(has_session_ ? context_.tally.browse : context_.tally.session,
                     context_.tracks.tracks().size(), listed);
  media::Library(source_, home_)
      .browse({{}, {}, limits::page_items_default})
      .then(std::move(reply));
}

void LightClient::search() {
  const home::SearchItems query{track().scanned.item.title, {}, limits::page_items_default};
  auto reply = timed(context_.tally.search, 1, [this](const home::Item& item) { play(item); });
  media::Library(source_, home_).search(query).then(std::move(reply));
}

void LightClient::play(const home::Item& item) {
  plans_ = 0;
  player_.emplace(context_.loop, context_.tally, track().content,
                  context_.plan.stream_bytes_per_second,
                  [this] { rest(std::max(player_->buffered(), round_pause_min)); });
  media::Fetch fetch;
  fetch.home = home_;
  fetch.item = item.id;
  fetch.version = item.version;
  player_->play(source_, fetch);
}

/// The pause is drawn from half to one and a half of the plan's, so that clients drift apart.
void LightClient::rest(Millis at_least) {
  if (is_winding_down_) {
    return;
  }
  const auto mean_ms = static_cast<std::uint64_t>(context_.plan.pause.count());
  const Millis pause(mean_ms / 2 + seal::random_u64() % (mean_ms + 1));
  timer_ = context_.loop.after(at_least + pause, [this] { begin_round(); });
}

media::Reply<home::ItemsPage> LightClient::timed(Operation& operation, std::size_t items,
                                                 std::function<void(const home::Item&)> next) {
  asking_ = &operation;
  return [this, &operation, items, next = std::move(next),
          asked_at = http::EventLoop::now()](const Page& page) {
    asking_ = nullptr;
    if (!page || page.value().items.size() != items) {
      ++operation.errors[page ? ErrorCode::message_malformed : page.error().code];
      rest(error_pause_min);
      return;
    }
    operation.latency.add(http::EventLoop::now() - asked_at);
    if (!is_winding_down_) {
      next(page.value().items.front());
    }
  };
}

const Track& LightClient::track() const {
  const auto& tracks = context_.tracks.tracks();
  return tracks[(device_.number + rounds_) % tracks.size()];
}

}  // namespace hearth::stress
