#pragma once

#include "actors/client/account_wishes.hpp"
#include "messages/base/result.hpp"

#include <functional>

namespace hearth::cli::account {

/// Asks the directories as one device, and blocks until there is a final answer.
using AskAccount = std::function<Result<client::AccountReply>(const client::AccountRequest&)>;

}  // namespace hearth::cli::account
