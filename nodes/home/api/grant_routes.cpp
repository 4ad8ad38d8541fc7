#include "nodes/home/api/grant_routes.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/access/persons.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/directory/pairing_code.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/home_route.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <functional>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

using home::AccessQuestion;
using home::GrantKind;
using Json = nlohmann::ordered_json;

const char* noun_for(GrantKind kind) {
  return kind == GrantKind::link           ? "link"
         : kind == GrantKind::app_password ? "app password"
         : kind == GrantKind::person       ? "person"
                                           : "login";
}

/// A remote home sends error codes without their details.
Error with_remedy(const Error& error, const AccessQuestion& question, GrantKind kind) {
  switch (error.code) {
    case ErrorCode::not_found:
      if (question.is<home::ErasePerson>()) {
        return {error.code, "no person has this name, and no data is kept under it"};
      }
      return {error.code,
              fmt::format("no {} has this id: it may have been revoked already", noun_for(kind))};
    case ErrorCode::in_use:
      return question.is<home::SetPerson>()
                 ? home::name_has_data(question.as<home::SetPerson>()->name)
                 : error;
    case ErrorCode::pairing_unknown:
      return {error.code,
              "no browser or TV app shows this code: check it, or get a new one, as a code lasts "
              "10 minutes"};
    case ErrorCode::too_many_attempts:
      return {error.code, "too many wrong codes: wait 10 minutes, or sign in by QR code"};
    case ErrorCode::limit_reached:
      return {error.code, fmt::format("an account has at most {} {}s at a home: revoke one first",
                                      home::grants_max(kind), noun_for(kind))};
    case ErrorCode::not_allowed:
      return kind == GrantKind::link
                 ? Error{error.code, "only the owner of a home can create links to its items"}
                 : error;
    case ErrorCode::value_invalid:
      return kind == GrantKind::link
                 ? Error{error.code, "a link leads to a file, a folder, an album or a playlist"}
                 : error;
    case ErrorCode::disk_full:
      return question.is<home::RevokeGrant>()
                 ? Error{error.code, fmt::format("the home's disk is full, so this {} still has "
                                                 "access: free some space there and try again",
                                                 noun_for(kind))}
                 : error;
    case ErrorCode::item_changed:
      return {error.code,
              "the link withholds other files now, so none was allowed: check it again"};
    case ErrorCode::folder_unknown:
      return {error.code, "a person can be limited only to folders that the library has now"};
    default: return error;
  }
}

/// What a route is asked.
struct GrantRequest {
  const http::Request& request;
  GrantKind kind;
  home::GrantId id;  ///< That of the path, or zero.
};

Result<std::uint32_t> read_lifetime(const nlohmann::json& body, const char* what) {
  const std::uint32_t lifetime_s = body.value("expiresInS", 0U);
  if (body.contains("expiresInS") && lifetime_s == 0) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("expiresInS must be at least 1: leave it out for {} that does not expire",
                    what)};
  }
  return lifetime_s;
}

/// An empty name must not turn what was meant for a person into the owner's.
Result<std::string> read_person(const nlohmann::json& body, const char* member) {
  auto person = trimmed_name(body.value(member, ""));
  if (body.contains(member)) {
    HEARTH_TRY(check_new_name(person));
  }
  return person;
}

Result<AccessQuestion> read_listing(const GrantRequest& asked) {
  return AccessQuestion{home::ListGrants{asked.kind}};
}

Result<AccessQuestion> read_link(const GrantRequest& asked) {
  HEARTH_TRY_VALUE(body, json_body(asked.request, {{"item", JsonMember::Type::text, true},
                                                   {"expiresInS", JsonMember::Type::number},
                                                   {"originals", JsonMember::Type::flag}}));
  HEARTH_TRY_VALUE(item, item_of(body.value("item", "")));
  HEARTH_TRY_VALUE(lifetime_s, read_lifetime(body, "a link"));
  return AccessQuestion{home::CreateLink{item, lifetime_s, body.value("originals", false)}};
}

Result<AccessQuestion> read_code(const GrantRequest& asked) {
  HEARTH_TRY_VALUE(body, json_body(asked.request, {{"code", JsonMember::Type::text, true},
                                                   {"person"},
                                                   {"owner", JsonMember::Type::flag},
                                                   {"expiresInS", JsonMember::Type::number}}));
  const auto code = directory::read_pairing_code(body.value("code", "")).value_or("");
  if (code.empty()) {
    return Error{ErrorCode::value_invalid,
                 "a code has six letters and digits, and never 0, 1, I or O: look at it again"};
  }
  HEARTH_TRY_VALUE(lifetime_s, read_lifetime(body, "an app password"));
  HEARTH_TRY_VALUE(person, read_person(body, "person"));
  return AccessQuestion{home::ApproveCode{code, {person}, lifetime_s}};
}

