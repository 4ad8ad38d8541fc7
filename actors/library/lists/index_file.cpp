#include "actors/library/lists/index_file.hpp"

#include "actors/library/indexes/index_image.hpp"

#include <istream>
#include <ostream>

namespace hearth::home {

namespace {

void transfer_position(ImageStream& image, CatalogueLog::Position& position) {
  image.bytes(&position.sequence, sizeof position.sequence);
  image.bytes(&position.record_checksum, sizeof position.record_checksum);
}

}  // namespace

Result<void> IndexFile::recover(const storage::LogReader& disk, CatalogueLog& log,
                                CatalogueMachine& catalogue, CatalogueIndex& index) {
  const auto file = port_.program.empty() ? nullptr : port_.read();
  if (file && load(*file, catalogue, index) && log.catch_up(disk, saved_, catalogue)) {
    index.update(catalogue.store(), catalogue.take_changes().slots);
    index.sort_searched_lists(catalogue);
    return {};
  }
  if (file) {
    static_cast<void>(port_.write());  // It must not come to fit another history of the log.
  }
  saved_ = {};
  index = {};
  catalogue = CatalogueMachine(catalogue.media_folders());
  if (auto recovered = log.recover(disk, catalogue); !recovered) {
    port_ = {};
    return recovered;
  }
  index.restore(catalogue);
  save(log, catalogue, index);
  return {};
}

bool IndexFile::load(std::istream& file, CatalogueMachine& catalogue, CatalogueIndex& index) {
  ImageStream image(file, port_.program);
  transfer_position(image, saved_);
  CatalogueStore store;
  transfer(image, store);
  if (image.is_good()) {
    catalogue.take_store(std::move(store));
    index.load(catalogue, image);
  }
  return image.is_good();
}

void IndexFile::save(const CatalogueLog& log, const CatalogueMachine& catalogue,
                     CatalogueIndex& index) {
  // The log does not know of a missing drive, so the index of such a time is not that of the log.
  if (port_.program.empty() || log.position() == saved_ || catalogue.store().has_unavailable()) {
    return;
  }
  index.sort_searched_lists(catalogue);
  if (const auto file = port_.write()) {
    ImageStream image(*file, port_.program);
    saved_ = log.position();
    transfer_position(image, saved_);
    transfer(image, const_cast<CatalogueStore&>(catalogue.store()));  // Writing changes nothing.
    index.save(catalogue, image);
    image.flush();
    saved_ = image.is_good() ? saved_ : CatalogueLog::Position();
  }
}

}  // namespace hearth::home
