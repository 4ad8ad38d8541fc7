#include "actors/library/indexes/search_index.hpp"
#include "actors/library/indexes/sorted_list.hpp"
#include "messages/base/text.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

using testing::id_at;
using testing::media_root;

class LibraryProperties : public ::testing::TestWithParam<unsigned>,
                          protected testing::StoredLibrary {
 public:
  std::uint32_t below(std::size_t bound) { return static_cast<std::uint32_t>(chance() % bound); }
  std::string one_of(const std::vector<std::string>& texts) { return texts[below(texts.size())]; }
  std::string any_path() {
    return one_of({"", "top/", "top/in/", "top/in/CD1/", "top/in2/", "out/CD1/", "out/CD2/"}) +
           one_of({"a.x", "A.x", "é 2.x", "é 10.x"});
  }

  CatalogueEntry any_entry() {
    const auto path = any_path();
    if (below(8) == 0) {
      return testing::playlist_at(
          path, {any_path(), "../" + any_path(), "/c/" + any_path(), "a.X", "a.x"});
    }
    auto entry = testing::track_at(path, {one_of({"", "Ann", "ANN", "Bo; Ann", "Cy"}),
                                          one_of({"", "Sea", "sea", "Land"}),
                                          below(5),
                                          {one_of({"", "", "", "Bo"}),
                                           one_of({"", "Jazz", "Pop/jazz"}),
                                           {},
                                           below(3),
                                           below(3),
                                           below(9) == 0}});
    entry.item.kind = static_cast<ItemKind>(below(2) == 0 ? 1 : 1 + below(3));
    for (const auto* name : {"composer", "artists", "artistsort", "musicbrainz_albumid"}) {
      if (below(4) == 0) {
        entry.item.details.tags[name] = one_of({"Ann", "Cy", "Bo; Di"});
      }
    }
    entry.item.details.is_audiobook = below(8) == 0;
    entry.item.taken_at_s = below(4) * 2'000'000;
    entry.item.added_at_ms = below(4);
    entry.art_path = one_of({"", "top/cover.jpg", "top/in/cover.jpg"});
    entry.item.art_extension = entry.art_path.empty() ? "" : "jpg";
    return entry;
  }

  void change_some(int count) {
    for (int i = 0; i < count; ++i) {
      if (below(4) == 0) {
        apply({ItemRemoved{id_at(any_path())}});
      } else {
        put({any_entry(), any_entry()});
      }
    }
  }

  /// The root, the views, and every container that the owner has ever seen.
  const std::set<ItemId>& containers() {
    for (const auto& named : view_names) {
      seen.insert(view_id(named.view));
    }
    for (const auto& id : std::set(seen)) {
      const auto page = index.browse({id, "", 500}, LibraryView(machine));
      for (const auto& item : page ? page.value().items : std::vector<Item>()) {
        seen.insert(item.kind == ItemKind::container ? item.id : item.context.album);
      }
    }
    return seen;
  }

  ListOptions any_options() {
    ListOptions options{0, {}, true};
    while (below(3) == 0 && options.sort.size() < sort_keys_max) {
      options.sort.push_back({static_cast<SortField>(below(10)), below(2) == 0});
    }
    return options;
  }

  static void expect_same(const Result<ItemsPage>& ours, const Result<ItemsPage>& theirs) {
    ASSERT_EQ(testing::titles_in(ours), testing::titles_in(theirs));
    EXPECT_TRUE(ours ? ours.value() == theirs.value() : ours.error().code == theirs.error().code)
        << testing::titles_in(ours);
  }

  /// Compares whole answers with those of a new index over `content`.
  void expect_answers_of(const CatalogueSnapshot& content, const LibraryScope& scope) {
    CatalogueMachine other({media_root});
    other.restore(content);
    CatalogueIndex fresh;
    fresh.restore(other);
    const LibraryView ours(machine, scope);
    const LibraryView theirs(other, scope);
    for (const auto& id : containers()) {
      const BrowseItems browse{id, "", below(3) == 0 ? 2U : 500U, any_options()};
      const SearchItems search{"a", "", browse.limit, id, browse.options};
      expect_same(index.search(search, ours), fresh.search(search, theirs));
      expect_same(index.browse(browse, ours), fresh.browse(browse, theirs));
      expect_same(index.show({id}, ours), fresh.show({id}, theirs));
    }
  }

  std::mt19937 chance{GetParam()};
  std::set<ItemId> seen{ItemId{}};
};

