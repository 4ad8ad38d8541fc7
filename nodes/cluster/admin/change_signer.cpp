#include "nodes/cluster/admin/change_signer.hpp"

#include "messages/seal/root_changes.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/signing_request.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli {
namespace {

/// The directories renew a delegated list at once, whatever the signer's clock was.
bool is_in_date(const SignedList& list) {
  return seal::judge_dates(list.list, wall_now()) == seal::ListDates::current;
}

}  // namespace

Result<ChangeSigner> ChangeSigner::with_key(const LocalDirectory& directory,
                                            const std::string& root, const SignedList& newest) {
  const auto at_hand = trust::root_keys_in(directory.folder, directory.cluster, newest.bytes);
  if (root.empty() && at_hand.empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("only a root key can change the servers, and {} has none: give "
                             "root-1.key or root-2.key with --root, or use --offline FILE",
                             directory.folder.string())};
  }
  HEARTH_TRY_VALUE(key, trust::load_root(root.empty() ? at_hand.front().string() : root,
                                         directory.cluster, newest.bytes));
  ChangeSigner signer;
  signer.root_ = std::move(key);
  return signer;
}

Result<ChangeSigner> ChangeSigner::with_request(const LocalDirectory& directory,
                                                const std::string& file, const SignedList& newest,
                                                const trust::ChangePlan& plan) {
  HEARTH_TRY_VALUE(request, trust::read_signing_request(file, directory.cluster));
  if (!request && is_there(file)) {
    return Error{ErrorCode::already_exists,
                 fmt::format("{} is no signing request: give --offline a new file's name", file)};
  }
  ChangeSigner signer;
  signer.lists_ = request ? request->lists : std::vector<SignedList>();
  if (signer.sign(newest, plan.after)) {
    return signer;
  }
  HEARTH_TRY(trust::write_signing_request(file, {newest, plan.after}));
  const auto* why = signer.lists_.empty() ? "" : "the signature fits no longer, and ";
  if (!std::ranges::all_of(signer.lists_, is_in_date)) {
    why = "the signed list is out of date here, so check the offline machine's clock. ";
  }
  return Error{ErrorCode::change_under_way,
               fmt::format("{}{} now holds the request. Take it to the offline machine, type "
                           "`hearth cluster sign FILE --root KEY` there, bring it back, and repeat "
                           "this command",
                           why, file)};
}

Result<SignedList> ChangeSigner::sign(const SignedList& newest, const trust::Nodes& nodes) const {
  if (root_) {
    return trust::sign_change(newest, nodes, *root_, wall_now());
  }
  // A list that was signed before somebody else's change would undo that change.
  for (const auto& each : lists_) {
    if (trust::same_entries(each.list.nodes, nodes) && each.list.serial > newest.list.serial &&
        seal::generation_of(each.bytes) == seal::generation_of(newest.bytes) &&
        each.list.sign_up_key == newest.list.sign_up_key && each.list.lease == newest.list.lease &&
        is_in_date(each)) {
      return each;
    }
  }
  return Error{ErrorCode::change_under_way,
               "the node list has changed since the request was signed: repeat this command"};
}

}  // namespace hearth::cli
