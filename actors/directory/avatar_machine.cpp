#include "actors/directory/avatar_machine.hpp"

#include "actors/runtime/answer_header.hpp"
#include "messages/base/result.hpp"
#include "messages/directory/avatar_image.hpp"

#include <algorithm>

namespace hearth::directory {
namespace {

using Verb = AvatarStoreRequest::Verb;

constexpr Timer avatar_tick{1, Millis{1000}};

Error no_avatar() {
  return {ErrorCode::not_found, "the account has no avatar"};
}

bool shares_with(const chain::AccountChain& granter, const chain::AccountChain& grantee,
                 WallTime now) {
  return std::any_of(granter.shares().begin(), granter.shares().end(), [&](const Share& share) {
    return share.granted.grantee == grantee.state().account && chain::is_live(share.granted, now);
  });
}

Result<Envelope> avatar_answer(const Header& request, const BlobId& id,
                               const AvatarStoreAnswer& stored) {
  const bool is_put = request.kind == PutAvatar::kind;
  if (stored.error != ErrorCode::none) {
    const bool is_about_object =
        stored.error == ErrorCode::not_found || stored.error == ErrorCode::object_damaged;
    return Error{is_about_object && !is_put ? stored.error : ErrorCode::store_unavailable, {}};
  }
  if (is_put) {
    return pack(answer_header(request), AvatarStored{id});
  }
  if (!is_avatar_with_id(stored.image, id)) {
    return Error{ErrorCode::object_damaged, {}};
  }
  return pack(answer_header(request), AvatarFetched{id, stored.image});
}

}  // namespace

AvatarMachine::Effects AvatarMachine::start(Instant /*now*/) {
  Effects effects;
  effects.timers.push_back(avatar_tick);
  return effects;
}

AvatarMachine::Effects AvatarMachine::step(const Delivered& input, Instant now) {
  Effects effects;
  const auto header = header_of(input.envelope);
  if (!input.reply_to) {
    return effects;
  }
  auto request = header ? decide(input, header.value(), now) : header.error();
  if (!request) {
    // A fatal error will stop this node, so answer `stopping`: the client tries another directory.
    const bool is_fatal = kind_of(request.error().code) == ErrorKind::fatal;
    effects.replies.push_back(
        {*input.reply_to, is_fatal ? Error{ErrorCode::stopping, {}} : request.error()});
    return effects;
  }
  request.value().token = ++token_last_;
  under_way_.emplace(token_last_,
                     UnderWay{*input.reply_to, header.value(), request.value().keys.front().id});
  effects.commands.push_back(std::move(request.value()));
  return effects;
}

Result<AvatarStoreRequest> AvatarMachine::decide(const Delivered& input, const Header& header,
                                                 Instant now) {
  const bool is_store_ready = !is_store_down_ && under_way_.size() < under_way_max;
  const Error unavailable{ErrorCode::store_unavailable, "the store is down or busy"};
  if (header.kind == PutAvatar::kind) {
    if (!is_store_ready) {
      return unavailable;
    }
    HEARTH_TRY_VALUE(upload, unpack<PutAvatar>(input.envelope));
    return put(input.from, std::move(upload), now);
  }
  HEARTH_TRY_VALUE(request, unpack<FetchAvatar>(input.envelope));
  auto wanted = fetch(input.from, request, now);
  return wanted && !is_store_ready ? unavailable : std::move(wanted);
}

Result<AvatarStoreRequest> AvatarMachine::put(const NodeId& device, PutAvatar request,
                                              Instant now) {
  RecentView view(config_, known_, now);
  HEARTH_TRY_VALUE(account, view.account_of(device));
  const auto& id = account->state().account;
  HEARTH_TRY(account->require_manager(device));
  HEARTH_TRY(view.require_unsuspended(id));
  HEARTH_TRY(check_avatar(request.image));
  if (!uploads_.may_guess(id, now)) {
    return Error{ErrorCode::too_many_attempts, "too many uploads: try again in ten minutes"};
  }
  uploads_.was_wrong(id, now);
  const AvatarKey key{id, new_avatar_id(request.image)};
  return Command{0, Verb::put, {key}, std::move(request.image)};
}

Result<AvatarStoreRequest> AvatarMachine::fetch(const NodeId& device, const FetchAvatar& request,
                                                Instant now) {
  RecentView view(config_, known_, now);
  HEARTH_TRY_VALUE(own, view.account_of(device));
  AvatarKey key{own->state().account, request.id};
  if (!request.account.is_zero() && request.account != key.account) {
    HEARTH_TRY_VALUE(other, view.account(request.account));
    const auto time = clock_.now();
    const bool is_visible = other && other->require_open() &&
                            (shares_with(*own, *other, time) || shares_with(*other, *own, time)) &&
                            view.require_unsuspended(request.account);
    if (!is_visible) {
      return no_avatar();
    }
    key = {request.account, {}};
  }
  const auto id = key.id.is_zero() ? view.avatar_of(key.account) : key.id;
  if (!id || id.value().is_zero()) {
    return id ? no_avatar() : id.error();
  }
  return Command{0, Verb::get, {{key.account, id.value()}}};
}

AvatarMachine::Effects AvatarMachine::step(const AvatarStoreAnswer& input, Instant now) {
  Effects effects;
  if (input.error == ErrorCode::timed_out || input.error == ErrorCode::unreachable) {
    is_store_down_ = true;
    sweep_due_ = std::min(sweep_due_, now + page_pause);
  }
  if (const auto asked = under_way_.extract(input.token)) {
    const auto& [asker, request, id] = asked.mapped();
    effects.replies.push_back({asker, avatar_answer(request, id, input)});
  } else if (input.token == sweep_token_) {
    sweep_token_ = 0;
    if (!std::exchange(is_removing_, false)) {
      on_listed(input, now, effects);
    }
  }
  return effects;
}

AvatarMachine::Effects AvatarMachine::step(const TimerFired& /*input*/, Instant now) {
  Effects effects;
  effects.timers.push_back(avatar_tick);
  uploads_.expire(now);
  if (sweep_token_ == 0 && now >= sweep_due_) {
    sweep_token_ = ++token_last_;
    effects.commands.push_back({sweep_token_, Verb::list, {}, {}, cursor_});
  }
  return effects;
}

/// Removes the unused avatars in one page of the store's listing. If that fails, the next pass
/// through the store tries again.
void AvatarMachine::on_listed(const AvatarStoreAnswer& page, Instant now, Effects& effects) {
  sweep_due_ = now + page_pause;
  if (page.error != ErrorCode::none) {
    if (kind_of(page.error) != ErrorKind::transient) {
      cursor_.clear();  // Restart the listing, as the store may have rejected the cursor.
    }
    return;
  }
  is_store_down_ = false;
  cursor_ = page.cursor;
  if (cursor_.empty()) {
    sweep_due_ = now + sweep_pause;
  }
  Command removal{0, Verb::remove};
  for (const auto& stored : page.listed) {
    if (is_garbage(stored, now)) {
      removal.keys.push_back(stored.key);
    }
  }
  if (!removal.keys.empty()) {
    is_removing_ = true;
    removal.token = sweep_token_ = ++token_last_;
    effects.commands.push_back(std::move(removal));
  }
}

/// Avatars of unknown accounts are kept, because a cluster that awaits a restore knows no account.
bool AvatarMachine::is_garbage(const StoredAvatar& stored, Instant now) {
  RecentView view(config_, known_, now);
  const auto named = view.avatar_of(stored.key.account);
  const auto account = view.account(stored.key.account);
  if (!named || !account || !account.value()) {
    return false;
  }
  return account.value()->state().is_closed() ||
         (named.value() != stored.key.id && clock_.trusted() &&
          clock_.now() - stored.modified >= unnamed_grace);
}

}  // namespace hearth::directory
