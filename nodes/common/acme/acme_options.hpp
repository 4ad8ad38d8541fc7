#pragma once

#include <filesystem>
#include <string>

namespace hearth::https {

inline constexpr const char* default_directory = "https://acme-v02.api.letsencrypt.org/directory";

/// How a home behind an edge, or the service's site, gets its certificate.
struct AcmeOptions {
  std::string directory;          ///< The URL of the CA's ACME directory.
  std::string email;              ///< Empty: hostmaster@ the home's host name.
  std::filesystem::path ca_file;  ///< Verifies the directory's server. Empty: the system's roots.
  std::string eab_kid;            ///< Empty: no external account binding.
  std::filesystem::path eab_key_file;
  std::string lego;        ///< A path, or a name in PATH.
  bool is_chosen = false;  ///< The owner has set `directory`, so the service's CAs do not count.
};

struct Problem {
  /// Cause and remedy, without a name or an address: it goes into logs. Empty: there is no problem.
  std::string summary;
  std::string detail = {};  ///< What the CA or the system said. Only the owner sees it.

  friend bool operator==(const Problem&, const Problem&) = default;
};

}  // namespace hearth::https
