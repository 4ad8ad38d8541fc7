#pragma once
// What the commands link, login, app-password and person print. Control characters are masked.

#include "nodes/cli/access/grant_requests.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

[[nodiscard]] std::string new_link_text(const GrantNoun& noun, const Json& link);
[[nodiscard]] std::string new_password_text(const GrantNoun& noun, const Json& password);
[[nodiscard]] std::string invitation_text(const GrantNoun& noun, const Json& invitation);
[[nodiscard]] std::string approved_text(const GrantNoun& noun, const Json& login);
[[nodiscard]] std::string list_text(const GrantNoun& noun, const Json& grants);
[[nodiscard]] std::string confirmed_text(const GrantNoun& noun, const Json& link);
[[nodiscard]] std::string revoked_text(const GrantNoun& noun, const Json& grant);
[[nodiscard]] std::string person_text(const GrantNoun& noun, const Json& person);
[[nodiscard]] std::string persons_text(const GrantNoun& noun, const Json& persons);
[[nodiscard]] std::string removed_text(const GrantNoun& noun, const Json& person);
[[nodiscard]] std::string erased_text(const GrantNoun& noun, const Json& person);

/// A line for each of the grants that a login has created.
[[nodiscard]] std::string created_lines(const Json& grants);

/// A line for each of `grants` that tells it from its namesakes. Each begins with a line break.
[[nodiscard]] std::string id_lines(const std::vector<Json>& grants);

/// Prints `json` or `text`, as --json says.
void print_grants(const LibraryOptions& options, const Json& json, const std::string& text);

}  // namespace hearth::cli
