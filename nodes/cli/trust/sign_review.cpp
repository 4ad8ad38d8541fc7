#include "nodes/cli/trust/sign_review.hpp"

#include "messages/base/result.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cluster/admin/root_replacement.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/cluster/admin/signing_request.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli::trust {
namespace {

constexpr const char* base_of_file = "node_list_of_nodes_toml";
constexpr const char* last_request_file = "last_signed_request";

/// The lists that the command which wrote the request may need, in order.
std::vector<Nodes> stages_of(Nodes before, const Nodes& wanted) {
  for (auto& node : before) {
    const auto successor = std::ranges::find(wanted, node.control, &seal::ListedNode::control);
    // `hearth serve` may have put new keys of its super-peer in force by an amendment.
    if (!is_directory(node) && successor != wanted.end() && !has_keys(before, *successor)) {
      node = *successor;
    }
  }
  return without(before, wanted).empty()
             ? std::vector<Nodes>{wanted}
             : std::vector<Nodes>{interim_nodes(before, wanted), wanted};
}

/// Only a warning, because a thief's amendment may have any date, and must not stop its removal.
void warn_of_clock(const seal::NodeList& base) {
  const auto signed_after =
      base.not_after - (base.is_delegated() ? base.lease : node_list_life_max);
  if (wall_now() + std::chrono::days(1) < signed_after) {
    write_stderr(fmt::format(
        "warning: this machine's clock shows {}, but the request was written after {}: set the "
        "clock, or the list may expire early\n",
        time_text(wall_now()), time_text(signed_after)));
  }
}

}  // namespace

Result<std::optional<SignReview>> SignReview::open(const ListOrder& order,
                                                   const Decisions& decisions,
                                                   const std::filesystem::path& file,
                                                   const ClusterPort& port) {
  if (!is_there(order.list) && !is_there(order.cluster)) {
    return std::optional<SignReview>();
  }
  SignReview review;
  review.order_ = order;
  review.decisions_ = decisions;
  review.port_ = &port;
  HEARTH_TRY_VALUE(cluster, load_cluster(order.cluster));
  review.cluster_ = std::move(cluster);
  if (is_there(order.list)) {
    HEARTH_TRY_VALUE(filed, load_node_list(order.list, review.cluster_));
    review.filed_ = std::move(filed);
  } else {
    HEARTH_TRY_VALUE(request, read_signing_request(file, review.cluster_));
    if (!request) {
      return std::optional<SignReview>();
    }
    review.filed_ = std::move(request->base);
  }
  HEARTH_TRY(review.find_newest());
  return std::optional(std::move(review));
}

Result<void> SignReview::find_newest() {
  // After a change of lost root keys, the copy belongs to no list that counts any more.
  const auto copy = read_signing_request(folder() / last_request_file, cluster_);
  if (!copy && copy.error().code != ErrorCode::identity_unknown) {
    return copy.error();
  }
  const auto* last =
      copy && copy.value() && !copy.value()->lists.empty() ? &*copy.value() : nullptr;
  newest_ = newest_node_list(filed_, folder() / "directory", cluster_);
  // With the serial 0, whatever a server answers is newer.
  auto asked = newest_;
  asked.list.serial = 0;
  for (const auto& node : last == nullptr ? Nodes() : without(last->wanted, newest_.list.nodes)) {
    asked.list.nodes.push_back(node);
  }
  const auto served = port_->refresh(std::move(asked), cluster_, folder());
  const bool is_answered = served.list.serial > 0;
  // Release 0.8 made a request's result the folder's list. No other list of its own leaps so far.
  const bool holds_result =
      is_answered && last == nullptr && is_there(folder() / base_of_file) &&
      newest_.list.serial > served.list.serial + change_serial_step / 2 &&
      seal::generation_of(newest_.bytes) == seal::generation_of(served.bytes) &&
      without(vouched_nodes(folder(), filed_), newest_.list.nodes).empty();
  if (holds_result) {
    unfinished_ = std::exchange(newest_, served);
  } else if (is_answered && supersedes(served, newest_)) {
    newest_ = served;
  }
  if (last != nullptr && supersedes(last->lists.back(), newest_)) {
    unfinished_ = last->lists.back();
    has_news_ = is_answered || newest_.bytes != last->base.bytes;
  }
  return {};
}

Result<Nodes> SignReview::decided(MergedNodes merged) const {
  if (merged.undecided.empty()) {
    return std::move(merged.nodes);
  }
  if (unfinished_) {
    merged.undecided.emplace_back(
        "A request that was signed here is not in force. Finish it first, or this list ends it.");
  }
  return undecided_error(merged.undecided);
}

/// The new serial would outrank the request, and also whatever the cluster has taken in its place.
Result<void> SignReview::check_unfinished() const {
  if (has_news_) {
    return {};
  }
  const auto before = signed_nodes(newest_, false);
  const auto& after = unfinished_->list.nodes.get();
  std::string lines;
  for (const auto& [those, others] : {std::pair(&before, &after), std::pair(&after, &before)}) {
    for (const auto& node : *those) {
      if (!has_entry(*others, node) && !decisions_.removes(node) && !decisions_.brings_back(node)) {
        lines += fmt::format("\n  {} {}", those == &before ? "remove" : "add   ", node_text(node));
      }
    }
  }
  if (lines.empty()) {
    return {};
  }
  return Error{ErrorCode::already_exists,
               fmt::format("nothing was signed, because no server tells whether the last request "
                           "that was signed here came into force:{}\nCopy node_list_newest from a "
                           "directory's data folder over {}. If that is the same list, decide each "
                           "node with --keep or --remove and its id. If all directories are lost, "
                           "give `--remove others`",
                           lines, order_.list.string())};
}

