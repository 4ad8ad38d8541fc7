#include "sim/world/list_keeper.hpp"

#include "actors/link/link_self.hpp"
#include "messages/seal/node_list_rules.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

Result<ListVerifier::Signed> ListVerifier::verify(const seal::SignedListBytes& signed_list) {
  if (!last_ || last_->bytes != signed_list) {
    HEARTH_TRY_VALUE(list, seal::verify_node_list(signed_list.get(), roots, WallTime{}));
    last_ = Signed{signed_list, std::move(list)};
  }
  return *last_;
}

ListKeeper::ListKeeper(ListVerifier& verifier, Role role, const WallClock& clock, Download download)
    : verifier_(verifier), role_(role), clock_(clock), download_(std::move(download)) {}

void ListKeeper::write_file(seal::SignedListBytes signed_list) {
  file_ = std::move(signed_list);
  has_file_changed_ = true;
}

void ListKeeper::wipe() {
  stored_.reset();
  serial_followed_ = 0;
}

Result<void> ListKeeper::check_dates(const seal::NodeList& list) const {
  const auto dates = seal::judge_dates(list, clock_.now());
  if (dates == seal::ListDates::current || !link::is_listed(role_)) {
    return {};
  }
  return Error{ErrorCode::value_invalid, dates == seal::ListDates::expired
                                             ? "the node list has expired"
                                             : "the node list was signed later than it is here"};
}

Result<void> ListKeeper::check_listed(const seal::NodeList& list) const {
  return seal::admits(list, self_.id, role_)
             ? Result<void>()
             : Error{ErrorCode::identity_unknown, "the node list does not list this node"};
}

Result<void> ListKeeper::load(const seal::Identity& self) {
  self_ = self;
  has_file_changed_ = false;
  struck_by_ = {};
  download_pause_ = Millis{0};
  HEARTH_TRY_VALUE(configured, verifier_.verify(file_));
  const auto& list = configured.list;
  const bool is_stored_newer = stored_ && seal::supersedes(stored_->list, list.version());
  current_ = is_stored_newer ? *stored_ : configured;
  HEARTH_TRY(check_server());
  if (seal::is_rollback(current_.list.serial, serial_followed_)) {
    return Error{ErrorCode::value_invalid, "the node list is older than one that was followed"};
  }
  serial_followed_ = std::max(serial_followed_, list.serial);
  stored_ = current_;
  return {};
}

Result<void> ListKeeper::check_server() {
  if (!check_dates(current_.list)) {
    const auto fetched = verifier_.verify(download_(current_.list));
    if (fetched && seal::supersedes(fetched.value().list, current_.list.version())) {
      current_ = fetched.value();
    }
  }
  const auto dated = check_dates(current_.list);
  return dated ? check_listed(current_.list) : dated;
}

Result<bool> ListKeeper::poll(const link::LinkCounters& link, Instant now) {
  const auto before = current_.list.version();
  if (std::exchange(has_file_changed_, false)) {
    HEARTH_TRY(read_changed_file());
  }
  if (auto adopted = link.node_list.load(); adopted != from_link_) {
    from_link_ = std::move(adopted);
    offer(*from_link_);
  }
  download_if_cut_off(link, now);
  // Asking whether the clock is trusted costs more than the rest of a poll.
  if (role_ == Role::directory && current_.list.is_delegated() && clock_.trusted()) {
    if (const auto due =
            seal::renewal_if_due(current_.bytes.get(), current_.list, self_, clock_.now())) {
      offer(*due);
    }
  }
  if (current_.list.version() == before) {
    return false;
  }
  stored_ = current_;
  return true;
}

/// A bad file changes nothing. One that strikes this node ends it.
Result<void> ListKeeper::read_changed_file() {
  const auto loaded = verifier_.verify(file_);
  if (!loaded || !check_dates(loaded.value().list) ||
      seal::is_rollback(loaded.value().list.serial, current_.list.serial)) {
    return {};
  }
  serial_followed_ = loaded.value().list.serial;
  if (!seal::supersedes(loaded.value().list, current_.list.version())) {
    return {};
  }
  current_ = loaded.value();
  return check_listed(current_.list);
}

void ListKeeper::offer(const Bytes& signed_list) {
  if (signed_list == current_.bytes.get()) {
    return;
  }
  auto offered = verifier_.verify(signed_list);
  const auto known = std::max(current_.list.version(), struck_by_);
  if (!offered || !seal::supersedes(offered.value().list, known)) {
    return;
  }
  if (check_listed(offered.value().list)) {
    current_ = std::move(offered.value());
  } else {
    struck_by_ = offered.value().list.version();
  }
}

void ListKeeper::download_if_cut_off(const link::LinkCounters& link, Instant now) {
  const auto connected = link.servers.load();
  const bool has_directory =
      std::any_of(connected->begin(), connected->end(),
                  [](const auto& each) { return each.second == Role::directory; });
  if (has_directory || link.needs_no_directory) {
    download_pause_ = Millis{0};
  } else if (download_pause_ == Millis{0} || now >= download_due_) {
    download_pause_ = seal::next_download_pause(download_pause_);
    download_due_ = now + download_pause_;
    offer(download_(current_.list));
  }
}

}  // namespace hearth::sim
