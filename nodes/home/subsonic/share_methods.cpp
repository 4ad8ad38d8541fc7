// Shares. Each is one of the owner's links, which the web app and `hearth link` also manage.

#include "actors/access/credentials.hpp"
#include "messages/base/names.hpp"
#include "messages/home/library_question.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::subsonic {

namespace {

Error unknown_share(Call& call) {
  return call.refuse(FailureCode::not_found,
                     "No share has this id: it has expired or was deleted.");
}

/// `made` is a playlist that was made only for this link, and is deleted if that is refused.
Task<home::AccessShown> manage_links(Call& call, const home::AccessCommand& command,
                                     ItemId made = {}) {
  const home::AccessQuestion question{command, call.exchange()->request().is_lan};
  auto links = co_await call.library().manage(question).result();
  const auto code = links ? ErrorCode::none : links.error().code;
  if (!links && !made.is_zero() && kind_of(code) == ErrorKind::refused) {
    static_cast<void>(co_await call.library().record({home::DeletePlaylist{made}}).result());
  }
  if (code == ErrorCode::not_found) {
    co_return unknown_share(call);
  }
  if (code == ErrorCode::limit_reached) {
    co_return call.refuse(FailureCode::generic, "The home has too many links: delete one first.");
  }
  if (code == ErrorCode::value_invalid) {
    co_return call.refuse(FailureCode::generic,
                          "A share leads to songs, a film, an album, a folder or a playlist.");
  }
  if (links && !question.is<home::ListGrants>() && links.value().grants.empty()) {
    co_return Error{ErrorCode::message_malformed, ""};
  }
  co_return links;
}

/// The home's public address if the link works there, or else its address in its own network.
std::string share_url(const http::Request& request, const home::AccessShown& links,
                      const home::Grant& link) {
  const auto& stated = links.public_url;
  const bool is_stated = stated.starts_with("https://")
                             ? !link.is_lan_only
                             : stated.starts_with("http://") && !request.is_lan;
  const auto asked = (request.is_secure ? "https://" : "http://") + request.host;
  return (is_stated ? stated : asked) + "/s/" + home::token_of(link);
}

/// Lists links with what they lead to.
Task<Answer> describe_shares(Call& call, const home::AccessShown& links) {
  const auto& request = call.exchange()->request();
  auto shares = call.list("share");
  std::size_t entry_count = 0;  // Of all shares.
  for (const auto& link : links.grants) {
    if (link.is_lan_only && request.is_secure) {
      continue;
    }
    auto entries = call.list("entry");
    const auto add = [&](const home::Item& item) {
      if (item.kind != home::ItemKind::image && entry_count++ < answer_entries_max) {
        entries.add(child_of(call.format(), item));
      }
    };
    const auto shared = co_await media::unless_missing(call.library().show(link.item));
    if (is_playlist(shared)) {
      co_await read_list(call, {shared.id}, add);
    } else if (!shared.id.is_zero()) {
      add(shared);
    }
    shares.add(call.element()
                   .text("id", to_text(link.id))
                   .text("url", share_url(request, links, link))
                   .text("description", link.name)
                   .text("username", call.caller().user)
                   .time("created", link.created_at_ms)
                   .optional_time("expires", link.expires_at_ms)
                   .optional_time("lastVisited", link.used_at_ms)
                   .number("visitCount", link.used_at_ms == 0 ? 0 : 1)
                   .list(std::move(entries)));
  }
  co_return call.ok("shares", std::move(shares));
}

/// What an app says about a share. What it leaves out stays as it is.
struct ShareTerms {
  std::string description;
  std::optional<std::int64_t> expires_at_ms = {};  ///< Zero: never.

  /// The command that gives `link` these terms.
  [[nodiscard]] home::AmendLink applied_to(const home::Grant& link) const {
    return {
        .link = link.id,
        .name = description,
        .lifetime_s = lifetime_s(link.created_at_ms, expires_at_ms.value_or(link.expires_at_ms))};
  }

