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

Error no_room_for_changes() {
  return {ErrorCode::disk_full, std::string(explanation_of(ErrorCode::disk_full))};
}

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
    const ListOptions plain{.with_missing = browse->options.with_missing};
    return view_with_id(browse->parent) ||
           *browse != BrowseItems{browse->parent, browse->cursor, browse->limit, plain};
  }
  if (const auto* search = std::get_if<SearchItems>(&question)) {
    const ListOptions plain{.ranks = search->options.ranks};
    return *search != SearchItems{search->query, search->cursor, search->limit, {}, plain};
  }
  if (const auto* show = std::get_if<ShowItem>(&question)) {
    return view_with_id(show->item) || !show->within.empty();
  }
  return std::holds_alternative<ChangePersonal>(question);
}

bool needs_views(const StreamRequest& request) {
  return request.rendition != Rendition{} || !request.within.empty();
}

bool needs_heirs(const LibraryQuestion& question) {
  const auto* change = std::get_if<ChangePersonal>(&question);
  const auto* manage = std::get_if<ManageAccess>(&question);
  return (change != nullptr && change->action >= PersonalAction::hide_series) ||
         (change != nullptr && change->action == PersonalAction::set_unwatched &&
          !change->imported.empty()) ||
         (manage != nullptr && manage->action == AccessAction::confirm);
}

bool needs_playlists(const LibraryQuestion& question) {
  const auto* change = std::get_if<ChangePersonal>(&question);
  return change != nullptr &&
         (change->action >= PersonalAction::import_watched || change->edit != PlaylistEdit{} ||
          !change->person.empty() || change->is_preview);
}

bool needs_persons(const LibraryQuestion& question) {
  if (const auto* manage = std::get_if<ManageAccess>(&question)) {
    return manage->grant_kind == GrantKind::person || !manage->person.empty() ||
           manage->with_created;
  }
  if (const auto* change = std::get_if<ChangePersonal>(&question)) {
    return change->action >= PersonalAction::import_marks;
  }
  const auto* browse = std::get_if<BrowseItems>(&question);
  return browse != nullptr && browse->options.for_export;
}

bool needs_films(const LibraryQuestion& question) {
  const auto is_later_view = [](const ItemId& id) {
    return view_with_id(id).value_or(ViewName{}).view > View::queue;
  };
  if (const auto* manage = std::get_if<ManageAccess>(&question)) {
    return manage->action == AccessAction::amend;
  }
  if (const auto* change = std::get_if<ChangePersonal>(&question)) {
    return change->action >= PersonalAction::set_rating;
  }
  if (const auto* search = std::get_if<SearchItems>(&question)) {
    return is_later_view(search->parent);
  }
  const auto* browse = std::get_if<BrowseItems>(&question);
  return browse != nullptr && is_later_view(browse->parent);
}

bool needs_films(const StreamRequest& request) {
  return request.rendition.format > RenditionFormat::hls_segment;
}

}  // namespace hearth::home
