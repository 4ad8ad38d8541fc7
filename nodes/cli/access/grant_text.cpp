#include "nodes/cli/access/grant_text.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/account/qr_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <string_view>
#include <unistd.h>

namespace hearth::cli {

namespace {

std::string shown_at(const Json& json, const char* name) {
  return printable(text_at(json, name));
}

/// Turns an RFC 3339 time into "2027-01-24 18:30 UTC".
std::string time_at(const Json& json, const char* name) {
  constexpr std::size_t date_size = 10;
  constexpr std::size_t minute_size = 16;
  auto time = shown_at(json, name).substr(0, minute_size);
  return time.size() < minute_size ? "never" : time.replace(date_size, 1, " ") + " UTC";
}

std::string label_of(const Json& grant) {
  return shown_at(grant, grant.contains("title") ? "title" : "name");
}

std::string expiry_note(const Json& grant) {
  return grant.contains("expiresAt") ? " until " + time_at(grant, "expiresAt") : "";
}

std::string holder_note(const Json& grant) {
  return grant.contains("person") ? " as " + shown_at(grant, "person") : "";
}

std::string user_note(const Json& grant) {
  return (grant.contains("user") ? " (user " + shown_at(grant, "user") + ")" : "") +
         (grant.contains("person") ? " (for " + shown_at(grant, "person") + ")" : "") +
         (grant.contains("lanOnly") ? " (home network only)" : "");
}

/// A link to one song or film has a `mediaUrl`, and nothing to hide.
bool hides_place(const Json& link) {
  return link.contains("originals") && !flag_at(link, "originals") && !link.contains("mediaUrl");
}

std::string withheld_text(const Json& link) {
  const auto count = number_at(link, "withheldCount");
  return fmt::format("It withholds {} {} that you have not confirmed", count,
                     count == 1 ? "file" : "files");
}

std::string fields_text(const Json& json,
                        std::initializer_list<std::pair<const char*, const char*>> fields) {
  std::string text;
  for (const auto& [label, name] : fields) {
    text += json.contains(name) ? fmt::format("{:<10}{}\n", label, shown_at(json, name)) : "";
  }
  return text;
}

}  // namespace

std::string new_link_text(const GrantNoun& /*noun*/, const Json& link) {
  return fields_text(link,
                     {{"title", "title"}, {"url", "url"}, {"media", "mediaUrl"}, {"id", "id"}}) +
         fmt::format("expires   {}\n", time_at(link, "expiresAt")) +
         (hides_place(link)
              ? "place     hidden; --originals gives photos and clips as their files\n"
              : "");
}

std::string new_password_text(const GrantNoun& /*noun*/, const Json& password) {
  return fields_text(password, {{"server", "url"}, {"user", "user"}, {"password", "password"}}) +
         "Enter these in the app. The password is not shown again.\n";
}

std::string invitation_text(const GrantNoun& /*noun*/, const Json& invitation) {
  const auto url = shown_at(invitation, "url");
  return fmt::format("{}{}\nOpen this on the phone within 10 minutes. It signs in one browser{}.\n",
                     ::isatty(STDOUT_FILENO) == 1 ? account::qr_text(url) : "", url,
                     holder_note(invitation));
}

std::string approved_text(const GrantNoun& /*noun*/, const Json& login) {
  return fmt::format("\"{}\" is signed in{}{}. To undo that, run `hearth {} revoke {}`.\n",
                     label_of(login), holder_note(login), expiry_note(login),
                     login.contains("user") ? "app-password" : "login", shown_at(login, "id"));
}

std::string check_advice(const Json& link) {
  auto text = number_at(link, "withheldCount") == 0
                  ? std::string("  An earlier release may have added files to it.\n")
                  : "  " + withheld_text(link) + ".\n";
  for (const auto& file : list_at(link, "withheld")) {
    if (file.is_string()) {
      text += "    hearth library show " + printable(file.get<std::string>()) + '\n';
    }
  }
  return text + "  Check its item, and then revoke it, or share all of that: hearth link confirm " +
         shown_at(link, "id") + '\n';
}

std::string list_text(const GrantNoun& noun, const Json& grants) {
  if (grants.empty()) {
    // Only owners have links, while a friend's logins and app passwords are the friend's own.
    return fmt::format("There are no {}s{}.\n", noun.word,
                       std::string_view(noun.word) == "link" ? "" : " for your account");
  }
  std::string text;
  for (const auto& grant : grants) {
    if (grant.contains("url")) {
      const auto* loss = flag_at(grant, "needsCheck")
                             ? " (shows nothing: its item is gone, or was overwritten)"
                             : " (shows nothing: its item is gone)";
      text += fmt::format("{}  expires {:<20}  {}{}\n  {}\n", shown_at(grant, "id"),
                          time_at(grant, "expiresAt"),
                          label_of(grant) + (hides_place(grant) ? " (hides the place)" : ""),
                          flag_at(grant, "lost") ? loss : "", shown_at(grant, "url"));
      text += flag_at(grant, "needsCheck") ? check_advice(grant) : "";
    } else {
      text += fmt::format("{}  last used {:<20}  {}{}\n", shown_at(grant, "id"),
                          time_at(grant, "lastUsedAt"), label_of(grant),
                          user_note(grant) + expiry_note(grant));
    }
  }
  return text;
}

std::string confirmed_text(const GrantNoun& /*noun*/, const Json& link) {
  if (flag_at(link, "needsCheck")) {
    return fmt::format("The link {} still lacks some of its item. {}: share its folder instead.\n",
                       label_of(link), withheld_text(link));
  }
  return fmt::format("The link {} {}.\n", label_of(link),
                     flag_at(link, "lost") ? "still shows nothing, because its item is gone"
                                           : "now shows all that its item has");
}

std::string revoked_text(const GrantNoun& noun, const Json& grant) {
  auto text = fmt::format("The {} \"{}\" is revoked.\n", noun.word, label_of(grant));
  if (grant.contains("ended")) {
    text += "So is what it had created:\n" + created_lines(list_at(grant, "ended"));
  } else if (grant.contains("created")) {
    text += fmt::format(
        "What it has created still works:\n{}To end that too, run `hearth {} revoke {} "
        "--with-created`.\n",
        created_lines(list_at(grant, "created")), noun.command, shown_at(grant, "id"));
  }
  return text;
}

std::string person_text(const GrantNoun& /*noun*/, const Json& person) {
  std::string folders;
  for (const auto& path : list_at(person, "folderPaths")) {
    folders += (folders.empty() ? "" : ", ") + printable(path.get<std::string>());
  }
  if (const auto lost = list_at(person, "lostFolders").size();
      lost != 0 && lost == list_at(person, "folders").size()) {
    return fmt::format("{} sees nothing, because each folder that they were given is gone.\n",
                       label_of(person));
  }
  return fmt::format("{} sees {}.\n", label_of(person),
                     folders.empty() ? "the whole library" : "only " + folders);
}

std::string persons_text(const GrantNoun& noun, const Json& persons) {
  std::string text =
      persons.empty() ? "There are no persons. See `hearth person add --help`.\n" : "";
  for (const auto& person : persons) {
    text += person_text(noun, person);
  }
  return text;
}

std::string removed_text(const GrantNoun& /*noun*/, const Json& person) {
  return fmt::format(
      "{} is removed and signed out everywhere. Their playlists and history are kept for `hearth "
      "person add --same-person`, until you run `hearth person erase`.\n",
      label_of(person));
}

std::string erased_text(const GrantNoun& /*noun*/, const Json& person) {
  return fmt::format(
      "The playlists, favourites, history and queue of {} are erased. Earlier backups still hold "
      "them.\n",
      label_of(person));
}

std::string created_lines(const Json& grants) {
  std::string text;
  for (const auto& grant : grants) {
    text += fmt::format("  the {} \"{}\"{}\n", shown_at(grant, "kind"), label_of(grant),
                        user_note(grant));
  }
  return text;
}

std::string id_lines(const std::vector<Json>& grants) {
  std::string text;
  for (const auto& grant : grants) {
    text += fmt::format("\n  {}  created {}  {}{}", shown_at(grant, "id"),
                        time_at(grant, "createdAt"), label_of(grant), user_note(grant));
  }
  return text;
}

void print_grants(const LibraryOptions& options, const Json& json, const std::string& text) {
  fmt::print(options.out, "{}",
             options.json ? escape_json_controls(input::dump_json(json)) + '\n' : text);
}

}  // namespace hearth::cli
