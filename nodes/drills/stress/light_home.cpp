#include "nodes/drills/stress/light_home.hpp"

#include <utility>
#include <variant>

namespace hearth::stress {
namespace {

constexpr Millis attach_budget{20'000};

}  // namespace

LightHome::LightHome(const LoadContext& context, Device device, Done done)
    : context_(context), device_(std::move(device)), done_(std::move(done)) {}

void LightHome::start() {
  node_.reset();
  set_attached(false);
  attachment_ = {};
  started_at_ = http::EventLoop::now();
  deadline_ = context_.loop.after(attach_budget, [this] {
    const auto why =
        attachment_.refusal == ErrorCode::none ? ErrorCode::timed_out : attachment_.refusal;
    deadline_.reset();
    ++context_.tally.attach.errors[why];
    done_(why);
  });
  node_ = context_.host.start_home(
      device_, context_.tracks.folder(),
      [this](home::HomeCommand command) { on_command(std::move(command)); },
      [this](Attachment attachment) { on_attachment(attachment); });
}

void LightHome::on_command(home::HomeCommand command) {
  if (const auto* scan = std::get_if<home::StartScan>(&command)) {
    node_->post(context_.tracks.batch(scan->run));
  } else if (const auto* next = std::get_if<home::ContinueScan>(&command)) {
    node_->post(context_.tracks.finished(next->run));
  } else if (auto* stream = std::get_if<home::ServeStream>(&command)) {
    context_.stream_server.serve(std::move(*stream));
  } else if (auto* end = std::get_if<home::EndStreams>(&command)) {
    context_.stream_server.end(std::move(*end));
  }
}

void LightHome::on_attachment(const Attachment& attachment) {
  if (attachment_.is_attached && !attachment.is_attached) {
    ++context_.tally.detachments;
  }
  set_attached(attachment.is_attached);
  attachment_.refusal = attachment.refusal;
  if (attachment.is_attached && is_starting()) {
    deadline_.reset();
    context_.tally.attach.latency.add(http::EventLoop::now() - started_at_);
    done_(ErrorCode::none);
  }
}

void LightHome::set_attached(bool is_attached) {
  context_.tally.homes_attached += is_attached ? 1 : 0;
  context_.tally.homes_attached -= std::exchange(attachment_.is_attached, is_attached) ? 1 : 0;
}

}  // namespace hearth::stress
