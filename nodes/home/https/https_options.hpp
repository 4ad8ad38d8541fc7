#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace hearth::https {

/// How a home gets its certificate when browsers reach it through an edge.
struct AcmeOptions {
  std::string directory;          ///< The URL of the CA's ACME directory.
  std::string email;              ///< Empty: hostmaster@ the home's host name.
  std::filesystem::path ca_file;  ///< Verifies the directory's server. Empty: the system's roots.
  std::string eab_kid;            ///< Empty: no external account binding.
  std::filesystem::path eab_key_file;
  std::string lego;        ///< A path, or a name in PATH.
  bool is_chosen = false;  ///< The owner has set `directory`, so the service's CAs do not count.
};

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
