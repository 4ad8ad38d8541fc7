// Shares. Each is one of the owner's links, which the web app and `hearth link` also manage.

#include "actors/access/credentials.hpp"
#include "messages/base/names.hpp"
#include "messages/home/library_question.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace hearth::subsonic {

namespace {

using OnLinks = std::function<void(const home::AccessShown&)>;

Failure unknown_share() {
  return {FailureCode::not_found, "No share has this id: it has expired or was deleted."};
}

/// `made` is a playlist that was made only for this link, and is deleted if that is refused.
void manage_links(const CallPtr& call, const home::AccessCommand& command, OnLinks done,
                  const ItemId& made = {}) {
  home::AccessQuestion question{command, call->exchange()->request().is_lan};
  const auto reply = [call, is_list = question.is<home::ListGrants>(),
                      shown = std::move(done)](const Result<home::AccessShown>& links) {
    const auto code = links ? ErrorCode::none : links.error().code;
    if (code == ErrorCode::not_found) {
      call->fail(unknown_share());
    } else if (code == ErrorCode::limit_reached) {
      call->fail(Failure{FailureCode::generic, "The home has too many links: delete one first."});
    } else if (code == ErrorCode::value_invalid) {
      call->fail(Failure{FailureCode::generic,
                         "A share leads to songs, a film, an album, a folder or a playlist."});
    } else if (!links) {
      call->fail(links.error());
    } else if (!is_list && links.value().grants.empty()) {
      call->fail(Error{ErrorCode::message_malformed, ""});
    } else {
      shown(links.value());
    }
  };
  const auto undo_and_reply = [call, made, reply](const Result<home::AccessShown>& links) {
    if (links || made.is_zero() || kind_of(links.error().code) != ErrorKind::refused) {
      reply(links);
      return;
    }
    call->caller().source->record(call->caller().home, {home::DeletePlaylist{made}},
                                  [reply, links](const auto& /*deleted*/) { reply(links); });
  };
  call->caller().source->manage(call->caller().home, std::move(question), undo_and_reply);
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

/// ShareAnswer lists links with what they lead to, one after the other.
class ShareAnswer : public std::enable_shared_from_this<ShareAnswer> {
 public:
  ShareAnswer(CallPtr call, home::AccessShown links)
      : call_(std::move(call)), links_(std::move(links)) {
    if (call_->exchange()->request().is_secure) {
      std::erase_if(links_.grants, [](const home::Grant& link) { return link.is_lan_only; });
    }
  }

  void send() {
    if (shares_.size() == links_.grants.size()) {
      call_->succeed("shares", call_->element().list(shares_));
      return;
    }
    const auto describe = [self = shared_from_this()](const home::ItemsPage& page) {
      if (!page.items.empty() && is_playlist(page.items.front())) {
        read_list(
            self->call_, {page.items.front().id}, {Span{}},
            [self](const home::Item& item) { self->add_entry(item); },
            [self] { self->add_share(); });
        return;
      }
      for (const auto& item : page.items) {
        self->add_entry(item);
      }
      self->add_share();
    };
    call_->ask(home::ShowItem{links_.grants[shares_.size()].item}, describe,
               Call::IfMissing::empty_page);
  }

 private:
  void add_entry(const home::Item& item) {
    if (item.kind != home::ItemKind::image && entry_count_++ < answer_entries_max) {
      entries_.add(child_of(call_->format(), item));
    }
  }

  void add_share() {
    const auto& link = links_.grants[shares_.size()];
    shares_.add(call_->element()
                    .text("id", to_text(link.id))
                    .text("url", share_url(call_->exchange()->request(), links_, link))
                    .text("description", link.name)
                    .text("username", call_->caller().user)
                    .time("created", link.created_at_ms)
                    .optional_time("expires", link.expires_at_ms)
                    .optional_time("lastVisited", link.used_at_ms)
                    .number("visitCount", link.used_at_ms == 0 ? 0 : 1)
                    .list(std::exchange(entries_, call_->list("entry"))));
    send();
  }

  CallPtr call_;
  home::AccessShown links_;
  ElementList shares_ = call_->list("share");
  ElementList entries_ = call_->list("entry");
  std::size_t entry_count_ = 0;  ///< Of all shares.
};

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

void share_item(const CallPtr& call, const ItemId& item, const ShareTerms& terms,
                const ItemId& made = {}) {
  const OnLinks send = [call](const home::AccessShown& links) {
    std::make_shared<ShareAnswer>(call, links)->send();
  };
  // The link is never without its end, even if the second question is lost.
  const home::CreateLink creation{
      .item = item,
      .lifetime_s = ShareTerms::lifetime_s(unix_now_ms(), terms.expires_at_ms.value_or(0))};
  const auto amend = [call, terms, send](const home::AccessShown& created) {
    const auto& link = created.grants.front();
    if (terms.description.empty() && link.expires_at_ms == 0) {
      send(created);
    } else {
      manage_links(call, terms.applied_to(link), send);
    }
  };
  manage_links(call, creation, amend, made);
}

/// A link leads to one item, so several become a playlist.
void create_share(const CallPtr& call) {
  call->parameters().require("id");
  const auto items = call->parameters().ids("id");
  const auto terms = read_share_terms(call->parameters());
  if (!call->check_parameters()) {
    return;
  }
  if (items.size() == 1) {
    share_item(call, items.front(), terms);
    return;
  }
  const auto name = terms.description.empty() ? "Shared songs" : terms.description;
  call->ask(home::PersonalChange{home::CreatePlaylist{name, items}},
            [call, terms](const home::ItemsPage& page) {
              const auto made = page.items.empty() ? ItemId{} : page.items.front().id;
              share_item(call, made, terms, made);
            });
}

void update_share(const CallPtr& call) {
  const auto id = call->parameters().id("id");
  const auto terms = read_share_terms(call->parameters());
  if (!call->check_parameters()) {
    return;
  }
  manage_links(call, home::ListGrants{home::GrantKind::link},
               [call, id, terms](const home::AccessShown& links) {
                 if (const auto link = std::ranges::find(links.grants, id, &home::Grant::id);
                     link != links.grants.end()) {
                   manage_links(call, terms.applied_to(*link),
                                [call](auto& /*links*/) { call->succeed(); });
                 } else {
                   call->fail(unknown_share());
                 }
               });
}

void delete_share(const CallPtr& call) {
  const auto id = call->parameters().id("id");
  if (call->check_parameters()) {
    manage_links(call, home::RevokeGrant{home::GrantKind::link, id},
                 [call](auto& /*links*/) { call->succeed(); });
  }
}

void get_shares(const CallPtr& call) {
  const auto send = [call](const home::AccessShown& links) {
    std::make_shared<ShareAnswer>(call, links)->send();
  };
  if (call->caller().may_share) {
    manage_links(call, home::ListGrants{home::GrantKind::link}, send);
  } else {
    send({});
  }
}

Method only_for_the_owner(const Method& method) {
  return [method](const CallPtr& call) {
    if (call->caller().may_share) {
      method(call);
    } else {
      call->fail(Failure{FailureCode::not_authorized, "Only the owner of a home can share."});
    }
  };
}

}  // namespace

void add_share_methods(Methods& methods) {
  methods["getShares"] = get_shares;
  methods["createShare"] = only_for_the_owner(create_share);
  methods["updateShare"] = only_for_the_owner(update_share);
  methods["deleteShare"] = only_for_the_owner(delete_share);
}

}  // namespace hearth::subsonic
