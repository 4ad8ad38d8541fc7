// Any bytes as a cursor, as a query and as a file name.

#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/indexes/search_index.hpp"
#include "actors/library/names/catalogue_order.hpp"
#include "messages/base/check.hpp"
#include "messages/base/text.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace fuzz_cursor {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace hearth::home;  // NOLINT(google-build-using-namespace)
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const auto position = read_cursor("scope", text);
  HEARTH_CHECK(!position || read_cursor("other scope", text).ok() == false);

  const auto key = natural_key(text, 64);
  HEARTH_CHECK(key.size() <= 64);
  if (!key.empty()) {
    const auto cursor = make_cursor("scope", key);
    HEARTH_CHECK(read_cursor("scope", cursor).value() == key);
  }
  for (const auto& word : words_of(hearth::fold_case(text).value_or(""))) {
    HEARTH_CHECK(!word.empty() && word.find(' ') == std::string::npos);
  }
  SearchText searched;
  searched.add_file_name(text);
  searched.add(text);
  const auto query = SearchQuery::parse(text);
  HEARTH_CHECK(!query || query.value().matches(searched));
  for (const auto artist : artists_in(text)) {
    HEARTH_CHECK(!artist.empty());
  }
  HEARTH_CHECK(split_disc(text).disc < 100);
  HEARTH_CHECK(ListKey().text(text).then("").size() <= 256);
  return 0;
}

}  // namespace fuzz_cursor
