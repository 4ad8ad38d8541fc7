#include "actors/library/lists/smart_lists.hpp"

#include "actors/library/lists/followed_files.hpp"
#include "actors/library/smart/smart_pass.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <iterator>
#include <set>

namespace hearth::home {

namespace {

constexpr std::size_t smart_results_max = 8 * playlists_max;
constexpr std::size_t smart_depth_max = 32;
/// In a large library, a smart playlist's result stays valid this long even if files change. A scan
/// changes files faster than the playlist can be evaluated again.
constexpr Millis smart_grace{2000};
constexpr Slot smart_small_library = 2000;
/// Each list remembers this many songs whose marks have changed, which is an evening's plays.
constexpr std::size_t smart_touched_max = 256;

/// Returns a hash that changes with any account's playlists, favourites, ratings and play counts.
std::uint64_t revision_of_accounts(const LibraryView& view) {
  std::uint64_t revision = 0;
  for (const auto& [account, data] : view.accounts()) {
    revision = (revision + data.revision() + 1) * 0x9E3779B97F4A7C15U;
  }
  return revision;
}

/// Returns the revision of the user data that `query` reads, to tell if a cached result is stale.
std::uint64_t revision_read_by(const LibraryView& view, const SmartQuery& query) {
  if (query.is_file && query.rules.empty()) {
    return view.followed_files().revision();
  }
  const auto found = view.accounts().find(query.account);
  return found == view.accounts().end() ? 0 : found->second.taste_revision();
}

bool is_same_hour(WallTime one, WallTime other) {
  return std::chrono::floor<std::chrono::hours>(one) ==
         std::chrono::floor<std::chrono::hours>(other);
}

/// Returns the membership bitmap of a plain playlist for "in playlist" rules, without a song list.
SmartResult result_of_entries(const LibraryItems& author, const SmartQuery& query,
                              WorkBudget& budget) {
  Refs entries;
  const auto& playlists = author.view().personal().playlists();
  if (const auto file = author.store().find(query.id); file != no_slot) {
    entries = entries_of_file(author, file, false);
  } else if (const auto stored = playlists.find(query.id); stored != playlists.end()) {
    entries = author.files_among(stored->second.items);
  }
  budget.spend(1 + entries.size());
  SmartResult result{{}, std::vector<bool>(author.store().slot_count())};
  for (const auto entry : entries) {
    result.members[entry.slot()] = true;
  }
  return result;
}

}  // namespace

/// The other playlists that a smart playlist's "in playlist" rules refer to.
struct SmartLists::Links {
  /// For each rule, the playlists that it names.
  std::vector<std::vector<std::shared_ptr<List>>> named;
  std::size_t depth = 0;     ///< How deeply references from playlist to playlist are nested.
  bool is_circular = false;  ///< Playlists refer to each other in a cycle, or nest too deeply.
  /// Set if a referenced playlist is by someone other than the author or the home's owner. No
  /// revision tracks which folders they may see, so references are resolved anew for each answer.
  bool has_other_authors = false;
  std::string problem;
  std::uint64_t accounts_revision = 0;
  WallTime resolved_at;

  [[nodiscard]] bool is_current(const LibraryView& reader) const {
    return accounts_revision == revision_of_accounts(reader) &&
           (has_other_authors ? resolved_at == reader.now()
                              : is_same_hour(resolved_at, reader.now()));
  }
};

struct SmartLists::List {
  List(const LibraryView& reader, SmartQuery asked, std::uint64_t revision)
      : query(std::move(asked)),
        scope(reader.scope_of(query.author())),
        library_revision(revision),
        personal_revision(revision_read_by(reader, query)),
        began_at(reader.now()) {
    if (query.rules.empty()) {
      rules.is_personal = true;
      return;
    }
    auto parsed = parse_smart_rules(
        query.rules, query.is_file ? SmartDefaults::navidrome : SmartDefaults::hearth);
    if (parsed) {
      rules = std::move(parsed.value());
    } else {
      rules.warning = parsed.error().detail;
      result.emplace();
    }
    if (rules.media_folder_max > static_cast<double>(reader.media_folders().size())) {
      rules.warning =
          R"(no media folder has this "library_id": count them from 1, or use "filePath")";
    }
  }

