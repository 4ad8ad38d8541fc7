#include "actors/library/indexes/index_image.hpp"

#include "actors/library/indexes/library_groups.hpp"
#include "actors/library/indexes/search_index.hpp"
#include "actors/library/works/recording_index.hpp"
#include "storage/crc32c.hpp"

#include <algorithm>
#include <array>
#include <boost/pfr/core.hpp>
#include <cstring>
#include <istream>
#include <optional>
#include <ostream>
#include <type_traits>

namespace hearth::home {

// Ties all members of `value`. The binding fails to compile if the snapshot would omit a member.
#define HEARTH_MEMBERS(...)    \
  auto& [__VA_ARGS__] = value; \
  return std::tie(__VA_ARGS__)

/// ImageMembers lists the members of each class in the snapshot, in the order of declaration.
/// Boost.PFR finds the fields of plain structs.
struct ImageMembers {
  static auto of(SlotIndex& value) { HEARTH_MEMBERS(heads, links); }
  static auto of(TextPool& value) { HEARTH_MEMBERS(texts, free, index); }
  template <class Value>
  static auto of(SparseSlots<Value>& value) {
    HEARTH_MEMBERS(pages);
  }
  static auto of(SlotSets& value) { HEARTH_MEMBERS(places, sets, none); }
  static auto of(CatalogueStore& value) {
    HEARTH_MEMBERS(entries, free, last_put, texts, by_id, by_place, by_parent, by_directory,
                   directories, unavailable, gone, rejected, changes);
  }
  static auto of(AlbumCredits& value) {
    HEARTH_MEMBERS(by_name, clusters, free, tracks, unsettled);
  }
  static auto of(Namesakes& value) { HEARTH_MEMBERS(later); }
  static auto of(PhotoCopies& value) { HEARTH_MEMBERS(states, by_bytes, unsettled); }
  static auto of(LibraryGroups& value) {
    HEARTH_MEMBERS(groups, free, by_id, files, credits, namesakes, stale, stale_holders, undivided,
                   later_editions, first_editions, by_other_id, other_ids, copies, is_frozen,
                   whole);
  }
  static auto of(SearchIndex& value) { HEARTH_MEMBERS(records, names, name_filters, last); }
  static auto of(RecordingIndex& value) { HEARTH_MEMBERS(buckets, unread, touches_left); }

  using SearchRecord = SearchIndex::Record;
  using SearchResults = decltype(SearchIndex::last_);
};

#undef HEARTH_MEMBERS

namespace {

constexpr std::size_t image_block_bytes = std::size_t{256} << 10U;

template <class Value>
constexpr bool is_copied_as_bytes =
    std::is_trivially_copyable_v<Value> && !std::is_pointer_v<Value> &&
    !std::is_same_v<Value, std::string_view>;

/// ImageCopier writes a value to an index snapshot, or reads it back, member by member.
class ImageCopier {
 public:
  explicit ImageCopier(ImageStream& image) : image_(image) {}

  template <class Value>
  void copy(Value& value) {
    if constexpr (is_copied_as_bytes<Value>) {
      image_.bytes(&value, sizeof value);
    } else if constexpr (requires { ImageMembers::of(value); }) {
      copy_each(ImageMembers::of(value));
    } else if constexpr (requires { typename Value::key_type; }) {
      copy_keyed(value);
    } else if constexpr (requires { value.resize(0); }) {
      copy_sequence(value);
    } else if constexpr (requires { std::tuple_size<Value>::value; }) {
      copy_each(value);
    } else if constexpr (requires { value.reset(); }) {
      copy_optional(value);
    } else {
      static_assert(std::is_aggregate_v<Value>, "name its members in ImageMembers");
      copy_each(boost::pfr::structure_tie(value));
    }
  }

  void copy(ImageMembers::SearchResults& /*cache*/) {}
  void copy(const LibraryGroups*& /*whole*/) {}

  void copy(ImageMembers::SearchRecord& record) {
    auto [filter, words, name_count, title_at, title_bytes] = boost::pfr::structure_tie(record);
    copy_each(std::tie(filter, name_count, title_at, title_bytes));
    copy_array(words, words ? name_count + (std::strlen(record.text()) / sizeof(TextId)) + 1 : 0);
  }

  void copy(EntryTable& entries) {
    static_assert(sizeof(StoredEntry) == sizeof(StoredFields) + (2 * sizeof(void*)));
    static_assert(std::is_trivially_copyable_v<StoredFields>);
    const auto count = copy_size(entries.size());
    for (Slot slot = 0; slot < count && image_.is_good(); ++slot) {
      if (image_.is_reading()) {
        entries.emplace_back();
      }
      auto& entry = entries[slot];
      copy(static_cast<StoredFields&>(entry));
      copy(entry.lists);
      copy_array(entry.own_texts, std::size_t{entry.name_bytes} + entry.title_bytes +
                                      entry.keywords_bytes + entry.own_tags_bytes);
    }
  }

 private:
  std::size_t copy_size(std::size_t size) {
    auto stored = static_cast<std::uint32_t>(size);
    copy(stored);
    return image_.is_good() || !image_.is_reading() ? stored : 0;
  }

  template <class Tuple>
  void copy_each(Tuple&& values) {
    std::apply([this](auto&... each) { (this->copy(each), ...); }, values);
  }

