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
            return own ? session_of(own.value()).answer_to(request, patience)
                       : Result<client::AccountReply>(own.error());
          }};
}

}  // namespace hearth::cli::account
