#include "nodes/common/account/pairing_wait.hpp"

#include <string>

namespace hearth::cli::account {

Result<client::DevicesListed> wait_for_pairing(const directory::OfferPairing& offer,
                                               const PairingPorts& ports) {
  std::string code;
  bool is_renewed = false;
  do {
    const auto offered = client::answer_in<directory::PairingOffered>(ports.ask(offer));
    if (offered && code.empty()) {
      code = offered.value().code;
      ports.show(offered.value());
    } else if (offered) {
      // An approval that overtakes a poll yields a new code too. The next poll reveals it.
      if (is_renewed) {
        break;
      }
      is_renewed = offered.value().code != code;
    } else if (offered.error().code == ErrorCode::device_exists) {
      // A home reads from replicas, which may not have applied the approval yet.
      auto account = client::answer_in<client::DevicesListed>(ports.ask(client::ListDevices{}));
      if (account || (account.error().code != ErrorCode::device_unknown &&
                      kind_of(account.error().code) != ErrorKind::transient)) {
        return account;
      }
    } else if (code.empty() || kind_of(offered.error().code) != ErrorKind::transient) {
      return offered.error();
    }
  } while (ports.pause());
  return Error{ErrorCode::pairing_unknown,
               "nobody approved the code " + code + " while it held: begin again"};
}

}  // namespace hearth::cli::account
