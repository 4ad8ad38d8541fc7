#pragma once
// The part of Jellyfin's API that players use: docs/dev/formats/jellyfin.md.

#include "messages/seal/identity.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/server.hpp"
#include "nodes/home/media/media_source.hpp"

#include <filesystem>

namespace hearth::jellyfin {

struct Options {
  std::string version;           ///< Of Jellyfin, as apps are told it.
  std::filesystem::path folder;  ///< For the `AppStore` of each app.
};

/// Returns the handler that answers this API's requests, and returns false for all others. It runs
/// on the thread of `loop`. `library` is that of `home` itself, and both references outlive it.
[[nodiscard]] std::function<bool(const http::ExchangePtr&)> make_handler(
    http::EventLoop& loop, media::MediaSource& library, const seal::Identity& home,
    http::ServerObserver observer, Options options);

/// Whether the path belongs to this API, which takes no cookie and so is open to local pages.
[[nodiscard]] bool is_api_request(const http::Request& request);

/// The id by which apps recognise this home at each of its addresses.
[[nodiscard]] std::string server_id(const seal::Identity& home);

}  // namespace hearth::jellyfin
