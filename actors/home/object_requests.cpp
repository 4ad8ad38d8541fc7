#include "actors/home/object_requests.hpp"

#include "actors/runtime/answer_header.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

Result<StreamRequest> ObjectRequests::admit(const Delivered& input) const {
  HEARTH_TRY_VALUE(fetch, unpack<FetchObject>(input.envelope));
  auto& request = fetch.request;
  if (!is_for_session(request)) {
    return Error{ErrorCode::not_allowed, "media and ranges need a stream"};
  }
  const auto of_client = std::count_if(open_.begin(), open_.end(), [&input](const auto& entry) {
    return entry.second.reply_to.node == input.from;
  });
  if (open_.size() >= open_max || static_cast<std::size_t>(of_client) >= open_per_client_max) {
    return Error{ErrorCode::overloaded, "too many objects are being read"};
  }
  request.credit = std::min<std::uint64_t>(request.credit, object_bytes_max);
  return std::move(request);
}

void ObjectRequests::take(const Delivered& input, const Header& header, const Locate& locate,
                          Effects<HomeCommand>& effects) {
  const auto reply_to = input.reply_to.value_or(ReplyTo{});
  const auto request = admit(input);
  if (!request) {
    effects.replies.push_back({reply_to, request.error()});
    return;
  }
  auto found = locate(input.from, request.value());
  if (found.header.error != 0) {
    effects.replies.push_back({reply_to, pack(answer_header(header), ObjectFetched{found.header})});
    return;
  }
  open_.emplace(++id_last_, Open{reply_to, answer_header(header), request.value()});
  effects.commands.emplace_back(
      ReadObject{id_last_, request.value(), std::move(found.header), std::move(found.source)});
}

void ObjectRequests::finish(const ObjectRead& read, const Locate& locate,
                            Effects<HomeCommand>& effects) {
  const auto taken = open_.extract(read.id);
  if (taken.empty()) {
    return;
  }
  const auto& [reply_to, header, request] = taken.mapped();
  if (const auto still = locate(reply_to.node, request).header; still.error != 0) {
    effects.replies.push_back({reply_to, pack(header, ObjectFetched{still})});
  } else if (read.object) {
    effects.replies.push_back({reply_to, pack(header, read.object.value())});
  } else {
    effects.replies.push_back({reply_to, read.object.error()});
  }
}

}  // namespace hearth::home