  [[nodiscard]] bool is_current(const LibraryView& reader, const SmartQuery& asked,
                                std::uint64_t revision) const {
    const bool is_in_grace = reader.store().slot_count() > smart_small_library &&
                             (pass || (done_at && reader.now() < *done_at + smart_grace));
    return answers(reader, asked) && (library_revision == revision || is_in_grace) &&
           (!rules.is_personal || personal_revision == revision_read_by(reader, query));
  }

  [[nodiscard]] bool answers(const LibraryView& reader, const SmartQuery& asked) const {
    return query.rules == asked.rules && scope == reader.scope_of(query.author()) &&
           (!rules.is_timed || is_same_hour(began_at, reader.now()));
  }

  /// Starts from the result of `outdated`, if only the marks of some songs have changed since.
  void succeed(const LibraryView& reader, const List& outdated) {
    if (outdated.result && outdated.touched && !query.rules.empty() &&
        SmartPass::can_amend(rules) && outdated.library_revision == library_revision &&
        outdated.answers(reader, query)) {
      began_at = outdated.began_at;
      former = outdated.result;
      touched = outdated.touched;
    }
  }

  [[nodiscard]] const std::string& problem() const {
    return links && !links->problem.empty() ? links->problem : rules.warning;
  }

  [[nodiscard]] bool is_named(std::size_t reference, Slot song, bool with_unasked_books) const {
    return links && std::ranges::any_of(links->named[reference], [&](const auto& list) {
             return list->result && list->result->has(song, with_unasked_books);
           });
  }

