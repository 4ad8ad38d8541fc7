#include "actors/client/home_questions.hpp"

#include "messages/envelope/codec.hpp"
#include "messages/link/frame.hpp"

#include <utility>

namespace hearth::client {

namespace {

template <class Message>
Result<Answer> answer_as(const Envelope& envelope) {
  auto message = unpack<Message>(envelope);
  return message ? Result<Answer>(std::move(message.value())) : Result<Answer>(message.error());
}

}  // namespace

std::uint64_t features_for(const Question& question) {
  const auto* ask = std::get_if<AskHome>(&question);
  if (ask == nullptr) {
    return home::needs_views(std::get<PlanStream>(question).request) ? link::feature_views : 0;
  }
  if (std::holds_alternative<home::ManageAccess>(ask->question)) {
    return link::feature_access;
  }
  return home::needs_views(ask->question) ? link::feature_views : 0;
}

Result<Answer> read_answer(const AskHome& question, const Envelope& envelope) {
  if (std::holds_alternative<home::FindFolder>(question.question)) {
    return answer_as<home::FolderFound>(envelope);
  }
  if (std::holds_alternative<home::ManageAccess>(question.question)) {
    return answer_as<home::AccessShown>(envelope);
  }
  if (std::holds_alternative<home::StartRescan>(question.question) ||
      std::holds_alternative<home::ShowScan>(question.question)) {
    return answer_as<home::ScanShown>(envelope);
  }
  return answer_as<home::ItemsPage>(envelope);
}

}  // namespace hearth::client
