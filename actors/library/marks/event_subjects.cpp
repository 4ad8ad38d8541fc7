#include "actors/library/marks/event_subjects.hpp"

#include "messages/home/personal_changed.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/digest.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/transform.hpp>

#include <algorithm>
#include <string_view>

namespace hearth::home {

namespace {

template <class Event>
concept FillsPlaylist = OneOf<Event, CreatePlaylist, ReplaceEntries, AppendEntries>;

ItemId id_of_new_playlist(const ChangeId& change) {
  constexpr std::string_view purpose = "hearth playlist 1";
  Bytes input(purpose.size() + ChangeId::size);
  std::ranges::copy(change.bytes, std::ranges::copy(purpose, input.begin()).out);
  return seal::digest_as<ItemId>(input);
}

}  // namespace

ItemId subject_of(const PersonalChange& change) {
  if (change.is<CreatePlaylist>()) {
    return id_of_new_playlist(change.id);
  }
  if (change.is<SetLanguages>()) {
    return view_id(View::films);
  }
  return change.is<SaveQueue>() ? view_id(View::queue) : change.target();
}

ItemId playlist_of(const PersonalChanged& event) {
  return std::visit(Overloaded{[&](const CreatePlaylist&) { return id_of_new_playlist(event.id); },
                               [](const PlaylistCommand auto& each) { return each.playlist; },
                               [](const auto&) { return ItemId{}; }},
                    event.what);
}

const std::vector<ItemId>& entries_of(const PersonalChanged& event) {
  static const std::vector<ItemId> none;
  return *std::visit(Overloaded{[](const FillsPlaylist auto& each) { return &each.items; },
                                [](const auto&) { return &none; }},
                     event.what);
}

PlaylistEdit edit_of(const PersonalChanged& event) {
  return std::visit(Overloaded{[](const FillsPlaylist auto& each) { return each.edit; },
                               [](const EditPlaylist& each) { return each.edit; },
                               [](const auto&) { return PlaylistEdit{}; }},
                    event.what);
}

std::vector<ItemId> items_marked_by(const PersonalChanged& event) {
  const Overloaded items{[](const LoggedMark auto& each) { return std::vector{each.item}; },
                         [](const OneOf<MarksReplaced, MarksImported> auto& each) {
                           return each.marks | ranges::views::transform(&MarkedItem::item) |
                                  ranges::to<std::vector>();
                         },
                         [](const auto&) { return std::vector<ItemId>(); }};
  return std::visit(items, event.what);
}

}  // namespace hearth::home
