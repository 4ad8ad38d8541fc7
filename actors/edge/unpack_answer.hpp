#pragma once

#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"

namespace hearth::edge {

template <class Message>
[[nodiscard]] Result<Message> unpack_answer(const Result<Envelope>& answer) {
  return answer ? unpack<Message>(answer.value()) : answer.error();
}

}  // namespace hearth::edge
