#include "actors/home/revocation_ledger.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/home/id_salt.hpp"
#include "actors/library/library_machine.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/personal_changed.hpp"
#include "messages/seal/random.hpp"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

constexpr const char* grant_subject = "grant/";
constexpr const char* erased_subject = "erased/";
constexpr const char* cleared_subject = "cleared/";
constexpr const char* removed_subject = "removed/";  ///< An account, then an entry of its history.
constexpr const char* applied_prefix = "taken/";

storage::StreamId stream_for_subject(std::string_view subject) {
  if (subject == devices_subject) {
    return HomeMachine::trust_stream;
  }
  return subject.starts_with(grant_subject) ? AccessMachine::stream : PersonalLog::stream;
}

storage::Append applied_row(const std::string& subject, std::optional<Bytes> value) {
  return {
      stream_for_subject(subject), 0, {}, {{applied_prefix + subject, std::move(value)}}, {}, 0};
}

storage::Append mark_applied(const std::string& subject, const Revocation& revocation) {
  Bytes time(sizeof revocation.at_ms);
  put_le(time.data(), static_cast<std::uint64_t>(revocation.at_ms));
  return applied_row(subject, std::move(time));
}

/// The id that follows `prefix` in `subject`. Nothing if the subject begins otherwise.
template <class Id>
std::optional<Id> id_in_subject(std::string_view subject, std::string_view prefix) {
  return subject.starts_with(prefix) ? Id::parse(subject.substr(prefix.size(), 2 * Id::size))
                                     : std::nullopt;
}

void add_grant_news(const AccessChanged& change, Revocations& news) {
  for (const auto& id : change.removed) {
    news[grant_subject + to_text(id)] = {};
  }
  for (const auto& grant : change.put) {
    const Grant limits{.id = grant.id,
                       .kind = grant.kind,
                       .expires_at_ms = grant.expires_at_ms,
                       .folders = grant.folders};
    news[grant_subject + to_text(grant.id)].grant = encode(AccessChanged{{limits}, {}});
  }
}

/// What `question` of `account` has taken away by writing `appends`.
Revocations taken_away_by(const LibraryQuestion& question, const AccountId& account,
                          std::span<const storage::Append> appends) {
  Revocations news;
  const auto each_record = [&appends](storage::StreamId stream, const auto& visit) {
    for (const auto& append : appends) {
      if (append.stream == stream) {
        std::ranges::for_each(append.records, visit);
      }
    }
  };
  const auto* access = std::get_if<AccessQuestion>(&question);
  const auto* personal = std::get_if<PersonalChange>(&question);
  if (access != nullptr && access->is<ErasePerson>()) {
    news[erased_subject + to_text(account_of_person(access->as<ErasePerson>()->name))] = {};
  } else if (access != nullptr && access->is<RevokeGrant, RemoveViewer, SetPerson, AmendLink>()) {
    each_record(AccessMachine::stream, [&](const Bytes& record) {
      add_grant_news(decode<AccessChanged>(record).value(), news);
    });
  } else if (personal != nullptr && personal->is<ForgetHistory>()) {
    each_record(PersonalLog::stream, [&](const Bytes& record) {
      const auto event = decode_record(record).value();
      if (event.id == personal->id && !event.stamps.empty()) {
        news[cleared_subject + to_text(account)] = {};
        return;
      }
      for (const auto& entry : event.forgotten) {
        news[removed_subject + to_text(account) + to_text(entry)] = {};
      }
    });
  }
  return news;
}

void repeat_personal(std::string_view subject, const Revocation& revocation,
                     LibraryMachine& library, HomeEffects& effects) {
  const auto forget = [&](const AccountId& account, ForgetHistory command) {
    const LibraryCaller caller{{}, account, WallTime(Millis(revocation.at_ms))};
    const PersonalChange change{std::move(command), seal::random_id<ChangeId>()};
    library.forget_history(change, caller, effects);
  };
  if (const auto erased = id_in_subject<AccountId>(subject, erased_subject)) {
    effects.commands.emplace_back(PersonalNotice{PersonalNotice::Kind::erased, *erased});
    library.erase_personal(*erased, effects);
  } else if (const auto cleared = id_in_subject<AccountId>(subject, cleared_subject)) {
    forget(*cleared, {.is_all = true});
  } else if (const auto owner = id_in_subject<AccountId>(subject, removed_subject)) {
    const auto entry = id_in_subject<ChangeId>(subject, removed_subject + to_text(*owner));
    forget(*owner, {.changes = {entry.value_or(ChangeId{})}});
  }
}

}  // namespace

