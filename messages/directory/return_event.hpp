#pragma once

#include "messages/directory/directory_messages.hpp"

namespace hearth::directory {

/// The `AppendEvent` with which a home returns an event that the directories have lost, with the
/// time at which they first recorded it. Either message can be read as the other; the time is then
/// zero.
struct ReturnEvent {
  static constexpr MessageKind kind = AppendEvent::kind;
  RecordedEvent recorded;
};

}  // namespace hearth::directory
