#pragma once
// Values of what operators ask about accounts, and of the history: message_samples.hpp.

#include "messages/directory/support_messages.hpp"
#include "tests/support/usage_samples.hpp"

namespace hearth::test {

inline void fill(Filler& f, directory::OperatorChange& to) {
  f.id(to.id);
  f.number(to.at_ms);
  f.text(to.action, directory::action_bytes_max);
  f.text(to.subject, directory::subject_bytes_max);
  f.id(to.account);
  fill(f, to.author);
  f.text(to.server, directory::server_bytes_max);
  f.id(to.root);
}

inline void fill(Filler& f, directory::RecordChange& to) {
  fill(f, to.change);
}

inline void fill(Filler& f, directory::EraseAccount& to) {
  f.id(to.account);
  f.bytes(to.record.body, limits::chain_event_bytes_max);
  f.id(to.record.signature);
  fill(f, to.author);
}

inline void fill(Filler& f, directory::AskSupport& to) {
  auto& wanted = to.question.emplace<directory::FindSubscriber>();
  f.text(wanted.name, limits::name_bytes_max);
  f.id(wanted.account);
  f.id(wanted.label);
  f.number(wanted.bucket);
}

inline void fill(Filler& f, directory::RegionUsage& to) {
  f.number(to.month);
  f.text(to.region, limits::region_bytes_max);
  fill(f, to.bytes);
}

inline void fill(Filler& f, directory::Subscriber& to) {
  f.id(to.account);
  f.text(to.name, limits::name_bytes_max);
  to.state =
      f.largest() ? directory::SubscriberState::erased : directory::SubscriberState::suspended;
  f.number(to.suspended_ms);
  f.number(to.quota);
  to.is_used_up = true;
  f.list(to.usage, directory::region_usages_max);
}

inline void fill(Filler& f, directory::SubscriberHome& to) {
  f.id(to.id);
  f.text(to.name, limits::name_bytes_max);
  f.list(to.super_peers, limits::super_peers_per_home_max);
  f.number(to.release);
  to.takes_name = true;
}

inline void fill(Filler& f, directory::SupportAnswered& to) {
  auto& shown = to.answer.emplace<directory::SubscriberShown>();
  fill(f, shown.subscriber.emplace());
  f.number(shown.bucket);
  f.id(shown.labelled);
  f.list(shown.homes, directory::homes_shown_max);
  f.number(shown.devices);
  f.number(shown.shares);
  f.list(shown.changes, directory::changes_shown_max);
  shown.is_presence_partial = to.is_stale = true;
}

}  // namespace hearth::test
