#pragma once
// The catalogue as somebody sees it. What is outside of the scope is not told from what was never
// there: not by an error, a parent or a cover.

#include "actors/library/catalogue/catalogue_machine.hpp"
#include "actors/library/entries/library_caller.hpp"
#include "actors/library/marks/personal_data.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// What a view knows of the accounts beside the caller's.
struct Household {
  const std::map<AccountId, PersonalData>* accounts = nullptr;
  FamilyNames name_of = {};  ///< Empty: the caller is not of the family.
  WallTime now = {};
  FamilyScopes scope_of = {};
  LibraryScope callers_scope = {};  ///< Before it is narrowed.
};

/// A playlist that another member of the family shows.
struct ForeignPlaylist {
  const Playlist* playlist = nullptr;
  const PersonalData* personal = nullptr;  ///< Of its owner.
  std::string owner = {};
  AccountId account = {};
};

/// What the owner has approved for a link. See `LinkReach`.
struct LinkApproval {
  /// Playlists leave out the entries that were guessed after these revisions.
  std::uint64_t personal = UINT64_MAX;
  std::uint64_t files = UINT64_MAX;
  std::function<bool(Slot)> gives = {};  ///< Whether it may give a file's content. Empty: any.
  std::uint64_t stamp = 0;               ///< It changes with the answers of `gives`.
};

/// `machine` outlives it. For one answer: nothing changes meanwhile.
class LibraryView {
 public:
  explicit LibraryView(const CatalogueMachine& machine, LibraryScope scope = LibraryScope::all());

  /// Adds the caller's playlists, marks and queue, and the descriptions of their items. Both
  /// outlive the view.
  void set_account(const AccountId& account, const PersonalData& personal,
                   const CatalogueStore* known = nullptr);
  void set_household(Household household) { household_ = std::move(household); }
  void set_knows_cards(bool knows_cards) { knows_cards_ = knows_cards; }
  void set_tv(const ItemId& tv) { tv_ = tv; }
  void set_conceals(ConcealsMatch conceals) { conceals_ = std::move(conceals); }
  void set_approved(const LinkApproval& approved) { approved_ = approved; }
  /// The view of only those of `folders` that are in this one. No folders, or the root among them,
  /// leave it as it is.
  [[nodiscard]] LibraryView within(const std::vector<ItemId>& folders) const;

  /// The view with another account's marks and playlists, in which its rules are applied.
  [[nodiscard]] LibraryView of_account(const AccountId& account, LibraryScope scope) const;
  /// Precondition of both: `account` is the caller's, the owner's, or one that shows a playlist.
  [[nodiscard]] LibraryScope scope_of(const AccountId& account) const;
  [[nodiscard]] bool is_of_family(const AccountId& account) const {
    return account.is_zero() || account != account_ || household_.name_of;
  }
  [[nodiscard]] const std::map<AccountId, PersonalData>& accounts() const;
  [[nodiscard]] const std::vector<std::string>& media_folders() const {
    return machine_.media_folders();
  }

  [[nodiscard]] const LibraryScope& scope() const { return scope_; }
  [[nodiscard]] const CatalogueStore& store() const { return machine_.store(); }
  [[nodiscard]] const AccountId& account() const { return account_; }
  [[nodiscard]] const PersonalData& personal() const;
  /// See `KnownItems`. Null: nothing is shown as missing.
  [[nodiscard]] const CatalogueStore* known() const { return is_narrowed_ ? nullptr : known_; }
  [[nodiscard]] WallTime now() const { return household_.now; }
  [[nodiscard]] const std::vector<ForeignPlaylist>& foreign_playlists() const;
  /// The data of `playlist_files_account`.
  [[nodiscard]] const PersonalData& followed_files() const;
  [[nodiscard]] const LinkApproval& approved() const { return approved_; }
  [[nodiscard]] bool gives(Slot file) const { return !approved_.gives || approved_.gives(file); }
  /// As the free functions, but without a cover file that a link does not give.
  [[nodiscard]] bool shows_cover(const StoredEntry& entry) const;
  [[nodiscard]] bool shows_picture(const StoredEntry& entry) const;
  [[nodiscard]] const ConcealsMatch& conceals() const { return conceals_; }
  [[nodiscard]] bool is_narrowed() const { return is_narrowed_; }
  /// False for a link to one file, which is then an item by itself, without the later parts of its
  /// film. Cached lists and stored marks must not depend on this.
  [[nodiscard]] bool knows_cards() const { return knows_cards_; }
  /// The grant of the household's TV that asks, or zero. Anybody in the room can use a TV, so it is
  /// not told what was done elsewhere.
  [[nodiscard]] const ItemId& tv() const { return tv_; }

  [[nodiscard]] std::optional<CatalogueEntry> find(const ItemId& id) const;
  [[nodiscard]] std::optional<CatalogueEntry> find(const LibraryPlace& place) const;
  /// Errors: `item_unknown`, and for who sees all `item_gone`.
  [[nodiscard]] Result<CatalogueEntry> look_up(const ItemId& id) const;
  /// Of what was found. One whose parent is not in the scope stands at the root.
  [[nodiscard]] Item shown(const CatalogueEntry& entry) const;
  [[nodiscard]] Item shown(Slot slot) const;

 private:
  [[nodiscard]] bool has(const CatalogueEntry& entry) const;

  const CatalogueMachine& machine_;
  LibraryScope scope_;
  AccountId account_;
  const PersonalData* personal_ = nullptr;
  const CatalogueStore* known_ = nullptr;
  Household household_;
  mutable std::optional<std::vector<ForeignPlaylist>> foreign_playlists_;
  LinkApproval approved_;
  ConcealsMatch conceals_;
  ItemId tv_;
  bool is_narrowed_ = false;
  bool knows_cards_ = true;
};

/// The picture beside the file that is its cover, or `no_slot`.
[[nodiscard]] Slot cover_file(const CatalogueStore& store, const StoredEntry& entry);
/// Whether the file has an embedded cover, or a cover file in `scope`.
[[nodiscard]] bool has_cover(const CatalogueStore& store, const LibraryScope& scope,
                             const StoredEntry& entry);
/// Whether a thumbnail can be made of it from what is in `scope`.
[[nodiscard]] bool has_picture(const CatalogueStore& store, const LibraryScope& scope,
                               const StoredEntry& entry);

/// Returns a file's path starting at its media folder or shared folder. Smart rules and imports
/// compare this path, so that a user cannot probe for the names of folders that they may not see.
[[nodiscard]] std::string path_in_scope(const LibraryView& view, Slot file);

}  // namespace hearth::home
