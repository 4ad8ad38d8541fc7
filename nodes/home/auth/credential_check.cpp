#include "nodes/home/auth/credential_check.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_rules.hpp"
#include "messages/base/address_range.hpp"
#include "messages/seal/digest.hpp"

#include <algorithm>
#include <utility>

namespace hearth::gateway {

namespace {

constexpr std::size_t known_credentials_max = 8192;

std::string source_of_peer(const std::string& peer) {
  const auto address = AddressRange::parse(peer);
  return address ? address->source().address() : std::string();
}

/// Credential is what a stranger's question shows, as far as the pacing of guesses cares.
struct Credential {
  std::string public_part = {};  ///< It is empty for an API key.
  std::string secret = {};
  bool is_reusable = false;  ///< It still holds after it has been shown.
  bool is_salted = false;
};

Credential credential_in(const home::AccessQuestion& question) {
  const Overloaded read{
      [](const home::VerifyToken& token) {
        const bool is_app = token.kind == home::GrantKind::app_password;
        return Credential{is_app ? "" : to_text(token.grant), token.secret, true};
      },
      [](const home::VerifyPassword& password) {
        return Credential{password.user, password.secret, true, !password.salt.empty()};
      },
      // Guesses are paced unless their secret was valid before, so each id is one of its own.
      [](const home::VerifyItemId& id) {
        return Credential{"", to_text(id.encrypted), true};
      },
      [](const home::PollApproval& poll) {
        return Credential{to_text(poll.request), poll.secret, true};
      },
      [](const home::CollectApproval& collect) {
        return Credential{collect.is_for_app ? "" : to_text(collect.request), collect.secret};
      },
      [](const home::RedeemInvitation& redeem) {
        return Credential{to_text(redeem.invitation), redeem.secret};
      },
      [](const home::CheckGrant& check) { return Credential{to_text(check.grant)}; },
      [](const auto& /*other*/) { return Credential{to_text(home::GrantId{})}; }};
  return std::visit(read, question.command);
}

home::GrantId digest_of(const std::string& text) {
  return seal::digest_as<home::GrantId>(Bytes(text.begin(), text.end()));
}

home::GrantId credential_key(const home::AccessQuestion& question) {
  const auto shown = credential_in(question);
  return digest_of("credential " + shown.public_part + ' ' + shown.secret);
}

/// A Subsonic token differs with every request, so its holder is known by address and user.
home::GrantId holder_key(const home::AccessQuestion& question, const std::string& source) {
  return digest_of("holder " + credential_in(question).public_part + ' ' + source);
}

/// A friend's home sees a secret only if none of the account's own homes can have issued it.
std::vector<NodeId> issuers(const client::HomesView& view, const std::string& hint) {
  std::vector<NodeId> own;
  std::vector<NodeId> shared;
  for (const auto& each : view.homes) {
    if (home::may_be_from(each.home, hint) || (hint.empty() && each.owner.is_zero())) {
      (each.owner.is_zero() ? own : shared).push_back(each.home);
    }
  }
  return own.empty() ? shared : own;
}

}  // namespace

void CredentialCheck::ask(std::optional<home::AccessCommand> command, const http::Request& request,
                          media::Reply<Verified> reply) {
  const auto source = source_of_peer(request.peer);
  std::optional<home::AccessQuestion> question;
  if (command) {
    if (auto* asking = std::get_if<home::RequestApproval>(&*command)) {
      asking->source = source;
    }
    question = home::AccessQuestion{std::move(*command), request.is_lan};
  }
  const bool is_known = question && (known_.contains(credential_key(*question)) ||
                                     known_.contains(holder_key(*question, source)));
  const auto delay = is_known ? Millis{0} : pacer_.delay_for(source, http::EventLoop::now());
  if (!delay) {
    reply(Error{ErrorCode::overloaded, "too many attempts from this address wait: try again"});
    return;
  }
  const auto attempt =
      std::make_shared<Attempt>(Attempt{std::move(question), source, std::move(reply)});
  if (*delay == Millis{0}) {
    find_homes(attempt);
    return;
  }
  delays_[attempt.get()] = loop_.after(*delay, [this, attempt] {
    const auto running = delays_.extract(attempt.get());
    find_homes(attempt);
  });
}

void CredentialCheck::find_homes(const AttemptPtr& attempt) {
  if (!attempt->question) {
    refuse(*attempt);
    return;
  }
  if (home_) {
    attempt->homes = {*home_};
    ask_next_home(attempt);
    return;
  }
  source_.homes([this, attempt, hint = credential_in(*attempt->question).public_part](
                    const Result<client::HomesView>& view) {
    if (!view) {
      attempt->reply(view.error());
      return;
    }
    if (is_home_ && !view.value().homes.empty()) {
      home_ = view.value().homes.front().home;
    }
    attempt->homes = home_ ? std::vector{*home_} : issuers(view.value(), hint);
    ask_next_home(attempt);
  });
}

void CredentialCheck::ask_next_home(const AttemptPtr& attempt) {
  if (attempt->homes.empty() || !attempt->question) {
    refuse(*attempt);
    return;
  }
  const auto id = attempt->homes.back();
  attempt->homes.pop_back();
  const auto& question = *attempt->question;
  source_.manage(id, question, [this, attempt, id, &question](const auto& shown) {
    if (shown) {
      if (const auto proof = credential_in(question); proof.is_reusable) {
        remember(proof.is_salted ? holder_key(question, attempt->source)
                                 : credential_key(question));
      }
      attempt->reply(Verified{id, shown.value()});
    } else if ((shown.error().code == ErrorCode::login_needed &&
                !home::is_revocation(shown.error())) ||
               !attempt->homes.empty()) {
      ask_next_home(attempt);
    } else {
      attempt->reply(shown.error());
    }
  });
}

/// A revoked credential is no guess.
void CredentialCheck::refuse(const Attempt& attempt) {
  const bool was_valid = attempt.question && known_.contains(credential_key(*attempt.question));
  if (!was_valid && pacer_.was_wrong(attempt.source, http::EventLoop::now())) {
    attempt.reply(Error{ErrorCode::too_many_attempts,
                        "this credential is wrong, like too many others from this address"});
  } else {
    attempt.reply(Error{ErrorCode::login_needed, ""});
  }
}

void CredentialCheck::remember(const home::GrantId& key) {
  if (!known_.insert(key).second) {
    return;
  }
  known_order_.push_back(key);
  if (known_order_.size() > known_credentials_max) {
    known_.erase(known_order_.front());
    known_order_.pop_front();
  }
}

}  // namespace hearth::gateway
