// Any bytes as an invitation, an admission request and a downloaded node list. What is accepted
// must mean the same after it is written again.

#include "messages/base/check.hpp"
#include "messages/link/list_download.hpp"
#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/common/support/config/invitation.hpp"

namespace fuzz_joining {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace hearth;
  const std::string text(data, data + size);
  if (const auto read = parse_invitation(text)) {
    HEARTH_CHECK(parse_invitation(invitation_text(read.value())).value() == read.value());
  }
  if (const auto read = cli::parse_admission_request(text)) {
    HEARTH_CHECK(cli::parse_admission_request(admission_request(read.value())).value() ==
                 read.value());
  }
  if (const auto read = link::decode_list_download({data, size}); read && read.value()) {
    const auto& download = *read.value();
    HEARTH_CHECK(link::decode_list_download(encode_list_download(download)).value() == download);
    static_cast<void>(seal::verify_node_list(download.signed_list, download.roots, WallTime{}));
  }
  return 0;
}

}  // namespace fuzz_joining
