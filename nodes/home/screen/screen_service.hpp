#pragma once

#include "actors/access/screen_policy.hpp"
#include "nodes/home/renderer/renderer_service.hpp"
#include "nodes/home/screen/screen_device.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace hearth::screen {

/// ScreenService runs a home's screens as `ScreenPolicy` allows: each has a device and a player
/// that sees the library as its login does. Use it on the loop's thread, and destroy it after the
/// loop has stopped.
class ScreenService final {
 public:
  struct Context {
    http::EventLoop& loop;
    media::MediaSource& source;
    renderer::RendererService& renderers;
    NodeId home;
  };
  /// What an approved screen is reached by. The pointers keep it alive.
  struct Parts {
    std::shared_ptr<ScreenDevice> device;
    std::shared_ptr<renderer::Player> player;
    std::shared_ptr<media::MediaSource> source;  ///< Its streams end when they are not played.
    /// What a new TV of the household is to keep. Clear it once its page has it.
    std::shared_ptr<std::string> new_token;
  };
  enum class Token : std::uint8_t { is_new, is_known };

  explicit ScreenService(const Context& context) : context_(context) {}

  /// Errors: those of `ScreenPolicy::approve`.
  [[nodiscard]] Result<home::Screen> approve(const std::string& code, const std::string& name,
                                             const home::Grant& login, Millis length);
  /// Makes the browser with `key` the household's TV. `grant` holds, and has its secret.
  void sign_in(const home::ScreenKey& key, home::Grant grant, Token token);
  void end(const home::ScreenKey& id);

  /// The policy, after it has ended what is over.
  [[nodiscard]] home::ScreenPolicy& policy();
  /// Precondition: the policy has this screen.
  [[nodiscard]] Parts parts_of(const home::ScreenKey& id) const;
  [[nodiscard]] const Context& context() const { return context_; }

 private:
  class Running;

  /// Returns the device and player of `screen`, which are made if it has none.
  Running& run(const home::Screen& screen);
  /// Stops the screens that the policy no longer has.
  void follow_policy();
  void tick();

  Context context_;
  home::ScreenPolicy policy_;
  std::map<home::ScreenKey, std::shared_ptr<Running>> running_;
  std::shared_ptr<void> timer_;
};

}  // namespace hearth::screen
