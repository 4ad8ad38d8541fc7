#include "nodes/cli/access/grant_requests.hpp"

#include "actors/access/persons.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/cli/access/grant_text.hpp"
#include "nodes/cli/https/commands.hpp"
#include "nodes/cli/lan/item_lookup.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <iterator>
#include <optional>
#include <unistd.h>

namespace hearth::cli {

namespace {

/// The first four digits of an id are the same for all grants of a home.
constexpr std::size_t id_prefix_min = 8;
constexpr std::uint64_t link_lifetime_max_s = std::uint64_t{3650} * 24 * 3600;

std::string typed_words(const GrantCall& call) {
  return trimmed_name(fmt::format("{}", fmt::join(call.flags.words, " ")));
}

std::string grants_path(const GrantCall& call, const std::string& home) {
  return fmt::format("/homes/{}/{}", percent_encoded(home), call.noun.path);
}

/// Error: `not_found`, which names the persons.
Result<home::Grant> find_person(const GrantCall& call, const std::string& home,
                                const std::string& name) {
  HEARTH_TRY(check_new_name(trimmed_name(name)));
  HEARTH_TRY_VALUE(listed, call.api.get("/homes/" + home + "/persons"));
  std::vector<home::Grant> persons;
  for (const auto& each : list_at(listed, "persons")) {
    persons.push_back({.name = text_at(each, "name")});
  }
  return home::person_named(name, persons);
}

/// A script is never asked a question.
bool can_ask_user(const GrantCall& call) {
  return !call.options.json && ::isatty(STDIN_FILENO) == 1;
}

/// "owner" is sent even if it is false, so that a gateway that lacks the rule refuses the request.
Json with_holder(const GrantCall& call, Json body) {
  body["owner"] = call.flags.is_for_owner;
  if (call.flags.person) {
    body["person"] = *call.flags.person;
  }
  return body;
}

Result<Json> post_to_home(const GrantCall& call, const char* tail, const Json& body) {
  HEARTH_TRY_VALUE(home, choose_home(call.api, call.options.home));
  return call.api.send("POST", grants_path(call, home) + tail, with_holder(call, body));
}

/// Without a public URL, the URL is that of the gateway or home that the command talks to.
Result<Json> create_grant(const GrantCall& call, const std::string& home, const Json& body) {
  if (!call.options.with_urls) {
    HEARTH_TRY_VALUE(listed, call.api.get(grants_path(call, home)));
    if (!listed.contains("publicUrl") && !listed.contains("lanUrl")) {
      return Error{ErrorCode::unreachable,
                   "the home has no public address: run `hearth https on` at the home, or name a "
                   "running gateway or home with --to for a URL that works only there"};
    }
  }
  auto created = call.api.send("POST", grants_path(call, home), body);
  if (created && !created.value().contains("publicUrl")) {
    fmt::print(stderr,
               "The home has no public address, so this URL is {}. To reach the home from "
               "anywhere, join a server and run `hearth https on` there.\n",
               created.value().contains("lanUrl")
                   ? "for its own network"
                   : "a local one (--lan auto opens the home to its network)");
  }
  return created;
}

Result<std::vector<std::string>> homes_to_ask(const GrantCall& call) {
  HEARTH_TRY_VALUE(listed, call.api.get("/homes"));
  const auto homes = list_at(listed, "homes");
  HEARTH_TRY_VALUE(chosen, choose_home(homes, call.options.home));
  std::vector<std::string> ids{chosen};
  for (const auto& each : call.options.home.empty() ? homes : Json::array()) {
    if (text_at(each, "id") == chosen) {
      continue;
    }
    if (flag_at(each, "online")) {
      ids.push_back(text_at(each, "id"));
    } else {
      fmt::print(stderr, "The home {} is offline, so its {}s are left out.\n",
                 printable(text_at(each, "name")), call.noun.word);
    }
  }
  return ids;
}

std::vector<Json> grants_named(const std::vector<Json>& all, const std::string& typed) {
  const auto key = name_key(typed);
  std::vector<Json> found;
  std::copy_if(all.begin(), all.end(), std::back_inserter(found), [&](const Json& each) {
    return key.size() >= id_prefix_min &&
           (text_at(each, "id").starts_with(key) || text_at(each, "url") == typed);
  });
  return !found.empty() ? found : match_by_name(all, typed, [](const Json& each) {
    return text_at(each, each.contains("title") ? "title" : "name");
  });
}

Json with_folder_paths(const GrantCall& call, const std::string& home, Json person) {
  auto paths = Json::array();
  for (const auto& folder : list_at(person, "folders")) {
    std::string path;
    for (auto id = folder.is_string() ? folder.get<std::string>() : "";
         !id.empty() && path.size() < 4096;) {
      const auto item = call.api.get("/homes/" + home + "/items/" + percent_encoded(id));
      path.insert(0, (item ? text_at(item.value(), "title") : "(a folder that is gone)") +
                         (path.empty() ? "" : "/"));
      id = item ? text_at(item.value(), "parent") : "";
    }
    paths.push_back(path);
  }
  person["folderPaths"] = std::move(paths);
  return person;
}

Result<Json> folder_at(const ApiClient& api, const std::string& home, const std::string& path) {
  return api.get("/homes/" + home + "/folder?path=" + percent_encoded(path));
}

/// Only the home knows where its media folders are, so it translates a path on its disk.
Result<Json> folder_on_disk(const ApiClient& api, const std::string& home,
                            const std::string& typed) {
  auto found = folder_at(api, home, std::filesystem::path(typed).lexically_normal());
  std::error_code failure;
  if (const auto real = std::filesystem::canonical(typed, failure);
      !found && found.error().code == ErrorCode::folder_unknown && !failure) {
    found = folder_at(api, home, real);
  }
  if (!found && found.error().code == ErrorCode::folder_unknown) {
    return Error{ErrorCode::item_unknown,
                 fmt::format("the home has no folder \"{}\": a path on disk must lie in one of its "
                             "media folders, and `hearth library ls -r` prints the others",
                             typed)};
  }
  return found;
}

/// No list has a home's only media folder, so the home itself is asked for that one.
Result<std::string> folder_id(const ApiClient& api, const Json& homes, const std::string& home,
                              std::string typed) {
  if (typed.starts_with('/') && typed.find_first_not_of('/') != std::string::npos) {
    HEARTH_TRY_VALUE(found, folder_on_disk(api, home, typed));
    typed = text_at(found, "item");
  }
  const auto listed = locate_folder(api, homes, home + ':' + typed);
  if (!listed && listed.error().code == ErrorCode::item_unknown) {
    if (const auto named = folder_at(api, home, typed)) {
      return text_at(named.value(), "item");
    }
  }
  return listed ? Result<std::string>(listed.value().item) : listed.error();
}

Result<Json> set_person(const GrantCall& call, bool is_new) {
  const auto name = typed_words(call);
  HEARTH_TRY_VALUE(home, choose_home(call.api, call.options.home));
  const auto known = find_person(call, home, name);
  if (known && is_new) {
    return Error{
        ErrorCode::name_taken,
        fmt::format("there is a person \"{}\" already: see `hearth person limit --help`", name)};
  }
  if (!known && !(is_new && known.error().code == ErrorCode::not_found)) {
    return known.error();
  }
  HEARTH_TRY_VALUE(folders, folder_ids(call.api, home, call.flags.folders));
  Json body{{"name", name}, {"folders", folders}, {"everything", call.flags.has_everything}};
  if (call.flags.is_same_person) {
    body["samePerson"] = true;
  }
  HEARTH_TRY_VALUE(person, call.api.send("POST", grants_path(call, home), body));
  return with_folder_paths(call, home, std::move(person));
}

/// The logins, links, app passwords and TVs that descend from a login.
Json created_by(const GrantCall& call, const std::string& home, const std::string& login) {
  auto created = Json::array();
  constexpr GrantNoun tv_noun{"TV", "screen", nullptr, "screens"};
  for (const auto& noun : {login_noun, link_noun, app_password_noun, tv_noun}) {
    const auto listed = call.api.get(
        noun.path == nullptr ? "/screens" : fmt::format("/homes/{}/{}", home, noun.path));
    for (auto grant : listed ? list_at(listed.value(), noun.member) : Json::array()) {
      if (const auto creators = list_at(grant, "createdBy");
          std::count(creators.begin(), creators.end(), login) != 0) {
        grant["kind"] = noun.word;
        grant.erase("url");
        grant.erase("mediaUrl");
        created.push_back(std::move(grant));
      }
    }
  }
  return created;
}

/// Revokes `grant` at once. Only then does it ask whether to end what a login or app has created.
Result<Json> revoke(const GrantCall& call, Json grant) {
  const auto home = text_at(grant, "home");
  const auto id = text_at(grant, "id");
  const auto path = grants_path(call, home) + '/' + percent_encoded(id);
  const std::string_view word = call.noun.word;
  const bool creates = word == login_noun.word || word == app_password_noun.word;
  bool with_created = call.flags.with_created;
  if (!with_created) {
    HEARTH_TRY(call.api.send("DELETE", path));
  }
  const auto created = creates ? created_by(call, home, id) : Json::array();
  if (!with_created && !created.empty() && can_ask_user(call) && ::isatty(STDERR_FILENO) == 1) {
    with_created = agrees(fmt::format("The {} is revoked. It has created:\n{}End these too? [y/N] ",
                                      call.noun.word, created_lines(created)));
  }
  if (with_created) {
    HEARTH_TRY(call.api.send("DELETE", path + "?withCreated=true"));
  }
  if (!created.empty()) {
    grant[with_created ? "ended" : "created"] = created;
  }
  grant["revoked"] = true;
  return grant;
}

}  // namespace

Result<Json> folder_ids(const ApiClient& api, const std::string& home,
                        const std::vector<std::string>& typed) {
  const auto listed = api.get("/homes");
  auto ids = Json::array();
  for (const auto& each : typed) {
    HEARTH_TRY(listed);  // A failure matters only if a folder is named.
    HEARTH_TRY_VALUE(found, folder_id(api, list_at(listed.value(), "homes"), home, each));
    ids.push_back(found);
  }
  return ids;
}

Result<Json> add_person(const GrantCall& call) {
  return set_person(call, true);
}

Result<Json> limit_person(const GrantCall& call) {
  return set_person(call, false);
}

Result<Json> erase_person(const GrantCall& call) {
  Json person{{"name", typed_words(call)}};
  HEARTH_TRY_VALUE(home, choose_home(call.api, call.options.home));
  HEARTH_TRY(call.api.send("POST", grants_path(call, home) + "/erase", person));
  return person;
}

Result<Json> list_persons(const GrantCall& call) {
  auto persons = list_grants(call);
  for (std::size_t i = 0; persons && i < persons.value().size(); ++i) {
    auto& person = persons.value()[i];
    person = with_folder_paths(call, text_at(person, "home"), person);
  }
  return persons;
}

/// A request's body with the lifetime that --expires gives.
static Result<Json> body_with_lifetime(const GrantCall& call) {
  Json body = Json::object();
  if (name_key(call.flags.expires) != "never") {
    HEARTH_TRY_VALUE(seconds, duration_seconds("--expires", call.flags.expires));
    if (seconds > link_lifetime_max_s) {
      return Error{ErrorCode::value_invalid,
                   "--expires is at most 3650d: leave it out for access that does not expire"};
    }
    body["expiresInS"] = seconds;
  }
  return body;
}

Result<Json> create_link(const GrantCall& call) {
  HEARTH_TRY_VALUE(body, body_with_lifetime(call));
  HEARTH_TRY_VALUE(found, locate_item_to_link(call.api, call.options.home, typed_words(call)));
  if (found.item.empty()) {
    return Error{ErrorCode::value_invalid, "name the file, folder, album or playlist to share"};
  }
  body["item"] = found.item;
  if (call.flags.gives_originals) {
    body["originals"] = true;
  }
  const auto& home = found.home;
  HEARTH_TRY_VALUE(link, create_grant(call, home, body));
  // Only a link that hides the place has "originals". An outdated program has another default.
  if (link.contains("originals") == call.flags.gives_originals) {
    HEARTH_TRY(call.api.send("DELETE",
                             grants_path(call, home) + '/' + percent_encoded(text_at(link, "id"))));
    return Error{ErrorCode::home_outdated, outdated_api};
  }
  return link;
}

Result<Json> create_app_password(const GrantCall& call) {
  if (call.flags.words.empty() && !call.flags.person) {
    return Error{ErrorCode::value_invalid, "name is required: say which app or phone it is for"};
  }
  const auto name = call.flags.words.empty() ? "App" : typed_words(call);
  HEARTH_TRY(check_new_name(name));
  HEARTH_TRY_VALUE(home, choose_home(call.api, call.options.home));
  return create_grant(call, home, with_holder(call, {{"name", name}}));
}

Result<Json> invite_browser(const GrantCall& call) {
  if (call.flags.is_for_lan || call.flags.is_for_vpn) {
    return post_to_home(call, "/invitations", {{"lan", true}});
  }
  wait_for_certificate(call.api);
  return post_to_home(call, "/invitations", Json::object());
}

Result<Json> approve_code(const GrantCall& call) {
  HEARTH_TRY_VALUE(body, body_with_lifetime(call));
  body["code"] = typed_words(call);
  return post_to_home(call, "/approve", body);
}

Result<Json> list_grants(const GrantCall& call) {
  HEARTH_TRY_VALUE(homes, homes_to_ask(call));
  Json grants = Json::array();
  for (const auto& home : homes) {
    HEARTH_TRY_VALUE(listed, call.api.get(grants_path(call, home)));
    for (auto grant : list_at(listed, call.noun.member)) {
      if (grant.is_object()) {
        grant["home"] = home;
        grants.push_back(std::move(grant));
      }
    }
  }
  return grants;
}

namespace {

Result<Json> typed_grant(const GrantCall& call) {
  HEARTH_TRY_VALUE(all, list_grants(call));
  const auto typed = typed_words(call);
  auto found = grants_named(all.get<std::vector<Json>>(), typed);
  if (found.empty() && call.flags.with_created && ItemId::parse(typed)) {  // It has ended before.
    HEARTH_TRY_VALUE(home, choose_home(call.api, call.options.home));
    return Json{{"id", typed}, {"name", typed}, {"home", home}};
  }
  if (found.empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("there is no {} \"{}\", or it has ended already: see `hearth {} ls`{}",
                             call.noun.word, typed, call.noun.command,
                             call.flags.with_created ? ", or give the whole id that it had" : "")};
  }
  if (found.size() > 1) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("\"{}\" matches {} {}s: give one of these ids:{}", typed, found.size(),
                             call.noun.word, id_lines(found))};
  }
  return std::move(found.front());
}

}  // namespace

Result<Json> revoke_grant(const GrantCall& call) {
  const auto grant = typed_grant(call);
  return grant ? revoke(call, grant.value()) : grant;
}

Result<Json> confirm_link(const GrantCall& call) {
  const auto link = typed_grant(call);
  return link ? call.api.send("POST",
                              grants_path(call, text_at(link.value(), "home")) + '/' +
                                  text_at(link.value(), "id") + "/confirm",
                              Json::object())
              : link;
}

}  // namespace hearth::cli
