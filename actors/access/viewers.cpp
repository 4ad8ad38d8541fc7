#include "actors/access/viewers.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

Result<std::vector<Grant>> list_viewers(const GrantId& tv, const AccessCaller& caller,
                                        const GrantLog& log) {
  const bool is_family = caller.rights.is_owner() || caller.rights.kind == UserKind::person;
  const bool has_ended = !caller.grant.is_zero() && log.find(caller.grant) == nullptr;
  if (!is_family || has_ended || caller.rights.is_app) {
    return Error{ErrorCode::not_allowed, "each member of the family decides this for themselves"};
  }
  if (const auto* found = log.find(tv); found == nullptr || !is_household_tv(*found)) {
    return Error{ErrorCode::not_found, "no TV of the household has this id"};
  }
  std::vector<Grant> viewers;
  for (const auto& [id, grant] : log.all()) {
    if (viewed_tv(grant) == tv) {
      viewers.push_back(grant);
    }
  }
  std::ranges::sort(viewers, {}, &Grant::person);
  return viewers;
}

Result<std::vector<Grant>> add_viewer(const GrantId& tv, const AccessCaller& caller,
                                      std::optional<Grant> drafted, GrantLog& log,
                                      AccessMachine::Appends& appends) {
  auto viewers = list_viewers(tv, caller, log);
  if (!viewers || std::ranges::count(viewers.value(), caller.person, &Grant::person) != 0) {
    return viewers;
  }
  if (!drafted || log.find(drafted->id) != nullptr) {
    return Error{ErrorCode::value_invalid, "the nonce is missing, or was used before"};
  }
  drafted->item = tv;
  drafted->name = log.find(tv)->name;
  drafted->is_lan_only = true;
  appends.push_back(log.record({{std::move(*drafted)}, {}}));
  return list_viewers(tv, caller, log);
}

Result<std::vector<Grant>> remove_viewer(const GrantId& tv, const AccessCaller& caller,
                                         GrantLog& log, AccessMachine::Appends& appends) {
  auto viewers = list_viewers(tv, caller, log);
  HEARTH_TRY(viewers);
  auto& all = viewers.value();
  if (const auto own = std::ranges::find(all, caller.person, &Grant::person); own != all.end()) {
    appends.push_back(log.record({{}, {own->id}}));
    all.erase(own);
  }
  return viewers;
}

}  // namespace hearth::home
