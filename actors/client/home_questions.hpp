#pragma once

#include "actors/client/client_ports.hpp"

namespace hearth::client {

/// Returns the `link::feature_*` bits without which a home does not understand `question`, which
/// must be an `AskHome` or a `PlanStream`.
[[nodiscard]] std::uint64_t features_for(const Question& question);

/// Unpacks the kind of answer that `question` calls for. Errors: `message_malformed`.
[[nodiscard]] Result<Answer> read_answer(const AskHome& question, const Envelope& envelope);

}  // namespace hearth::client
