#include "nodes/roles/api_login.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/support/journal.hpp"

#include <fmt/format.h>
#include <unistd.h>

namespace hearth::cli {

seal::SecretKey capability_secret(const seal::Identity& identity) {
  constexpr std::string_view purpose = "hearth media capability 1";
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(purpose.data());
  return seal::SecretKey(seal::mac(identity.signing_seed, BytesView(bytes, purpose.size())).bytes);
}

void print_login_link(std::string_view role, const std::string& link) {
  const auto line =
      is_journal(STDOUT_FILENO)
          ? fmt::format("Run `hearth open` for the login link of this {}.\n", role)
          : fmt::format("The {} is up. Open {}\n`hearth open` prints and opens this link again.\n",
                        role, link);
  // Not through stdio: a stdout that nobody reads must not change the exit code.
  [[maybe_unused]] const auto written = ::write(STDOUT_FILENO, line.data(), line.size());
}

}  // namespace hearth::cli
