#include "nodes/cli/access/grant_requests.hpp"

#include "messages/base/ids.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "nodes/cli/access/grant_text.hpp"
#include "nodes/cli/https/commands.hpp"
#include "nodes/cli/lan/item_lookup.hpp"
#include "nodes/common/support/terminal.hpp"
#include "nodes/common/support/typed_duration.hpp"

#include <algorithm>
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

/// Returns null for a person who is new.
Result<Json> find_person(const GrantCall& call, const std::string& home, const std::string& name) {
  const auto listed = call.api.get("/homes/" + home + "/persons");
  if (!listed) {
    return listed.error();
  }
  const auto found = match_by_name(list_at(listed.value(), "persons").get<std::vector<Json>>(),
                                   name, [](const Json& each) { return text_at(each, "name"); });
  return found.empty() ? Json() : found.front();
}

/// A mistyped name makes a new person without the limits of the one who was meant, so say it.
Result<Json> post_for_person(const GrantCall& call, const std::string& home, const char* tail,
                             Json body) {
  const auto& person = call.flags.person;
  const auto known = person ? find_person(call, home, *person) : Json::object();
  if (!known) {
    return known.error();
  }
  if (person) {
    body["person"] = *person;
  }
  auto created = call.api.send("POST", grants_path(call, home) + tail, body);
  if (created && known.value().is_null()) {
    fmt::print(stderr,
               "{} is a new person and sees the whole library. See `hearth person limit --help`.\n",
               printable(text_at(created.value(), "person")));
  }
  return created;
}

Result<Json> post_to_home(const GrantCall& call, const char* tail, const Json& body) {
  const auto home = choose_home(call.api, call.options.home);
  return home ? post_for_person(call, home.value(), tail, body) : home.error();
}

