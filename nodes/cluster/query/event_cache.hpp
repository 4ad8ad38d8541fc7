#pragma once

#include "nodes/common/store/object_store.hpp"
#include "nodes/common/support/files/temporary_folder.hpp"

#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

namespace hearth::cli {

/// FetchedEvents is what a query can read, and what it must do without.
struct FetchedEvents {
  std::size_t objects = 0;  ///< Verified, in the query's folder.
  bool has_overlap = false;
  std::vector<std::string> damaged = {};  ///< Each a key and what is wrong with it.
  std::uint64_t missing = 0;              ///< See `events::Coverage`.
  std::set<std::string> servers = {};     ///< That have written to the store, on any day.
};

/// EventCache keeps copies of a store's event objects between queries. Each query links the files
/// that it has verified into a folder of its own, so several can run at once.
class EventCache final {
 public:
  /// `store` outlives it. The copies are kept below `root`.
  EventCache(store::ObjectStore& store, const std::filesystem::path& root);

  /// A new, empty folder for one query. Errors: those of `make_folder`.
  [[nodiscard]] Result<TemporaryFolder> make_query_folder() const;

  /// Puts the objects from `first_day` on into `folder`, as files that end in ".ndjson.gz", and
  /// drops the copies of objects that are gone. Errors: those of the store and of the disk, but
  /// not `object_damaged`.
  [[nodiscard]] Result<FetchedEvents> fetch(const std::string& first_day,
                                            const std::filesystem::path& folder) const;

 private:
  [[nodiscard]] Result<void> fetch_one(const store::ObjectInfo& object,
                                       const std::filesystem::path& folder) const;
  void prune(const std::vector<store::ObjectInfo>& listed) const;

  store::ObjectStore& store_;
  std::filesystem::path folder_;
};

}  // namespace hearth::cli
