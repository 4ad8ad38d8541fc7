#pragma once

#include "sim/promises/grant_record.hpp"
#include "sim/run/people.hpp"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {

/// PersonalTrials checks that the holders of logins and app passwords have what is theirs: their
/// files, and playlists and favourites that nobody else sees or removes. A holder is a person or an
/// account. Each playlist has its holder's name, as those of `ShareWorkload` do.
class PersonalTrials final {
 public:
  explicit PersonalTrials(People& people) : people_(people) {}

  /// Precondition: `kept` is a login or an app password, and its home is up.
  void attempt(const GrantRecord& kept);
  /// A question for the caller's playlists or favourites.
  [[nodiscard]] home::LibraryQuestion draw_question();
  /// Reports a breach of P13 if `page` has a playlist or a favourite of another holder.
  void judge(const GrantRecord& kept, const home::ItemsPage& page);

 private:
  /// A playlist or a favourite that a home has acknowledged. Its holder never removes it.
  struct Belonging {
    const SimNode* home = nullptr;
    std::string holder;
    ItemId id;
    bool is_playlist = false;
  };

  [[nodiscard]] std::string holder_of(const GrantRecord& kept);
  [[nodiscard]] std::pair<std::string, ItemId> favourite_of(const GrantRecord& kept,
                                                            const ItemId& id);
  void add(const GrantRecord& kept);
  void mark_the_spare(const GrantRecord& kept);
  void expect_kept(const GrantRecord& kept, const Belonging& own);
  void try_to_remove(const GrantRecord& kept, const Belonging& anothers);
  void expect_a_file(const GrantRecord& kept);

  People& people_;
  std::vector<Belonging> belongings_;
  std::set<std::pair<std::string, ItemId>> favourites_asked_;  ///< By holder.
};

}  // namespace hearth::sim
