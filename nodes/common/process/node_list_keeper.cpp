#include "nodes/common/process/node_list_keeper.hpp"

#include "actors/fleet/list_changes.hpp"
#include "actors/link/link_self.hpp"
#include "messages/seal/join_token.hpp"
#include "messages/seal/random.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/process/root_census_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli {
namespace {

/// Whether a root key has given the serial of `known` to another list, as two operators may. A mere
/// renewal that lasts longer is no rival.
bool reuses_serial(const SignedList& offered, const SignedList& known) {
  if (offered.list.serial != known.list.serial) {
    return false;
  }
  const auto one = seal::root_list_of(offered.bytes);
  const auto other = seal::root_list_of(known.bytes);
  return one != other && (!supersedes(offered, known) ||
                          !std::ranges::is_permutation(one.nodes.get(), other.nodes.get()));
}

void log_refused_list(const std::string& why) {
  logs::warning("node_list.refused", "the node list is not used", {{"why", why}});
}

}  // namespace

NodeListKeeper::NodeListKeeper(NodeOptions options, seal::Identity self, Role role,
                               const WallClock& clock)
    : options_(std::move(options)),
      self_(std::move(self)),
      role_(role),
      clock_(clock),
      file_(options_.node_list) {}

Result<void> NodeListKeeper::load() {
  HEARTH_TRY_VALUE(cluster, load_cluster(options_.cluster));
  HEARTH_TRY_VALUE(configured, load_node_list(options_.node_list, cluster));
  cluster_ = std::move(cluster);
  current_ = newest_node_list(configured, options_.data, cluster_);
  // A file that was refused while the process ran must not take effect at its next start.
  if (const auto stored = load_node_list(options_.data / "node_list_newest", cluster_);
      stored && reuses_serial(configured, stored.value())) {
    current_ = stored.value();
  }
  auto done = link::is_listed(role_) ? check_server() : Result<void>();
  const auto may_follow = [this](const SignedList& list) {
    return check_may_follow(options_.data, cluster_, list.list, seal::generation_of(list.bytes));
  };
  if (!may_follow(configured) && may_follow(current_)) {
    log_refused_list(options_.node_list.string() + " is older than the list in the data folder");
  } else if (done) {
    // Only the file's serial is followed, so that a release that knows only the file still starts.
    done = follow_node_list(options_.data, cluster_, configured.list,
                            seal::generation_of(configured.bytes));
  }
  if (done) {
    done = store_node_list(options_.data, current_);
  }
  const bool plays_on = !done && role_ == Role::home && done.error().code == ErrorCode::disk_full;
  return plays_on ? Result<void>() : done;
}

Result<void> NodeListKeeper::check_server() {
  // A new node may have been admitted since its file was copied.
  if (!check_current(options_.node_list, current_.list, clock_.now()) ||
      current_.list.find(self_.id) == nullptr) {
    current_ =
        refresh_node_list(current_, cluster_, options_.cluster.parent_path(), Refresh::thorough);
  }
  HEARTH_TRY(
      check_current("the newest of " + options_.node_list.string() + " and the lists received",
                    current_.list, clock_.now()));
  HEARTH_TRY(check_listed(current_.list));
  HEARTH_TRY(check_region(current_.list, self_.id, options_.region));
  if (role_ == Role::directory && cluster_.founders.empty()) {
    return Error{ErrorCode::value_invalid, options_.cluster.string() +
                                               " names no founders: take the one that `hearth "
                                               "cluster sign` wrote them into"};
  }
  return {};
}

Result<void> NodeListKeeper::check_listed(const seal::NodeList& list) const {
  if (seal::admits(list, self_.id, role_)) {
    return {};
  }
  const auto* entry = list.find(self_.id);
  const auto file = options_.node_list.string();
  return Error{ErrorCode::identity_unknown,
               entry == nullptr
                   ? fmt::format("{} does not list this node, {}: it was struck from the list, or "
                                 "is not admitted yet",
                                 file, to_text(self_.id))
                   : fmt::format("{} lists this node, {}, as a {}, not as a {}", file,
                                 to_text(self_.id), name_of(entry->role), name_of(role_))};
}

