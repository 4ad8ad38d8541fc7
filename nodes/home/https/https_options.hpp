#pragma once

#include "nodes/common/acme/acme_options.hpp"

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace hearth::https {

/// An owner's own way in: a certificate of theirs, or a reverse proxy.
struct OwnOptions {
  std::string url;  ///< "https://HOST[:PORT]". Empty: the home uses an edge.
  std::string listen_host;
  std::uint16_t listen_port = 0;
  std::filesystem::path certificate;  ///< Empty: plain HTTP, for a reverse proxy.
  std::filesystem::path key;          ///< Empty: the key is in the certificate's file.
  std::vector<std::string> proxies;   ///< Addresses and CIDR ranges.
};

struct HttpsOptions {
  bool is_enabled = false;  ///< As the settings say. `hearth https on|off` may say otherwise.
  AcmeOptions acme;
  OwnOptions own;
};

}  // namespace hearth::https
