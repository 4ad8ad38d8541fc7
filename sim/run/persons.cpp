#include "sim/run/persons.hpp"

#include "messages/home/library_question.hpp"
#include "sim/run/grant_commands.hpp"

#include <fmt/format.h>
#include <utility>
#include <variant>
#include <vector>

namespace hearth::sim {

using home::AccessQuestion;
using home::GrantKind;

PersonRecord& Persons::draw(SimNode& home) {
  for (auto& person : all_) {
    if (person.home == &home && !person.removal.is_asked && people_.random().chance(0.6)) {
      return person;
    }
  }
  all_.push_back({.home = &home, .name = fmt::format("Person {}", all_.size())});
  if (home.up()) {
    limit(all_.back());
  }
  return all_.back();
}

void Persons::change(PersonRecord& person) {
  if (!person.home->up() || person.removal.at) {
    return;
  }
  if (person.id.is_zero() || (!person.removal.is_asked && people_.random().chance(0.94))) {
    return limit(person);
  }
  person.removal.is_asked = true;
  person.home->home()->ask(AccessQuestion{home::RevokeGrant{GrantKind::person, person.id}}, {},
                           [this, &person](const auto& answer) {
                             if (answer) {
                               person.removal.acknowledge(people_.scene().now());
                             }
                           });
}

/// The answer also settles every earlier change that had none.
void Persons::limit(PersonRecord& person) {
  Portion portion;
  for (auto left = people_.random().below(4); left > 0; --left) {
    portion.tops.insert(people_.pick(people_.shelf(*person.home).folders()));
  }
  portion.is_all = portion.tops.empty();
  const AccessQuestion question{
      home::SetPerson{person.name, {portion.tops.begin(), portion.tops.end()}}};
  const auto earlier = person.limits.size();
  person.limits.push_back({std::move(portion)});
  person.home->home()->ask(question, {}, [this, &person, earlier](const auto& answer) {
    if (!answer) {
      return;
    }
    person.id = std::get<home::AccessShown>(answer.value()).grants.front().id;
    for (std::size_t i = 0; i < earlier; ++i) {
      person.limits[i].replaced.acknowledge(people_.scene().now());
    }
  });
}

void Persons::overstep(const GrantRecord& kept, const home::Grant& other) {
  auto& home = *kept.home;
  const auto item = people_.pick(people_.shelf(home).media());
  const auto expect_refusal = [this, &home](bool is_answered) {
    if (is_answered) {
      people_.scene().violate("P13", home.name(), "lets a person do what only its owner may");
    }
  };
  std::vector<home::LibraryQuestion> wishes{
      AccessQuestion{home::ListGrants{other.kind}},
      AccessQuestion{home::ListGrants{GrantKind::person}},
      AccessQuestion{.command = creation_of(other.kind, item),
                     .nonce = people_.draw_id<home::ChangeId>()},
      AccessQuestion{home::SetPerson{kept.person->name}},
      AccessQuestion{home::RevokeGrant{GrantKind::person, kept.person->id}},
      home::StartRescan{},
      home::ShowScan{}};
  if (other.id != kept.grant.id) {
    wishes.emplace_back(AccessQuestion{home::RevokeGrant{other.kind, other.id}});
  }
  if (other.kind == GrantKind::link) {
    wishes.emplace_back(home::ShowItem{other.item, {other.id}});
    home::StreamRequest request;
    request.item = other.extension.empty() ? item : other.item;
    request.within = {other.id};
    home.home()->locate(request, kept.grant.id, [expect_refusal](const auto& located) {
      expect_refusal(located.header.error == 0);
    });
  }
  home.home()->ask(people_.pick(wishes), kept.grant.id,
                   [expect_refusal](const auto& answer) { expect_refusal(answer.ok()); });
}

}  // namespace hearth::sim
