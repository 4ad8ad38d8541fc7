#include "actors/library/lists/index_file.hpp"

#include "actors/library/indexes/index_image.hpp"

#include <array>
#include <istream>
#include <ostream>

namespace hearth::home {

namespace {

void transfer_position(ImageStream& image, CatalogueLog::Position& position) {
  image.bytes(&position.sequence, sizeof position.sequence);
  image.bytes(&position.record_checksum, sizeof position.record_checksum);
}

void transfer_stamp(ImageStream& image, std::optional<std::uint64_t>& stamp) {
  std::array<std::uint64_t, 2> stored{stamp ? 1U : 0U, stamp.value_or(0)};
  image.bytes(stored.data(), sizeof stored);
  stamp = stored[0] != 0 ? std::optional(stored[1]) : std::nullopt;
}

}  // namespace

Result<void> IndexFile::recover(const storage::LogReader& disk, CatalogueLog& log,
                                CatalogueMachine& catalogue, CatalogueIndex& index,
                                const PersonalPart& personal) {
  if (const auto file = port_.program.empty() ? nullptr : port_.read()) {
    ImageStream image(*file, port_.program);
    if (load(image, catalogue, index) && log.catch_up(disk, saved_, catalogue)) {
      if (personal.stamp && personal.stamp == saved_stamp_ && log.position() == saved_) {
        personal.transfer(image);
        saved_stamp_ = image.is_good() ? saved_stamp_ : std::nullopt;
      }
      index.update(catalogue.store(), catalogue.take_changes().slots);
      index.sort_searched_lists(catalogue);
      return {};
    }
    // Opening the unusable index file for writing discards it, or it might match a diverged log.
    static_cast<void>(port_.write());
  }
  saved_ = {};
  catalogue = CatalogueMachine(catalogue.media_folders());
  index.restore(catalogue);
  if (auto recovered = log.recover(disk, catalogue); !recovered) {
    port_ = {};
    return recovered;
  }
  index.restore(catalogue);
  save(log, catalogue, index);
  return {};
}

bool IndexFile::load(ImageStream& image, CatalogueMachine& catalogue, CatalogueIndex& index) {
  transfer_position(image, saved_);
  transfer_stamp(image, saved_stamp_);
  CatalogueStore store;
  transfer(image, store);
  if (image.is_good()) {
    catalogue.take_store(std::move(store));
    index.load(catalogue, image);
  }
  return image.is_good();
}

void IndexFile::save(const CatalogueLog& log, const CatalogueMachine& catalogue,
                     CatalogueIndex& index, const PersonalPart& personal) {
  const bool is_current = log.position() == saved_ && personal.stamp == saved_stamp_;
  // Nothing is saved while a drive is missing: the log does not record that, but the index would.
  if (port_.program.empty() || is_current || log.position().sequence == 0 ||
      catalogue.store().has_unavailable()) {
    return;
  }
  index.sort_searched_lists(catalogue);
  if (const auto file = port_.write()) {
    ImageStream image(*file, port_.program);
    saved_ = log.position();
    saved_stamp_ = personal.stamp;
    transfer_position(image, saved_);
    transfer_stamp(image, saved_stamp_);
    transfer(image, const_cast<CatalogueStore&>(catalogue.store()));  // Saving changes nothing.
    index.save(catalogue, image);
    if (personal.stamp) {
      personal.transfer(image);
    }
    image.flush();
    saved_ = image.is_good() ? saved_ : CatalogueLog::Position();
  }
}

}  // namespace hearth::home
