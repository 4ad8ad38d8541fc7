#pragma once
// The part of Jellyfin's API that players use: docs/dev/formats/jellyfin.md.

#include "messages/seal/identity.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/server.hpp"
#include "nodes/home/media/media_source.hpp"

namespace hearth::jellyfin {

/// Returns the handler that answers this API's requests, and returns false for all others. It runs
/// on the thread of `loop`. `library` is that of `home` itself, and both references outlive it.
[[nodiscard]] std::function<bool(const http::ExchangePtr&)> make_handler(
    http::EventLoop& loop, media::MediaSource& library, const seal::Identity& home,
    http::ServerObserver observer);

/// The id by which apps recognise this home at each of its addresses.
[[nodiscard]] std::string server_id(const seal::Identity& home);

}  // namespace hearth::jellyfin
