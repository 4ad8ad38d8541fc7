#include "actors/library/indexes/sorted_list.hpp"

#include <range/v3/view/reverse.hpp>

#include <algorithm>
#include <bitset>
#include <numeric>
#include <set>
#include <span>

namespace hearth::home {

namespace {

/// Lists are sorted in runs of this many items, to bound the memory that their sort keys take.
constexpr std::size_t sort_run_size = 8192;
/// An incremental sort caches at most this many sort keys, enough for most costly album lists.
constexpr std::size_t kept_keys_max = 20'000;

/// The `WorkBudget` cost of making one sort key. A group's key needs its tags or its tracks.
std::size_t key_units(Ref ref) {
  return ref.is_group() ? 12 : 4;
}

/// A list item's sort key and its position, which makes the sort stable.
using KeyedPosition = std::pair<std::string, std::size_t>;

void sort_run(std::span<Ref> run, const ListSource& source, bool by_leading_key) {
  std::vector<std::string> keys;
  keys.reserve(run.size());
  for (const auto ref : run) {
    keys.push_back(by_leading_key ? source.leading_key(ref) : source.key(ref));
  }
  std::vector<std::size_t> order(run.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(), [&](auto a, auto b) { return keys[a] < keys[b]; });
  const Refs unsorted(run.begin(), run.end());
  std::ranges::transform(order, run.begin(), [&](auto position) { return unsorted[position]; });
  for (std::size_t begin = 0, end = 1; by_leading_key && begin < run.size(); begin = end++) {
    while (end < run.size() && keys[order[end]] == keys[order[begin]]) {
      ++end;
    }
    if (end - begin > 1) {
      sort_run(run.subspan(begin, end - begin), source, false);
    }
  }
}

Refs merge_runs(const Refs& runs, const ListSource& source) {
  std::set<KeyedPosition> heads;
  for (std::size_t at = 0; at < runs.size(); at += sort_run_size) {
    heads.emplace(source.key(runs[at]), at);
  }
  Refs merged;
  merged.reserve(runs.size());
  while (!heads.empty()) {
    auto head = heads.extract(heads.begin());
    const auto next = head.value().second + 1;
    merged.push_back(runs[next - 1]);
    if (next % sort_run_size != 0 && next < runs.size()) {
      head.value() = {source.key(runs[next]), next};
      heads.insert(heads.begin(), std::move(head));
    }
  }
  return merged;
}

}  // namespace

Refs refs_to(Ref::Table table, const std::vector<Slot>& slots) {
  Refs refs;
  refs.reserve(slots.size());
  for (const auto slot : slots) {
    refs.emplace_back(table, slot);
  }
  return refs;
}

Refs refs_below(Ref::Table table, std::size_t count) {
  Refs refs;
  refs.reserve(count);
  for (Slot slot = 0; slot < count; ++slot) {
    refs.emplace_back(table, slot);
  }
  return refs;
}

void sort_refs(Refs& refs, const ListSource& source) {
  if (!source.key) {
    return;
  }
  for (std::size_t at = 0; at < refs.size(); at += sort_run_size) {
    sort_run(std::span(refs).subspan(at, std::min(sort_run_size, refs.size() - at)), source,
             source.leading_key != nullptr);
  }
  if (refs.size() > sort_run_size) {
    refs = merge_runs(refs, source);
  }
}

/// Build sorts a list in steps of limited work, by merging sorted runs. A member that changes
/// between steps may get another sort key, so it is left out, and `patch` inserts it afterwards.
class SortedList::Build {
 public:
  explicit Build(Refs candidates) : candidates_(std::move(candidates)) {}

  [[nodiscard]] std::size_t size() const { return candidates_.size(); }
  [[nodiscard]] Refs take_sorted() { return std::move(sorted_); }
  void leave_out(Ref ref) { changed_.insert(ref); }

  bool advance(const ListSource& source, WorkBudget& budget) {
    if (next_ < candidates_.size()) {
      add_run(source, budget);
    }
    while (budget.has_room() && !runs_.empty()) {
      std::ranges::pop_heap(runs_, std::greater(), &Run::key);
      auto run = std::move(runs_.back());
      runs_.pop_back();
      budget.spend(run.keys.empty() ? key_units(run.members.back()) : 1);
      sorted_.push_back(run.members.back());
      run.pop();
      queue(std::move(run), source);
    }
    return next_ == candidates_.size() && runs_.empty();
  }

