#pragma once
// What the commands link, login, app-password and person ask of the API. Each returns what --json
// prints.

#include "nodes/cli/library/library_commands.hpp"

#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// The names of one kind of grant.
struct GrantNoun {
  const char* word;
  const char* command;
  const char* path;    ///< Below /homes/{home}/.
  const char* member;  ///< Of the list in the answer.
};

inline constexpr GrantNoun login_noun{"login", "login", "logins", "logins"};
inline constexpr GrantNoun link_noun{"link", "link", "links", "links"};
inline constexpr GrantNoun app_password_noun{"app password", "app-password", "app-passwords",
                                             "appPasswords"};
inline constexpr GrantNoun person_noun{"person", "person", "persons", "persons"};

struct GrantFlags {
  std::vector<std::string> words;  ///< People leave out the quotes around names.
  std::string expires = "never";
  bool gives_originals = false;
  bool is_for_lan = false;
  bool is_for_vpn = false;
  std::optional<std::string> person;
  bool is_for_owner = false;
  std::vector<std::string> folders;
  bool has_everything = false;
  bool is_same_person = false;
  bool with_created = false;
};

struct GrantCall {
  const ApiClient& api;
  const LibraryOptions& options;
  const GrantNoun& noun;
  const GrantFlags& flags;
};

[[nodiscard]] Result<Json> create_link(const GrantCall& call);
[[nodiscard]] Result<Json> create_app_password(const GrantCall& call);
[[nodiscard]] Result<Json> invite_browser(const GrantCall& call);
[[nodiscard]] Result<Json> approve_code(const GrantCall& call);

/// The item ids of folders that are typed as ids, paths in the library or paths on the home's disk.
[[nodiscard]] Result<Json> folder_ids(const ApiClient& api, const std::string& home,
                                      const std::vector<std::string>& typed);

// These return persons with the `folderPaths` of their folders.
[[nodiscard]] Result<Json> add_person(const GrantCall& call);
[[nodiscard]] Result<Json> limit_person(const GrantCall& call);
[[nodiscard]] Result<Json> erase_person(const GrantCall& call);
[[nodiscard]] Result<Json> list_persons(const GrantCall& call);

// Without --home, these cover every home that is online.
[[nodiscard]] Result<Json> list_grants(const GrantCall& call);
[[nodiscard]] Result<Json> revoke_grant(const GrantCall& call);
[[nodiscard]] Result<Json> confirm_link(const GrantCall& call);

}  // namespace hearth::cli
