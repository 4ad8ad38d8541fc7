#include "messages/home/library_question.hpp"

#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/access_wire.hpp"
#include "messages/home/personal_wire.hpp"
#include "messages/home/rendition.hpp"
#include "messages/home/stream_messages.hpp"
#include "messages/home/views.hpp"
#include "messages/link/features.hpp"

#include <utility>

namespace hearth::home {

namespace {

template <class Message>
Result<LibraryQuestion> unpack_as(const Envelope& envelope) {
  auto message = unpack<Message>(envelope);
  return message ? Result<LibraryQuestion>(std::move(message.value())) : message.error();
}

Result<LibraryQuestion> unpack_personal(const Envelope& envelope) {
  const auto wire = unpack<ChangePersonal>(envelope);
  return wire ? Result<LibraryQuestion>(from_wire(wire.value())) : wire.error();
}

Result<LibraryQuestion> unpack_access(const Envelope& envelope) {
  HEARTH_TRY_VALUE(wire, unpack<ManageAccess>(envelope));
  HEARTH_TRY_VALUE(question, from_wire(wire));
  return LibraryQuestion(std::move(question));
}

/// Series, ratings and mixes came with `link::feature_films`.
bool is_later_view(const ItemId& id) {
  return view_with_id(id).value_or(ViewName{}).view > View::queue;
}

std::uint64_t listing_feature(const BrowseItems& browse) {
  if (is_later_view(browse.parent)) {
    return link::feature_films;
  }
  if (browse.options.for_export) {
    return link::feature_persons;
  }
  const ListOptions plain{.with_missing = browse.options.with_missing};
  const bool is_plain = browse == BrowseItems{browse.parent, browse.cursor, browse.limit, plain};
  return is_plain && !view_with_id(browse.parent) ? 0 : link::feature_views;
}

std::uint64_t search_feature(const SearchItems& search) {
  if (is_later_view(search.parent)) {
    return link::feature_films;
  }
  const ListOptions plain{.ranks = search.options.ranks};
  const bool is_plain = search == SearchItems{search.query, search.cursor, search.limit, {}, plain};
  return is_plain ? 0 : link::feature_views;
}

bool has_field_that_does_not_travel(const LibraryQuestion& question) {
  const auto* browse = std::get_if<BrowseItems>(&question);
  const auto* search = std::get_if<SearchItems>(&question);
  const auto* change = std::get_if<PersonalChange>(&question);
  return (browse != nullptr && browse->options.selection) ||
         (search != nullptr && search->options.selection) ||
         (change != nullptr && change->spares_links);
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

std::uint64_t feature_needed(const LibraryQuestion& question) {
  constexpr std::uint64_t announced_by_no_home = std::uint64_t{1} << 63U;
  if (has_field_that_does_not_travel(question)) {
    return announced_by_no_home;
  }
  return std::visit(
      Overloaded{
          [](const BrowseItems& browse) { return listing_feature(browse); },
          [](const SearchItems& search) { return search_feature(search); },
          [](const ShowItem& show) {
            const bool is_plain = !view_with_id(show.item) && show.within.empty();
            return is_plain ? 0 : link::feature_views;
          },
          [](const PersonalChange& change) { return feature_needed(change); },
          [](const AccessQuestion& access) { return feature_needed(access); },
          [](const OneOf<StartRescan, ShowScan, FindFolder> auto&) { return std::uint64_t{0}; }},
      question);
}

bool needs_views(const StreamRequest& request) {
  return request.rendition != Rendition{} || !request.within.empty();
}

bool needs_films(const StreamRequest& request) {
  return request.rendition.format > RenditionFormat::hls_segment;
}

}  // namespace hearth::home
