#include "actors/access/persons.hpp"

#include "actors/access/access_machine.hpp"
#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/access/grant_rules.hpp"
#include "messages/base/names.hpp"

#include <algorithm>

namespace hearth::home {

bool has_family(const std::vector<Grant>& persons) {
  return std::ranges::any_of(
      persons, [](const Grant& person) { return name_key(person.name) != name_key(tv_person); });
}

std::string person_names(const std::vector<Grant>& persons) {
  std::string names;
  for (const auto& person : persons) {
    names += (names.empty() ? "" : ", ") + person.name;
  }
  return names;
}

Result<Grant> person_named(std::string_view typed, const std::vector<Grant>& persons) {
  const auto found = match_by_name(persons, typed, [](const Grant& each) { return each.name; });
  if (!found.empty()) {
    return found.front();
  }
  const auto known = persons.empty() ? "" : "the persons are " + person_names(persons) + ", and ";
  return Error{ErrorCode::not_found, "there is no person \"" + std::string(typed) + "\": " + known +
                                         "`hearth person add` adds one with --folder or "
                                         "--everything"};
}

Error name_has_data(std::string_view name) {
  return {ErrorCode::in_use,
          "the playlists and history of a removed person are kept under the name \"" +
              std::string(name) +
              "\". If this is the same person, add --same-person (in JSON, \"samePerson\": true). "
              "For somebody else, choose another name, or run `hearth person erase` first"};
}

Result<Grant> PersonDrafts::draft(const SetPerson& command) const {
  const auto id = key.id_of_person(command.name);
  const auto* known = log.find(id);
  HEARTH_TRY(check_folders(command.folders, known, context.find_item));
  if (known == nullptr && log.of({}, GrantKind::person).size() >= grants_max(GrantKind::person)) {
    return Error{ErrorCode::limit_reached, ""};
  }
  auto person = known != nullptr ? *known
                                 : Grant{.id = id,
                                         .kind = GrantKind::person,
                                         .name = visible_name(command.name),
                                         .created_at_ms = context.time.time_since_epoch().count()};
  HEARTH_TRY(check_new_name(person.name));
  // Personal data is kept by name, and the next guest may have the name of the last one.
  if (known == nullptr && !command.is_same_person &&
      context.has_data(account_of_person(person.name))) {
    return name_has_data(person.name);
  }
  person.person = person.name;
  person.folders = command.folders;
  return person;
}

Result<std::vector<Grant>> PersonDrafts::give_to(const GrantHolder& holder, Grant& grant) const {
  if (holder.person.empty()) {
    return std::vector<Grant>();
  }
  if (const auto* known = log.find(key.id_of_person(holder.person))) {
    grant.person = known->name;
    return std::vector<Grant>();
  }
  if (grant.kind != GrantKind::screen) {
    HEARTH_TRY(check_new_name(holder.person));
    return Error{ErrorCode::not_found, ""};
  }
  HEARTH_TRY_VALUE(person, draft({holder.person, holder.folders, holder.is_same_person}));
  grant.person = person.name;
  return std::vector<Grant>{person};
}

}  // namespace hearth::home
