#include "actors/access/grant_log.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/viewers.hpp"
#include "messages/base/invariant.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::string_view revoked_login_prefix = "revoked/";

std::string revoked_login_key(const GrantId& login) {
  return std::string(revoked_login_prefix) + to_text(login);
}

}  // namespace

Result<void> GrantLog::recover(const storage::LogReader& log) {
  const auto take = [this](storage::Sequence number, BytesView bytes) -> Result<void> {
    HEARTH_TRY_VALUE(change, decode<AccessChanged>(bytes));
    apply(change);
    sequence_ = number;
    return {};
  };
  HEARTH_TRY_VALUE(stored, log.snapshot(stream_));
  if (stored) {
    HEARTH_TRY(take(stored->sequence, stored->state));
    snapshot_at_ = sequence_;
  }
  const auto take_row = [this](std::string_view key, BytesView value) -> Result<void> {
    const auto login = GrantId::parse(key.substr(revoked_login_prefix.size()));
    if (login && value.size() == sizeof(storage::Sequence)) {
      revoked_[*login] = get_le<storage::Sequence>(value.data());
    }
    return {};
  };
  const auto read = log.rows(stream_, revoked_login_prefix, take_row);
  return read ? log.replay(stream_, sequence_, take) : read;
}

storage::Append GrantLog::revoke(const std::vector<GrantId>& ids) {
  auto logins = ids;
  std::erase_if(logins, [this](const GrantId& id) {
    const auto* grant = find(id);
    return grant == nullptr || grant->kind != GrantKind::login;
  });
  auto append = record({{}, ids});
  while (!revoked_.empty() && revoked_.size() + logins.size() > revoked_max) {
    const auto oldest =
        std::ranges::min_element(revoked_, {}, [](const auto& each) { return each.second; });
    append.rows.push_back({revoked_login_key(oldest->first), std::nullopt});
    revoked_.erase(oldest);
  }
  Bytes number(sizeof(sequence_));
  put_le(number.data(), sequence_);
  for (const auto& login : logins) {
    revoked_[login] = sequence_;
    append.rows.push_back({revoked_login_key(login), number});
  }
  HEARTH_SLOW_INVARIANT(std::ranges::none_of(
      grants_, [this](const auto& each) { return revoked_.contains(each.first); }));
  return append;
}

storage::Append GrantLog::record(const AccessChanged& change) {
  apply(change);
  storage::Append append{stream_, 0, {encode(change)}, {}, {}, 0};
  if (++sequence_ - snapshot_at_ >= snapshot_after) {
    AccessChanged state;
    for (const auto& [id, grant] : grants_) {
      state.put.push_back(grant);
    }
    append.snapshot = encode(state);
    append.trim_below = std::exchange(snapshot_at_, sequence_) + 1;
  }
  return append;
}

storage::Append GrantLog::end_credentials() {
  AccessChanged change;
  for (const auto& [id, grant] : grants_) {
    if (grant.kind != GrantKind::person) {
      change.removed.push_back(id);
    }
  }
  return record(change);
}

std::size_t GrantLog::credential_count() const {
  return static_cast<std::size_t>(std::ranges::count_if(grants_, [](const auto& each) {
    return each.second.kind != GrantKind::person && each.second.kind != GrantKind::invitation &&
           !is_viewer(each.second);
  }));
}

void GrantLog::apply(const AccessChanged& change) {
  for (const auto& id : change.removed) {
    if (const auto* tv = find(id); tv != nullptr && tv->kind == GrantKind::screen) {
      std::erase_if(grants_, [&id](const auto& each) { return viewed_tv(each.second) == id; });
    }
    grants_.erase(id);
  }
  for (const auto& grant : change.put) {
    grants_.insert_or_assign(grant.id, grant);
  }
  HEARTH_SLOW_INVARIANT(std::ranges::all_of(grants_, [this](const auto& each) {
    return !is_viewer(each.second) || grants_.contains(viewed_tv(each.second));
  }));
}

const Grant* GrantLog::find(const GrantId& id) const {
  const auto found = grants_.find(id);
  return found == grants_.end() ? nullptr : &found->second;
}

const Grant* GrantLog::find_user(std::string_view user) const {
  auto padded = std::string(user);
  padded.resize(2 * GrantId::size, '0');
  const auto first = GrantId::parse(padded);
  for (auto at = first ? grants_.lower_bound(*first) : grants_.end();
       at != grants_.end() && user_of(at->first) == user; ++at) {
    if (at->second.kind == GrantKind::app_password) {
      return &at->second;
    }
  }
  return nullptr;
}

std::vector<Grant> GrantLog::of(const AccountId& account, GrantKind kind) const {
  std::vector<Grant> found;
  for (const auto& [id, grant] : grants_) {
    if (grant.account == account && grant.kind == kind && !is_viewer(grant)) {
      found.push_back(grant);
    }
  }
  std::stable_sort(found.begin(), found.end(), [](const Grant& left, const Grant& right) {
    return left.created_at_ms < right.created_at_ms;
  });
  return found;
}

}  // namespace hearth::home