Result<AccessQuestion> read_app_password(const GrantRequest& asked) {
  HEARTH_TRY_VALUE(body, json_body(asked.request, {{"name", JsonMember::Type::text, true},
                                                   {"person"},
                                                   {"owner", JsonMember::Type::flag}}));
  const auto name = trimmed_name(body.value("name", ""));
  HEARTH_TRY(check_new_name(name));
  HEARTH_TRY_VALUE(person, read_person(body, "person"));
  return AccessQuestion{home::CreateAppPassword{name, {person}}};
}

Result<AccessQuestion> read_invitation(const GrantRequest& asked) {
  HEARTH_TRY_VALUE(body, json_body(asked.request, {{"lan", JsonMember::Type::flag},
                                                   {"person"},
                                                   {"owner", JsonMember::Type::flag}}));
  HEARTH_TRY_VALUE(person, read_person(body, "person"));
  return AccessQuestion{.command = home::CreateInvitation{{person}},
                        .in_lan = body.value("lan", false)};
}

Result<AccessQuestion> read_limits(const GrantRequest& asked) {
  HEARTH_TRY_VALUE(body, json_body(asked.request, {{"name", JsonMember::Type::text, true},
                                                   {"folders", JsonMember::Type::texts},
                                                   {"everything", JsonMember::Type::flag},
                                                   {"samePerson", JsonMember::Type::flag}}));
  HEARTH_TRY_VALUE(name, read_person(body, "name"));
  HEARTH_TRY_VALUE(folders, person_folders(body));
  if (!folders) {
    return folders_or_everything();
  }
  return AccessQuestion{home::SetPerson{name, *folders, body.value("samePerson", false)}};
}

Result<AccessQuestion> read_erasure(const GrantRequest& asked) {
  HEARTH_TRY_VALUE(body, json_body(asked.request, {{"name", JsonMember::Type::text, true}}));
  HEARTH_TRY_VALUE(name, read_person(body, "name"));
  return AccessQuestion{home::ErasePerson{name}};
}

Result<AccessQuestion> read_revocation(const GrantRequest& asked) {
  const auto query = http::Query::parse(asked.request.query);
  const auto flag = query ? query->find("withCreated").value_or("false") : "";
  if (flag != "true" && flag != "false") {
    return Error{ErrorCode::value_invalid, "withCreated is true or false"};
  }
  return AccessQuestion{home::RevokeGrant{asked.kind, asked.id, flag == "true"}};
}

Result<AccessQuestion> read_confirmation(const GrantRequest& asked) {
  home::ConfirmLink command{asked.id};
  if (asked.request.body.find("\"check\"") == std::string::npos) {
    return AccessQuestion{command};  // The API's description allows other members here.
  }
  HEARTH_TRY_VALUE(body, json_body(asked.request, {{"check"}}));
  const auto text = body.value("check", "");
  const auto read = std::from_chars(text.data(), text.data() + text.size(), command.digest, 16);
  if (body.contains("check") && (read.ptr != text.data() + text.size() || command.digest == 0)) {
    return Error{ErrorCode::value_invalid, "check takes the value that the listed link has"};
  }
  return AccessQuestion{command};
}

struct GrantRoute {
  const char* method;
  const char* path;  ///< Below /api/v1/homes/{home}/.
  GrantKind kind;
  Result<AccessQuestion> (*read)(const GrantRequest&);
};

constexpr std::array grant_routes{
    GrantRoute{"GET", "logins", GrantKind::login, read_listing},
    GrantRoute{"POST", "logins/invitations", GrantKind::invitation, read_invitation},
    GrantRoute{"POST", "logins/approve", GrantKind::login, read_code},
    GrantRoute{"DELETE", "logins/{id}", GrantKind::login, read_revocation},
    GrantRoute{"GET", "links", GrantKind::link, read_listing},
    GrantRoute{"POST", "links", GrantKind::link, read_link},
    GrantRoute{"DELETE", "links/{id}", GrantKind::link, read_revocation},
    GrantRoute{"POST", "links/{id}/confirm", GrantKind::link, read_confirmation},
    GrantRoute{"GET", "app-passwords", GrantKind::app_password, read_listing},
    GrantRoute{"POST", "app-passwords", GrantKind::app_password, read_app_password},
    GrantRoute{"DELETE", "app-passwords/{id}", GrantKind::app_password, read_revocation},
    GrantRoute{"GET", "persons", GrantKind::person, read_listing},
    GrantRoute{"POST", "persons", GrantKind::person, read_limits},
    GrantRoute{"POST", "persons/erase", GrantKind::person, read_erasure},
    GrantRoute{"DELETE", "persons/{id}", GrantKind::person, read_revocation},
};

