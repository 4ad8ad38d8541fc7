#pragma once
// Logins, share links, app passwords and persons: docs/dev/formats/access.md.

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/item_details.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// The id of a link may stand alone in the `within` of a question or a stream request, which
/// narrows it to that link. It therefore has the type of an item's id.
using GrantId = ItemId;

/// Numbers are stored: append only.
enum class GrantKind : std::uint8_t {
  login = 0,         ///< A browser that is signed in.
  link = 1,          ///< Opens one item to whoever has its URL.
  app_password = 2,  ///< For a Subsonic app.
  invitation = 3,    ///< Admits one browser.
  request = 4,       ///< A browser that waits for approval. It is never stored.
  person = 5,        ///< A member of the owner's family. It has no secret and admits nobody.
  screen = 6,        ///< The household's TV. It has a person, and holds only in the LAN.
};

/// Whether a link or a share tells where photos and clips were taken. Numbers are stored.
enum class PlaceRule : std::uint8_t {
  unstated = 0,  ///< Release 0.9 or an earlier one has stored it, or has answered.
  shown = 1,     ///< It gives the originals.
  hidden = 2,
  hidden_since_upgrade = 3,  ///< It was `unstated`, and had no photo or clip yet.
};

inline constexpr std::size_t person_folders_max = 64;
inline constexpr std::size_t shown_grants_max = 2000;
inline constexpr std::size_t link_contents_max = 32;
/// Release 0.6 refuses more, so further ones are kept in `LinkReach::more_folders`.
inline constexpr std::size_t link_folders_max = 1000;
/// Of each longer list in a `LinkReach`. The longest playlist fits with all that goes with it.
inline constexpr std::size_t link_files_max = 5 * playlist_items_max;
/// Release 0.6 refuses more, so further ones travel in `LinkDoubts::more_withheld`.
inline constexpr std::size_t withheld_examples_max = 3;
inline constexpr std::size_t more_withheld_max = 97;

/// ContentMark recognises the content of a file. A value of zero is unknown, and matches nothing.
struct ContentMark {
  std::uint64_t fingerprint = 0;
  std::uint32_t sound = 0;  ///< Retagging keeps it.
  std::uint32_t proof = 0;  ///< As in `CatalogueEntry`.
  friend auto operator<=>(const ContentMark&, const ContentMark&) = default;
};

/// GivenFile is content that a link may give. It is repeated for each `successor_key` of its file.
struct GivenFile {
  std::uint32_t sound = 0;
  std::uint64_t fingerprint = 0;
  std::uint32_t item = 0;  ///< A hash of the id of its file, which retagging keeps.
  /// A hash of its folder and of what a better copy must share with it. Zero: nothing replaces it.
  std::uint64_t successor_key = 0;
  std::uint32_t length_ms = 0;  ///< Of one episode. Zero for a part of a film.
  bool is_spare = false;        ///< It has arrived as a better copy, and the link has not shown it.
  std::uint32_t proof = 0;      ///< As in `CatalogueEntry`.
  friend auto operator<=>(const GivenFile&, const GivenFile&) = default;
};

/// LinkReach is what the owner gave when they made or confirmed a link.
struct LinkReach {
  bool is_known = false;             ///< False for a link that a release before 0.6 stored.
  std::vector<ItemId> folders = {};  ///< Those of its file, album, series or season, sorted.
  Work work = {};                    ///< Of its file, by which a better copy is recognised.
  /// The revisions of the owner's personal data and of the playlist files. The link does not follow
  /// later guesses: see `EntryOrigin`.
  std::uint64_t personal_revision = 0;
  std::uint64_t files_revision = 0;
  bool is_approved = false;  ///< False if the home has inferred all this for an older link.
  bool is_series = false;
  bool has_files = false;                 ///< False for a link that a release before 0.7 stored.
  bool has_earlier_heirs = false;         ///< Such a release had followed to some of `files`.
  std::vector<GivenFile> files = {};      ///< Sorted.
  std::vector<ContentMark> rivals = {};   ///< Copies that lay beside `files`, and were not chosen.
  std::vector<ItemId> more_folders = {};  ///< They continue `folders`.
  friend bool operator==(const LinkReach&, const LinkReach&) = default;
};

