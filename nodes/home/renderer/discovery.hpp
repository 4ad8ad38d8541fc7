#pragma once

#include "nodes/home/renderer/control_point.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace hearth::renderer {

/// The renderer that `typed` names: by id, address, alias, name or a part of its name.
/// Errors: `not_found`; `value_invalid` if several match. Both list the candidates.
[[nodiscard]] Result<Renderer> choose_renderer(const std::vector<Renderer>& all,
                                               const std::string& typed);

/// Discovery tells which renderers are in the LAN now. A group of speakers counts as one. Its
/// threading is that of `ControlPoint`.
class Discovery final {
 public:
  Discovery(http::EventLoop& loop, dlna::GlibThread& glib);

  /// Sets where this and later searches look, as `dlna::lan_interfaces` takes it.
  void use_interface(const std::string& choice) { interface_ = choice; }
  [[nodiscard]] std::string interface() const { return interface_; }
  /// Replies after a whole search. Error: `unreachable` if this computer is in no LAN.
  void list(const media::Reply<std::vector<Renderer>>& reply);
  /// Replies as soon as the renderer has answered. A part of a name has to wait for the end of the
  /// first search. Errors: `unreachable`, and those of `choose_renderer`.
  void find(const std::string& typed, const media::Reply<Renderer>& reply);

  /// Those that have answered a search, however long ago.
  [[nodiscard]] std::vector<Renderer> known() const { return seen_since({}); }
  /// Empty if no renderer is known at this address.
  [[nodiscard]] std::string name_at(const std::string& address) const;
  [[nodiscard]] ControlPoint& control() { return control_; }

 private:
  struct Lookup {
    std::string typed;
    media::Reply<Renderer> reply;
    std::shared_ptr<void> timer;
  };

  [[nodiscard]] Result<void> update_lans();
  void search();
  void on_found(const Renderer& found);
  void add(const Renderer& found);
  void settle(std::uint64_t number, const Result<Renderer>& outcome);
  [[nodiscard]] std::vector<Renderer> seen_since(Instant since) const;

  struct Sighting {
    Renderer renderer;
    Instant at;
  };

  http::EventLoop& loop_;
  ControlPoint control_;
  std::string interface_ = "auto";
  std::vector<dlna::LanInterface> lans_;
  Instant first_search_at_;  ///< In `lans_`.
  Instant last_search_at_;
  std::map<std::string, Sighting> known_;
  std::map<std::uint64_t, Lookup> lookups_;
  std::map<std::uint64_t, std::shared_ptr<void>> listings_;  ///< Their timers.
  std::uint64_t requests_ = 0;
};

}  // namespace hearth::renderer
