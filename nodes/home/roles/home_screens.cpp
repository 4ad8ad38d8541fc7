#include "nodes/home/roles/home_screens.hpp"

#include "nodes/home/renderer/renderer_routes.hpp"
#include "nodes/home/screen/screen_front.hpp"
#include "nodes/home/screen/screen_routes.hpp"

namespace hearth::cli {

HomeScreens::HomeScreens() {
  remote_play_.handle_screen = [this](const http::ExchangePtr& exchange) {
    return screen::handle_screen(*screens_, exchange);
  };
  remote_play_.add_login_routes = [this](http::Router& router, const home::Grant& login) {
    const auto& context = screens_->context();
    screen::add_screen_routes(router, *screens_, login);
    renderer::add_renderer_routes(router, context.renderers, {context.home, login});
  };
  remote_play_.may_use_lan = [this](const home::Grant& login) {
    return screens_->context().renderers.may_use_lan(login);
  };
}

void HomeScreens::start(const screen::ScreenService::Context& context, http::Router& router,
                        const std::filesystem::path& data,
                        const std::function<void(bool)>& take_name) {
  screens_ = std::make_unique<screen::ScreenService>(context);
  screen::add_screen_routes(router, *screens_, home::local_token());
  const auto apply = [&renderers = context.renderers,
                      take_name](const screen::ScreenSettings& settings) {
    renderers.allow_logins(settings.lets_phones_use_renderers);
    take_name(settings.has_short_address);
  };
  screen::add_settings_routes(router, {data / "screens.json", apply});
}

}  // namespace hearth::cli
