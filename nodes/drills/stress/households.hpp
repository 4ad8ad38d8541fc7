#pragma once

#include "messages/seal/sign_up.hpp"
#include "nodes/drills/stress/node_host.hpp"
#include "nodes/drills/stress/plan.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::stress {

/// Households derives the keys and account names of a run from one secret. A later run with the
/// same secret therefore finds its accounts again, whatever its numbers of homes and clients.
class Households {
 public:
  /// `invitation` is needed where the node list asks for one. `regions` must not be empty.
  Households(const Plan& plan, const seal::SecretKey& secret,
             std::optional<seal::SignUpSecret> invitation, std::vector<std::string> regions);

  /// The manager that opens the account of home number `home`.
  [[nodiscard]] Device owner_device(std::uint32_t home) const {
    return device("owner", home, home);
  }
  [[nodiscard]] Device home_device(std::uint32_t home) const { return device("home", home, home); }
  [[nodiscard]] Device client_device(std::uint32_t number) const;

  /// What the owner asks for, in order. Each is granted again if it was granted before.
  [[nodiscard]] std::vector<client::Wish> wishes(std::uint32_t home) const;

 private:
  [[nodiscard]] seal::SecretKey derive(const std::string& label) const;
  [[nodiscard]] Device device(const std::string& kind, std::uint32_t home,
                              std::size_t number) const;

  std::uint32_t homes_;
  std::uint32_t clients_;
  seal::SecretKey secret_;
  std::optional<seal::SignUpSecret> invitation_;
  std::vector<std::string> regions_;
};

}  // namespace hearth::stress
