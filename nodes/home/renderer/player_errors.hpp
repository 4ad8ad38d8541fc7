#pragma once

#include "messages/base/result.hpp"

#include <string>
#include <string_view>

namespace hearth::renderer {

/// Whether `answer` is an error that may pass, such as an offline home.
template <class Value>
[[nodiscard]] bool is_outage(const Result<Value>& answer) {
  return !answer && kind_of(answer.error().code) == ErrorKind::transient;
}

[[nodiscard]] inline std::string reason_in(const Error& error) {
  return error.detail.empty() ? std::string(explanation_of(error.code)) : error.detail;
}

[[nodiscard]] inline Error stale_revision() {
  return {ErrorCode::item_changed, "the queue has changed: fetch it, and make the change again"};
}

/// A file that changes while it is opened has the same error code.
[[nodiscard]] inline bool is_stale_revision(const Error& error) {
  return error.code == ErrorCode::item_changed && error.detail == stale_revision().detail;
}

[[nodiscard]] inline Error no_queue_on(const std::string& output) {
  return {ErrorCode::not_found, "Hearth plays nothing on " + output + ": use `hearth play`"};
}

[[nodiscard]] inline Error screen_has_ended() {
  return {ErrorCode::not_found, "this screen has ended: add it again with its new code"};
}

/// This is the only error of a player that names a track of its queue. `title` may be empty.
[[nodiscard]] inline Error cannot_play(const std::string& title, const Error& why) {
  const auto track = title.empty() ? "a track" : '"' + title + '"';
  return {why.code, "cannot play " + track + ": " + reason_in(why)};
}

/// Takes the title of `cannot_play` and the track names of `check_wishes` out of `text`, for
/// somebody who may not see that item.
[[nodiscard]] inline std::string without_title(std::string text) {
  constexpr std::string_view opening = "cannot play ";
  const auto begin = text.find(std::string(opening) + '"');
  if (begin != std::string::npos) {
    const auto quote = begin + opening.size();
    text.replace(quote, text.rfind("\": ") + 1 - quote, "a track");
  }
  return text.substr(0, text.find(": choose from"));
}

}  // namespace hearth::renderer
