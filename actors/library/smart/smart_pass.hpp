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

struct SmartResult {
  std::vector<ItemId> songs;  ///< The first `playlist_items_max` songs, in order.
  std::vector<bool> members;  ///< By catalogue index: is the song in the playlist? Not truncated.
  std::vector<bool> unasked_books = {};  ///< Likewise: left out only because it is an audiobook.
  /// The matches that follow `songs`, and move up when `amend` takes a song out.
  std::vector<ItemId> spare = {};
  bool has_more = false;  ///< Further matches follow `spare`.

  [[nodiscard]] bool has(Slot slot, bool with_unasked_books) const {
    return (slot < members.size() && members[slot]) ||
           (with_unasked_books && slot < unasked_books.size() && unasked_books[slot]);
  }
};

/// SmartPass applies a smart playlist's rules to the songs of a library, in steps between which the
/// library may change. `rules` must outlive it.
class SmartPass {
 public:
  /// Returns whether a playlist that `SmartRules::references[reference]` names contains the song.
  using IsNamed = std::function<bool(std::size_t reference, Slot song, bool with_unasked_books)>;

  SmartPass(const SmartRules& rules, const ItemId& playlist, WallTime now, Slot slot_count,
            IsNamed is_named);

  /// Works within `budget` on `items`, the author's library. Only the last step returns the result.
  [[nodiscard]] std::optional<SmartResult> advance(const IndexedView& items, WorkBudget& budget);

  /// Whether the marks of one song can change nothing but that song's place in the result.
  [[nodiscard]] static bool can_amend(const SmartRules& rules);
  /// Returns what `advance` would, given the result from before the marks of `touched` changed.
  /// Returns nothing if too few spare songs are left. Call it only before `advance`.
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
  /// Whether the song matches. It notes in `result` what holds whatever the song's place is.
  [[nodiscard]] bool admits(const SmartSong& song, const ListSource& source, SmartResult& result);
  [[nodiscard]] std::string leading_key(const SmartSong& song) const;
  void offer(const SmartSong& song, const ListSource& source);
  [[nodiscard]] std::size_t share_of(std::size_t matches) const;
  void take_last();

  const SmartRules& rules_;
  IsNamed is_named_;
  double now_ms_;
  std::uint64_t seed_;  ///< Seeds random sorting. It lasts a day, so that pages and syncs agree.
  std::size_t kept_max_;
  Slot next_ = 0;
  bool has_read_all_ = false;
  std::size_t matches_ = 0;
  std::vector<Candidate> first_;  ///< A max-heap of up to `kept_max_` songs that sort first.
  std::vector<FoldedField> folded_;
  std::map<ItemId, SmartTotals> groups_;
  SmartResult result_;
};

}  // namespace hearth::home
