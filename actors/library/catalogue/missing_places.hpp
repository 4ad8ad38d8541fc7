#pragma once

#include "actors/library/catalogue/catalogue_machine.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// MissingPlaces knows the places in one media folder whose drive is away, and marks their items
/// as unavailable.
class MissingPlaces {
 public:
  /// Judges the scope anew. Afterwards `walked.absent` holds only items that really went.
  void take(const ScanScope& scope, ScanWalked& walked, CatalogueMachine& catalogue);
  /// Counts the items that are still unavailable, and announces the places that went or came back.
  void publish(const std::string& folder, const CatalogueStore& store,
               std::vector<ScanCommand>& commands);
  /// Extends `scope` to the whole of each missing place that it touches.
  void widen(ScanScope& scope) const;

  [[nodiscard]] bool is_empty() const { return reasons_.empty(); }
  /// As of the last `publish`, by path in the media folder.
  [[nodiscard]] const std::map<std::string, MissingFolder>& shown() const { return shown_; }

 private:
  [[nodiscard]] PathSet paths() const;

  std::map<std::string, std::string> reasons_;
  std::map<std::string, MissingFolder> shown_;
};

/// A path of any bytes as `MissingFolder::path`.
[[nodiscard]] std::string shown_path(const std::string& path);

}  // namespace hearth::home