Result<void> RevocationLedger::recover(const storage::LogReader& log) {
  for (const auto& [subject, revocation] : port_.known) {
    HEARTH_TRY_VALUE(row, log.row(stream_for_subject(subject), applied_prefix + subject));
    if (!row || row->size() != sizeof revocation.at_ms ||
        std::cmp_less(get_le<std::uint64_t>(row->data()), revocation.at_ms)) {
      due_.emplace(subject, revocation);
    }
  }
  return {};
}

void RevocationLedger::repeat_in(GrantLog& grants, Appends& appends) const {
  for (const auto& [subject, revocation] : due_) {
    const auto id = id_in_subject<GrantId>(subject, grant_subject);
    const auto* held = id ? grants.find(*id) : nullptr;
    if (held == nullptr) {
      continue;
    }
    if (revocation.grant.empty()) {
      appends.push_back(grants.revoke({*id}));
      continue;
    }
    const auto change = decode<AccessChanged>(revocation.grant);
    if (!change || change.value().put.empty()) {
      continue;
    }
    auto limited = *held;
    limited.folders = change.value().put.front().folders;
    limited.expires_at_ms = change.value().put.front().expires_at_ms;
    appends.push_back(grants.record({{std::move(limited)}, {}}));
  }
}

void RevocationLedger::repeat(GrantLog& grants, LibraryMachine& library,
                              HomeEffects& effects) const {
  repeat_in(grants, effects.appends);
  // A limit may name a folder that this catalogue has not met, and no other must get its id.
  const auto names_unknown_folder = [&](const Grant& person) {
    return due_.contains(grant_subject + to_text(person.id)) && !library.lost_by(person).empty();
  };
  if (std::ranges::any_of(grants.of({}, GrantKind::person), names_unknown_folder)) {
    const auto salt = seal::random_id<ItemId>();
    library.set_id_salt(to_text(salt));
    effects.appends.push_back(store_id_salt(salt));
  }
  for (const auto& [subject, revocation] : due_) {
    repeat_personal(subject, revocation, library, effects);
    effects.appends.push_back(mark_applied(subject, revocation));
  }
}

Result<void> RevocationLedger::note(const LibraryQuestion& question, const AccountId& account,
                                    std::size_t first, WallTime now, Appends& appends) {
  return keep(taken_away_by(question, account, std::span(appends).subspan(first)), now, appends);
}

void RevocationLedger::note_devices(WallTime now, Appends& appends) {
  static_cast<void>(keep({std::pair(devices_subject, Revocation{})}, now, appends));
}

Result<void> RevocationLedger::keep(Revocations news, WallTime now, Appends& appends) {
  if (news.empty() || !port_.keep) {
    return {};
  }
  if (port_.known.size() > subjects_max) {
    forget_oldest(appends);
  }
  for (auto& [subject, revocation] : news) {
    auto& known = port_.known[subject];
    known.at_ms = std::max<std::int64_t>(known.at_ms + 1, now.time_since_epoch().count());
    known.grant = std::move(revocation.grant);
    appends.push_back(mark_applied(subject, known));
  }
  return port_.keep(port_.known);
}

void RevocationLedger::forget_oldest(Appends& appends) {
  std::vector<std::pair<std::int64_t, std::string>> ended;
  for (const auto& [subject, revocation] : port_.known) {
    if (subject.starts_with(removed_subject) ||
        (subject.starts_with(grant_subject) && revocation.grant.empty())) {
      ended.emplace_back(revocation.at_ms, subject);
    }
  }
  std::ranges::sort(ended);
  ended.resize(ended.size() / 2);
  for (const auto& [at_ms, subject] : ended) {
    port_.known.erase(subject);
    appends.push_back(applied_row(subject, std::nullopt));
  }
}

}  // namespace hearth::home
