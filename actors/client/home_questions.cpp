#include "actors/client/home_questions.hpp"

#include "messages/envelope/codec.hpp"

#include <utility>

namespace hearth::client {

namespace {

template <class Message>
Result<Answer> answer_as(const Envelope& envelope) {
  auto message = unpack<Message>(envelope);
  return message ? Result<Answer>(std::move(message.value())) : Result<Answer>(message.error());
}

Result<Answer> read_addresses(const Envelope& envelope, const HomeSession* session,
                              std::chrono::microseconds round_trip) {
  if (session == nullptr) {
    return Error{ErrorCode::home_unknown, "no such home in this account"};
  }
  HEARTH_TRY_VALUE(shown, unpack<home::AddressesShown>(envelope));
  return Answer{
      HomeAddresses{std::move(shown), session->direct_key(), round_trip, session->is_in_lan()}};
}

}  // namespace

const NodeId& home_of(const Question& question) {
  if (const auto* ask = std::get_if<AskHome>(&question)) {
    return ask->home;
  }
  if (const auto* addresses = std::get_if<AskAddresses>(&question)) {
    return addresses->home;
  }
  if (const auto* object = std::get_if<AskObject>(&question)) {
    return object->home;
  }
  return std::get<PlanStream>(question).home;
}

bool is_understood(const Question& question, const HomeSession& session) {
  const auto* ask = std::get_if<AskHome>(&question);
  return !session.is_outdated() &&
         (ask == nullptr || !home::has_field_that_does_not_travel(*ask->question));
}

Envelope pack_question(const Header& header, const Question& question) {
  if (std::holds_alternative<AskAddresses>(question)) {
    return pack(header, home::ShowAddresses{});
  }
  if (const auto* object = std::get_if<AskObject>(&question)) {
    return pack(header, home::FetchObject{object->request});
  }
  return home::pack_question(header, *std::get<AskHome>(question).question);
}

Result<Answer> read_answer(const Question& asked, const Envelope& envelope,
                           const HomeSession* session, std::chrono::microseconds round_trip) {
  if (std::holds_alternative<AskAddresses>(asked)) {
    return read_addresses(envelope, session, round_trip);
  }
  if (std::holds_alternative<AskObject>(asked)) {
    return answer_as<home::ObjectFetched>(envelope);
  }
  const auto kind = home::message_kind_of(*std::get<AskHome>(asked).question);
  if (kind == home::FindFolder::kind) {
    return answer_as<home::FolderFound>(envelope);
  }
  if (kind == home::access_question_kind) {
    return answer_as<home::AccessShown>(envelope);
  }
  if (kind == home::StartRescan::kind || kind == home::ShowScan::kind) {
    return answer_as<home::ScanShown>(envelope);
  }
  return answer_as<home::ItemsPage>(envelope);
}

}  // namespace hearth::client
