#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/runtime/step.hpp"
#include "messages/envelope/header.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>

namespace hearth::home {

/// ObjectRequests holds requests for small objects, such as covers, while the node reads them.
class ObjectRequests {
 public:
  /// Each request may hold `object_bytes_max` bytes, so a home holds at most 32 MiB.
  static constexpr std::size_t open_max = 128;
  static constexpr std::size_t open_per_client_max = 32;

  /// Checks that `client` may read the requested object and finds its source, as for a stream.
  using Locate = std::function<StreamLocated(const NodeId& client, const StreamRequest& request)>;

  /// Orders the read for a `FetchObject`, or replies with a refusal. `input` needs a `reply_to`.
  void take(const Delivered& input, const Header& header, const Locate& locate,
            Effects<HomeCommand>& effects);
  /// Sends the reply, but first checks again that the client may still fetch the object.
  void finish(const ObjectRead& read, const Locate& locate, Effects<HomeCommand>& effects);

 private:
  struct Open {
    ReplyTo reply_to;
    Header answer_header;
    StreamRequest request;
  };

  [[nodiscard]] Result<StreamRequest> admit(const Delivered& input) const;

  std::map<std::uint64_t, Open> open_;
  std::uint64_t id_last_ = 0;
};

}  // namespace hearth::home
