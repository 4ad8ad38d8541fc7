#pragma once

#include "sim/run/people.hpp"

#include <string>
#include <vector>

namespace hearth::sim {

/// AccessTrial puts one question after the other to a home on which no fault acts any more, so that
/// each has exactly one right answer. A wrongful refusal breaks P6, and a wrongful answer P3.
///
/// Time passes in every call.
class AccessTrial final {
 public:
  using Grants = std::vector<home::Grant>;
  /// A device, or the holder of a grant. With neither it is the owner at the home itself.
  struct Asker {
    SimNode* device = nullptr;
    home::GrantId grant = {};
  };

  AccessTrial(People& people, SimNode& home) : people_(people), home_(home) {}

  [[nodiscard]] People& people() { return people_; }
  [[nodiscard]] SimNode& home() { return home_; }
  [[nodiscard]] const Shelf& shelf() { return people_.shelf(home_); }

  /// Gives an `AccessQuestion` a nonce if it has none. Answers of other kinds have no grants.
  [[nodiscard]] Result<Grants> ask(home::LibraryQuestion question, const Asker& asker);
  /// Returns the first grant of the answer, or an empty one.
  home::Grant works(const std::string& what, home::LibraryQuestion question, const Asker& asker);
  void fails(const std::string& what, ErrorCode why, home::LibraryQuestion question,
             const Asker& asker);
  void expect(bool holds, const std::string& what);

  /// The grant as the asker's list shows it, or an empty one.
  [[nodiscard]] home::Grant listed(const home::Grant& grant, const Asker& asker);
  /// Whether the holder of `grant`, or else the owner, gets this file at the home.
  [[nodiscard]] bool can_stream(const ItemId& file, const std::vector<ItemId>& within,
                                const home::GrantId& grant = {});

 private:
  People& people_;
  SimNode& home_;
};

/// Tries what owners, guests, browsers, apps and persons may and may not do with the grants of one
/// home. Call it when all has converged.
void try_access(Town& town);

}  // namespace hearth::sim
