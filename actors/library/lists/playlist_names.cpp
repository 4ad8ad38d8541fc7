#include "actors/library/lists/playlist_names.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <filesystem>
#include <numeric>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// If a smart rule names several playlists, only those of the highest rank count. From the lowest:
/// the rule's own playlist, a family member's, a smart one, a plain one. A file that the rule names
/// by path ranks above all, and higher the longer the common suffix of the two paths is.
constexpr std::ptrdiff_t rank_of_itself = 0;
constexpr std::ptrdiff_t rank_of_family = 1;
constexpr std::ptrdiff_t rank_of_smart = 2;
constexpr std::ptrdiff_t rank_of_plain = 3;

/// Returns the file's path as smart rules compare it: folded to ignore case and accents, and
/// without the parent folders that the rules' author may not see.
std::string path_for_author(const LibraryView& author, Slot file) {
  const auto& store = author.store();
  return fold_letters(author.scope().is_all()
                          ? join_path(store.text(store.at(file).folder), store.path(file))
                          : '/' + path_in_scope(author, file));
}

/// Resolves a smart rule's path against the folder of the playlist file `from`, or else "/".
std::string path_named_by(const LibraryView& author, const SmartQuery& from, std::string path) {
  std::ranges::replace(path, '\\', '/');
  const auto file = author.store().find(from.id);
  const std::filesystem::path start(file == no_slot ? "/" : path_for_author(author, file));
  return (start.parent_path() / fold_letters(path)).lexically_normal().string();
}

}  // namespace

SmartQuery smart_file_query(const StoredEntry& file, const AccountId& reader) {
  const auto& pieces = file.lists->playlist;
  return {file.id, std::accumulate(pieces.begin(), pieces.end(), std::string()), reader, true};
}

PlaylistNames::PlaylistNames(const LibraryItems& whole) {
  for (const auto& [account, data] : whole.view().accounts()) {
    for (const auto& [id, playlist] : data.playlists()) {
      if (account != playlist_files_account) {
        by_name_.emplace(to_text(id), Named{id, account});
        by_name_.emplace(fold_letters(playlist.name), Named{id, account});
      }
    }
  }
  for (const auto ref : listed_playlist_files(whole)) {
    const auto& file = whole.store().at(ref.slot());
    for (const auto& name : std::set{to_text(file.id), fold_letters(file.title()),
                                     fold_letters(name_stem(file.name()))}) {
      by_name_.emplace(name, Named{file.id, {}, ref.slot()});
    }
  }
}

std::vector<SmartQuery> PlaylistNames::find(const LibraryView& view, const SmartQuery& from,
                                            const SmartReference& reference) const {
  const auto& store = view.store();
  const auto author = view.of_account(from.author(), view.scope_of(from.author()));
  const auto path = reference.is_path ? path_named_by(author, from, reference.text) : "";
  const auto name = reference.is_path ? std::string(name_stem(split_path(path).second))
                                      : fold_letters(reference.text);
  std::map<std::ptrdiff_t, std::vector<SmartQuery>> by_rank;
  for (auto [at, end] = by_name_.equal_range(name); at != end; ++at) {
    const auto& [id, owner, file] = at->second;
    SmartQuery found{id, {}, from.author(), file != no_slot};
    if (found.is_file) {
      if (!store.is_in(author.scope(), file)) {
        continue;
      }
      if (is_smart_file(store, store.at(file))) {
        found = smart_file_query(store.at(file), from.account);
      }
    } else {
      const auto& playlist = view.accounts().at(owner).playlists().at(id);
      if (owner != from.author() && !(playlist.is_shared && view.is_of_family(from.author()))) {
        continue;
      }
      found = {id, playlist.rules, owner};
    }
    auto rank = found.rules.empty() ? rank_of_plain : rank_of_smart;
    if (found.is_file && fold_letters(store.at(file).name()) == split_path(path).second) {
      const auto own = path_for_author(author, file);
      rank = rank_of_plain +
             (std::mismatch(own.rbegin(), own.rend(), path.rbegin(), path.rend()).first -
              own.rbegin());
    } else if (id == from.id) {
      rank = rank_of_itself;
    } else if (!found.is_file && owner != from.author()) {
      rank = rank_of_family;
    }
    by_rank[rank].push_back(std::move(found));
  }
  return by_rank.empty() ? std::vector<SmartQuery>() : std::move(by_rank.rbegin()->second);
}

}  // namespace hearth::home
