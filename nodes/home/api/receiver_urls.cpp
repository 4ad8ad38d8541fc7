#include "nodes/home/api/receiver_urls.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/amended_exchange.hpp"
#include "nodes/home/api/media_routes.hpp"
#include "nodes/home/media/grant_source.hpp"

#include <memory>
#include <utility>

namespace hearth::gateway {

namespace {

constexpr std::size_t login_digits = 2 * home::GrantId::size;

/// A Cast receiver is a web page of Google's, which reads playlists, segments and subtitles by
/// script. Source: "CORS requirements" in the Google Cast documentation.
void allow_any_page(const http::Request& /*request*/, http::Response& response) {
  response.fields.set("access-control-allow-origin", "*");
  response.fields.set("access-control-allow-methods", "GET, HEAD, OPTIONS");
  response.fields.set("access-control-allow-headers", "Content-Type, Accept-Encoding, Range");
  response.fields.set("access-control-expose-headers", "Content-Length, Content-Range");
  response.fields.set("x-robots-tag", "noindex");
}

}  // namespace

MediaUrls for_receiver(MediaUrls urls, const home::GrantId& login, const ItemId& item) {
  urls.origin += receiver_path.substr(0, receiver_path.size() - 1);
  urls.capability =
      to_text(login) +
      urls.capabilities.make({urls.home, item, home::StreamPart::media, login}, urls.now);
  return urls;
}

void serve_receiver(http::EventLoop& loop, const ApiContext& context,
                    const http::ExchangePtr& exchange) {
  const auto with_cors = [exchange](std::shared_ptr<void> owner) {
    return std::make_shared<AmendedExchange>(exchange, std::move(owner), allow_any_page);
  };
  const auto over =
      http::problem(403, "capability_invalid", "This URL is over or was never given.");
  if (exchange->request().method == "OPTIONS") {
    with_cors(nullptr)->respond({.status = 204, .fields = {}, .body = {}});
    return;
  }
  auto wanted = media_request(exchange->request(), receiver_path);
  const auto login =
      wanted ? home::GrantId::parse(wanted->capability.substr(0, login_digits)) : std::nullopt;
  if (wanted && login) {
    wanted->name.login = *login;
  }
  // With the login zero, a URL of the local API would pass.
  if (!wanted || !login || login->is_zero() ||
      !context.capabilities.opens(wanted->capability.substr(login_digits), wanted->name,
                                  context.now())) {
    with_cors(nullptr)->respond(over);
    return;
  }
  const auto serve = [&loop, &below = context.library, asked = *wanted, exchange, with_cors,
                      over](const Result<home::AccessShown>& held) {
    if (!held || (held.value().grants.at(0).is_lan_only && !exchange->request().is_lan)) {
      const bool is_over = held || held.error().code == ErrorCode::login_needed;
      with_cors(nullptr)->respond(is_over ? over : http::problem_of(held.error()));
      return;
    }
    exchange->mark_authenticated();
    const auto source = std::make_shared<media::GrantSource>(loop, below, asked.name.home,
                                                             held.value().grants.at(0));
    serve_media_request(loop, *source, asked, with_cors(source));
  };
  context.library.manage(wanted->name.home, {.action = home::AccessAction::check, .grant = *login},
                         serve);
}

}  // namespace hearth::gateway
