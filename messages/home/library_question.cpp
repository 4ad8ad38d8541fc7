#include "messages/home/library_question.hpp"

#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/access_wire.hpp"
#include "messages/home/personal_wire.hpp"

#include <utility>

namespace hearth::home {

namespace {

template <class Message>
Result<LibraryQuestion> unpack_as(const Envelope& envelope) {
  HEARTH_TRY_VALUE(message, unpack<Message>(envelope));
  return LibraryQuestion(std::move(message));
}

Result<LibraryQuestion> unpack_personal(const Envelope& envelope) {
  HEARTH_TRY_VALUE(wire, unpack<ChangePersonal>(envelope));
  return LibraryQuestion(from_wire(wire));
}

Result<LibraryQuestion> unpack_access(const Envelope& envelope) {
  HEARTH_TRY_VALUE(wire, unpack<ManageAccess>(envelope));
  HEARTH_TRY_VALUE(question, from_wire(wire));
  return LibraryQuestion(std::move(question));
}

}  // namespace

HEARTH_DEFINE_SPECIAL_MEMBERS(LibraryQuestion);

SharedQuestion share(const FindFolder& question) {
  return question;
}

SharedQuestion share(const LibraryQuestion& question) {
  return question;
}

MessageKind message_kind_of(const LibraryQuestion& question) {
  return std::visit(Overloaded{[](const PersonalChange&) { return personal_change_kind; },
                               [](const AccessQuestion&) { return access_question_kind; },
                               []<class Message>(const Message&) { return Message::kind; }},
                    question);
}

Error no_room_for_changes() {
  return {ErrorCode::disk_full, std::string(explanation_of(ErrorCode::disk_full))};
}

Envelope pack_question(const Header& header, const LibraryQuestion& question) {
  return std::visit(
      Overloaded{[&](const PersonalChange& change) { return pack(header, to_wire(change)); },
                 [&](const AccessQuestion& access) { return pack(header, to_wire(access)); },
                 [&](const auto& message) { return pack(header, message); }},
      question);
}

Result<LibraryQuestion> unpack_question(MessageKind kind, const Envelope& envelope) {
  switch (kind) {
    case BrowseItems::kind: return unpack_as<BrowseItems>(envelope);
    case SearchItems::kind: return unpack_as<SearchItems>(envelope);
    case ShowItem::kind: return unpack_as<ShowItem>(envelope);
    case StartRescan::kind: return unpack_as<StartRescan>(envelope);
    case ShowScan::kind: return unpack_as<ShowScan>(envelope);
    case FindFolder::kind: return unpack_as<FindFolder>(envelope);
    case ChangePersonal::kind: return unpack_personal(envelope);
    case ManageAccess::kind: return unpack_access(envelope);
    default: return Error{ErrorCode::message_malformed, "not a question about the library"};
  }
}

bool has_field_that_does_not_travel(const LibraryQuestion& question) {
  const auto* browse = std::get_if<BrowseItems>(&question);
  const auto* search = std::get_if<SearchItems>(&question);
  const auto* change = std::get_if<PersonalChange>(&question);
  return (browse != nullptr && browse->options.selection) ||
         (search != nullptr && search->options.selection) ||
         (change != nullptr && change->spares_links);
}

}  // namespace hearth::home
