#include "nodes/home/auth/credential_check.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_rules.hpp"
#include "messages/base/address_range.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/home/media/library.hpp"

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

Task<Verified> CredentialCheck::ask(std::optional<home::AccessCommand> command,
                                    const http::Request& request) {
  const auto source = source_of_peer(request.peer);
  std::optional<home::AccessQuestion> question;
  if (command) {
    if (auto* asking = std::get_if<home::RequestApproval>(&*command)) {
      asking->source = source;
    }
    question = home::AccessQuestion{std::move(*command), request.is_lan};
  }
  return Task<Verified>::of_reply([&](media::Reply<Verified> reply) {
    verify(std::move(question), source).then(std::move(reply));
  });
}

Task<Verified> CredentialCheck::verify(std::optional<home::AccessQuestion> question,
                                       std::string source) {
  const bool is_known = question && (known_.contains(credential_key(*question)) ||
                                     known_.contains(holder_key(*question, source)));
  const auto delay = is_known ? Millis{0} : pacer_.delay_for(source, http::EventLoop::now());
  if (!delay) {
    co_return Error{ErrorCode::overloaded, "too many attempts from this address wait: try again"};
  }
  if (*delay != Millis{0}) {
    co_await Task<>::after(loop_, *delay);
  }
  std::vector<NodeId> homes;
  if (question) {
    homes = co_await find_homes(*question);
  }
  for (; !homes.empty(); homes.pop_back()) {
    auto shown = co_await media::Library(source_, homes.back()).manage(*question).result();
    if (shown) {
      if (const auto proof = credential_in(*question); proof.is_reusable) {
        remember(proof.is_salted ? holder_key(*question, source) : credential_key(*question));
      }
      co_return Verified{homes.back(), std::move(shown.value())};
    }
    if (homes.size() == 1 &&
        (shown.error().code != ErrorCode::login_needed || home::is_revocation(shown.error()))) {
      co_return shown.error();
    }
  }
  // A revoked credential is no guess.
  const bool was_valid = question && known_.contains(credential_key(*question));
  if (!was_valid && pacer_.was_wrong(source, http::EventLoop::now())) {
    co_return Error{ErrorCode::too_many_attempts,
                    "this credential is wrong, like too many others from this address"};
  }
  co_return Error{ErrorCode::login_needed, ""};
}

Task<std::vector<NodeId>> CredentialCheck::find_homes(const home::AccessQuestion& question) {
  if (!home_) {
    const auto view = co_await media::homes_of(source_);
    if (!is_home_ || view.homes.empty()) {
      co_return issuers(view, credential_in(question).public_part);
    }
    home_ = view.homes.front().home;
  }
  co_return std::vector<NodeId>(1, *home_);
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
