#include "nodes/home/backup/lost_access.hpp"

#include "actors/access/grant_log.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/home/trust_machine.hpp"
#include "actors/library/library_machine.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/folder_id.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/home_log.hpp"

#include <fmt/format.h>

namespace hearth::backup {
namespace {

/// The links that have not expired, and the persons who are limited.
Result<std::vector<home::Grant>> grants_of_items(const storage::LogReader& log) {
  home::GrantLog stored(access_stream);
  HEARTH_TRY(stored.recover(log));
  auto grants = stored.of({}, home::GrantKind::person);
  std::erase_if(grants, [](const auto& each) { return home::folders_given(each).is_everything; });
  for (const auto& link : stored.of({}, home::GrantKind::link)) {
    if (!home::has_expired(link, wall_now())) {
      grants.push_back(link);
    }
  }
  return grants;
}

Result<std::vector<directory::Share>> shares_of_folders(const storage::LogReader& log,
                                                        const NodeId& home_id) {
  home::TrustMachine trust(home_id);
  const auto replayed = log.replay(trust_stream, 0, [&trust](storage::Sequence, BytesView record) {
    const auto event = decode<home::TrustEvent>(record);
    return event ? trust.apply(event.value()) : Result<void>(event.error());
  });
  HEARTH_TRY(replayed);
  std::vector<directory::Share> shares;
  for (const auto& [grantee, given] : trust.shares(wall_now())) {
    shares.insert(shares.end(), given.begin(), given.end());
  }
  std::erase_if(shares, [](const auto& share) { return share.granted.folder.is_zero(); });
  return shares;
}

std::string lost_grant_text(const home::Grant& grant, std::size_t lost) {
  if (grant.kind == home::GrantKind::link) {
    return fmt::format("the link \"{}\" ({}) has lost its item", grant.name, to_text(grant.id));
  }
  if (lost < grant.folders.size()) {
    return fmt::format("{} has lost {} of {} folders", grant.name, lost, grant.folders.size());
  }
  return fmt::format("{} has lost {} and sees nothing", grant.name,
                     lost == 1 ? "their folder" : "all their folders");
}

}  // namespace

Result<std::vector<std::string>> lost_access(const std::filesystem::path& data) {
  HEARTH_TRY_VALUE(self, load_identity(data / "identity"));
  HEARTH_TRY_VALUE(opened, HomeLog::open(data, storage::LogAccess::read));
  const auto& log = opened->log();
  HEARTH_TRY_VALUE(grants, grants_of_items(log));
  HEARTH_TRY_VALUE(shares, shares_of_folders(log, self.id));
  std::vector<std::string> clauses;
  if (grants.empty() && shares.empty()) {
    return clauses;  // A large library takes seconds to read.
  }
  home::LibraryMachine library({}, {}, seal::folder_key(self.signing_seed));
  HEARTH_TRY(library.recover(log));
  for (const auto& grant : grants) {
    if (const auto lost = library.lost_by(grant); !lost.empty()) {
      clauses.push_back(lost_grant_text(grant, lost.size()));
    } else if (library.doubts(grant) != home::LinkDoubts{}) {
      clauses.push_back(fmt::format("the link \"{}\" ({}) needs a check of its files", grant.name,
                                    to_text(grant.id)));
    }
  }
  for (const auto& share : shares) {
    if (!library.has_folder(share.granted.folder)) {
      clauses.push_back(fmt::format("share {} has lost its folder", share.number));
    }
  }
  return clauses;
}

}  // namespace hearth::backup