  [[nodiscard]] static std::uint32_t lifetime_s(std::int64_t from_ms, std::int64_t until_ms) {
    const auto seconds = std::clamp<std::int64_t>(until_ms / 1000 - from_ms / 1000, 1, UINT32_MAX);
    return until_ms == 0 ? 0 : static_cast<std::uint32_t>(seconds);
  }
};

ShareTerms read_share_terms(Parameters& parameters) {
  ShareTerms terms{visible_name(parameters.text("description"))};
  if (const auto named =
          terms.description.empty() ? Result<void>() : check_new_name(terms.description);
      !named) {
    parameters.reject(FailureCode::generic, "The description is a name: " + named.error().detail);
  }
  if (parameters.has("expires")) {
    const bool is_never = parameters.text("expires") == "-1";
    const auto at_ms = static_cast<std::int64_t>(is_never ? 0 : parameters.large_number("expires"));
    if (at_ms != 0 && at_ms <= unix_now_ms()) {
      parameters.reject(FailureCode::generic,
                        "The share would have expired already: give a time to come in "
                        "milliseconds since 1970, or 0 for none.");
    }
    terms.expires_at_ms = at_ms;
  }
  return terms;
}

Result<void> check_owner(Call& call) {
  if (!call.caller().may_share) {
    return call.refuse(FailureCode::not_authorized, "Only the owner of a home can share.");
  }
  return {};
}

/// A link leads to one item, so several become a playlist.
Task<Answer> create_share(Call& call) {
  co_await check_owner(call);
  call.parameters().require("id");
  const auto items = call.parameters().ids("id");
  const auto terms = read_share_terms(call.parameters());
  co_await call.check_parameters();
  ItemId made;
  if (items.size() != 1) {
    const auto name = terms.description.empty() ? "Shared songs" : terms.description;
    const auto page = co_await call.library().record({home::CreatePlaylist{name, items}});
    made = page.items.empty() ? ItemId{} : page.items.front().id;
  }
  // The link is never without its end, even if the second question is lost.
  const home::CreateLink creation{
      .item = items.size() == 1 ? items.front() : made,
      .lifetime_s = ShareTerms::lifetime_s(unix_now_ms(), terms.expires_at_ms.value_or(0))};
  auto links = co_await manage_links(call, creation, made);
  if (const auto& link = links.grants.front();
      !terms.description.empty() || link.expires_at_ms != 0) {
    links = co_await manage_links(call, terms.applied_to(link));
  }
  co_return co_await describe_shares(call, links);
}

Task<Answer> update_share(Call& call) {
  co_await check_owner(call);
  const auto id = call.parameters().id("id");
  const auto terms = read_share_terms(call.parameters());
  co_await call.check_parameters();
  const auto links = co_await manage_links(call, home::ListGrants{home::GrantKind::link});
  const auto link = std::ranges::find(links.grants, id, &home::Grant::id);
  if (link == links.grants.end()) {
    co_return unknown_share(call);
  }
  co_await manage_links(call, terms.applied_to(*link));
  co_return call.ok();
}

Task<Answer> delete_share(Call& call) {
  co_await check_owner(call);
  const auto id = call.parameters().id("id");
  co_await call.check_parameters();
  co_await manage_links(call, home::RevokeGrant{home::GrantKind::link, id});
  co_return call.ok();
}

Task<Answer> get_shares(Call& call) {
  home::AccessShown links;
  if (call.caller().may_share) {
    links = co_await manage_links(call, home::ListGrants{home::GrantKind::link});
  }
  co_return co_await describe_shares(call, links);
}

}  // namespace

void add_share_methods(Methods& methods) {
  methods["getShares"] = get_shares;
  methods["createShare"] = create_share;
  methods["updateShare"] = update_share;
  methods["deleteShare"] = delete_share;
}

}  // namespace hearth::subsonic
