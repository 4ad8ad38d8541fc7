#include "actors/home/served_caller.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/persons.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/home/library_question.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

FamilyNames family_of(const AccessCaller& caller, const AccessMachine& access) {
  if (!caller.rights.is_household()) {
    return {};
  }
  return [&access](const AccountId& account) -> std::optional<std::string> {
    const auto persons = access.persons();
    const auto found = std::ranges::find(persons, account, account_of_person);
    if (found != persons.end()) {
      return *found;
    }
    return account.is_zero() ? std::optional(std::string()) : std::nullopt;
  };
}

Result<AccessCaller> served_by(const LibraryQuestion& question, AccessCaller caller,
                               const AccessMachine& access) {
  const auto* change = std::get_if<PersonalChange>(&question);
  if (change != nullptr && change->is<ImportNfoMarks>() && !caller.rights.is_owner()) {
    return Error{ErrorCode::not_allowed, "the marks in NFO files are the owner's to give"};
  }
  if (change == nullptr || change->person.empty()) {
    return caller;
  }
  if (!caller.rights.is_owner() || !change->is_import()) {
    return Error{ErrorCode::not_allowed, "only the owner may import for another person"};
  }
  std::vector<Grant> persons;
  for (const auto& name : access.persons()) {
    persons.push_back({.name = name});
  }
  HEARTH_TRY(person_named(change->person, persons));
  caller.person = change->person;
  return caller;
}

bool manages_access(const LibraryQuestion& question) {
  const auto* access = std::get_if<AccessQuestion>(&question);
  const auto* listing = access != nullptr ? access->as<ListGrants>() : nullptr;
  return access != nullptr && (listing == nullptr || listing->kind != GrantKind::person);
}

bool is_for_guests(const LibraryQuestion& question) {
  if (const auto* find = std::get_if<FindFolder>(&question)) {
    return !find->folder.is_zero();
  }
  return std::holds_alternative<BrowseItems>(question) ||
         std::holds_alternative<SearchItems>(question) ||
         std::holds_alternative<ShowItem>(question) ||
         std::holds_alternative<PersonalChange>(question);
}

StreamViewer viewer_of(const AccessCaller& caller, std::string device, const LibraryScope& scope,
                       const StreamSource& source) {
  using Kind = StreamViewer::Kind;
  if (caller.is_home()) {
    return {};
  }
  if (caller.rights.is_household()) {
    return {caller.person.empty() ? Kind::owner : Kind::person, caller.person, std::move(device)};
  }
  StreamViewer viewer{Kind::friend_share};
  for (const auto& place : scope.places()) {
    if (LibraryScope({place}).contains(source.folder, source.path)) {
      viewer.share =
          display_name(split_path(place.path.empty() ? place.folder : place.path).second);
    }
  }
  return viewer;
}

LibraryScope common_scope(const LibraryScope& one, const LibraryScope& other) {
  if (one.is_all() || other.is_all()) {
    return one.is_all() ? other : one;
  }
  auto places = one.places();
  places.insert(places.end(), other.places().begin(), other.places().end());
  std::erase_if(places, [&](const LibraryPlace& place) {
    return !one.contains(place.folder, place.path) || !other.contains(place.folder, place.path);
  });
  return LibraryScope(std::move(places));
}

GrantId sole_id(const std::vector<ItemId>& within) {
  return within.size() == 1 ? within.front() : GrantId{};
}

GrantId sole_id(const LibraryQuestion& question) {
  return std::visit(
      [](const auto& each) {
        if constexpr (requires { each.within; }) {
          return sole_id(each.within);
        } else {
          return GrantId{};
        }
      },
      question);
}

}  // namespace hearth::home
