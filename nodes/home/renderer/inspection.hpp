#pragma once

#include "nodes/home/renderer/listener_source.hpp"

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <set>

namespace hearth::renderer {

using IdSet = std::set<ItemId>;

/// Inspection asks what one login sees of many entries, several at a time. Make it with
/// `std::make_shared`, set `unasked` and `done`, and call `run`.
struct Inspection : std::enable_shared_from_this<Inspection> {
  Inspection(const ListenerSource& output, const NodeId& asked, const home::Grant& login)
      : source(output.view_of({asked, login})), home(asked) {}

  /// Calls `done` once, with an error if the home does not answer.
  void run();

  std::shared_ptr<media::MediaSource> source;
  NodeId home;
  IdSet unasked;
  IdSet to_describe;
  std::map<ItemId, home::Item> described;
  IdSet hidden;  ///< They are deleted, outside the login's scope, or no files.
  std::function<void(const Inspection&, const Result<void>&)> done;

 private:
  void take(const ItemId& id, const Result<home::Item>& item);

  std::size_t open_ = 0;
};

}  // namespace hearth::renderer