  /// `count` is the array's length when writing. Reading takes the length from the snapshot.
  template <class Element>
  void copy_array(std::unique_ptr<Element[]>& array, std::size_t count) {
    if (const auto stored = copy_size(array ? count + 1 : 0); stored != 0) {
      if (image_.is_reading()) {
        array = std::make_unique_for_overwrite<Element[]>(stored - 1);
      }
      image_.bytes(array.get(), (stored - 1) * sizeof(Element));
    }
  }

  template <class Sequence>
  void copy_sequence(Sequence& sequence) {
    using Element = typename Sequence::value_type;
    const auto count = copy_size(sequence.size());
    if (count != sequence.size()) {
      sequence = Sequence();  // Resizing a non-empty sequence might allocate spare capacity.
      sequence.resize(count);
    }
    if constexpr (is_copied_as_bytes<Element> && requires { sequence.data(); }) {
      image_.bytes(sequence.data(), sequence.size() * sizeof(Element));
    } else {
      for (auto& element : sequence) {
        copy(element);
      }
    }
  }

  template <class Keyed>
  void copy_keyed(Keyed& keyed) {
    constexpr bool is_map = requires {
      typename Keyed::mapped_type;
    };
    auto at = keyed.begin();
    for (auto left = copy_size(keyed.size()); left > 0 && image_.is_good(); --left) {
      typename Keyed::key_type key{};
      if constexpr (is_map) {
        key = image_.is_reading() ? key : at->first;
        copy(key);
        copy((image_.is_reading() ? keyed.try_emplace(keyed.end(), std::move(key)) : at++)->second);
      } else {
        key = image_.is_reading() ? key : *at++;
        copy(key);
        if (image_.is_reading()) {
          keyed.insert(keyed.end(), std::move(key));
        }
      }
    }
  }

  template <class Optional>
  void copy_optional(Optional& optional) {
    if (copy_size(optional ? 1 : 0) == 0) {
      return;
    }
    if constexpr (requires { optional.has_value(); }) {
      copy(optional ? *optional : optional.emplace());
    } else {
      if (!optional) {
        optional = std::make_unique<typename Optional::element_type>();
      }
      copy(*optional);
    }
  }

  ImageStream& image_;
};

}  // namespace

ImageStream::ImageStream(std::istream& from, std::string_view program) : from_(&from) {
  std::string writer(program.size() + 1, '\0');
  bytes(writer.data(), writer.size());
  is_good_ = is_good_ && writer == std::string(program) + '\n';
}

ImageStream::ImageStream(std::ostream& to, std::string_view program)
    : to_(&to), block_(image_block_bytes) {
  auto writer = std::string(program) + '\n';
  bytes(writer.data(), writer.size());
}

void ImageStream::bytes(void* data, std::size_t size) {
  auto* at = static_cast<std::uint8_t*>(data);
  while (size > 0) {
    if (used_ == block_.size() && is_reading()) {
      read_block();
    } else if (used_ == block_.size()) {
      flush();
    }
    if (is_reading() && !is_good_) {
      std::memset(at, 0, size);
      return;
    }
    const auto part = std::min(size, block_.size() - used_);
    std::memcpy(is_reading() ? at : &block_[used_], is_reading() ? &block_[used_] : at, part);
    at += part;
    size -= part;
    used_ += part;
  }
}

void ImageStream::flush() {
  checksum_ = storage::crc32c({block_.data(), used_}, checksum_);
  const std::array header{static_cast<std::uint32_t>(used_), checksum_};
  to_->write(reinterpret_cast<const char*>(header.data()), sizeof header);
  to_->write(reinterpret_cast<const char*>(block_.data()), static_cast<std::streamsize>(used_));
  is_good_ = to_->flush().good();
  used_ = 0;
}

void ImageStream::read_block() {
  std::array<std::uint32_t, 2> header{};
  from_->read(reinterpret_cast<char*>(header.data()), sizeof header);
  const auto [size, checksum] = header;
  is_good_ = is_good_ && from_->good() && size != 0 && size <= image_block_bytes;
  if (is_good_) {
    block_.resize(size);
    from_->read(reinterpret_cast<char*>(block_.data()), size);
    checksum_ = storage::crc32c(block_, checksum_);
    is_good_ = from_->good() && checksum_ == checksum;
    used_ = 0;
  }
}

void transfer(ImageStream& image, CatalogueStore& store) {
  ImageCopier(image).copy(store);
}

void transfer(ImageStream& image, LibraryGroups& groups) {
  ImageCopier(image).copy(groups);
}

void transfer(ImageStream& image, SearchIndex& texts) {
  ImageCopier(image).copy(texts);
}

void transfer(ImageStream& image, Refs& refs) {
  ImageCopier(image).copy(refs);
}

void transfer(ImageStream& image, ListCache& lists) {
  auto saved = image.is_reading() ? std::vector<ListCache::Saved>() : lists.save();
  ImageCopier(image).copy(saved);
  if (image.is_reading() && image.is_good()) {
    lists.load(std::move(saved));
  }
}

void transfer(ImageStream& image, RecordingIndex& recordings) {
  ImageCopier(image).copy(recordings);
}

void transfer(ImageStream& image,
              std::unordered_map<Slot, std::pair<std::string, std::string>>& texts) {
  ImageCopier(image).copy(texts);
}

}  // namespace hearth::home
