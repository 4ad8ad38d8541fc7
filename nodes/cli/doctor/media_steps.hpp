#pragma once

#include "nodes/cli/doctor/machine_steps.hpp"
#include "nodes/cli/library_access.hpp"
#include "nodes/common/client/api_client.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::cli::doctor {

/// MediaSteps examines the way from this machine's devices to a byte of media. Call the steps in
/// their order, until one is broken.
///
/// A home or gateway is asked through its own process. Only the keys of the user's commands are
/// used directly, under the lock of their folder, and only on a machine without a gateway.
class MediaSteps {
 public:
  /// `machine` outlives it.
  explicit MediaSteps(const MachineSteps& machine) : machine_(machine) {}

  /// Whether the operator serves the account. No detail: it does, or that cannot be told here.
  [[nodiscard]] Verdict standing() const;
  [[nodiscard]] Verdict device() const;
  [[nodiscard]] Verdict gateway();
  /// Chooses the home named `wanted`, or else that of this machine, or else one that is online.
  [[nodiscard]] Verdict home(std::string wanted);
  /// What the home of this machine itself reports as `check`. No detail: nothing.
  [[nodiscard]] Verdict reported(std::string_view check) const;
  /// Whether phones still find that home by its address and its name. No detail: they do.
  [[nodiscard]] Verdict address() const;
  [[nodiscard]] Verdict listing();
  [[nodiscard]] Verdict first_byte() const;
  /// Has the home of this machine begin to convert a song or film. No detail: nothing is wrong.
  [[nodiscard]] Verdict conversion() const;
  /// The way of a browser to this machine's home, or on a server to the edges. The verdict has
  /// no detail if there is no such way.
  [[nodiscard]] Verdict browsers() const;

 private:
  /// What the home of this machine answers at `path`, or null.
  [[nodiscard]] Json ask_local_home(const std::string& path) const;

  const MachineSteps& machine_;
  std::optional<LibraryAccess> access_;
  std::string home_;
  std::string media_url_;
};

}  // namespace hearth::cli::doctor