/// LinkDoubts are the reasons why the owner should check a link.
struct LinkDoubts {
  std::uint32_t withheld_count = 0;   ///< The files of its item that the link was not given.
  std::vector<ItemId> withheld = {};  ///< The first `withheld_examples_max` of them.
  bool is_untraced = false;           ///< An earlier release may have added files without a record.
  std::vector<ItemId> more_withheld = {};  ///< They continue `withheld`.
  std::uint32_t digest = 0;                ///< Of the content of all withheld files. Never zero.
  friend bool operator==(const LinkDoubts&, const LinkDoubts&) = default;
};

/// GivenFolders is how much of a library somebody was given. The default value is nothing.
template <class Id>
struct GivenFolders {
  bool is_everything = false;
  std::vector<Id> some = {};
};

/// Grant is the permission of somebody without a device key to use a home. Times are Unix time.
struct Grant {
  GrantId id = {};
  GrantKind kind = GrantKind::login;
  AccountId account = {};      ///< Whose share and personal data it has. Zero: the home's owner.
  NodeId device = {};          ///< The device that it descends from and ends with. Zero: the home.
  std::string name = {};       ///< Of a link: at first the title of its item.
  ItemId item = {};            ///< Of a link. A viewer has its TV here: see `viewed_tv`.
  std::string extension = {};  ///< Of a link to a file.
  std::int64_t created_at_ms = 0;
  std::int64_t expires_at_ms = 0;    ///< Zero: never.
  std::int64_t used_at_ms = 0;       ///< To within an hour. Zero: never.
  std::string secret = {};           ///< Only in answers. It is derived, and never stored.
  bool is_lan_only = false;          ///< It holds only at the home's address in its own network.
  std::string person = {};           ///< The name of the person whose it is. Empty: the account's.
  std::vector<ItemId> folders = {};  ///< Of a person, as stored. Read it with `folders_given`.
  /// The login that created it, after the logins from which that one descends.
  std::vector<GrantId> creators = {};
  /// Of a link, and never in answers: some of the files of its item. It needs one of them.
  std::vector<ContentMark> contents = {};
  /// Only in answers: the link's item, or those of the person's folders, that are gone.
  std::vector<ItemId> lost = {};
  /// Of a link to the first part of a film. Without it, the link gives that file alone.
  bool has_all_parts = false;
  LinkReach reach = {};    ///< Of a link, and never in answers.
  LinkDoubts doubts = {};  ///< Of a link, and only in answers.
  /// Of a link: release 0.9 gives its pictures and videos only as the home renders them. So does
  /// this one while `place` is unstated. The link's secret depends on it.
  bool hides_originals = false;
  PlaceRule place = PlaceRule::unstated;  ///< Of a link. Read it with `withheld_by`.
  friend bool operator==(const Grant&, const Grant&) = default;
};

/// That of the message in which every `AccessQuestion` travels.
inline constexpr MessageKind access_question_kind{316};

struct AccessShown {
  static constexpr MessageKind kind{317};
  std::vector<Grant> grants = {};  ///< The oldest first.
  std::string public_url = {};     ///< Of the home. Empty: it has none.
  /// The items of the links that a list leaves out in the LAN. Only the home's own API asks from
  /// there, so this does not travel.
  std::vector<ItemId> unlisted_items = {};
  friend bool operator==(const AccessShown&, const AccessShown&) = default;
};

/// A record of the stream "access". Its snapshot is one such record that puts every grant.
struct AccessChanged {
  static constexpr std::size_t encoded_bytes_max = std::size_t{2} << 30U;
  std::vector<Grant> put = {};
  std::vector<GrantId> removed = {};
  friend bool operator==(const AccessChanged&, const AccessChanged&) = default;
};

}  // namespace hearth::home
