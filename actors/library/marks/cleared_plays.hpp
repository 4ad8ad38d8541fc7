#pragma once
// "Clear history" hides the date of every earlier play. The dates stay in the marks, because they
// order the works to continue and find the next episode. Whatever shows one must pass it through
// `shown_play_time`. This also covers a play that arrives late, or that a returning file brings.

#include "actors/library/marks/personal_data.hpp"
#include "messages/home/views.hpp"

#include <cstdint>

namespace hearth::home {

/// When the account last cleared its history, in Unix milliseconds. Zero: never.
[[nodiscard]] inline std::int64_t history_cleared_at(const PersonalData& data) {
  const auto* stamp = data.stamps().find(MarkAspect::position, view_id(View::history));
  return stamp == nullptr ? 0 : stamp->at_ms;
}

/// Returns `played_at_ms`, or zero if the history was cleared since.
[[nodiscard]] inline std::int64_t shown_play_time(const PersonalData& data,
                                                  std::int64_t played_at_ms) {
  return played_at_ms > history_cleared_at(data) ? played_at_ms : 0;
}

}  // namespace hearth::home
