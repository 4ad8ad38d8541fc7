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

/// The index file's optional last section, with caches of users' data such as sorted favourites.
struct PersonalPart {
  /// The version of the users' data, which must match on loading. If unset, the section is omitted.
  std::optional<std::uint64_t> stamp = {};
  /// Writes or reads the section. What was read is valid only if the stream `is_good` afterwards.
  std::function<void(ImageStream&)> transfer = {};
};

/// IndexFile spares the home from decoding and indexing the whole catalogue at startup. The file is
/// a cache: it is used only if it is complete, the same build wrote it, and the log can be replayed
/// from its position. See docs/dev/formats/catalogue_rows.md.
///
/// The file holds the catalogue and its index as they were at one position of the log. Its
/// `PersonalPart` is loaded only if neither the catalogue nor the personal data has changed since.
/// Call `recover` once at startup, and `save` at shutdown. A crash before `save` loses nothing,
/// because the log has every change.
class IndexFile {
 public:
  explicit IndexFile(IndexPort port) : port_(std::move(port)) {}

  /// Fills the empty `catalogue` and `index` from the index file. If that is unusable, fills them
  /// from the log and tries to save a new file. Errors: those of `CatalogueLog::recover`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& disk, CatalogueLog& log,
                                     CatalogueMachine& catalogue, CatalogueIndex& index,
                                     const PersonalPart& personal = {});
  void save(const CatalogueLog& log, const CatalogueMachine& catalogue, CatalogueIndex& index,
            const PersonalPart& personal = {});

 private:
  bool load(ImageStream& image, CatalogueMachine& catalogue, CatalogueIndex& index);

  IndexPort port_;
  CatalogueLog::Position saved_;
  std::optional<std::uint64_t> saved_stamp_;
};

}  // namespace hearth::home