SignedList SignReview::above_own_serials(SignedList list) const {
  list.list.serial = std::max(list.list.serial, unfinished_ ? unfinished_->list.serial : 0);
  return list;
}

ListReview SignReview::since(const SignedList& seen) const {
  const bool has_servers = is_server_folder(folder());
  return {signed_nodes(seen, has_servers), signed_nodes(newest_, has_servers),
          vouched_nodes(folder(), filed_), running_directories(folder(), *port_)};
}

Result<Nodes> SignReview::nodes_for_file(const Nodes& wanted) const {
  HEARTH_TRY(check_unfinished());
  const auto base = load_node_list(folder() / base_of_file, cluster_);
  auto review = since(base ? base.value() : filed_);
  // The servers of `hearth serve` are admitted without a nodes.toml, so one that lacks a server
  // does not name it.
  if (is_server_folder(folder())) {
    review.vouched.clear();
  }
  return decided(reconcile_nodes(wanted, review, decisions_));
}

Result<Nodes> SignReview::present_nodes() const {
  HEARTH_TRY(check_unfinished());
  return decided(merge_nodes(since(filed_), decisions_));
}

/// It comes before the folder gets a list that no nodes.toml matches. That file is then compared
/// with the list that it last matched, and not with one that has changes which it lacks.
Result<void> SignReview::keep_base_of_file() const {
  const auto path = folder() / base_of_file;
  return is_there(path) ? Result<void>() : write_file(path, filed_.bytes, 0644);
}

Result<ListSigned> SignReview::sign(const Nodes& nodes, bool match_the_file,
                                    const std::optional<SigningKey>& sign_up_key) const {
  if (sign_up_key == filed_.list.sign_up_key && sign_up_key != newest_.list.sign_up_key) {
    return Error{ErrorCode::already_exists,
                 "nothing was signed, because the invitation has been replaced elsewhere: get the "
                 "current file from the other operator, or leave out --invite-file"};
  }
  if (!match_the_file) {
    HEARTH_TRY(keep_base_of_file());
  }
  auto order = order_;
  order.sign_up_key = sign_up_key;
  order.newest = above_own_serials(newest_);
  HEARTH_TRY_VALUE(done, sign_nodes(order, nodes, wall_now()));
  if (match_the_file) {
    std::error_code ignored;  // If it stays, the next signing only asks more.
    std::filesystem::remove(folder() / base_of_file, ignored);
  }
  // Members keep their places in such a list, so they are not reported as removed.
  if (done.list.is_delegated() && std::ranges::none_of(without(done.before, nodes), is_directory)) {
    done.before = signed_nodes(newest_, is_server_folder(folder()));
  }
  return done;
}

Result<std::optional<ListSigned>> SignReview::sign_request(const std::filesystem::path& file,
                                                           bool is_confirmed) const {
  HEARTH_TRY_VALUE(pending, read_signing_request(file, cluster_));
  if (!pending) {
    return std::optional<ListSigned>();
  }
  auto& request = *pending;
  const auto known = supersedes(newest_, request.base) ? newest_ : request.base;
  auto list = above_own_serials(known);
  const auto before = signed_nodes(request.base, false);
  // A list that came with the request proves nothing about what this folder's operator has named.
  const bool has_signed = is_there(order_.list) || is_there(folder() / signing_record_file);
  const auto vouched = has_signed ? vouched_nodes(folder(), filed_) : Nodes();
  // The request names its own change. Only a later list of this folder can be undone by it.
  const auto none_runs = [](const seal::ListedNode& /*node*/) { return false; };
  HEARTH_TRY_VALUE(
      wanted,
      decided(reconcile_nodes(request.wanted,
                              {before, signed_nodes(list, false), before, none_runs}, decisions_)));
  if (wanted != request.wanted) {
    return Error{ErrorCode::already_exists,
                 "this folder has signed a later change than the request knows: finish that one "
                 "first, and then write a new request"};
  }
  HEARTH_TRY_VALUE(root, load_root(order_.root, cluster_, list.bytes));
  warn_of_clock(request.base.list);
  write_stderr(fmt::format("The node list of {} changes:\n{}The other {} nodes stay.\n",
                           cluster_.name, change_text(before, request.wanted, vouched),
                           std::ranges::count_if(request.wanted, [&](const auto& node) {
                             return has_entry(before, node) && has_entry(vouched, node);
                           })));
  if (!is_confirmed && (::isatty(STDIN_FILENO) == 0 || !agrees("Sign this? [y/N] "))) {
    return Error{ErrorCode::value_invalid, "nothing was signed: --yes confirms this change"};
  }
  request.lists.clear();
  for (auto& nodes : stages_of(before, request.wanted)) {
    HEARTH_TRY_VALUE(next, sign_change(list, std::move(nodes), root, wall_now()));
    list = request.lists.emplace_back(std::move(next));
  }
  auto named = request.wanted;
  std::erase_if(named, [&before](const auto& node) { return has_entry(before, node); });
  // The signatures leave the folder last, when it can no longer forget their serials.
  HEARTH_TRY(keep_base_of_file());
  HEARTH_TRY(
      write_signing_request(folder() / last_request_file, {known, request.wanted, request.lists}));
  HEARTH_TRY(record_nodes(folder(), request.wanted, vouched, named));
  HEARTH_TRY(write_file(order_.list, known.bytes, 0644));
  HEARTH_TRY(write_signing_request(file, request));
  return std::optional(ListSigned{list.list, before});
}

}  // namespace hearth::cli::trust
