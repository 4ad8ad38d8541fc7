// AccountGroup: the pages of its accounts. Who may look at one, and who may change it.

#include "actors/directory/account_group.hpp"
#include "actors/directory/account_sessions.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/names.hpp"
#include "messages/base/probe.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"

#include <range/v3/algorithm/find.hpp>

#include <chrono>
#include <utility>

namespace hearth::directory {

namespace {

/// A look prolongs a session; this often it is written down.
constexpr std::chrono::minutes looks_noted_every{1};

Error not_logged_in() {
  return {ErrorCode::login_needed, "nobody is logged in here, or no longer"};
}

bool is_same(const KeptPassword& left, const KeptPassword& right) {
  return left.salt == right.salt && seal::equal_in_constant_time(left.key.view(), right.key.view());
}

Result<void> check_values(const ChangeAccount& change) {
  const auto& name = change.display_name;
  const auto named = name && !name->empty() ? check_new_name(*name) : Result<void>();
  return named && change.password ? seal::check_password(*change.password) : named;
}

void set_profile(const ChangeAccount& change, AccountPage& page) {
  page.profile.display_name = change.display_name.value_or(page.profile.display_name);
  page.profile.avatar = change.avatar.value_or(page.profile.avatar);
}

/// Whoever knew the old one is out.
void set_password(const KeptPassword& password, AccountPage& page) {
  page.password = password;
  for (auto& session : page.sessions) {
    session.ended = session.ended || session.by_password;
  }
}

}  // namespace

// ---- sessions ----

Result<Envelope> AccountGroup::log_in(const Request& request, const LogIn& command, Instant now,
                                      Appends& appends) {
  if (!command.name.empty()) {
    return log_in_by_password(request, command, now, appends);
  }
  auto page = managed_page(request);
  return page ? open(request, command, std::move(page.value()), appends)
              : Result<Envelope>(page.error());
}

/// By the same steps, and for the same work, whether the account has another password, none, or is
/// not there at all.
Result<Envelope> AccountGroup::log_in_by_password(const Request& request, const LogIn& command,
                                                  Instant now, Appends& appends) {
  auto page = named_page(request);
  if (!page) {
    return page.error();
  }
  // What strangers guess keeps nobody out who has been in: of each of those is counted apart.
  const auto& client = request.asker.node;
  const auto& sessions = page.value().sessions;
  const bool has_been_in =
      ranges::find(sessions, client, &AccountSession::client) != sessions.end();
  const PasswordGuesser who{request.order.account, has_been_in ? client : NodeId{}};
  if (!wrong_passwords_.may_guess(who, now)) {
    HEARTH_PROBE(true, "directory: a password is guessed too often");
    return Error{ErrorCode::too_many_attempts, "too many wrong passwords: try again later"};
  }
  const auto& kept = page.value().password;
  // One that was set anew while its key was worked on has another salt.
  const bool is_outdated =
      derived_ != nullptr && *derived_ && kept && derived_->value().salt != kept->salt;
  if (derived_ == nullptr || is_outdated) {
    return derive(command.password, kept ? kept->salt : seal::random_id<seal::PasswordSalt>());
  }
  if (!*derived_) {
    return derived_->error();
  }
  if (!kept || !is_same(*kept, derived_->value())) {
    wrong_passwords_.was_wrong(who, now);
    return Error{ErrorCode::login_failed, "no account has this name and password"};
  }
  return open(request, command, std::move(page.value()), appends);
}

Result<Envelope> AccountGroup::open(const Request& request, const LogIn& command, AccountPage page,
                                    Appends& appends) {
  const bool by_password = !command.name.empty();
  const auto opened = open_session(
      page, {command.session, request.asker.node, by_password, false, 0, 0, 0}, clock_.now());
  if (!opened) {
    return opened.error();
  }
  pages_.write(page, appends);
  return pack(answer_header(request.header),
              LoggedIn{page.account, life_of_session(by_password).count()});
}

Result<Accepted> AccountGroup::log_out(const Request& request, const LogOut& command,
                                       Appends& appends) {
  auto page = named_page(request);
  if (!page) {
    return page.error();
  }
  auto* session =
      find_open_session(page.value(), command.session, request.asker.node, clock_.now());
  if (session == nullptr) {
    return not_logged_in();
  }
  session->ended = true;
  pages_.write(page.value(), appends);
  return Accepted{};
}

// ---- the page ----

Result<AccountShown> AccountGroup::show_account(const Request& request, const ShowAccount& question,
                                                Appends& appends) {
  const bool is_own = question.account.is_zero();
  const auto allowed = is_own ? Result<void>() : look(request, question.session, appends);
  if (!allowed) {
    return allowed.error();
  }
  const auto held = is_own ? account_of(request) : account_named(request);
  if (!held) {
    return held.error();
  }
  const auto& state = held.value()->account.state();
  const auto page = pages_.find(state.account);
  if (!page) {
    return page.error();
  }
  const auto& [id, profile, password, sessions] = page.value();
  // Who looks with the password is not told who else does.
  return AccountShown{state.account,        state.name,
                      state.length,         profile,
                      password.has_value(), is_own ? sessions : std::vector<AccountSession>{}};
}

/// With the password alone: a manager opens sessions to change the account, which outlive its being
/// one. Errors also: `login_needed`.
Result<void> AccountGroup::look(const Request& request, const SessionId& id, Appends& appends) {
  auto page = named_page(request);
  if (!page) {
    return page.error();
  }
  const auto now = clock_.now();
  auto* session = find_open_session(page.value(), id, request.asker.node, now);
  if (session == nullptr || !session->by_password) {
    return not_logged_in();
  }
  if (now - WallTime(Millis(session->used_ms)) >= looks_noted_every) {
    session->used_ms = now_ms();
    pages_.write(page.value(), appends);
  }
  return {};
}

Result<Envelope> AccountGroup::change_account(const Request& request, const ChangeAccount& command,
                                              Appends& appends) {
  auto page = managed_page(request);
  const auto checked = page ? check_values(command) : Result<void>(page.error());
  if (!checked) {
    return checked.error();
  }
  const auto& [id, counter] = request.header.request;
  const auto now = clock_.now();
  auto* session = find_open_session(page.value(), id, request.asker.node, now);
  if (session == nullptr) {
    return Error{ErrorCode::session_ended, "the session of this command is not open"};
  }
  const auto repeated = was_done(*session, counter);
  if (!repeated) {
    return repeated.error();
  }
  const auto accepted = pack(answer_header(request.header), Accepted{});
  if (repeated.value()) {
    HEARTH_PROBE(true, "directory: an unsigned command comes again");
    return accepted;
  }
  if (command.password) {
    if (derived_ == nullptr) {
      return derive(*command.password, seal::random_id<seal::PasswordSalt>());
    }
    if (!*derived_) {
      return derived_->error();
    }
    set_password(derived_->value(), page.value());
  }
  set_profile(command, page.value());
  note_done(*session, counter, now);
  pages_.write(page.value(), appends);
  return accepted;
}

/// Of the account that the asker manages.
Result<AccountPage> AccountGroup::managed_page(const Request& request) {
  const auto held = account_of(request);
  if (!held) {
    return held.error();
  }
  const auto& account = held.value()->account;
  const auto allowed = account.require_manager(request.asker.node);
  return allowed ? pages_.find(account.state().account) : Result<AccountPage>(allowed.error());
}

/// Of the account that the request is about; of one that is none, or closed, an empty one.
Result<AccountPage> AccountGroup::named_page(const Request& request) {
  const auto& id = request.order.account;
  if (bucket_of(id.view()) != request.order.bucket) {
    return Error{ErrorCode::message_malformed, "the account is of another bucket"};
  }
  const auto open = is_open(id);
  if (!open) {
    return open.error();
  }
  return open.value() ? pages_.find(id) : AccountPage{id, {}, {}, {}};
}

// ---- passwords ----

/// The request that is decided now waits for the key, and is decided anew then.
Result<Envelope> AccountGroup::derive(const std::string& password, const seal::PasswordSalt& salt) {
  wanted_ = DerivePassword{++token_last_, password, salt};
  return Envelope{};
}

Effects<DerivePassword> AccountGroup::step(const PasswordDerived& input, Instant now) {
  const auto waiting = deriving_.extract(input.id);
  if (!waiting) {
    return {};
  }
  derived_ = &input.password;
  auto effects = step(waiting.mapped(), now);
  derived_ = nullptr;
  return effects;
}

/// Another directory decides: nothing has happened yet.
void AccountGroup::give_back_waiting(Effects<Command>& effects) {
  for (const auto& [id, request] : std::exchange(deriving_, {})) {
    effects.replies.push_back(
        {*request.reply_to, Error{ErrorCode::not_leader, "the lead has changed: ask again"}});
  }
}

}  // namespace hearth::directory
