#pragma once
// Connects as a browser does (sim/drill/browser_habits.hpp). libcurl 7 would
// instead wait for a silent address for half of its time limit.

#include "messages/base/types.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <string>
#include <sys/socket.h>
#include <vector>

namespace hearth::drill {

struct DialAddress {
  sockaddr_storage address = {};
  socklen_t length = 0;
};

/// The addresses of the URL's host, or none. Each `turn` begins at another one, as the answers of
/// different resolvers do. Blocks.
[[nodiscard]] std::vector<DialAddress> addresses_of(const std::string& url, std::uint64_t turn);

/// A connected socket, or none if every address failed or `deadline` passed. Blocks.
[[nodiscard]] UniqueFd dial_like_a_browser(std::vector<DialAddress> addresses, Instant deadline);

}  // namespace hearth::drill
