#include "nodes/cli/trust/sign_review.hpp"

#include "nodes/cluster/admin/root_replacement.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/cluster/admin/signing_request.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <unistd.h>

namespace hearth::cli::trust {
namespace {

constexpr const char* base_of_file = "node_list_of_nodes_toml";

Result<Nodes> decided(MergedNodes merged) {
  return merged.undecided.empty() ? Result(std::move(merged.nodes))
                                  : undecided_error(merged.undecided);
}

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

}  // namespace

Result<std::optional<SignReview>> SignReview::open(const ListOrder& order,
                                                   const Decisions& decisions) {
  if (!is_there(order.list)) {
    return std::optional<SignReview>();
  }
  auto cluster = load_cluster(order.cluster);
  auto filed = cluster ? load_node_list(order.list, cluster.value()) : cluster.error();
  if (!filed) {
    return filed.error();
  }
  SignReview review;
  review.order_ = order;
  review.decisions_ = decisions;
  review.cluster_ = std::move(cluster.value());
  review.filed_ = std::move(filed.value());
  review.newest_ = refresh_node_list(
      newest_node_list(review.filed_, review.folder() / "directory", review.cluster_),
      review.cluster_, review.folder(), Refresh::thorough);
  return std::optional(std::move(review));
}

ListReview SignReview::since(const SignedList& seen) const {
  const bool has_servers = is_server_folder(folder());
  return {signed_nodes(seen, has_servers), signed_nodes(newest_, has_servers),
          vouched_nodes(folder(), filed_), running_directories(folder())};
}

Result<Nodes> SignReview::nodes_for_file(const Nodes& wanted) const {
  const auto base = load_node_list(folder() / base_of_file, cluster_);
  auto review = since(base ? base.value() : filed_);
  // The servers of `hearth serve` are admitted without a nodes.toml, so one that lacks a server
  // does not name it.
  if (is_server_folder(folder())) {
    review.vouched.clear();
  }
  return decided(reconcile_nodes(wanted, review, decisions_));
}

Result<void> SignReview::check_invitation(const SigningKey& key) const {
  if (key == filed_.list.sign_up_key && key != newest_.list.sign_up_key) {
    return Error{ErrorCode::already_exists,
                 "nothing was signed, because the invitation has been replaced elsewhere: get the "
                 "current file from the other operator, or leave out --invite-file"};
  }
  return {};
}

Result<Nodes> SignReview::present_nodes() const {
  return decided(merge_nodes(since(filed_), decisions_));
}

Result<void> SignReview::keep_base_of_file() const {
  const auto path = folder() / base_of_file;
  return is_there(path) ? Result<void>() : write_file(path, filed_.bytes, 0644);
}

void SignReview::forget_base_of_file() const {
  std::error_code ignored;  // If it stays, the next signing only asks more.
  std::filesystem::remove(folder() / base_of_file, ignored);
}

Result<std::optional<ListSigned>> SignReview::sign_request(const std::filesystem::path& file,
                                                           bool is_confirmed) const {
  auto read = read_signing_request(file, cluster_);
  if (!read || !read.value()) {
    return read ? Result(std::optional<ListSigned>()) : read.error();
  }
  auto& request = *read.value();
  auto list = supersedes(newest_, request.base) ? newest_ : request.base;
  const auto before = signed_nodes(request.base, false);
  const auto vouched = vouched_nodes(folder(), filed_);
  // The request names its own change. Only a later list of this folder can be undone by it.
  const auto none_runs = [](const seal::ListedNode& /*node*/) { return false; };
  const auto wanted = decided(reconcile_nodes(
      request.wanted, {before, signed_nodes(list, false), before, none_runs}, decisions_));
  if (wanted && wanted.value() != request.wanted) {
    return Error{ErrorCode::already_exists,
                 "this folder has signed a later change than the request knows: finish that one "
                 "first, and then write a new request"};
  }
  const auto root = wanted ? load_root(order_.root, cluster_, list.bytes) : wanted.error();
  if (!root) {
    return root.error();
  }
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
    auto next = sign_change(list, std::move(nodes), root.value(), wall_now());
    if (!next) {
      return next.error();
    }
    list = request.lists.emplace_back(std::move(next.value()));
  }
  auto named = request.wanted;
  std::erase_if(named, [&before](const auto& node) { return has_entry(before, node); });
  auto done = write_signing_request(file, request);
  done = done ? keep_base_of_file() : done;
  done = done ? record_nodes(folder(), request.wanted, vouched, named) : done;
  done = done ? write_file(order_.list, list.bytes, 0644) : done;
  return done ? Result(std::optional(ListSigned{list.list, before})) : done.error();
}

}  // namespace hearth::cli::trust
