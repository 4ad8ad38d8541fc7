#pragma once
// The OpenSubsonic API (https://opensubsonic.netlify.app) below /rest/, over any `MediaSource`.

#include "messages/base/ids.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/exchange.hpp"
#include "nodes/home/media/media_source.hpp"
#include "nodes/home/subsonic/credentials.hpp"

#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace hearth::subsonic {

/// Whom a request's credentials belong to.
struct Caller {
  NodeId home;
  /// Bound to this caller. The service holds it until the answer or stream has ended.
  std::shared_ptr<media::MediaSource> source;
  std::string user;        ///< The user name that goes with the credentials, also for an API key.
  bool may_share = false;  ///< It is the owner of the home, who alone has links.
};

/// Checks credentials. It calls `reply` once on the loop's thread, and may do so at once.
/// Errors: `login_failed`, `too_many_attempts`, and any other when the home cannot be asked.
using Authenticator = std::function<void(const Credentials&, media::Reply<Caller> reply)>;

/// Whether `path` is /rest or lies below it.
[[nodiscard]] bool is_subsonic_path(std::string_view path);

/// The handler for every request whose path satisfies `is_subsonic_path`. It runs on the thread of
/// `loop`, which must outlive it. `server_version` is Hearth's version, which every answer states.
[[nodiscard]] http::Handler make_handler(http::EventLoop& loop, Authenticator authenticate,
                                         std::string server_version);

}  // namespace hearth::subsonic
