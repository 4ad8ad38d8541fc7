#include "nodes/cli/access/commands.hpp"

#include "nodes/cli/access/grant_requests.hpp"
#include "nodes/cli/access/grant_text.hpp"
#include "nodes/cli/api_command.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <memory>

namespace hearth::cli {

namespace {

/// Empty if the home serves no VPN, and at a gateway, which has no such route.
std::string vpn_origin_of(const ApiClient& api) {
  const auto lan = api.get("/lan");
  return lan ? text_at(lan.value(), "vpnUrl") : "";
}

/// Gives a new grant whose `url` is at the LAN address its `vpnUrl`, and returns the line about it.
std::string add_vpn_url(const ApiClient& api, bool replaces_url, Json& grant) {
  const auto lan_origin = text_at(grant, "lanUrl");
  const auto url = text_at(grant, "url");
  const bool is_in_lan = !lan_origin.empty() && url.starts_with(lan_origin);
  const auto vpn_origin = is_in_lan ? vpn_origin_of(api) : "";
  if (vpn_origin.empty()) {
    return {};
  }
  const auto vpn_url = vpn_origin + url.substr(lan_origin.size());
  grant["vpnUrl"] = vpn_url;
  if (replaces_url || vpn_url == url) {
    grant["url"] = vpn_url;
    return {};
  }
  return "Through the VPN: " + printable(vpn_url) + '\n';
}

/// The words of a name need no quotes, so a flag's second word would silently become part of it.
Result<void> check_words_adjoin(const CLI::App& command, const std::vector<std::string>& words) {
  const auto& given = command.parse_order();
  const auto is_word = [](const CLI::Option* each) { return each->get_positional(); };
  const auto first = std::ranges::find_if(given, is_word);
  const auto flag = std::find_if_not(first, given.end(), is_word);
  // "--expires 2 weeks" is refused anyway, and with the list of units.
  const auto last =
      flag == given.end() || (*flag)->results().empty() ? std::string() : (*flag)->results().back();
  const bool lacks_unit = flag != given.end() && (*flag)->get_name() == "--expires" &&
                          last.find_first_not_of("0123456789") == std::string::npos && last != "0";
  if (lacks_unit || std::none_of(flag, given.end(), is_word)) {
    return {};
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("\"{}\" is one word too many after {}: put a value with spaces in "
                           "quotes, and repeat a flag for each of its values",
                           words.at(static_cast<std::size_t>(flag - first)), (*flag)->get_name())};
}

using GrantRequest = Result<Json> (*)(const GrantCall&);
using GrantText = std::string (*)(const GrantNoun&, const Json&);

/// GrantCommands adds the commands of one group.
class GrantCommands {
 public:
  GrantCommands(CLI::App& group, Invocation& invocation, const GrantNoun& noun)
      : group_(group), invocation_(invocation), noun_(noun) {
    group.require_subcommand(1);
  }

  [[nodiscard]] GrantFlags& flags() { return *flags_; }

  CLI::App* add(const ApiCommand& command, GrantRequest request, GrantText text) {
    const auto action = [flags = flags_, noun = noun_, request, text, group = &group_](
                            const ApiClient& api, const LibraryOptions& options) -> Result<void> {
      HEARTH_TRY(check_words_adjoin(*group->get_subcommands().front(), flags->words));
      if (flags->is_for_vpn && vpn_origin_of(api).empty()) {
        return Error{ErrorCode::not_found,
                     "the home serves no VPN now: connect it, and name its interface as in `hearth "
                     "home --lan auto,tailscale0`"};
      }
      auto answer = request({api, options, noun, *flags});
      if (!answer) {
        const auto& error = answer.error();
        return error.code == ErrorCode::home_unknown && !options.home.empty()
                   ? Error{error.code, error.detail + ": see `hearth homes`"}
                   : error;
      }
      const auto note = add_vpn_url(api, flags->is_for_vpn, answer.value());
      print_grants(options, answer.value(), text(noun, answer.value()) + note);
      return {};
    };
    return add_api_command(group_, invocation_, command, action);
  }

  CLI::App* add_for_person(const ApiCommand& command, GrantRequest request, GrantText text) {
    auto* added = add(command, request, text);
    auto* person = added->add_option_function<std::string>(
        "--person", [flags = flags_](const std::string& name) { flags->person = name; },
        "For this family member, with their own playlists and no right to manage");
    added
        ->add_flag("--owner", flags_->is_for_owner,
                   "With the owner's rights. A home without persons needs no such flag")
        ->excludes(person);
    return added;
  }

  /// Returns the command `revoke`.
  CLI::App* add_ls_and_revoke(const char* ls_help, const char* revoke_help, const char* what_help) {
    add({"ls", ls_help}, list_grants, list_text)->alias("list");
    auto* revoke = add({"revoke", revoke_help}, revoke_grant, revoked_text);
    revoke->add_option("id", flags_->words, what_help)->required();
    return revoke;
  }