 private:
  struct Run {
    Refs members;                        ///< A sorted run of a merge sort, with the smallest last.
    std::vector<std::string> keys = {};  ///< Cached sort keys of `members`; empty if not cached.
    std::string key = {};                ///< The sort key of `members.back()`.

    void pop() {
      members.pop_back();
      keys.resize(std::min(keys.size(), members.size()));
    }
  };

  void add_run(const ListSource& source, WorkBudget& budget) {
    Refs members;
    while (next_ < candidates_.size() && budget.has_room()) {
      const auto ref = candidates_[next_++];
      budget.spend(key_units(ref) / 4);
      if (source.contains(ref)) {
        budget.spend(key_units(ref));
        members.push_back(ref);
      }
    }
    member_count_ += members.size();
    if (member_count_ <= kept_keys_max) {
      queue(run_with_keys(members, source), source);
      return;
    }
    sort_refs(members, source);
    queue({Refs(members.rbegin(), members.rend())}, source);
  }

  static Run run_with_keys(const Refs& members, const ListSource& source) {
    std::vector<std::pair<std::string, Ref>> keyed;
    keyed.reserve(members.size());
    for (const auto ref : members) {
      keyed.emplace_back(source.key(ref), ref);
    }
    std::ranges::sort(keyed, std::greater());
    Run run;
    for (auto& [key, ref] : keyed) {
      run.members.push_back(ref);
      run.keys.push_back(std::move(key));
    }
    return run;
  }

  void queue(Run run, const ListSource& source) {
    while (!run.members.empty() && changed_.contains(run.members.back())) {
      run.pop();
    }
    if (!run.members.empty()) {
      run.key = run.keys.empty() ? source.key(run.members.back()) : std::move(run.keys.back());
      runs_.push_back(std::move(run));
      std::ranges::push_heap(runs_, std::greater(), &Run::key);
    }
  }

