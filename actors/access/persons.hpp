#pragma once
// The persons of the owner's family: adding one, and naming one as the holder of a new grant.

#include "messages/base/result.hpp"
#include "messages/home/access_messages.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

class CredentialKey;
class GrantLog;
struct AccessContext;
struct GrantHolder;
struct SetPerson;

/// The person whose folders and history a household TV uses, unless the owner names another.
inline constexpr std::string_view tv_person = "Family";

/// Whether anybody but the owner lives in the household. The person of the TV does not count,
/// because a household of one has it too.
[[nodiscard]] bool has_family(const std::vector<Grant>& persons);
/// The names of `persons`, separated by commas.
[[nodiscard]] std::string person_names(const std::vector<Grant>& persons);
/// Finds the person whom `typed` names. Error: `not_found`, which names all of `persons`.
[[nodiscard]] Result<Grant> person_named(std::string_view typed, const std::vector<Grant>& persons);
/// The error `in_use`, for a new person under whose name a removed one's data is kept.
[[nodiscard]] Error name_has_data(std::string_view name);

/// PersonDrafts makes the records of persons for one step of `AccessMachine`. It stores nothing.
struct PersonDrafts {
  const GrantLog& log;
  const CredentialKey& key;
  const AccessContext& context;

  /// Returns the person with their new folders. Errors: `folder_unknown`, `limit_reached`,
  /// `value_invalid`, and `name_has_data`.
  [[nodiscard]] Result<Grant> draft(const SetPerson& command) const;
  /// Assigns `grant` to the person in `holder`, if any. Only a TV adds a person who is new, whose
  /// record is then returned. Errors: `not_found`, and those of `draft`.
  [[nodiscard]] Result<std::vector<Grant>> give_to(const GrantHolder& holder, Grant& grant) const;
};

}  // namespace hearth::home
