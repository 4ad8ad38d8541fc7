#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/media/grant_source.hpp"

#include <memory>
#include <string>

namespace hearth::gateway {

/// GrantApi is the part of the API that one login or link may use, over a source that is bound to
/// it. It does not verify anything: its caller does so for every request.
class GrantApi final : public std::enable_shared_from_this<GrantApi> {
 public:
  /// `base` is the context of the local API. `capability` stands in the media URLs.
  GrantApi(http::EventLoop& loop, const ApiContext& base, const NodeId& home,
           const home::Grant& grant, std::string capability);

  /// The object stays alive until the answer is complete.
  void handle(http::ExchangePtr exchange);
  /// Returns the answer to GET /api/v1/session, without its cookie. Only for a login.
  [[nodiscard]] http::Response session() const;

 private:
  media::GrantSource source_;
  NodeId home_;
  home::Grant grant_;
  const RemotePlay* remote_play_;
  http::Router router_;
};

}  // namespace hearth::gateway