Result<bool> NodeListKeeper::poll(const link::LinkCounters& link, Instant now) {
  const auto rank = [this] {
    return std::pair(seal::generation_of(current_.bytes), current_.list.version());
  };
  const auto before = rank();
  HEARTH_TRY(file_.changed() ? read_changed_file() : Result<void>());
  if (auto adopted = link.node_list.load(); adopted != from_link_) {
    from_link_ = std::move(adopted);
    offer(*from_link_);
  }
  download_if_cut_off(link, now);
  download_if_estranged(now);
  check_roots_if_due(now);
  renew_if_due();
  record_census(*link.root_census.load());
  if (rank() == before) {
    return false;
  }
  if (rank().second.serial != before.second.serial) {
    invitation_due_ = now;
    invitation_pause_ = Millis{0};
  }
  if (const auto stored = store_node_list(options_.data, current_); !stored) {
    logs::warning("node_list.not_stored", "the node list will be fetched again after a restart",
                  {{"why", stored.error().detail}});
  }
  logs::info("node_list.taken", "a newer node list is in force",
             {{"serial", std::to_string(current_.list.serial)},
              {"revision", std::to_string(current_.list.revision)},
              {"expires", time_text(current_.list.not_after)}});
  return true;
}

/// A bad file changes nothing. One that strikes this node ends it.
Result<void> NodeListKeeper::read_changed_file() {
  const auto loaded = link::is_listed(role_)
                          ? load_current_node_list(options_.node_list, cluster_, clock_.now())
                          : load_node_list(options_.node_list, cluster_);
  const auto generation = loaded ? seal::generation_of(loaded.value().bytes) : 0;
  if (!loaded || !seal::continues_roots(loaded.value().bytes, current_.bytes) ||
      (generation == seal::generation_of(current_.bytes) &&
       seal::is_rollback(loaded.value().list.serial, current_.list.serial))) {
    log_refused_list(loaded ? "its serial is not higher, or it lacks a change of the root keys"
                            : loaded.error().detail);
    return {};
  }
  if (reuses_serial(loaded.value(), current_)) {
    log_refused_list("another list has its serial: sign again over a copy of node_list_newest");
    return {};
  }
  const auto& list = loaded.value().list;
  auto followed = follow_node_list(options_.data, cluster_, list, generation);
  if (!followed || !supersedes(loaded.value(), current_)) {
    return followed;
  }
  current_ = with_members(loaded.value());
  return check_listed(list);
}

/// A file does not say why a directory has left it. That one may be stolen, so nobody is kept then.
SignedList NodeListKeeper::with_members(SignedList next) const {
  const bool removes_a_directory = std::ranges::any_of(current_.list.nodes, [&](const auto& node) {
    return node.role == Role::directory && next.list.find(node.id()) == nullptr;
  });
  if (removes_a_directory || !is_there(options_.data / takes_tokens_file)) {
    return next;
  }
  auto bytes = fleet::keep_members(current_.bytes, current_.list, next.bytes, next.list, self_);
  auto list = seal::verify_node_list(bytes, cluster_.roots, WallTime{});
  return list ? SignedList{std::move(bytes), std::move(list.value())} : next;
}

void NodeListKeeper::offer(const Bytes& signed_list) {
  auto list = seal::verify_node_list(signed_list, cluster_.roots, WallTime{});
  if (!list || !supersedes({signed_list, list.value()}, is_struck() ? struck_by_ : current_)) {
    return;
  }
  if (check_listed(list.value())) {
    current_ = {signed_list, std::move(list.value())};
    return;
  }
  struck_by_ = {signed_list, std::move(list.value())};
  logs::warning("node_list.struck",
                "the newest node list omits this node, so the others refuse it: stop it, or have "
                "it signed in again",
                {{"serial", std::to_string(struck_by_.list.serial)}});
}

