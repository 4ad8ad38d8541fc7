#include "nodes/account/page_signer.hpp"

#include "nodes/account/questions.hpp"

namespace hearth::cli::account {

PageSigner signer_in(const Places& places) {
  const auto folder = places.data.empty() ? usual_folder() : std::filesystem::path(places.data);
  return {[keys = folder / "identity"] {
            const auto identity = load_identity(keys);
            return identity ? identity.value().id : NodeId{};
          },
          [places](const client::AccountRequest& request) {
            const auto own = open_device(places);
            if (!own) {
              return Result<client::AccountReply>(own.error());
            }
            // Not `session_of`, whose warning on stderr would land in the gateway's log.
            const auto& device = own.value();
            return DirectorySession(device.identity, Role::client, device.nodes, device.memory)
                .answer_to(request, patience);
          }};
}

}  // namespace hearth::cli::account