Result<AccessQuestion> question_of(const GrantRoute& route, const http::Request& request,
                                   const http::PathValues& values) {
  const auto id = values.contains("id") ? home::GrantId::parse(values.at("id")) : std::nullopt;
  return route.read({request, route.kind, id.value_or(home::GrantId{})});
}

Json ids_json(const std::vector<ItemId>& ids) {
  Json texts = Json::array();
  for (const auto& id : ids) {
    texts.push_back(to_text(id));
  }
  return texts;
}

/// GrantWriter turns a home's answer into the response to one request.
struct GrantWriter {
  GrantRoute route;
  AccessQuestion question;
  MediaUrls urls;  ///< Its origin is the home's public URL, or else `lan_url`, if there is one.
  home::GrantId current;
  std::string lan_url;
  std::string like;  ///< A name, for which a list of persons offers a similar one.

  [[nodiscard]] const std::string& origin_for(const home::Grant& grant) const {
    return grant.is_lan_only && !lan_url.empty() ? lan_url : urls.origin;
  }

  [[nodiscard]] Json link_json(const home::Grant& link) const {
    auto linked = urls;
    linked.origin = origin_for(link);
    linked.capability = home::token_of(link);
    Json json{{"url", linked.origin + "/s/" + linked.capability}};
    if (link.hides_originals || link.place == home::PlaceRule::hidden) {
      json["originals"] = false;
    }
    if (!link.hides_originals && !link.extension.empty()) {
      home::Item file;
      file.id = link.item;
      file.extension = link.extension;
      json["mediaUrl"] = linked.media_url(file);
    }
    json["item"] = to_text(link.item);
    json["title"] = link.name;
    if (!link.lost.empty()) {
      json["lost"] = true;
    }
    if (link.doubts != home::LinkDoubts{}) {
      auto withheld = link.doubts.withheld;
      withheld.insert(withheld.end(), link.doubts.more_withheld.begin(),
                      link.doubts.more_withheld.end());
      json.update({{"needsCheck", true},
                   {"withheldCount", link.doubts.withheld_count},
                   {"withheld", ids_json(withheld)}});
    }
    if (link.doubts.digest != 0) {
      json["check"] = fmt::format("{:08x}", link.doubts.digest);
    }
    return json;
  }

  [[nodiscard]] Json grant_json(const home::Grant& grant) const {
    Json json{{"id", to_text(grant.id)}};
    if (grant.kind == GrantKind::link) {
      json.update(link_json(grant));
    } else if (grant.kind == GrantKind::invitation) {
      json["url"] = origin_for(grant) + "/#/signin/" + home::token_of(grant);
    } else if (grant.kind == GrantKind::login) {
      json.update({{"name", grant.name}, {"isCurrent", grant.id == current}});
    } else if (grant.kind == GrantKind::person) {
      json.update({{"name", grant.name},
                   {"everything", home::folders_given(grant).is_everything},
                   {"folders", ids_json(grant.folders)}});
      if (!grant.lost.empty()) {
        json["lostFolders"] = ids_json(grant.lost);
      }
    } else {
      json.update({{"name", grant.name}, {"user", home::user_of(grant.id)}});
    }
    if (question.is<home::ApproveCode>()) {
      json["isCurrent"] = false;  // The answer has the members of a login, also for an app.
    }
    if (grant.kind == GrantKind::app_password && !grant.secret.empty()) {
      json.update({{"password", grant.secret}, {"url", origin_for(grant)}});
    }
    if (grant.is_lan_only) {
      json["lanOnly"] = true;
    }
    if (!grant.person.empty() && grant.kind != GrantKind::person) {
      json["person"] = grant.person;
    }
    if (!grant.creators.empty()) {
      json["createdBy"] = ids_json(grant.creators);
    }
    for (const auto& [name, at_ms] :
         {std::pair{"createdAt", grant.created_at_ms}, std::pair{"expiresAt", grant.expires_at_ms},
          std::pair{"lastUsedAt", grant.used_at_ms}}) {
      if (at_ms != 0) {
        json[name] = time_text(at_ms);
      }
    }
    return json;
  }

  [[nodiscard]] Json list_json(const home::AccessShown& shown) const {
    Json grants = Json::array();
    for (const auto& grant : shown.grants) {
      grants.push_back(grant_json(grant));
    }
    const auto* name = route.kind == GrantKind::app_password ? "appPasswords" : route.path;
    Json json{{name, std::move(grants)}};
    if (!shown.unlisted_items.empty()) {
      json["unlistedItems"] = ids_json(shown.unlisted_items);
    }
    if (const auto similar = route.kind == GrantKind::person && !like.empty()
                                 ? home::similar_person(like, shown.grants)
                                 : std::nullopt) {
      json["similar"] = similar->name;
    }
    return json;
  }

