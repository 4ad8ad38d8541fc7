#include "actors/library/catalogue/index_image.hpp"

#include "actors/library/catalogue/aggregate_fields.hpp"
#include "actors/library/views/library_groups.hpp"
#include "actors/library/views/search_index.hpp"
#include "storage/crc32c.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <istream>
#include <optional>
#include <ostream>
#include <type_traits>

namespace hearth::home {

/// ImageMembers lists the members of the classes in an image, in their order. The fields of structs
/// are found by `fields_of`.
struct ImageMembers {
  static auto of(SlotIndex& x) { return std::tie(x.heads_, x.links_); }
  static auto of(TextPool& x) { return std::tie(x.texts_, x.free_, x.index_); }
  template <class Value>
  static auto of(SparseSlots<Value>& x) {
    return std::tie(x.pages_);
  }
  static auto of(SlotSets& x) { return std::tie(x.places_, x.sets_, x.none_); }
  static auto of(CatalogueStore& x) {
    return std::tie(x.entries_, x.free_, x.last_put_, x.texts_, x.by_id_, x.by_place_, x.by_parent_,
                    x.by_directory_, x.directories_, x.unavailable_, x.gone_, x.rejected_,
                    x.changes_);
  }
  static auto of(AlbumCredits& x) {
    return std::tie(x.by_name_, x.clusters_, x.free_, x.tracks_, x.unsettled_);
  }
  static auto of(Namesakes& x) { return std::tie(x.later_); }
  static auto of(LibraryGroups& x) {
    return std::tie(x.groups_, x.free_, x.by_id_, x.files_, x.credits_, x.namesakes_, x.stale_,
                    x.stale_holders_, x.undivided_, x.later_editions_, x.first_editions_,
                    x.by_other_id_, x.other_ids_, x.is_frozen_);
  }
  static auto of(SearchIndex& x) {
    return std::tie(x.records_, x.names_, x.name_filters_, x.last_);
  }

  using SearchRecord = SearchIndex::Record;
  using SearchResults = decltype(SearchIndex::last_);
};

namespace {

constexpr std::size_t image_block_bytes = std::size_t{256} << 10U;

/// The size of a class that has these members.
template <class... Members>
constexpr std::size_t size_with(const std::tuple<Members&...>* /*members*/) {
  std::size_t size = 0;
  const auto align = [&size](std::size_t to) { size = (size + to - 1) / to * to; };
  ((align(alignof(Members)), size += sizeof(Members)), ...);
  align(std::max({alignof(Members)...}));
  return size;
}

template <class Class>
using MembersOf = decltype(ImageMembers::of(std::declval<Class&>()));

template <class... Classes>
constexpr bool are_fully_listed =
    ((size_with(static_cast<MembersOf<Classes>*>(nullptr)) == sizeof(Classes)) && ...);

template <class Value>
constexpr bool is_copied_as_bytes =
    std::is_trivially_copyable_v<Value> && !std::is_pointer_v<Value> &&
    !std::is_same_v<Value, std::string_view>;

/// ImageCopier takes values apart. A type that it does not understand does not compile.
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
      copy_each(fields_of(value));
    }
  }

  void copy(ImageMembers::SearchResults& /*cache*/) {}

  void copy(ImageMembers::SearchRecord& record) {
    auto [filter, words, name_count, title_at, title_bytes] = fields_of(record);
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

  /// `count` matters only for writing.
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
      sequence = Sequence();  // Growing what is there might reserve more than it needs.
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

  /// Of a `std::optional` or a `std::unique_ptr`.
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
  auto count = refs.size();
  image.bytes(&count, sizeof count);
  refs.resize(image.is_good() ? count : 0, Ref::root());
  image.bytes(refs.data(), refs.size() * sizeof(Ref));
}

void transfer(ImageStream& image,
              std::unordered_map<Slot, std::pair<std::string, std::string>>& texts) {
  ImageCopier(image).copy(texts);
}

bool images_are_complete() {
  return are_fully_listed<SlotIndex, TextPool, SparseSlots<Slot>, SlotSets, CatalogueStore,
                          AlbumCredits, Namesakes, LibraryGroups, SearchIndex>;
}

}  // namespace hearth::home
