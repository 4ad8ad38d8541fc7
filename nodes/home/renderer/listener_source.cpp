#include "nodes/home/renderer/listener_source.hpp"

namespace hearth::renderer {

void ListenerSource::bind(const Listener& listener) {
  listener_ = listener;
  bound_ = view_of(listener);
}

std::shared_ptr<media::MediaSource> ListenerSource::view_of(const Listener& listener) const {
  if (listener.is_local() && !gate_) {
    // A gateway's source has several homes, and a `GrantSource` would keep to one.
    return {&below_, [](media::MediaSource* /*not_owned*/) {}};
  }
  return std::make_shared<media::GrantSource>(loop_, below_, listener.home, listener.login, gate_);
}

}  // namespace hearth::renderer
