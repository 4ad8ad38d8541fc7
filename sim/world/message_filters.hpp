#pragma once
// Messages of some kinds that get lost between some nodes: no network does that to one message of a
// connection, but what ends one, or a mistake at either end, may. And answers of a node that lies.

#include "messages/base/ids.hpp"
#include "messages/envelope/envelope.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {

/// One thread.
class MessageFilters final {
 public:
  struct Filter {
    std::function<bool(const NodeId&)> from;
    std::function<bool(const NodeId&)> to;
    std::vector<std::string> kinds;  ///< `name_of(MessageKind)`.
  };

  /// What somebody is answered in place of `envelope`.
  using Lie = std::function<Envelope(const NodeId& to, const Envelope& envelope)>;

  [[nodiscard]] std::uint64_t add(Filter filter);
  /// All answers of `from` are what `lie` makes of them.
  [[nodiscard]] std::uint64_t add(const NodeId& from, Lie lie);
  void remove(std::uint64_t id);

  /// Whether `envelope` is lost on its way.
  [[nodiscard]] bool drops(const NodeId& from, const NodeId& to, const Envelope& envelope) const;
  /// What `from` answers to `to` when it ought to answer `envelope`.
  [[nodiscard]] Envelope answered(const NodeId& from, const NodeId& to, Envelope envelope) const;

 private:
  std::map<std::uint64_t, Filter> filters_;
  std::map<std::uint64_t, std::pair<NodeId, Lie>> lies_;
  std::uint64_t id_last_ = 0;
};

}  // namespace hearth::sim
