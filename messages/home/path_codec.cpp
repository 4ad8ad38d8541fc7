#include "messages/schema/path.codec.h"

namespace hearth {

void Codec<home::DirectAddress>::write(Wire::Builder to, const home::DirectAddress& from) {
  to.setKind(static_cast<std::uint8_t>(from.kind));
  to.setHost(text_of(from.endpoint.host));
  to.setPort(from.endpoint.port);
}

home::DirectAddress Codec<home::DirectAddress>::read(Wire::Reader from, FieldReader& in) {
  auto host = in.text(from.getHost(), home::direct_host_bytes_max, "host");
  if (host.find_first_not_of("0123456789abcdef.:") != std::string::npos) {
    in.refuse("host", "is no IP address");
  }
  return {static_cast<home::PathKind>(from.getKind()), {std::move(host), from.getPort()}};
}

}  // namespace hearth