 private:
  CLI::App& group_;
  Invocation& invocation_;
  GrantNoun noun_;
  std::shared_ptr<GrantFlags> flags_ = std::make_shared<GrantFlags>();
};

void add_link_commands(CLI::App& app, Invocation& invocation) {
  GrantCommands links(*app.add_subcommand("link", "Share an item with people who have no account"),
                      invocation, link_noun);
  auto* create = links.add({"create", "Make a link to a file, folder, album or playlist"},
                           create_link, new_link_text);
  create->add_option("item", links.flags().words, "Its whole title, its path or its id")
      ->required();
  create->add_option("--expires", links.flags().expires, "How long it works, such as 12h, 7d or 2w")
      ->capture_default_str();
  create->add_flag("--originals", links.flags().gives_originals,
                   "Give photos and clips as their files, which can tell where they were taken");
  links
      .add({"confirm", "Give a link that needs a check all the files that its item has now"},
           confirm_link, confirmed_text)
      ->add_option("id", links.flags().words, "Its id, title or URL")
      ->required();
  links.add_ls_and_revoke("List the links, and say which have lost their item or need a check",
                          "End a link and whatever plays through it", "Its id, title or URL");
}

void add_app_password_commands(CLI::App& app, Invocation& invocation) {
  GrantCommands passwords(
      *app.add_subcommand("app-password", "Let a Subsonic or Jellyfin app use a home"), invocation,
      app_password_noun);
  passwords
      .add_for_person({"create", "Make a user and a password for one app"}, create_app_password,
                      new_password_text)
      ->add_option("name", passwords.flags().words,
                   "Which app or phone it is for [with --person: App]");
  passwords
      .add_ls_and_revoke("List the app passwords", "End an app password and its streams",
                         "Its id, name or user")
      ->add_flag("--with-created", passwords.flags().with_created,
                 "Also end the links that its app has created");
}

void add_login_commands(CLI::App& app, Invocation& invocation) {
  GrantCommands logins(*app.add_subcommand("login", "Sign phones and other browsers in to a home"),
                       invocation, login_noun);
  const auto needs_home = [&flags = logins.flags()] {
    return flags.is_for_lan || flags.is_for_vpn;
  };
  auto* invite = logins.add_for_person(
      {"invite", "Show a QR code that signs one browser in", true, needs_home}, invite_browser,
      invitation_text);
  invite->add_flag("--vpn", logins.flags().is_for_vpn, "For the home's address in its VPN");
  invite->add_flag("--lan", logins.flags().is_for_lan,
                   "For the home's address in its own network, even if it has a public one");
  auto* approve = logins.add_for_person(
      {"approve", "Sign in the browser or TV app that shows a code"}, approve_code, approved_text);
  approve->add_option("code", logins.flags().words, "The six characters that it shows")->required();
  approve->add_option("--expires", logins.flags().expires, "How long a TV app may play, such as 3d")
      ->capture_default_str();
  logins
      .add_ls_and_revoke("List the browsers that are signed in",
                         "Sign a browser out and end its streams", "Its id or name")
      ->add_flag("--with-created", logins.flags().with_created,
                 "Also end the logins, links and app passwords that it has created");
}

void add_person_commands(CLI::App& app, Invocation& invocation) {
  GrantCommands persons(*app.add_subcommand("person", "Give family members their own playlists"),
                        invocation, person_noun);
  const auto add_named = [&persons](const ApiCommand& command, GrantRequest request,
                                    GrantText text) {
    auto* added = persons.add(command, request, text);
    added->add_option("name", persons.flags().words, "The person's name")->required();
    return added;
  };
  auto* add = add_named({"add", "Add a person"}, add_person, person_text);
  auto* limit =
      add_named({"limit", "Replace the folders that a person sees"}, limit_person, person_text);
  for (auto* command : {add, limit}) {
    auto* folder = command->add_option("--folder", persons.flags().folders,
                                       "A folder that they see, by path or id. Repeat it for more");
    folder->allow_extra_args(false);
    command->add_flag("--everything", persons.flags().has_everything, "They see the whole library")
        ->excludes(folder);
  }
  add->add_flag("--same-person", persons.flags().is_same_person,
                "They were removed, and get their playlists and history back");
  persons.add({"ls", "List the persons and their folders"}, list_persons, persons_text)
      ->alias("list");
  add_named({"remove", "Remove a person, with their logins and app passwords"}, revoke_grant,
            removed_text);
  add_named({"erase", "Erase a person's playlists, favourites, history and queue for good"},
            erase_person, erased_text);
}

}  // namespace

void add_access_commands(CLI::App& app, Invocation& invocation) {
  add_login_commands(app, invocation);
  add_link_commands(app, invocation);
  add_app_password_commands(app, invocation);
  add_person_commands(app, invocation);
}

}  // namespace hearth::cli
