#include "messages/base/limits.hpp"
#include "messages/envelope/field_writer.hpp"
#include "messages/envelope/wire_codec.hpp"
#include "messages/home/home_codec.hpp"
#include "messages/home/personal_events.hpp"
#include "messages/schema/personal.capnp.h"

namespace hearth {

using namespace home;  // NOLINT(google-build-using-namespace): specialisations live here.

template <>
struct Codec<ChangePersonal> {
  using Wire = wire::ChangePersonal;
  static void write(Wire::Builder to, const ChangePersonal& from) {
    to.setAction(static_cast<wire::PersonalAction>(from.action));
    to.setItem(data_or_none(from.item));
    to.setName(text_of(from.name));
    write_ids(to.initItems(count_of(from.items)), from.items);
    to.setIndex(from.index);
    to.setPositionMs(from.position_ms);
    to.setId(data_or_none(from.id));
    to.setKeepsPosition(from.keeps_position);
    to.setWithMissing(from.with_missing);
    write_list(to.initImported(count_of(from.imported)), from.imported);
    to.setOffset(from.offset);
    to.setAtMs(from.at_ms);
    if (from.languages != Languages{}) {
      Codec<Languages>::write(to.initLanguages(), from.languages);
    }
  }
  static ChangePersonal read(Wire::Reader from, FieldReader& in) {
    return {
        .action = in.enumeration(from.getAction(), PersonalAction::set_languages, "action"),
        .item = in.id_or_zero<ItemId>(from.getItem(), "item"),
        .name = in.text(from.getName(), limits::name_bytes_max, "name"),
        .items = in.ids<ItemId>(from.getItems(), playlist_items_max, "items"),
        .index = from.getIndex(),
        .position_ms = from.getPositionMs(),
        .id = in.id_or_zero<ChangeId>(from.getId(), "id"),
        .keeps_position = from.getKeepsPosition(),
        .with_missing = from.getWithMissing(),
        .imported = in.list<Item>(from.getImported(), imported_items_max, "imported"),
        .offset = from.getOffset(),
        .at_ms = from.getAtMs(),
        .languages = Codec<Languages>::read(from.getLanguages(), in),
    };
  }
};

template <>
struct Codec<MarkedItem> {
  using Wire = wire::MarkedItem;
  static void write(Wire::Builder to, const MarkedItem& from) {
    to.setItem(data_or_none(from.item));
    Codec<PersonalMarks>::write(to.initMarks(), from.marks);
  }
  static MarkedItem read(Wire::Reader from, FieldReader& in) {
    return {
        .item = in.id_or_zero<ItemId>(from.getItem(), "item"),
        .marks = Codec<PersonalMarks>::read(from.getMarks(), in),
    };
  }
};

template <>
struct Codec<Relink> {
  using Wire = wire::Relink;
  static void write(Wire::Builder to, const Relink& from) {
    to.setFrom(data_of(from.from));
    to.setTo(data_of(from.to));
  }
  static Relink read(Wire::Reader from, FieldReader& in) {
    return {in.id<ItemId>(from.getFrom(), "from"), in.id<ItemId>(from.getTo(), "to")};
  }
};

template <>
struct Codec<PersonalChanged> {
  using Wire = wire::PersonalChanged;
  static void write(Wire::Builder to, const PersonalChanged& from) {
    to.setAccount(data_or_none(from.account));
    to.setAtMs(from.at_ms);
    Codec<ChangePersonal>::write(to.initChange(), from.change);
    write_list(to.initImported(count_of(from.imported)), from.imported);
    write_list(to.initRelinks(count_of(from.relinks)), from.relinks);
    write_list(to.initReplaced(count_of(from.replaced)), from.replaced);
    to.setSetsLanguages(from.sets_languages);
  }
  static PersonalChanged read(Wire::Reader from, FieldReader& in) {
    return {
        .account = in.id_or_zero<AccountId>(from.getAccount(), "account"),
        .at_ms = from.getAtMs(),
        .change = Codec<ChangePersonal>::read(from.getChange(), in),
        .imported = in.list<MarkedItem>(from.getImported(), imported_items_max, "imported"),
        .relinks = in.list<Relink>(from.getRelinks(), relinks_max, "relinks"),
        .replaced = in.list<MarkedItem>(from.getReplaced(), playlist_items_max, "replaced"),
        .sets_languages = from.getSetsLanguages(),
    };
  }
};

template <>
struct Codec<Playlist> {
  using Wire = wire::Playlist;
  static void write(Wire::Builder to, const Playlist& from) {
    to.setId(data_or_none(from.id));
    to.setName(text_of(from.name));
    write_ids(to.initItems(count_of(from.items)), from.items);
    to.setCreatedAtMs(from.created_at_ms);
  }
  static Playlist read(Wire::Reader from, FieldReader& in) {
    return {
        .id = in.id_or_zero<ItemId>(from.getId(), "id"),
        .name = in.text(from.getName(), limits::name_bytes_max, "name"),
        .items = in.ids<ItemId>(from.getItems(), playlist_items_max, "items"),
        .created_at_ms = from.getCreatedAtMs(),
    };
  }
};

template <>
struct Codec<PlayQueue> {
  using Wire = wire::PlayQueue;
  static void write(Wire::Builder to, const PlayQueue& from) {
    write_ids(to.initItems(count_of(from.items)), from.items);
    to.setIndex(from.index);
    to.setPositionMs(from.position_ms);
    to.setChangedAtMs(from.changed_at_ms);
  }
  static PlayQueue read(Wire::Reader from, FieldReader& in) {
    return {
        .items = in.ids<ItemId>(from.getItems(), playlist_items_max, "items"),
        .index = from.getIndex(),
        .position_ms = from.getPositionMs(),
        .changed_at_ms = from.getChangedAtMs(),
    };
  }
};

template <>
struct Codec<PersonalAccount> {
  using Wire = wire::PersonalAccount;
  static void write(Wire::Builder to, const PersonalAccount& from) {
    to.setAccount(data_or_none(from.account));
    write_list(to.initMarks(count_of(from.marks)), from.marks);
    write_list(to.initPlaylists(count_of(from.playlists)), from.playlists);
    Codec<PlayQueue>::write(to.initQueue(), from.queue);
    write_ids(to.initRecentChanges(count_of(from.recent_changes)), from.recent_changes);
    to.setRevision(from.revision);
    Codec<Languages>::write(to.initLanguages(), from.languages);
  }
  static PersonalAccount read(Wire::Reader from, FieldReader& in) {
    return {
        .account = in.id_or_zero<AccountId>(from.getAccount(), "account"),
        .marks = in.list<MarkedItem>(from.getMarks(), personal_items_max, "marks"),
        .playlists = in.list<Playlist>(from.getPlaylists(), playlists_max, "playlists"),
        .queue = Codec<PlayQueue>::read(from.getQueue(), in),
        .recent_changes =
            in.ids<ChangeId>(from.getRecentChanges(), recent_changes_max, "recent_changes"),
        .revision = from.getRevision(),
        .languages = Codec<Languages>::read(from.getLanguages(), in),
    };
  }
};

template <>
struct Codec<PersonalSnapshot> {
  using Wire = wire::PersonalSnapshot;
  static void write(Wire::Builder to, const PersonalSnapshot& from) {
    write_list(to.initAccounts(count_of(from.accounts)), from.accounts);
  }
  static PersonalSnapshot read(Wire::Reader from, FieldReader& in) {
    return {
        .accounts =
            in.list<PersonalAccount>(from.getAccounts(), limits::free_events_until, "accounts"),
    };
  }
};

HEARTH_MESSAGE_CODEC(ChangePersonal);
HEARTH_RECORD_CODEC(PersonalChanged);
HEARTH_RECORD_CODEC(PersonalSnapshot);

}  // namespace hearth
