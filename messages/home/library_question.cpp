#include "messages/home/library_question.hpp"

#include "messages/envelope/codec.hpp"
#include "messages/home/views.hpp"

#include <utility>

namespace hearth::home {

namespace {

template <class Message>
Result<LibraryQuestion> unpack_as(const Envelope& envelope) {
  auto message = unpack<Message>(envelope);
  return message ? Result<LibraryQuestion>(std::move(message.value())) : message.error();
}

}  // namespace

Result<LibraryQuestion> unpack_question(MessageKind kind, const Envelope& envelope) {
  switch (kind) {
    case BrowseItems::kind: return unpack_as<BrowseItems>(envelope);
    case SearchItems::kind: return unpack_as<SearchItems>(envelope);
    case ShowItem::kind: return unpack_as<ShowItem>(envelope);
    case StartRescan::kind: return unpack_as<StartRescan>(envelope);
    case ShowScan::kind: return unpack_as<ShowScan>(envelope);
    case FindFolder::kind: return unpack_as<FindFolder>(envelope);
    case ChangePersonal::kind: return unpack_as<ChangePersonal>(envelope);
    case ManageAccess::kind: return unpack_as<ManageAccess>(envelope);
    default: return Error{ErrorCode::message_malformed, "not a question about the library"};
  }
}

bool needs_views(const LibraryQuestion& question) {
  if (const auto* browse = std::get_if<BrowseItems>(&question)) {
    return view_with_id(browse->parent) ||
           *browse != BrowseItems{browse->parent, browse->cursor, browse->limit};
  }
  if (const auto* search = std::get_if<SearchItems>(&question)) {
    return *search != SearchItems{search->query, search->cursor, search->limit};
  }
  if (const auto* show = std::get_if<ShowItem>(&question)) {
    return view_with_id(show->item) || !show->within.empty();
  }
  return std::holds_alternative<ChangePersonal>(question);
}

bool needs_views(const StreamRequest& request) {
  return request.rendition != Rendition{} || !request.within.empty();
}

}  // namespace hearth::home
