#include "actors/access/viewers.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

std::vector<Grant> viewers_of(const GrantId& tv, const GrantLog& log) {
  std::vector<Grant> viewers;
  for (const auto& [id, grant] : log.all()) {
    if (is_viewer(grant) && grant.item == tv) {
      viewers.push_back(grant);
    }
  }
  std::ranges::sort(viewers, {}, &Grant::person);
  return viewers;
}

}  // namespace

Result<std::vector<Grant>> manage_viewers(const ManageAccess& question, const AccessCaller& caller,
                                          Grant drafted, GrantLog& log,
                                          AccessMachine::Appends& appends) {
  const bool is_family = caller.rights.is_owner() || caller.rights.kind == UserKind::person;
  const bool has_ended = !caller.grant.is_zero() && log.find(caller.grant) == nullptr;
  if (!is_family || has_ended || caller.rights.is_app || !question.person.empty() ||
      question.action > AccessAction::revoke) {
    return Error{ErrorCode::not_allowed, "each member of the family decides this for themselves"};
  }
  const auto* tv = log.find(question.item);
  if (tv == nullptr || tv->kind != GrantKind::screen || is_viewer(*tv)) {
    return Error{ErrorCode::not_found, "no TV of the household has this id"};
  }
  const auto viewers = viewers_of(tv->id, log);
  const auto own = std::ranges::find(viewers, caller.person, &Grant::person);
  if (question.action == AccessAction::create && own == viewers.end()) {
    if (question.nonce.is_zero() || log.find(drafted.id) != nullptr) {
      return Error{ErrorCode::value_invalid, "the nonce is missing, or was used before"};
    }
    drafted.item = tv->id;
    drafted.name = tv->name;
    drafted.is_lan_only = true;
    appends.push_back(log.record({{std::move(drafted)}, {}}));
  } else if (question.action == AccessAction::revoke && own != viewers.end()) {
    appends.push_back(log.record({{}, {own->id}}));
  }
  return viewers_of(question.item, log);
}

}  // namespace hearth::home
