#include "actors/library/sorted_list.hpp"

#include <algorithm>
#include <bitset>
#include <numeric>
#include <set>
#include <span>

namespace hearth::home {

namespace {

/// Keys are many times larger than refs, so only the keys of one run are held at a time.
constexpr std::size_t sort_run_size = 8192;

/// A key and the position of its ref. The position makes the sort stable.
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

void SortedList::touch(Ref ref) {
  // Beyond this backlog, sorting again is cheaper than a binary search for each.
  is_built_ = is_built_ && touched_.size() < 1024 + refs_.size() / 8;
  if (is_built_) {
    touched_.push_back(ref);
  }
}

const Refs& SortedList::members(const ListSource& source) {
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

void SortedList::patch(const ListSource& source) {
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
  std::erase_if(touched, [&](Ref ref) { return !source.contains(ref); });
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

void ListCache::touch(Ref ref) {
  for (const auto& [name, list] : lists_) {
    list->touch(ref);
  }
}

void ListCache::forget(std::string_view name_prefix) {
  std::erase_if(lists_, [&](const auto& each) { return each.first.starts_with(name_prefix); });
}

}  // namespace hearth::home
