#include "nodes/common/account/page_signer.hpp"

#include "nodes/common/account/chain_memory.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

namespace hearth::cli::account {

DirectorySession quiet_session_of(const OwnDevice& own, const std::stop_token& stop) {
  const auto keep = [folder = own.folder->path()](const chain::ChainPin& pin) {
    if (const auto saved = save_chain_pin(folder, pin); !saved) {
      logs::warning("account.not_kept", "what was verified of the account is not kept",
                    {{"why", saved.error().detail}});
    }
  };
  return DirectorySession(own.identity, Role::client, own.nodes, {own.memory.pin, keep}, stop);
}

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
            return quiet_session_of(own.value(), places.stop).answer_to(request, patience);
          }};
}

}  // namespace hearth::cli::account