TEST_P(LibraryProperties, AnUpdatedIndexAnswersLikeANewOne) {
  for (int round = 0; round < 8; ++round) {
    change_some(4);
    expect_answers_of(machine.snapshot(), LibraryScope::all());
  }
}

TEST_P(LibraryProperties, AGuestGetsTheAnswersOfALibraryOfOnlyTheSharedFiles) {
  const LibraryScope scope({{media_root, "top/in"}, {media_root, "out/CD1"}});
  for (int round = 0; round < 8; ++round) {
    change_some(5);
    CatalogueSnapshot shared;
    for (auto& entry : machine.snapshot().entries) {
      if (!scope.contains(media_root, entry.art_path)) {
        entry.art_path = entry.item.art_extension = "";
      }
      if (!scope.contains(media_root, split_path(entry.path).first)) {
        entry.item.parent = {};
      }
      if (scope.contains(media_root, entry.path)) {
        shared.entries.push_back(entry);
      }
    }
    expect_answers_of(shared, scope);
  }
}

TEST_P(LibraryProperties, PagesByCursorAndByOffsetJoinToTheWhole) {
  change_some(30);
  containers();
  for (const auto& id : containers()) {
    auto options = any_options();
    const bool searches = below(2) == 0;
    const auto page = [&](const std::string& cursor, std::size_t offset, std::uint32_t limit) {
      const LibraryView view(machine);
      options.offset = static_cast<std::uint32_t>(offset);
      return (searches ? index.search({"a", cursor, limit, id, options}, view)
                       : index.browse({id, cursor, limit, options}, view))
          .value();
    };
    const auto whole = page("", 0, 500);
    std::vector<Item> joined;
    ItemsPage last;
    do {
      const auto limit = 1 + below(3);
      last = page(last.next, 0, limit);
      ASSERT_TRUE(last == page("", joined.size(), limit));
      EXPECT_EQ(last.total, whole.items.size());
      joined.insert(joined.end(), last.items.begin(), last.items.end());
    } while (!last.next.empty());
    EXPECT_TRUE(joined == whole.items);
  }
}

TEST_P(LibraryProperties, EveryPartOfATextFindsIt) {
  const auto word = [this] {
    std::string text;
    for (auto length = 1 + below(4); length > 0; --length) {
      text += one_of({"a", "Z", "1", ".", "&", "'", "–", "ß", "É", "İ", "ﬁ",  // Latin.
                      "한", "ガ", "½", "Σ", "🎵"});
    }
    return text;
  };
  for (int i = 0; i < 200; ++i) {
    const auto part = word();
    SearchText text;
    text.add_file_name(word());
    text.add(word().append(part).append(word()));
    EXPECT_TRUE(SearchQuery::parse(fold_case(part).value()).value().matches(text)) << part;
  }
}

TEST_P(LibraryProperties, LongListsAreSortedStably) {
  auto refs = refs_below(Ref::Table::entries, 16'381 + GetParam());  // Around two full runs.
  std::shuffle(refs.begin(), refs.end(), chance);
  auto expected = refs;
  std::stable_sort(expected.begin(), expected.end(),
                   [](Ref a, Ref b) { return a.slot() % 10 < b.slot() % 10; });
  sort_refs(refs, {{}, {}, [](Ref ref) { return std::to_string(ref.slot() % 10); }});
  EXPECT_TRUE(refs == expected);
}

INSTANTIATE_TEST_SUITE_P(Seeds, LibraryProperties, ::testing::Range(1U, 6U));

}  // namespace
}  // namespace hearth::home