/// Without a public URL, the URL is that of the gateway or home that the command talks to.
Result<Json> create_grant(const GrantCall& call, const std::string& home, const Json& body) {
  if (!call.options.with_urls) {
    auto listed = call.api.get(grants_path(call, home));
    if (!listed) {
      return listed;
    }
    if (!listed.value().contains("publicUrl") && !listed.value().contains("lanUrl")) {
      return Error{ErrorCode::unreachable,
                   "the home has no public address: run `hearth https on` at the home, or name a "
                   "running gateway or home with --to for a URL that works only there"};
    }
  }
  auto created = post_for_person(call, home, "", body);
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
  const auto listed = call.api.get("/homes");
  const auto homes = listed ? list_at(listed.value(), "homes") : Json();
  const auto chosen = listed ? choose_home(homes, call.options.home) : listed.error();
  if (!chosen) {
    return chosen.error();
  }
  std::vector<std::string> ids{chosen.value()};
  for (const auto& each : call.options.home.empty() ? homes : Json::array()) {
    if (text_at(each, "id") == chosen.value()) {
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

/// A path on the home's computer ends with the path in the library.
Result<LocatedItem> find_folder(const GrantCall& call, const std::string& home, std::string typed) {
  const auto listed = call.api.get("/homes");
  if (!listed) {
    return listed.error();
  }
  const auto locate = [&] {
    return locate_folder(call.api, list_at(listed.value(), "homes"), home + ':' + typed);
  };
  auto as_typed = locate();
  while (!as_typed && typed.starts_with('/') && typed.find('/', 1) < typed.size() - 1) {
    typed.erase(0, typed.find('/', 1));
    if (auto found = locate()) {
      return found;
    }
  }
  return as_typed;
}

Result<Json> set_person(const GrantCall& call, bool is_new) {
  const auto name = typed_words(call);
  const auto home = choose_home(call.api, call.options.home);
  const auto known = home ? find_person(call, home.value(), name) : home.error();
  if (!known) {
    return known.error();
  }
  if (known.value().is_null() != is_new) {
    return is_new ? Error{ErrorCode::name_taken,
                          fmt::format(
                              "there is a person \"{}\" already: see `hearth person limit --help`",
                              name)}
                  : Error{ErrorCode::not_found,
                          fmt::format("there is no person \"{}\": see `hearth person ls`", name)};
  }
  auto folders = Json::array();
  for (const auto& typed : call.flags.folders) {
    const auto found = find_folder(call, home.value(), typed);
    if (!found) {
      return found.error();
    }
    folders.push_back(found.value().item);
  }
  auto person = call.api.send("POST", grants_path(call, home.value()),
                              {{"name", name}, {"folders", folders}});
  return person ? with_folder_paths(call, home.value(), std::move(person.value())) : person;
}

/// The logins, links and app passwords that descend from a login.
Json created_by(const GrantCall& call, const std::string& home, const std::string& login) {
  auto created = Json::array();
  for (const auto& noun : {login_noun, link_noun, app_password_noun}) {
    const auto listed = call.api.get(fmt::format("/homes/{}/{}", home, noun.path));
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

/// Revokes `grant`. It ends what a login or an app has created too, if the user wants that.
Result<Json> revoke(const GrantCall& call, Json grant) {
  const auto home = text_at(grant, "home");
  const auto id = text_at(grant, "id");
  bool with_created = call.flags.with_created;
  if (const auto created = std::string_view(call.noun.word) == login_noun.word ||
                                   std::string_view(call.noun.word) == app_password_noun.word
                               ? created_by(call, home, id)
                               : Json::array();
      !created.empty()) {
    with_created =
        with_created ||
        (!call.options.json && ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1 &&
         agrees(fmt::format("This {} has created:\n{}End these too? [y/N] ", call.noun.word,
                            created_lines(created))));
    grant[with_created ? "ended" : "created"] = created;
  }
  const auto path = grants_path(call, home) + '/' + percent_encoded(id);
  if (auto done = call.api.send("DELETE", path + (with_created ? "?withCreated=true" : ""));
      !done) {
    return done;
  }
  grant["revoked"] = true;
  return grant;
}

}  // namespace

Result<Json> add_person(const GrantCall& call) {
  return set_person(call, true);
}

Result<Json> limit_person(const GrantCall& call) {
  return set_person(call, false);
}

Result<Json> erase_person(const GrantCall& call) {
  const Json person{{"name", typed_words(call)}};
  const auto home = choose_home(call.api, call.options.home);
  const auto erased =
      home ? call.api.send("POST", grants_path(call, home.value()) + "/erase", person)
           : home.error();
  return erased ? Result<Json>(person) : erased.error();
}

Result<Json> list_persons(const GrantCall& call) {
  auto persons = list_grants(call);
  for (std::size_t i = 0; persons && i < persons.value().size(); ++i) {
    auto& person = persons.value()[i];
    person = with_folder_paths(call, text_at(person, "home"), person);
  }
  return persons;
}

Result<Json> create_link(const GrantCall& call) {
  Json body = Json::object();
  if (name_key(call.flags.expires) != "never") {
    const auto seconds = duration_seconds("--expires", call.flags.expires);
    if (!seconds) {
      return seconds.error();
    }
    if (seconds.value() > link_lifetime_max_s) {
      return Error{ErrorCode::value_invalid,
                   "--expires is at most 3650d: leave it out for a link that does not expire"};
    }
    body["expiresInS"] = seconds.value();
  }
  const auto found = locate_item_to_link(call.api, call.options.home, typed_words(call));
  if (!found) {
    return found.error();
  }
  if (found.value().item.empty()) {
    return Error{ErrorCode::value_invalid, "name the file, folder, album or playlist to share"};
  }
  body["item"] = found.value().item;
  return create_grant(call, found.value().home, body);
}

Result<Json> create_app_password(const GrantCall& call) {
  if (call.flags.words.empty() && !call.flags.person) {
    return Error{ErrorCode::value_invalid, "name is required: say which app or phone it is for"};
  }
  const auto name = call.flags.words.empty() ? "App" : typed_words(call);
  const auto checked = check_new_name(name);
  const auto home = checked ? choose_home(call.api, call.options.home) : checked.error();
  return home ? create_grant(call, home.value(), {{"name", name}}) : home.error();
}

Result<Json> invite_browser(const GrantCall& call) {
  if (call.flags.is_for_lan || call.flags.is_for_vpn) {
    return post_to_home(call, "/invitations", {{"lan", true}});
  }
  wait_for_certificate(call.api);
  return post_to_home(call, "/invitations", Json::object());
}

Result<Json> approve_code(const GrantCall& call) {
  return post_to_home(call, "/approve", {{"code", typed_words(call)}});
}

Result<Json> list_grants(const GrantCall& call) {
  const auto homes = homes_to_ask(call);
  if (!homes) {
    return homes.error();
  }
  Json grants = Json::array();
  for (const auto& home : homes.value()) {
    auto listed = call.api.get(grants_path(call, home));
    if (!listed && listed.error().code == ErrorCode::home_outdated && homes.value().size() > 1) {
      continue;  // Such a home has none.
    }
    if (!listed) {
      return listed;
    }
    for (auto grant : list_at(listed.value(), call.noun.member)) {
      if (grant.is_object()) {
        grant["home"] = home;
        grants.push_back(std::move(grant));
      }
    }
  }
  return grants;
}

Result<Json> revoke_grant(const GrantCall& call) {
  auto all = list_grants(call);
  if (!all) {
    return all;
  }
  const auto typed = typed_words(call);
  auto found = grants_named(all.value().get<std::vector<Json>>(), typed);
  if (found.empty() && call.flags.with_created && ItemId::parse(typed)) {  // It has ended before.
    const auto home = choose_home(call.api, call.options.home);
    return home ? revoke(call, {{"id", typed}, {"name", typed}, {"home", home.value()}})
                : home.error();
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
  return revoke(call, std::move(found.front()));
}

}  // namespace hearth::cli
