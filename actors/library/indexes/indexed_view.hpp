#pragma once

#include "actors/library/indexes/library_view.hpp"
#include "actors/library/indexes/scope_index.hpp"

namespace hearth::home {

/// IndexedView is one caller's view of the library, together with the index of their scope.
class IndexedView {
 public:
  /// `index` must be the index of `view.scope()`. Both arguments must outlive this object.
  IndexedView(const LibraryView& view, ScopeIndex& index) : view_(view), index_(index) {}

  [[nodiscard]] const LibraryView& view() const { return view_; }
  [[nodiscard]] const CatalogueStore& store() const { return view_.store(); }
  [[nodiscard]] ScopeIndex& index() const { return index_; }
  [[nodiscard]] const LibraryGroups& groups() const { return index_.groups(store()); }

 private:
  const LibraryView& view_;
  ScopeIndex& index_;
};

}  // namespace hearth::home
