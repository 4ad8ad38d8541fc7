#pragma once

#include "actors/library/entries/work_budget.hpp"
#include "actors/library/indexes/sorted_list.hpp"
#include "actors/library/marks/smart_rules.hpp"
#include "actors/library/smart/smart_song.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {

/// SmartResult holds the songs of a smart playlist in two forms: `songs` is the list that a caller
/// sees, and `members` answers the "in playlist" rules of other playlists. If the rules allow
/// `SmartPass::amend`, then `songs` followed by `spare` is always the beginning of the sorted
/// matches, without a gap.
struct SmartResult {
  std::vector<ItemId> songs;  ///< The first `playlist_items_max` songs, in order.
  std::vector<bool> members;  ///< By slot, whether the playlist has the song, even beyond `songs`.
  /// By slot, whether the file passes the rules but is left out, because it is an audiobook and no
  /// rule asks for it. No such file is recorded if the playlist has a limit.
  std::vector<bool> unasked_books = {};
  /// The matches that follow `songs`, and move up when `amend` takes a song out.
  std::vector<ItemId> spare = {};
  bool has_more = false;  ///< Further matches may follow `spare`.

  [[nodiscard]] bool has(Slot slot, bool with_unasked_books) const {
    return (slot < members.size() && members[slot]) ||
           (with_unasked_books && slot < unasked_books.size() && unasked_books[slot]);
  }
};

/// SmartPass evaluates the rules of one smart playlist once, in steps of limited work. The pass has
/// two phases. The first phase tests each slot of the catalogue against the rules. Throughout that
/// phase, the heap `first_` holds those of the matches so far that sort first, and at most
/// `kept_max_` of them, so the pass keeps no sort key for the other matches. The second phase
/// empties the heap into the result, from the last song to the first.
///
/// Call `advance` until it returns a result, and then discard the pass. The library may change
/// between two calls. The pass reads no slot twice, so the caller must decide whether the result is
/// still current. If only the marks of a few songs have changed since an earlier result, and
/// `can_amend` is true, call `amend` first, and call `advance` only if `amend` returns nothing.
/// `rules` must outlive the pass.
class SmartPass {
 public:
  /// Returns whether a playlist that `SmartRules::references[reference]` names contains the song.
  using IsNamed = std::function<bool(std::size_t reference, Slot song, bool with_unasked_books)>;

  SmartPass(const SmartRules& rules, const ItemId& playlist, WallTime now, Slot slot_count,
            IsNamed is_named);

  /// Works within `budget` on `items`, the author's library. Only the last step returns the result.
  [[nodiscard]] std::optional<SmartResult> advance(const IndexedView& items, WorkBudget& budget);

  /// Whether `amend` works for `rules`. The rules must read marks, but no song's match or sort key
  /// may depend on another song's marks. The playlist must also fit in `songs`, if it has a limit,
  /// and have no offset or percentage.
  [[nodiscard]] static bool can_amend(const SmartRules& rules);
  /// Updates an earlier `result` after the marks of the items `touched` have changed, by testing
  /// only those items again. Returns nothing if too few spare songs are left to fill the playlist.
  [[nodiscard]] std::optional<SmartResult> amend(const IndexedView& items, SmartResult result,
                                                 const std::set<ItemId>& touched,
                                                 WorkBudget& budget);

 private:
  /// Caches a text field of the previous song with case and accents removed (folded). Folding is
  /// the main cost, and neighbouring files mostly share their tags.
  struct FoldedField {
    Slot slot = no_slot;
    std::string text;
    std::string names;
    std::vector<std::string> values;  ///< The folded text, then each value of a multi-valued tag.
  };

  struct Candidate {
    std::string key;
    ItemId id;
    Slot slot = no_slot;
  };

  [[nodiscard]] bool passes(const SmartRule& rule, const SmartSong& song);
  [[nodiscard]] bool asks_for_book(const SmartRule& rule, const SmartSong& book);
  [[nodiscard]] bool passes_number(const SmartRule& rule, const SmartSong& song) const;
  [[nodiscard]] const std::vector<std::string>& folded(std::size_t field, const SmartSong& song);
  /// Returns whether the song matches the rules, and sets its bits in `members` and
  /// `unasked_books`. With a limit, both bits are false here, because membership then depends on
  /// the order.
  [[nodiscard]] bool admits(const SmartSong& song, const ListSource& source, SmartResult& result);
  [[nodiscard]] std::string leading_key(const SmartSong& song) const;
  void offer(const SmartSong& song, const ListSource& source);
  [[nodiscard]] std::size_t share_of(std::size_t matches) const;
  void take_last();

  const SmartRules& rules_;
  IsNamed is_named_;
  double now_ms_;
  std::uint64_t seed_;    ///< Seeds random sorting. It lasts a day, so that pages and syncs agree.
  std::size_t kept_max_;  ///< The offset, plus the most songs to list, plus the spare songs.
  Slot next_ = 0;         ///< The next slot that the first phase tests.
  bool has_read_all_ = false;
  std::size_t matches_ = 0;
  std::vector<Candidate> first_;  ///< A max-heap of up to `kept_max_` songs that sort first.
  std::vector<FoldedField> folded_;
  std::map<ItemId, SmartTotals> groups_;
  SmartResult result_;
};

}  // namespace hearth::home
