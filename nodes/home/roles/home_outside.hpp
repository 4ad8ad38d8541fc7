#pragma once

#include "actors/home/home_ports.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/common/support/network/outside_port.hpp"

#include <filesystem>
#include <memory>

namespace hearth::home {
class FilmLookup;
class LocalSource;
}  // namespace hearth::home

namespace hearth::cli {

/// HomeOutside connects a home to TMDB and ListenBrainz. Until somebody gives a key or a token, it
/// asks nobody. Destroy it after the loop and the home machine have stopped.
class HomeOutside final {
 public:
  struct Context {
    NodeId id;
    std::filesystem::path data;
    http::EventLoop& loop;
    home::LocalSource& library;
    AskOutside ask;
    std::function<void(home::HomeExternal)> post;  ///< To the home machine, from any thread.
  };

  explicit HomeOutside(Context context);
  HomeOutside(const HomeOutside&) = delete;
  HomeOutside& operator=(const HomeOutside&) = delete;
  ~HomeOutside();

  [[nodiscard]] std::shared_ptr<home::FilmLookup> film_lookup() const;
  /// On the loop's thread, or before it runs.
  void add_routes(http::Router& router, const home::Grant& login);

  // For the home machine's commands. They do not wait.
  void take(const home::PersonalNotice& notice);
  /// Gives the source of a kept picture its folder, which the machine does not know.
  void complete(home::StreamSource& source) const;

 private:
  struct Parts;
  bool can_ask_;
  std::unique_ptr<Parts> parts_;
};

}  // namespace hearth::cli
