#include "actors/home/revocation_ledger.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/home/id_salt.hpp"
#include "actors/home/served_caller.hpp"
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

void add_grant_news(const AccessChanged& change, std::int64_t now_ms, Revocations& news) {
  for (const auto& id : change.removed) {
    news[grant_subject + to_text(id)] = {now_ms};
  }
  for (const auto& grant : change.put) {
    const Grant limits{.id = grant.id,
                       .kind = grant.kind,
                       .expires_at_ms = grant.expires_at_ms,
                       .folders = grant.folders};
    news[grant_subject + to_text(grant.id)] = {now_ms, encode(AccessChanged{{limits}, {}})};
  }
}

std::optional<Grant> limits_in(const Revocation& revocation) {
  const auto change = decode<AccessChanged>(revocation.limits);
  return change && !change.value().put.empty() ? std::optional(change.value().put.front())
                                               : std::nullopt;
}

/// What `question` of `account` has taken away by writing `appends`.
Revocations taken_away_by(const LibraryQuestion& question, const AccountId& account,
                          std::int64_t now_ms, std::span<const storage::Append> appends) {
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
    news[erased_subject + to_text(account_of_person(access->as<ErasePerson>()->name))] = {now_ms};
  } else if (access != nullptr && access->is<RevokeGrant, RemoveViewer, SetPerson, AmendLink>()) {
    each_record(AccessMachine::stream, [&](const Bytes& record) {
      add_grant_news(decode<AccessChanged>(record).value(), now_ms, news);
    });
  } else if (personal != nullptr && personal->is<ForgetHistory>()) {
    each_record(PersonalLog::stream, [&](const Bytes& record) {
      const auto event = decode_record(record).value();
      if (event.id == personal->id && !event.stamps.empty()) {
        // A late Clear spares what came after its stamp, and so must its repetition.
        news[cleared_subject + to_text(account)] = {event.stamps.front().at_ms};
        return;
      }
      for (const auto& entry : event.forgotten) {
        news[removed_subject + to_text(account) + to_text(entry)] = {now_ms};
      }
    });
  }
  return news;
}

bool has_changed_after(const PersonalData& data, std::int64_t at_ms) {
  const auto is_newer_mark = [at_ms](const auto& each) {
    return std::max(each.second.favourite_at_ms, each.second.played_at_ms) > at_ms;
  };
  const auto is_newer_list = [at_ms](const auto& each) {
    return std::max(each.second.created_at_ms, each.second.changed_at_ms) > at_ms;
  };
  return std::ranges::any_of(data.marks(), is_newer_mark) ||
         std::ranges::any_of(data.playlists(), is_newer_list) || data.queue().changed_at_ms > at_ms;
}

void repeat_personal(std::string_view subject, std::int64_t at_ms, LibraryMachine& library,
                     HomeEffects& effects) {
  const auto forget = [&](const AccountId& account, ForgetHistory command) {
    const PersonalChange change{std::move(command), seal::random_id<ChangeId>(), at_ms};
    library.forget_history(change, {{}, account, WallTime(Millis(at_ms))}, effects);
  };
  if (const auto erased = id_in_subject<AccountId>(subject, erased_subject)) {
    // A record may be found days later, and erasing would then take the newer data too.
    if (has_changed_after(library.personal().log().of(*erased), at_ms)) {
      forget(*erased, {.is_all = true});
      return;
    }
    effects.commands.emplace_back(PersonalNotice{PersonalNotice::Kind::erased, *erased});
    library.erase_personal(*erased, effects);
  } else if (const auto cleared = id_in_subject<AccountId>(subject, cleared_subject)) {
    forget(*cleared, {.is_all = true});
  } else if (const auto owner = id_in_subject<AccountId>(subject, removed_subject)) {
    const auto entry = id_in_subject<ChangeId>(subject, removed_subject + to_text(*owner));
    forget(*owner, {.changes = {entry.value_or(ChangeId{})}});
  }
}

/// The folders that both lists give. An empty list gives everything.
std::vector<ItemId> common_folders(const std::vector<ItemId>& held,
                                   const std::vector<ItemId>& recorded,
                                   const LibraryMachine* library) {
  if (held.empty() || recorded.empty() || library == nullptr) {
    return held.empty() ? recorded : held;
  }
  const auto is_within = [library](const ItemId& folder, const std::vector<ItemId>& others) {
    const auto scope = library->scope_of_items({folder});
    return std::ranges::contains(others, folder) ||
           (scope != LibraryScope() &&
            common_scope(scope, library->scope_of_items(others)) == scope);
  };
  auto common = held;
  std::erase_if(common, [&](const ItemId& folder) { return !is_within(folder, recorded); });
  for (const auto& folder : recorded) {
    if (is_within(folder, held) && !is_within(folder, common)) {
      common.push_back(folder);
    }
  }
  // Nothing is given by an id that no folder has. The owner is told of it as of a lost folder.
  return common.empty() ? std::vector{seal::random_id<ItemId>()} : common;
}

/// Only a person can come back. Of any other grant, the end outweighs later limits.
bool supersedes(const Revocation& one, const Revocation& other) {
  if (one.limits.empty() != other.limits.empty()) {
    const auto limits = limits_in(one.limits.empty() ? other : one);
    if (!limits || limits->kind != GrantKind::person) {
      return one.limits.empty();
    }
  }
  return one.at_ms > other.at_ms;
}

