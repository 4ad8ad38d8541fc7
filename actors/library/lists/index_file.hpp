#pragma once

#include "actors/library/catalogue/catalogue_log.hpp"
#include "actors/library/lists/catalogue_index.hpp"
#include "actors/library/lists/index_port.hpp"

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace hearth::home {

/// The end of the file, which is derived from personal data as well.
struct PersonalPart {
  std::optional<std::uint64_t> stamp = {};  ///< Of that data. Nothing: there is no such part.
  /// Writes or reads it. What it reads counts only if the image is good afterwards.
  std::function<void(ImageStream&)> transfer = {};
};

/// IndexFile saves a start from decoding and indexing the whole catalogue. The file is a cache: it
/// counts only if it is whole, if this very program wrote it, and if the log leads from it to the
/// log's rows. See docs/dev/formats/catalogue_rows.md.
class IndexFile {
 public:
  explicit IndexFile(IndexPort port) : port_(std::move(port)) {}

  /// Fills the empty `catalogue` and `index`, and renews a file that was of no use.
  /// Errors: those of `CatalogueLog::recover`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& disk, CatalogueLog& log,
                                     CatalogueMachine& catalogue, CatalogueIndex& index,
                                     const PersonalPart& personal = {});
  /// Does nothing if the file is up to date.
  void save(const CatalogueLog& log, const CatalogueMachine& catalogue, CatalogueIndex& index,
            const PersonalPart& personal = {});

 private:
  bool load(ImageStream& image, CatalogueMachine& catalogue, CatalogueIndex& index);

  IndexPort port_;
  CatalogueLog::Position saved_;
  std::optional<std::uint64_t> saved_stamp_;
};

}  // namespace hearth::home
