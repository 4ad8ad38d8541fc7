#pragma once

#include "actors/client/client_ports.hpp"
#include "actors/client/home_session.hpp"
#include "messages/envelope/header.hpp"

namespace hearth::client {

// No function here accepts `ShowHomes`. `pack_question` and `read_answer` accept no `PlanStream`.

[[nodiscard]] const NodeId& home_of(const Question& question);

/// Whether the home at the other end of `session` would read `question` as it is meant.
[[nodiscard]] bool is_understood(const Question& question, const HomeSession& session);

[[nodiscard]] Envelope pack_question(const Header& header, const Question& question);

/// Unpacks the kind of answer that `asked` calls for. `session` is null if the client forgot the
/// home. Errors: `message_malformed`, `home_unknown`.
[[nodiscard]] Result<Answer> read_answer(const Question& asked, const Envelope& envelope,
                                         const HomeSession* session,
                                         std::chrono::microseconds round_trip);

}  // namespace hearth::client
