#pragma once

#include "actors/client/account_wishes.hpp"
#include "messages/envelope/codec.hpp"

#include <utility>

namespace hearth::client {

template <class Message>
Result<AccountReply> reply_in(const Envelope& envelope) {
  HEARTH_TRY_VALUE(message, unpack<Message>(envelope));
  return AccountReply(std::move(message));
}

/// AnswerReader is a visitor that decodes a directory's `answer` as the request's reply type.
struct AnswerReader {
  const Envelope& answer;

  Result<AccountReply> operator()(const directory::OfferPairing& /*question*/) const {
    return reply_in<directory::PairingOffered>(answer);
  }
  Result<AccountReply> operator()(const directory::ShowPairing& /*question*/) const {
    return reply_in<directory::PairingShown>(answer);
  }
  Result<AccountReply> operator()(const directory::FindAccount& /*question*/) const {
    return reply_in<directory::AccountFound>(answer);
  }
  Result<AccountReply> operator()(const directory::FetchChain& /*question*/) const {
    return reply_in<directory::ChainPage>(answer);
  }
  Result<AccountReply> operator()(const directory::ListHomes& /*question*/) const {
    return reply_in<directory::HomesListed>(answer);
  }
  Result<AccountReply> operator()(const directory::AccountQuota& /*question*/) const {
    return reply_in<directory::UsageShown>(answer);
  }
  Result<AccountReply> operator()(const directory::LogIn& /*question*/) const {
    return reply_in<directory::LoggedIn>(answer);
  }
  Result<AccountReply> operator()(const directory::ShowAccount& /*question*/) const {
    return reply_in<directory::AccountShown>(answer);
  }
  Result<AccountReply> operator()(const directory::PutAvatar& /*question*/) const {
    return reply_in<directory::AvatarStored>(answer);
  }
  Result<AccountReply> operator()(const directory::FetchAvatar& /*question*/) const {
    return reply_in<directory::AvatarFetched>(answer);
  }
  template <class Command>
  Result<AccountReply> operator()(const Command& /*command*/) const {
    return reply_in<Accepted>(answer);
  }
};

}  // namespace hearth::client
