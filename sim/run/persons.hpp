#pragma once

#include "sim/promises/grant_record.hpp"
#include "sim/run/people.hpp"

#include <deque>

namespace hearth::sim {

/// Persons limits and removes the persons of homes as their owners do, and keeps the record of
/// each. It asks in a home's own process, which takes questions in order. No name is used twice.
class Persons final {
 public:
  explicit Persons(People& people) : people_(people) {}

  /// A person of this home whose removal was not asked for, or a new one.
  [[nodiscard]] PersonRecord& draw(SimNode& home);
  /// Replaces the person's folders, or sometimes removes the person.
  void change(PersonRecord& person);
  /// Asks with a person's login or app password for what only an owner may, such as to revoke or
  /// open `other`. Reports a breach of P13 if that is answered. Precondition: the home is up.
  void overstep(const GrantRecord& kept, const home::Grant& other);

 private:
  void limit(PersonRecord& person);

  People& people_;
  std::deque<PersonRecord> all_;
};

}  // namespace hearth::sim