  SmartQuery query;
  LibraryScope scope;  ///< The folders that the playlist's author may see.
  std::uint64_t library_revision;
  std::uint64_t personal_revision;
  WallTime began_at;
  SmartRules rules;
  std::optional<Links> links;  ///< Set only if the rules refer to other playlists.
  std::unique_ptr<SmartPass> pass;
  std::optional<SmartResult> result;
  std::optional<WallTime> done_at;
  std::optional<SmartResult> former;  ///< The result that `advance` tries to amend.
  /// The items whose marks have changed since `former`, or else since the pass began. Unset if they
  /// are too many, or not known.
  std::optional<std::set<ItemId>> touched = std::set<ItemId>();
};

void SmartLists::touch_marks(const AccountId& account, const std::vector<ItemId>& ids) {
  for (const auto& [key, list] : lists_) {
    if (key.second != account || !list->rules.is_personal || !list->touched) {
      continue;
    }
    if (list->touched->size() + ids.size() > smart_touched_max) {
      list->touched.reset();
    } else {
      list->touched->insert(ids.begin(), ids.end());
    }
  }
}

void SmartLists::forget_marks(const AccountId& account) {
  for (const auto& [key, list] : lists_) {
    if (key.second == account) {
      list->touched.reset();
    }
  }
}

std::shared_ptr<SmartLists::List> SmartLists::current(const LibraryView& reader,
                                                      const SmartQuery& query,
                                                      const std::vector<ItemId>& path) {
  if (path.size() > smart_depth_max || std::ranges::count(path, query.id) != 0) {
    return nullptr;
  }
  // The cache grows this large mostly from entries of deleted playlists, so it is emptied.
  if (path.empty() && lists_.size() > smart_results_max) {
    lists_.clear();
  }
  auto& list = lists_[{query.id, query.account}];
  if (!list || !list->is_current(reader, query, library_revision_)) {
    const auto outdated =
        std::exchange(list, std::make_shared<List>(reader, query, library_revision_));
    if (outdated) {
      list->succeed(reader, *outdated);
    }
  }
  if (!list->rules.references.empty() && !(list->links && list->links->is_current(reader))) {
    auto links = resolve(reader, *list, path);
    // Not cached: the cycle or excess depth may come from the playlists that refer to this one.
    if (links.is_circular && !path.empty()) {
      return nullptr;
    }
    if (list->links && list->links->named != links.named) {
      list = std::make_shared<List>(reader, query, library_revision_);
    }
    for (const auto& named : links.named) {
      for (const auto& other : named) {
        // A result that depends on a stale one (see `smart_grace`) inherits its old revision.
        const bool is_old = other->library_revision != library_revision_;
        list->library_revision = (is_old ? other : list)->library_revision;
      }
    }
    if (links.is_circular) {
      list->result.emplace();
    }
    list->links = std::move(links);
  }
  const auto& links = list->links;
  const bool fails = links && (links->is_circular || path.size() + links->depth > smart_depth_max);
  return fails && !path.empty() ? nullptr : list;
}

SmartLists::Links SmartLists::resolve(const LibraryView& reader, const List& list,
                                      std::vector<ItemId> path) {
  path.push_back(list.query.id);
  Links links;
  links.accounts_revision = revision_of_accounts(reader);
  links.resolved_at = reader.now();
  for (const auto& reference : list.rules.references) {
    auto& named = links.named.emplace_back();
    for (const auto& query : names(reader).find(reader, list.query, reference)) {
      const auto other = current(reader, query, path);
      if (!other) {
        links.named.clear();
        links.is_circular = true;
        links.problem = "by way of " + reference.quoted +
                        ", playlists name each other in a circle or more than 32 deep: remove one "
                        "of these rules";
        return links;
      }
      named.push_back(other);
      links.depth = std::max(links.depth, 1 + (other->links ? other->links->depth : 0));
      links.has_other_authors =
          links.has_other_authors ||
          (!query.author().is_zero() && query.author() != list.query.author()) ||
          (other->links && other->links->has_other_authors);
      if (links.problem.empty() && !other->problem().empty()) {
        links.problem = "the playlist " + reference.quoted + " has a problem: mend its rules";
      }
    }
    if (named.empty()) {
      links.problem = "there is no playlist " + reference.quoted + ": correct or remove that rule";
    }
  }
  return links;
}

const PlaylistNames& SmartLists::names(const LibraryView& reader) {
  const std::pair revisions(library_revision_, revision_of_accounts(reader));
  if (!names_ || names_revisions_ != revisions) {
    const auto view = reader.of_account({}, LibraryScope::all());
    names_revisions_ = revisions;
    return names_.emplace(LibraryItems(view, whole_));
  }
  return *names_;
}

/// Returns the index of the folders in `scope`. The index of a restricted scope is moved into the
/// first two places of the LRU list, where it is safe from eviction.
ScopeIndex& SmartLists::index_of(const LibraryScope& scope) {
  if (scope.is_all()) {
    return whole_;
  }
  auto found = std::ranges::find(guests_, scope, &ScopeIndex::scope);
  if (found == guests_.end()) {
    found = guests_.emplace(guests_.end(), scope, whole_);
  }
  if (found != guests_.begin()) {
    guests_.splice(std::next(guests_.begin()), guests_, found);
  }
  return *found;
}

bool SmartLists::advance(const LibraryView& reader, List& list, WorkBudget& budget) {
  if (list.result) {
    return true;
  }
  for (std::size_t at = 0; list.links && at < list.links->named.size(); ++at) {
    for (const auto& other : list.links->named[at]) {
      if (!advance(reader, *other, budget)) {
        return false;
      }
    }
  }
  const auto& store = reader.store();
  auto& index = index_of(list.scope);
  if (!budget.has_room() || (!list.scope.is_all() && !index.catch_up(store, budget)) ||
      (list.rules.reads_groups && !index.summarise(store, budget))) {
    return false;
  }
  const auto view = reader.of_account(list.query.account, list.scope);
  const LibraryItems author(view, index);
  if (!list.pass && !list.query.rules.empty()) {
    list.pass =
        std::make_unique<SmartPass>(list.rules, list.query.id, list.began_at, store.slot_count(),
                                    std::bind_front(&List::is_named, &list));
  }
  if (auto former = std::exchange(list.former, {});
      former && list.touched && list.library_revision == library_revision_) {
    list.result = list.pass->amend(author, std::move(*former), *list.touched, budget);
    list.touched.emplace();
  }
  if (!list.result) {
    list.result = list.pass ? list.pass->advance(author, budget)
                            : result_of_entries(author, list.query, budget);
  }
  if (list.result) {
    list.pass.reset();
    list.done_at = reader.now();
  }
  return list.result.has_value();
}

bool SmartLists::advance(const LibraryView& reader, const SmartQuery& query, WorkBudget& budget) {
  return advance(reader, *current(reader, query), budget);
}

const std::vector<ItemId>& SmartLists::songs(const LibraryView& reader, const SmartQuery& query) {
  auto& list = *current(reader, query);
  auto budget = WorkBudget::unlimited();
  advance(reader, list, budget);
  return list.result.value().songs;
}

SmartLists::Facts SmartLists::facts(const LibraryView& reader, const SmartQuery& query) {
  const auto list = current(reader, query);
  return {list->rules.comment, list->problem()};
}

}  // namespace hearth::home