  [[nodiscard]] http::Response response_to(const Error& error) const {
    return http::problem_of(with_remedy(error, question, route.kind));
  }

  http::Response response_to(const home::AccessShown& shown) {
    // The URL may come from a friend's home, and the app makes a hyperlink of it.
    const bool is_public = shown.public_url.starts_with("https://");
    if (lan_url.empty() && shown.public_url.starts_with("http://")) {
      lan_url = shown.public_url;
    }
    urls.origin = is_public ? shown.public_url : lan_url.empty() ? urls.origin : lan_url;
    if (question.is<home::RevokeGrant, home::ErasePerson>()) {
      return {.status = 204, .fields = {}, .body = {}};
    }
    const bool is_list = question.is<home::ListGrants>();
    if (!is_list && shown.grants.size() != 1) {
      return http::problem_of({ErrorCode::message_malformed, "the home answered something else"});
    }
    auto json = is_list ? list_json(shown) : grant_json(shown.grants.front());
    if (is_public) {
      json["publicUrl"] = shown.public_url;
    }
    if (!lan_url.empty()) {
      json["lanUrl"] = lan_url;
    }
    auto response = ok(json);
    response.status = is_list || question.is<home::ConfirmLink>() ? 200 : 201;
    return response;
  }
};

/// Whether `question` creates a login or an app password, which is a person's or the owner's.
bool needs_holder(const AccessQuestion& question) {
  return question.is<home::CreateInvitation, home::ApproveCode, home::CreateAppPassword>();
}

/// A name that is missing must not give a child the owner's rights. This is checked here, because
/// the question has no field for "owner", and a remote home's refusal would not name the persons.
Result<void> check_holder(const http::Request& request, const std::vector<home::Grant>& persons) {
  HEARTH_TRY_VALUE(body,
                   input::parse_json<nlohmann::json>(request.body.empty() ? "{}" : request.body));
  const bool is_for_owner = body.value("owner", false);
  if (body.contains("person")) {
    if (is_for_owner) {
      return Error{ErrorCode::value_invalid, "give either a person, or owner as true"};
    }
    HEARTH_TRY(home::person_named(body.value("person", ""), persons));
  } else if (!is_for_owner && home::has_family(persons)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("say for whom this is: name one of {} with --person, or give the "
                             "owner's rights with --owner (in JSON, \"person\" or \"owner\": true)",
                             home::person_names(persons))};
  }
  return {};
}

Task<http::Response> manage_grants(const GrantRoute& route, const home::GrantId& current,
                                   const HomeRequest& asked) {
  const auto& request = asked.request;
  const auto question = co_await question_of(route, request, asked.values);
  auto lan_url = asked.context.lan_url ? asked.context.lan_url() : "";
  if (question.in_lan && lan_url.empty()) {
    co_return http::problem(
        409, "lan_off",
        "the home has no address in its own network: start it with home.lan=auto, "
        "check that it is connected, and ask it rather than a gateway");
  }
  // The caller knows best under which name its network reaches the home. But these URLs are for
  // other devices, and not all of them resolve multicast DNS.
  const bool is_mdns = request.host.find(".local:") != std::string::npos;
  lan_url = request.is_lan && !is_mdns && !lan_url.empty() ? origin_of(request) : lan_url;
  const auto like = asked.query.find("like").value_or("");
  GrantWriter writer{route, question, asked.urls, current, lan_url, like};
  if (needs_holder(question)) {
    const auto listed =
        co_await asked.library.manage({home::ListGrants{GrantKind::person}}).result();
    if (!listed) {
      co_return writer.response_to(listed.error());
    }
    // An invitation needs the home's address. That is checked now, because the invitation would
    // displace an older one.
    const auto& url = listed.value().public_url;
    if (route.kind == GrantKind::invitation && lan_url.empty() && !url.starts_with("https://") &&
        !url.starts_with("http://")) {
      co_return http::problem(
          409, "https_off",
          "the home has no public address yet: run `hearth https on` at the home, "
          "and wait until `hearth https status` says that it is ready, or start "
          "the home with home.lan=auto for phones in its own network");
    }
    co_await check_holder(request, listed.value().grants);
  }
  const auto shown = co_await asked.library.manage(question).result();
  co_return shown ? writer.response_to(shown.value()) : writer.response_to(shown.error());
}

}  // namespace

void add_grant_routes(http::Router& router, const ApiContext& context,
                      const home::GrantId& current) {
  for (const auto& route : grant_routes) {
    router.add({route.method, std::string("/api/v1/homes/{home}/") + route.path},
               home_route(context, std::bind_front(manage_grants, route, current)));
  }
}

}  // namespace hearth::gateway