void NodeListKeeper::download_if_cut_off(const link::LinkCounters& link, Instant now) {
  if (downloaded_.valid() && downloaded_.wait_for(Millis{0}) == std::future_status::ready) {
    offer(downloaded_.get().bytes);
  }
  const auto& nodes = current_.list.nodes;
  const auto connected = link.servers.load();
  const bool has_directory =
      std::any_of(connected->begin(), connected->end(),
                  [](const auto& each) { return each.second == Role::directory; });
  const bool is_only_directory = std::all_of(nodes.begin(), nodes.end(), [this](const auto& each) {
    return each.role != Role::directory || each.keys == self_.keys;
  });
  // The directory that a struck server still hears may be a thief's.
  if (!is_struck() && (has_directory || link.needs_no_directory || is_only_directory)) {
    download_due_.reset();
    download_pause_ = Millis{0};
    return;
  }
  if (downloaded_.valid() || now < download_due_.value_or(now)) {
    return;
  }
  download_pause_ = seal::next_download_pause(download_pause_);
  download_due_ = now + download_pause_;
  download(current_);
}

/// A thief's list may have led this node to servers that will never tell it of a root change. So
/// while the list names none of the invitation's addresses, those are asked, ever more rarely.
void NodeListKeeper::download_if_estranged(Instant now) {
  if (downloaded_.valid() || now < invitation_due_) {
    return;
  }
  constexpr Millis pause_max = std::chrono::hours(6);
  invitation_pause_ = std::clamp(2 * invitation_pause_, Millis{1000}, pause_max);
  invitation_due_ = now + invitation_pause_;
  const auto invitation = load_invitation(options_.cluster.parent_path());
  const auto is_invited = [&invitation](const seal::ListedNode& node) {
    return std::ranges::find_first_of(node.control, invitation.value().addresses) !=
           node.control.end();
  };
  if (invitation && std::ranges::none_of(current_.list.nodes.get(), is_invited)) {
    auto without_addresses = current_;
    without_addresses.list.nodes = {};
    download(std::move(without_addresses));
  }
}

/// A thief can list the invitation's addresses, so a home asks them whatever its list says. Each
/// has a random time of its own, which no new list resets, so that they never all ask at once.
void NodeListKeeper::check_roots_if_due(Instant now) {
  constexpr Millis period = std::chrono::hours(6);
  if (!root_check_due_) {
    root_check_due_ = now + Millis(seal::random_u64() % static_cast<std::uint64_t>(period.count()));
  }
  if (role_ != Role::home || downloaded_.valid() || now < *root_check_due_) {
    return;
  }
  *root_check_due_ += period * ((now - *root_check_due_) / period + 1);
  std::packaged_task<SignedList(std::stop_token)> task(
      [this, known = current_](const std::stop_token& stop) {
        return ask_one_invited_server(known, cluster_, options_.cluster.parent_path(), stop);
      });
  downloaded_ = task.get_future();
  download_ = std::jthread(std::move(task));
}

void NodeListKeeper::download(SignedList known) {
  std::packaged_task<SignedList(std::stop_token)> task(
      [this, known = std::move(known)](const std::stop_token& stop) {
        return refresh_node_list(known, cluster_, options_.cluster.parent_path(), Refresh::thorough,
                                 stop);
      });
  downloaded_ = task.get_future();
  download_ = std::jthread(std::move(task));
}

/// Renews after a third of the lease. Where several directories do so at once, the latest wins.
void NodeListKeeper::renew_if_due() {
  if (role_ != Role::directory || !clock_.trusted()) {
    return;
  }
  if (const auto bytes = seal::renewal_if_due(current_.bytes, current_.list, self_, clock_.now())) {
    offer(*bytes);
  }
}

/// A census that cannot be written is tried again at the next poll.
void NodeListKeeper::record_census(const link::RootCensus& census) {
  if (role_ == Role::directory && census != census_ && write_root_census(options_.data, census)) {
    census_ = census;
  }
}

}  // namespace hearth::cli