  Refs candidates_;
  std::size_t next_ = 0;
  std::size_t member_count_ = 0;
  std::vector<Run> runs_;  ///< The sorted runs to merge, as a min-heap by their smallest key.
  std::set<Ref> changed_;
  Refs sorted_;
};

void SortedList::touch(Ref ref) {
  totals_.reset();
  if (!is_built_ && !build_) {
    return;
  }
  touched_.push_back(ref);
  if (build_) {
    build_->leave_out(ref);
  }
  // With more changes than this, sorting again is cheaper than a binary search for each.
  if (touched_.size() > 1024 + (build_ ? build_->size() : refs_.size()) / 8) {
    is_built_ = false;
    build_.reset();
  }
}

bool SortedList::advance(const ListSource& source, WorkBudget& budget) {
  if (source.prepare && !source.prepare(budget)) {
    return false;
  }
  if (!source.contains || !source.key) {
    return true;
  }
  if (!is_sorted() && !build_) {
    if (!budget.has_room()) {
      return false;
    }
    build_ = std::make_shared<Build>(source.candidates());
    budget.spend(build_->size() / 8);
    touched_ = Refs();
    is_built_ = false;
  }
  if (build_) {
    if (!build_->advance(source, budget)) {
      return false;
    }
    refs_ = std::exchange(build_, nullptr)->take_sorted();
    refs_.shrink_to_fit();
    is_built_ = is_sorted_ = true;
  }
  if (!touched_.empty() && budget.has_room()) {
    // The average work (in about microseconds) per changed item. Most need no insertion.
    constexpr std::size_t patch_units = 32;
    budget.spend(refs_.size() / 256);
    patch(source, std::max<std::size_t>(budget.take(touched_.size(), patch_units), 1));
  }
  return touched_.empty();
}

const Refs& SortedList::members(const ListSource& source) {
  if (auto budget = WorkBudget::unlimited(); build_) {
    static_cast<void>(advance(source, budget));
  }
  if (!is_built_ || (!touched_.empty() && !source.contains)) {
    refs_ = source.candidates();
    if (source.contains) {
      std::erase_if(refs_, [&](Ref ref) { return !source.contains(ref); });
    }
    refs_.shrink_to_fit();
    touched_ = Refs();
    is_built_ = true;
    is_sorted_ = false;
  } else if (!touched_.empty()) {
    patch(source);
  }
  return refs_;
}

const Refs& SortedList::sorted(const ListSource& source) {
  members(source);
  if (!std::exchange(is_sorted_, true)) {
    sort_refs(refs_, source);
  }
  return refs_;
}

/// Removes all changed items, and re-inserts up to `count_max` of them. The rest stay pending.
void SortedList::patch(const ListSource& source, std::size_t count_max) {
  auto touched = std::exchange(touched_, {});
  std::sort(touched.begin(), touched.end());
  touched.erase(std::unique(touched.begin(), touched.end()), touched.end());
  std::bitset<1U << 16U> suspects;
  for (const auto ref : touched) {
    suspects[ref.slot() % suspects.size()] = true;
  }
  std::erase_if(refs_, [&](Ref ref) {
    return suspects[ref.slot() % suspects.size()] &&
           std::binary_search(touched.begin(), touched.end(), ref);
  });
  // This many `contains` tests use up as much of the work limit `count_max` as one insertion does.
  constexpr std::size_t looks_per_member = 8;
  touched_ = std::exchange(touched, {});
  std::size_t looks = 0;
  for (; looks < touched_.size() && touched.size() + looks / looks_per_member < count_max;
       ++looks) {
    if (source.contains(touched_[looks])) {
      touched.push_back(touched_[looks]);
    }
  }
  touched_ = Refs(touched_.begin() + static_cast<std::ptrdiff_t>(looks), touched_.end());
  if (!is_sorted_) {
    refs_.insert(refs_.end(), touched.begin(), touched.end());
    return;
  }
  sort_refs(touched, source);
  Refs merged;
  merged.reserve(refs_.size() + touched.size());
  auto rest = refs_.begin();
  for (const auto ref : touched) {
    const auto key = source.key(ref);
    const auto is_before = [&](Ref other) { return source.key(other) < key; };
    // Files that change together are often neighbours, and then need no search.
    if (rest != refs_.end() && is_before(*rest)) {
      const auto place = std::partition_point(rest, refs_.end(), is_before);
      merged.insert(merged.end(), std::exchange(rest, place), place);
    }
    merged.push_back(ref);
  }
  merged.insert(merged.end(), rest, refs_.end());
  refs_ = std::move(merged);
}

std::shared_ptr<SortedList> ListCache::get(const std::string& name) {
  const auto found =
      std::ranges::find_if(lists_, [&](const auto& each) { return each.first == name; });
  if (found != lists_.end()) {
    lists_.splice(lists_.begin(), lists_, found);
  } else {
    lists_.emplace_front(name, std::make_shared<SortedList>());
    lists_.resize(std::min(lists_.size(), lists_max_));
  }
  return lists_.front().second;
}

void ListCache::touch(Ref ref, std::string_view name_prefix) {
  for (const auto& [name, list] : lists_) {
    if (name.starts_with(name_prefix)) {
      list->touch(ref);
    }
  }
}

std::vector<ListCache::Saved> ListCache::save() const {
  const auto has_lasting_slot = [](Ref ref) { return ref.is_entry() || ref.is_group(); };
  std::vector<Saved> saved;
  for (const auto& [name, list] : lists_ | ranges::views::reverse) {
    if (list->is_sorted() && std::ranges::all_of(list->refs_, has_lasting_slot) &&
        std::ranges::all_of(list->touched_, has_lasting_slot)) {
      saved.push_back({name, list->refs_, list->touched_});
    }
  }
  return saved;
}

void ListCache::load(std::vector<Saved> lists) {
  for (auto& each : lists) {
    const auto list = get(each.name);
    list->assume_sorted(std::move(each.sorted));
    list->touched_ = std::move(each.touched);
  }
}

void ListCache::forget(std::string_view name_prefix) {
  std::erase_if(lists_, [&](const auto& each) { return each.first.starts_with(name_prefix); });
}

}  // namespace hearth::home
