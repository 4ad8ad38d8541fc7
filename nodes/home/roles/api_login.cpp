#include "nodes/home/roles/api_login.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/common/support/network/address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <unistd.h>

namespace hearth::cli {

seal::SecretKey capability_secret(const seal::Identity& identity) {
  constexpr std::string_view purpose = "hearth media capability 1";
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(purpose.data());
  return seal::SecretKey(seal::mac(identity.signing_seed, BytesView(bytes, purpose.size())).bytes);
}

bool is_local_page(const seal::Endpoint& address, const std::vector<std::string>& aliases) {
  return is_loopback(address) &&
         std::all_of(aliases.begin(), aliases.end(), [](const std::string& alias) {
           const auto with_port = parse_endpoint(alias);
           const auto parsed = with_port ? with_port : parse_endpoint(alias + ":0");
           return parsed && is_loopback(parsed.value());
         });
}

void print_login_link(std::string_view role, const std::string& link, std::string_view more) {
  auto line =
      ::isatty(STDOUT_FILENO) == 0
          ? fmt::format("The {} is up. Run `hearth open` for its login link.\n", role)
          : fmt::format("The {} is up. Open {}\n`hearth open` prints and opens this link again.\n",
                        role, link);
  line += more;
  // Not through stdio: a stdout that nobody reads must not change the exit code.
  [[maybe_unused]] const auto written = ::write(STDOUT_FILENO, line.data(), line.size());
}

}  // namespace hearth::cli
