#include "messages/schema/access.codec.h"

#include <algorithm>
#include <iterator>

namespace hearth {

namespace {

/// More than the grants of the owner and of every account that a home can be shared with.
constexpr std::size_t stored_grants_max = 200'000;

}  // namespace

void Codec<home::AccessChanged>::write(Wire::Builder to, const home::AccessChanged& from) {
  std::vector<home::Grant> of_accounts;
  std::vector<home::Grant> of_persons;
  std::vector<home::Grant> of_screens;
  for (const auto& grant : from.put) {
    auto& of_people = grant.person.empty() ? of_accounts : of_persons;
    (grant.kind == home::GrantKind::screen ? of_screens : of_people).push_back(grant);
  }
  write_list(to.initPut(count_of(of_accounts)), of_accounts);
  write_list(to.initPutOfPersons(count_of(of_persons)), of_persons);
  write_ids(to.initRemoved(count_of(from.removed)), from.removed);
  if (!of_screens.empty()) {
    write_list(to.initPutOfScreens(count_of(of_screens)), of_screens);
  }
}

home::AccessChanged Codec<home::AccessChanged>::read(Wire::Reader from, FieldReader& in) {
  auto put = in.list<home::Grant>(from.getPut(), stored_grants_max, "put");
  std::ranges::move(in.list<home::Grant>(from.getPutOfPersons(), stored_grants_max, "persons"),
                    std::back_inserter(put));
  std::ranges::move(in.list<home::Grant>(from.getPutOfScreens(), stored_grants_max, "screens"),
                    std::back_inserter(put));
  return {
      .put = std::move(put),
      .removed = in.ids<home::GrantId>(from.getRemoved(), stored_grants_max, "removed"),
  };
}

}  // namespace hearth
