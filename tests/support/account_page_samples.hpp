#pragma once
// Values of what is said of an account's page, and kept: message_samples.hpp.

#include "messages/directory/account_page_messages.hpp"
#include "messages/directory/avatar_messages.hpp"
#include "tests/support/filler.hpp"

namespace hearth::test {

inline void fill(Filler& f, directory::Profile& to) {
  f.text(to.display_name, limits::name_bytes_max);
  f.id(to.avatar);
}

inline void fill(Filler& f, directory::LogIn& to) {
  f.id(to.session);
  f.text(to.name, limits::name_bytes_max);
  f.text(to.password, limits::password_bytes_max);
}

inline void fill(Filler& f, directory::LoggedIn& to) {
  f.id(to.account);
  f.number(to.life_ms);
}

inline void fill(Filler& f, directory::LogOut& to) {
  f.id(to.account);
  f.id(to.session);
}

inline void fill(Filler& f, directory::ShowAccount& to) {
  f.id(to.account);
  f.id(to.session);
}

inline void fill(Filler& f, directory::AccountShown& to) {
  f.id(to.account);
  f.text(to.name, limits::name_bytes_max);
  f.number(to.length);
  fill(f, to.profile);
  to.has_password = true;
  f.list(to.sessions, limits::account_sessions_max);
}

inline void fill(Filler& f, directory::ChangeAccount& to) {
  f.text(to.display_name.emplace(), limits::name_bytes_max);
  f.id(to.avatar.emplace());
  f.text(to.password.emplace(), limits::password_bytes_max);
}

inline void fill(Filler& f, directory::AccountSession& to) {
  f.id(to.id);
  f.id(to.client);
  to.by_password = true;
  to.ended = true;
  f.number(to.used_ms);
  f.number(to.counter_last);
  f.number(to.done);
}

inline void fill(Filler& f, directory::AccountPage& to) {
  f.id(to.account);
  fill(f, to.profile);
  auto& password = to.password.emplace();
  f.id(password.salt);
  f.id(password.key);
  f.list(to.sessions, limits::account_sessions_max);
}

inline void fill(Filler& f, directory::PutAvatar& to) {
  f.bytes(to.image, directory::avatar_bytes_max);
}

inline void fill(Filler& f, directory::AvatarStored& to) {
  f.id(to.id);
}

inline void fill(Filler& f, directory::FetchAvatar& to) {
  f.id(to.account);
  f.id(to.id);
}

inline void fill(Filler& f, directory::AvatarFetched& to) {
  f.id(to.id);
  f.bytes(to.image, directory::avatar_bytes_max);
}

}  // namespace hearth::test
