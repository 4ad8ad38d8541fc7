#include "nodes/cli/account/page_text.hpp"

#include "messages/seal/key_words.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <fmt/format.h>

namespace hearth::cli::account {

std::string to_text(const directory::AccountShown& page, std::optional<std::size_t> devices) {
  const auto& [display_name, avatar] = page.profile;
  auto text =
      fmt::format("account   {}\nid        {}\nwords     {}\nevents    {}\n", printable(page.name),
                  hearth::to_text(page.account), seal::account_words(page.account), page.length);
  if (devices) {
    text += fmt::format("devices   {}\n", *devices);
  }
  return text + fmt::format("shown as  {}\navatar    {}\npassword  {}\n",
                            display_name.empty() ? "-" : printable(display_name),
                            avatar.is_zero() ? "-" : hearth::to_text(avatar),
                            page.has_password ? "yes" : "no");
}

std::string to_json(const directory::AccountShown& page, std::optional<std::size_t> devices) {
  const auto& [display_name, avatar] = page.profile;
  return json_object(
      {{"account", json_text(hearth::to_text(page.account))},
       {"name", json_text(page.name)},
       {"words", json_text(seal::account_words(page.account))},
       {"events", std::to_string(page.length)},
       {"devices", devices ? std::to_string(*devices) : "null"},
       {"displayName", json_text_or_null(display_name)},
       {"avatar", json_text_or_null(avatar.is_zero() ? std::string() : hearth::to_text(avatar))},
       {"password", json_bool(page.has_password)}});
}

}  // namespace hearth::cli::account