void forget_oldest(std::string_view prefix, std::size_t kept_max, Revocations& known,
                   MergedRevocations& merged) {
  std::vector<std::pair<std::int64_t, std::string_view>> ended;
  for (const auto& [subject, revocation] : known) {
    if (subject.starts_with(prefix) && revocation.limits.empty()) {
      ended.emplace_back(revocation.at_ms, subject);
    }
  }
  if (ended.size() <= kept_max) {
    return;
  }
  std::ranges::sort(ended);
  for (const auto& oldest : std::span(ended).first(ended.size() - kept_max)) {
    const std::string subject(oldest.second);
    known.erase(subject);
    if (merged.news.erase(subject) == 0) {
      merged.forgotten.push_back(subject);
    }
  }
}

}  // namespace

bool is_history_entry(std::string_view subject) {
  return subject.starts_with(removed_subject);
}

MergedRevocations merge_revocations(Revocations& known, const Revocations& other) {
  MergedRevocations merged;
  for (const auto& [subject, revocation] : other) {
    const auto [entry, is_new] = known.try_emplace(subject, revocation);
    if (is_new || supersedes(revocation, entry->second)) {
      merged.news[subject] = entry->second = revocation;
    }
  }
  // Together they stay below the 1 MiB that a backup takes of a file.
  constexpr std::size_t ended_grants_max = 8192;
  constexpr std::size_t history_entries_max = 4096;
  forget_oldest(grant_subject, ended_grants_max, known, merged);
  forget_oldest(removed_subject, history_entries_max, known, merged);
  return merged;
}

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

void RevocationLedger::repeat_in(GrantLog& grants, const LibraryMachine* library,
                                 Appends& appends) const {
  for (const auto& [subject, revocation] : due_) {
    const auto id = id_in_subject<GrantId>(subject, grant_subject);
    const auto* held = id ? grants.find(*id) : nullptr;
    if (held == nullptr) {
      continue;
    }
    if (revocation.limits.empty()) {
      appends.push_back(grants.revoke({*id}));
    } else if (const auto limits = limits_in(revocation)) {
      auto limited = *held;
      limited.folders = common_folders(held->folders, limits->folders, library);
      const auto end = limits->expires_at_ms;  // Zero: never.
      if (end != 0 && (held->expires_at_ms == 0 || end < held->expires_at_ms)) {
        limited.expires_at_ms = end;
      }
      appends.push_back(grants.record({{std::move(limited)}, {}}));
    }
  }
}

void RevocationLedger::repeat(GrantLog& grants, LibraryMachine& library, HomeEffects& effects) {
  repeat_in(grants, &library, effects.appends);
  // A limit may name a folder that this catalogue has not met, and no other must get its id.
  const auto names_unknown_folder = [&](const Grant& person) {
    return due_.contains(grant_subject + to_text(person.id)) && !library.lost_by(person).empty();
  };
  if (std::ranges::any_of(grants.of({}, GrantKind::person), names_unknown_folder)) {
    const auto salt = seal::random_id<ItemId>();
    library.set_id_salt(to_text(salt));
    effects.appends.push_back(store_id_salt(salt));
  }
  for (const auto& [subject, revocation] : std::exchange(due_, {})) {
    repeat_personal(subject, revocation.at_ms, library, effects);
    effects.appends.push_back(mark_applied(subject, revocation));
  }
}

void RevocationLedger::note(const LibraryQuestion& question, const AccountId& account,
                            std::size_t first, WallTime now, HomeEffects& effects) {
  const auto appends = std::span(effects.appends).subspan(first);
  id_for_answer_ =
      record(taken_away_by(question, account, now.time_since_epoch().count(), appends), effects);
}

void RevocationLedger::note_devices(WallTime now, HomeEffects& effects) {
  record({std::pair(devices_subject, Revocation{now.time_since_epoch().count()})}, effects);
}

void RevocationLedger::send(Answer answer, HomeEffects& effects) {
  if (const auto id = std::exchange(id_for_answer_, 0); id != 0) {
    held_.emplace(id, std::move(answer));
  } else if (auto* reply = std::get_if<Reply>(&answer)) {
    effects.replies.push_back(std::move(*reply));
  } else {
    effects.commands.emplace_back(std::get<LocalAnswer>(std::move(answer)));
  }
}

void RevocationLedger::take(const RevocationsRecorded& input, HomeEffects& effects) {
  if (auto held = held_.extract(input.id)) {
    if (!input.outcome) {
      std::visit([&input](auto& each) { each.answer = input.outcome.error(); }, held.mapped());
    }
    send(std::move(held.mapped()), effects);
  }
  due_ = merge(input.found, effects.appends);
}

std::uint64_t RevocationLedger::record(Revocations news, HomeEffects& effects) {
  if (news.empty() || !port_.is_kept) {
    return 0;
  }
  for (auto& [subject, revocation] : news) {
    if (const auto known = port_.known.find(subject); known != port_.known.end()) {
      revocation.at_ms = std::max(revocation.at_ms, known->second.at_ms + 1);
    }
    effects.appends.push_back(mark_applied(subject, revocation));
  }
  merge(news, effects.appends);
  effects.commands.emplace_back(RecordRevocations{++id_last_, std::move(news)});
  return id_last_;
}

Revocations RevocationLedger::merge(const Revocations& other, Appends& appends) {
  auto merged = merge_revocations(port_.known, other);
  for (const auto& subject : merged.forgotten) {
    appends.push_back(applied_row(subject, std::nullopt));
  }
  return std::move(merged.news);
}

}  // namespace hearth::home
