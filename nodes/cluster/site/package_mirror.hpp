#pragma once

#include "nodes/cluster/site/apt_index.hpp"
#include "nodes/common/store/object_store.hpp"

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace hearth::site {

/// A complete and verified copy of one state of the apt repository.
struct Repository {
  std::filesystem::path folder;              ///< Holds each file under the name of its SHA-256.
  std::map<std::string, IndexedFile> files;  ///< By their path below /apt/.
  std::vector<Package> packages;             ///< The most recently published come first.
};

/// PackageMirror copies the apt repository from the store into a folder, so that downloads never
/// wait for the store. It verifies every file against the indexes. Use it from one thread.
class PackageMirror {
 public:
  PackageMirror(std::shared_ptr<store::ObjectStore> store, std::filesystem::path folder);

  /// Brings the copy up to date, and blocks meanwhile. After an error the last complete copy stays,
  /// also the one of an earlier process. Errors: those of the store and of files.
  [[nodiscard]] Result<void> refresh(const store::Call& call);

  /// Empty until something has been published.
  [[nodiscard]] std::shared_ptr<const Repository> repository() const { return served_; }

 private:
  /// The two files that no index vouches for.
  struct Roots {
    Bytes release;
    Bytes key;
    friend bool operator==(const Roots&, const Roots&) = default;
  };

  [[nodiscard]] Result<void> adopt(const Roots& roots, const store::Call& call);
  [[nodiscard]] Result<Repository> copy(const Roots& roots, const store::Call& call) const;
  [[nodiscard]] Result<Bytes> fetch(const std::string& path, const IndexedFile& file,
                                    const store::Call& call) const;
  void remove_unused() const;

  std::shared_ptr<store::ObjectStore> store_;
  std::filesystem::path folder_;
  Roots roots_;
  std::map<std::string, IndexedFile> newest_files_;
  std::shared_ptr<const Repository> served_;
};

}  // namespace hearth::site
