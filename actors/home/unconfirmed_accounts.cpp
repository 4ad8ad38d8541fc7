#include "actors/home/unconfirmed_accounts.hpp"

#include "actors/home/home_machine.hpp"

#include <string>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::string_view unconfirmed_prefix = "unconfirmed/";
constexpr std::string_view restored_key = "restored";

storage::Append trust_mark(std::string key, bool is_set) {
  storage::Row row{std::move(key), is_set ? std::optional(Bytes{1}) : std::nullopt};
  return {HomeMachine::trust_stream, 0, {}, {std::move(row)}, {}, 0};
}

std::string unconfirmed_key(const AccountId& account) {
  return std::string(unconfirmed_prefix) + to_text(account);
}

}  // namespace

Result<void> UnconfirmedAccounts::recover(const storage::LogReader& log) {
  HEARTH_TRY_VALUE(restored, log.row(HomeMachine::trust_stream, restored_key));
  is_restored_ = restored.has_value();
  const auto take = [this](std::string_view key, BytesView /*value*/) -> Result<void> {
    const auto account = AccountId::parse(key.substr(unconfirmed_prefix.size()));
    if (!account) {
      return Error{ErrorCode::log_corrupt, "a row of the trust stream names no account"};
    }
    accounts_.insert(*account);
    return {};
  };
  return log.rows(HomeMachine::trust_stream, unconfirmed_prefix, take);
}

void UnconfirmedAccounts::await_directory(Appends& out) {
  is_restored_ = true;
  out.push_back(await_directory_after_restore());
}

void UnconfirmedAccounts::add(const AccountId& account, Appends& out) {
  if (accounts_.insert(account).second) {
    out.push_back(trust_mark(unconfirmed_key(account), true));
  }
}

void UnconfirmedAccounts::remove(const AccountId& account, Appends& out) {
  if (accounts_.erase(account) > 0) {
    out.push_back(trust_mark(unconfirmed_key(account), false));
  }
  if (account.is_zero() && std::exchange(is_restored_, false)) {
    out.push_back(trust_mark(std::string(restored_key), false));
  }
}

storage::Append await_directory_after_restore() {
  return trust_mark(std::string(restored_key), true);
}

}  // namespace hearth::home
