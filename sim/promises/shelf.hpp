#pragma once

#include "sim/world/node.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::sim {

/// A part of a library: everything, or some items with all that is in them.
struct Portion {
  bool is_all = false;
  std::set<ItemId> tops = {};
};

/// Shelf is the checkers' own model of one home's library. It decides what is inside a folder by
/// the ids of each item's ancestors, and shares no comparison of paths with the product.
class Shelf final {
 public:
  struct Entry {
    std::vector<ItemId> line;  ///< The folders that it is in, from the outermost on, then itself.
    std::string root;          ///< Its media folder.
    MediaFile file;            ///< Of a folder only the path is set.
    bool is_folder = false;

    [[nodiscard]] bool is_media() const { return !is_folder && file.playlist.empty(); }
  };

  /// Adds the home's new files.
  void refresh(SimNode& home);

  [[nodiscard]] const std::map<ItemId, Entry>& entries() const { return entries_; }
  /// In the order in which they were found, and so are the files.
  [[nodiscard]] const std::vector<ItemId>& folders() const { return folders_; }
  [[nodiscard]] const std::vector<ItemId>& media() const { return media_; }
  /// A file that is not among `media`, because it may be deleted. Zero: none.
  [[nodiscard]] const ItemId& spare() const { return spare_; }
  /// The id by which a share names the folder, and the other way round.
  [[nodiscard]] FolderId share_id_of(const ItemId& folder) const;
  [[nodiscard]] std::optional<ItemId> folder_with(const FolderId& id) const;

  [[nodiscard]] bool has(const Portion& portion, const ItemId& item) const;

  /// These describe something outside of `portion` that the answer gives away. Empty: nothing.
  [[nodiscard]] std::string leak_in(const home::ItemsPage& page, const Portion& portion) const;
  [[nodiscard]] std::string leak_in(const home::StreamSource& source, const Portion& portion) const;
  [[nodiscard]] std::string leak_in(const home::FolderFound& found, const Portion& portion) const;

 private:
  ItemId add_folder(const std::string& root, const std::string& path, std::vector<ItemId> line);
  [[nodiscard]] std::string leak_in(const home::Item& item, const Portion& portion) const;
  [[nodiscard]] std::string leak_in_list(const home::Item& list, const Portion& portion) const;
  [[nodiscard]] bool has_cover(const Portion& portion, const Entry& entry) const;

  std::optional<seal::SecretKey> key_;
  std::map<ItemId, Entry> entries_;
  std::vector<ItemId> folders_;
  std::vector<ItemId> media_;
  ItemId spare_;
  std::map<FolderId, ItemId> folder_by_share_id_;
};

}  // namespace hearth::sim
